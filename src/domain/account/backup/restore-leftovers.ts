import type { AuditEntry } from '../../actions/audit/entry';
import type { Command } from '../../actions/commands/command';
import { nameInConfig } from '../../actions/commands/config-name';
import type { StreamContent } from '../../actions/commands/preflight';
import { containsAll, isPartOf, type StreamTotals } from '../../actions/commands/stream-totals';
import { compare } from '../../base/count';
import { streamKey, streamName, type StreamKey } from '../../base/ids';
import type { DurationMs, ServerMs } from '../../base/time';
import type { ConfigComparison } from '../../config/schema/compare-config';

type RestoreCommand = Extract<Command, { kind: 'streamRestore' }>;

/** What is there now of a restore whose end nobody saw. */
export type RestoreLeftovers =
  /** It goes on, in this page or another one of this browser. */
  | { readonly kind: 'running' }
  /** Nothing, all of it, or a stream that somebody made since. */
  | { readonly kind: 'settled' }
  /** A part of its backup. `isSure`: this very restore made the stream. */
  | { readonly kind: 'part'; readonly found: Omit<StreamTotals, 'bytes'>; readonly isSure: boolean }
  /** No stream, and its name is taken: nobody can make one. */
  | { readonly kind: 'name' }
  /** Nobody answers for it. */
  | { readonly kind: 'unknown' };

/** Servers make the stream when the first data come, within seconds of the request, each by its own clock (ms). */
const creationTolerance: DurationMs = 60_000;

export function restoredStream({ account, domain, config }: Pick<RestoreCommand, 'account' | 'domain' | 'config'>) {
  return streamKey(domain, account, streamName(nameInConfig(config, 'name')));
}

/** Is what is there nothing but a part of the backup? Messages come back with their times: one after all of those was published since. */
export function isPartialRestore(
  comparison: Pick<ConfigComparison, 'differing'>,
  content: StreamContent | null | undefined,
  { holding, newest }: { readonly holding: StreamTotals; readonly newest: ServerMs | null },
): content is StreamContent {
  if (content == null || comparison.differing.length > 0 || !isPartOf(content, holding)) return false;
  const { messages, lastTime = null } = content;
  return lastTime === null ? messages === 0 : newest !== null && lastTime <= newest;
}

/** The stream that is there, held against the restore. */
export function leftoversIn(
  { holding, begun = null, newest }: RestoreCommand,
  comparison: Pick<ConfigComparison, 'differing'>,
  content: StreamContent | null | undefined,
): RestoreLeftovers {
  // Up to 0.1 neither time was written down.
  const isKnown = newest !== undefined && begun !== null;
  const latest = newest === undefined ? (content?.lastTime ?? null) : newest;
  if (!isPartialRestore(comparison, content, { holding, newest: latest }) || wasFullyRestored(content, holding))
    return { kind: 'settled' };
  if (isKnown && Math.abs(Date.parse(content.created) - begun) > creationTolerance) return { kind: 'settled' };
  const { messages, firstSeq, lastSeq, consumers } = content;
  return { kind: 'part', found: { messages, firstSeq, lastSeq, consumers }, isSure: isKnown };
}

/**
 * Messages are worked off and age away, and consumers expire: the last sequence stays. A part has not reached it. Of a stream
 * that never had a message only its consumers tell.
 */
function wasFullyRestored(content: StreamContent, holding: StreamTotals): boolean {
  return compare(holding.lastSeq, 0) > 0
    ? compare(content.lastSeq, holding.lastSeq) >= 0
    : containsAll(content, holding);
}

/** A restore that was sent, as it was written down. */
export interface RestoreEntry extends AuditEntry {
  readonly command: RestoreCommand;
}

/** The last restore of each stream, where nobody saw it end well; the newest first. */
export function unfinishedRestores(entries: readonly AuditEntry[]): readonly RestoreEntry[] {
  const last = new Map<StreamKey, RestoreEntry>();
  for (const entry of entries) {
    if (!isRestore(entry) || entry.end?.outcome.kind === 'aborted') continue;
    const key = restoredStream(entry.command);
    const known = last.get(key);
    if (known === undefined || known.id < entry.id) last.set(key, entry);
  }
  return [...last.values()].filter(isUnfinished).sort((a, b) => (a.id < b.id ? 1 : -1));
}

function isRestore(entry: AuditEntry): entry is RestoreEntry {
  return entry.command.kind === 'streamRestore';
}

/** One that holds less came to its end: the limits of the stream took the rest. */
function isUnfinished({ end }: RestoreEntry): boolean {
  if (end === null || end.outcome.kind === 'failed') return true;
  return end.outcome.kind === 'notVerified' && end.outcome.reason !== 'holdsLess';
}
