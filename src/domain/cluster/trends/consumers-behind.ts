import { compare } from '#domain/base/count.ts';
import type { HealthMark } from '#domain/cluster/model/cluster-model.ts';
import type { ConsumerRow } from './consumer-row.ts';

/** The consumers that do not keep up, for a page that has no use for all the others. */
export interface ConsumersBehind {
  /** The first of them: stuck ones, then by unprocessed messages. */
  readonly rows: readonly ConsumerRow[];
  readonly behind: number;
  /** Not known to keep up or to be behind. */
  readonly unknown: number;
  readonly total: number;
}

const maxRows = 20;

/** Until its rates are known, a backlog below this may be just the messages on their way. */
const minCertainBacklog = 1000;

export function consumersBehind(consumers: Iterable<ConsumerRow>): ConsumersBehind {
  const behind: ConsumerRow[] = [];
  let [unknown, total] = [0, 0];
  for (const row of consumers) {
    const standing = standingOf(row);
    total += 1;
    if (standing === 'behind') behind.push(row);
    else if (standing === 'unknown') unknown += 1;
  }
  behind.sort((a, b) => Number(isStuck(b)) - Number(isStuck(a)) || compare(b.unprocessed ?? 0, a.unprocessed ?? 0));
  return { rows: behind.slice(0, maxRows), behind: behind.length, unknown, total };
}

function standingOf(row: ConsumerRow): 'behind' | 'keepingUp' | 'unknown' {
  const { drain, unprocessed } = row;
  if (drain.kind === 'leftOver' || drain.kind === 'asleep') return 'keepingUp';
  if (isStuck(row)) return 'behind';
  if (drain.kind === 'unknown') return compare(unprocessed ?? 0, minCertainBacklog) >= 0 ? 'behind' : 'unknown';
  if (drain.kind === 'unacknowledged') return 'keepingUp';
  return drain.kind === 'empty' || drain.kind === 'keepingUp' ? 'keepingUp' : 'behind';
}

/** Green would say that all is well, so a healthy consumer has it only while it is not behind. */
export function markWithBacklog(row: ConsumerRow): HealthMark {
  return row.mark === 'ok' && standingOf(row) === 'behind' ? 'busy' : row.mark;
}

/** Nothing is delivered, and that is a problem. */
export function isStuck({ state }: ConsumerRow): boolean {
  return state === 'stalled' || state === 'unbound';
}
