import { subtract } from '#domain/base/count.ts';
import { serverMs, type DurationMs, type ServerMs } from '#domain/base/time.ts';
import type { StorePosition } from './store-position.ts';

/** Reports from one poll are less than this far apart (ms), even while it is in progress. */
const maxPollSpread: DurationMs = 3_000;

/** The times of a server's latest and previous position reports. */
interface ReportTimes {
  readonly time: ServerMs;
  readonly before: { readonly time: ServerMs } | null;
  /** If this is not given, the previous report stands for the earlier poll. */
  readonly earlierPollTime?: ServerMs | undefined;
}

/**
 * Whether one replica missed a whole stream poll that the other responded to. A server may respond to liveness polls
 * while its JSZ hangs. Its old store position is then stale, and the interval could hide any number of messages.
 */
export function isLate(replica: Pick<StorePosition, 'time'>, other: ReportTimes): boolean {
  return replica.time < (other.earlierPollTime ?? other.before?.time ?? other.time) - maxPollSpread;
}

/** Whether any report is late compared with any other. */
export function isAnyLate(reports: readonly ReportTimes[]): boolean {
  const oldest = Math.min(...reports.map(({ time }) => time));
  return reports.some((report) => isLate({ time: serverMs(oldest) }, report));
}

/**
 * Picks leader and replica positions from the same poll. During a poll, one's new report meets the other's old one, and
 * messages stored in between are not lag. The one that has already responded is then set back by one report.
 */
export function alignToSamePoll(
  leader: StorePosition,
  replica: StorePosition,
): { readonly leader: StorePosition; readonly replica: StorePosition } {
  const apart = Math.abs(leader.time - replica.time);
  if (leader.before && Math.abs(leader.before.time - replica.time) < apart) return { leader: earlier(leader), replica };
  if (replica.before && Math.abs(replica.before.time - leader.time) < apart)
    return { leader, replica: earlier(replica) };
  return { leader, replica };
}

/** The previous position, assuming the same write rate before it. */
function earlier(position: StorePosition): StorePosition {
  const { before, lastSeq, time } = position;
  if (!before) return position;
  const then = {
    lastSeq: subtract(before.lastSeq, subtract(lastSeq, before.lastSeq)),
    time: serverMs(2 * before.time - time),
  };
  return { ...position, ...before, lastTime: null, before: then };
}
