import { subtract } from '../../base/count';
import { serverMs, type DurationMs, type ServerMs } from '../../base/time';
import type { StorePosition } from './store-position';

/** Words of one round are less apart than that (ms), also while it is under way. */
const maxPollSpread: DurationMs = 3_000;

/** When a server told its positions, and when before that. */
interface ReportTimes {
  readonly time: ServerMs;
  readonly before: { readonly time: ServerMs } | null;
}

/**
 * Has one copy missed a whole round on streams that the other has answered? A server may answer a sign of life while its
 * JSZ hangs: what it said of its store long ago says nothing of now, and the time in between would hide any number of
 * messages.
 */
export function isLate(replica: Pick<StorePosition, 'time'>, { time, before }: ReportTimes): boolean {
  return replica.time < (before?.time ?? time) - maxPollSpread;
}

/** Is any of these late, compared with any other? */
export function isAnyLate(reports: readonly ReportTimes[]): boolean {
  const oldest = Math.min(...reports.map(({ time }) => time));
  return reports.some((report) => isLate({ time: serverMs(oldest) }, report));
}

/**
 * The words of a leader and of a copy that are of one round: while a round is under way the new word of one meets the old
 * word of the other, and what was stored in between is no lag. Then the one that has answered goes back by a word.
 */
export function alignToSamePoll(
  leader: StorePosition,
  replica: StorePosition,
): { readonly leader: StorePosition; readonly copy: StorePosition } {
  const apart = Math.abs(leader.time - replica.time);
  if (leader.before && Math.abs(leader.before.time - replica.time) < apart)
    return { leader: earlier(leader), copy: replica };
  if (replica.before && Math.abs(replica.before.time - leader.time) < apart) return { leader, copy: earlier(replica) };
  return { leader, copy: replica };
}

/** The word before the latest one. What was stored a second until then is taken to be the same. */
function earlier(position: StorePosition): StorePosition {
  const { before, lastSeq, time } = position;
  if (!before) return position;
  const then = {
    lastSeq: subtract(before.lastSeq, subtract(lastSeq, before.lastSeq)),
    time: serverMs(2 * before.time - time),
  };
  return { ...position, ...before, lastTime: null, before: then };
}
