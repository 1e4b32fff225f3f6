import type { DurationMs, LocalMs } from '../../base/time';
import type { HealthError } from '../../replies/servers';
import type { ServerHealth } from '../model/model';
import type { Station } from './context';

/** Servers are asked every 30 s at least: an older word (ms) says nothing of now. */
const wordKept: DurationMs = 90_000;
/** Reasons that are kept of a server: one that has just started gives one for each of its streams. */
const mostErrors = 50;

/** What the present run of a server that answers says of its own health. `before`: what was known of it. */
export function ownHealth(
  { facts, answering }: Station,
  before: ServerHealth | null,
  now: LocalMs,
): ServerHealth | null {
  const word = facts?.health;
  if (!word || !answering || word.stamp.id !== facts.info?.id || now - word.stamp.at > wordKept) return null;
  const { status, errors } = word.value;
  if (status === 'unknown') return null;
  const ok = status === 'ok';
  return {
    ok,
    errors: errors.toSorted(byName).slice(0, mostErrors),
    count: errors.length,
    since: before?.ok === ok ? before.since : word.stamp.at,
    asOf: word.stamp.at,
  };
}

/** Servers give them in random order. */
function byName(a: HealthError, b: HealthError): number {
  return nameOf(a) < nameOf(b) ? -1 : 1;
}

function nameOf({ account, stream, consumer, text }: HealthError): string {
  return [account, stream, consumer, text].join('\n');
}
