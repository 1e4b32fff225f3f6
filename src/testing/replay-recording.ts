import type { ObservationSink } from '#collect/intake/ingest.ts';
import type { IntakeEntry } from '#collect/intake/intake.ts';
import { IntakeDecoder } from '#collect/intake/intake-decoder.ts';

/** Feeds an exported recording to a sink as it was originally received. Returns the number of unreadable lines. */
export function replay(lines: string, sink: ObservationSink): number {
  const decoder = new IntakeDecoder();
  const { entries, unreadable } = parseRecording(lines);
  for (const entry of entries) {
    const { observations } = decoder.take(entry);
    if (observations.length > 0) sink(observations, false);
  }
  return unreadable;
}

/** Parses exported lines. Unrecognised lines are skipped and counted. */
function parseRecording(lines: string): { readonly entries: readonly IntakeEntry[]; readonly unreadable: number } {
  const entries: IntakeEntry[] = [];
  let unreadable = 0;
  for (const line of lines.split('\n')) {
    if (line === '') continue;
    const entry = parseLine(line);
    if (entry) entries.push(entry);
    else unreadable += 1;
  }
  return { entries, unreadable };
}

function readBytes(_key: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || !('text' in value)) return value;
  return typeof value.text === 'string' ? new TextEncoder().encode(value.text) : value;
}

const kinds: readonly string[] = [
  'link',
  'roundBegin',
  'reply',
  'roundEnd',
  'event',
  'access',
  'periods',
  'oversize',
  'lookup',
  'names',
] satisfies readonly IntakeEntry['kind'][];

function parseLine(line: string): IntakeEntry | null {
  try {
    const value: unknown = JSON.parse(line, readBytes);
    return isIntake(value) ? value : null;
  } catch {
    return null;
  }
}

/** Checks only what the decoders rely on; they validate every payload themselves. */
function isIntake(value: unknown): value is IntakeEntry {
  if (typeof value !== 'object' || value === null || !('kind' in value) || !('at' in value)) return false;
  if (typeof value.kind !== 'string' || !kinds.includes(value.kind) || typeof value.at !== 'number') return false;
  if (value.kind === 'reply' || value.kind === 'event')
    return 'payload' in value && value.payload instanceof Uint8Array;
  if (value.kind !== 'names') return true;
  if ('domain' in value && typeof value.domain !== 'string') return false;
  return 'pages' in value && Array.isArray(value.pages) && value.pages.every((page) => page instanceof Uint8Array);
}
