import { approximate, compare, subtract, type Count } from '#domain/base/count.ts';
import { serverMs, type DurationMs, type ServerMs } from '#domain/base/time.ts';
import type { ReportedStream } from '#domain/replies/jsz.ts';
import { earlierPoll, type StreamPositions } from '#domain/cluster/facts/listing.ts';
import { alignedTimes, type Stamp } from '#domain/cluster/facts/stamp.ts';

/** A replica's latest and previous position, with times that are comparable across servers: see `alignedTime`. */
export interface StorePosition {
  readonly lastSeq: Count;
  readonly firstSeq: Count;
  readonly messages: Count;
  /** When its oldest message was written, like `lastTime`. */
  readonly firstTime: ServerMs | null;
  /** When its newest message was written, by the clock of the leader at that time; `null` if unknown. */
  readonly lastTime: ServerMs | null;
  readonly time: ServerMs;
  /** Add this to a time by that server's clock to compare it with `time` (ms). */
  readonly shift: DurationMs;
  readonly before: { readonly lastSeq: Count; readonly time: ServerMs } | null;
  /** When the server responded to the poll before its latest: see {@link earlierPoll}. */
  readonly earlierPollTime?: ServerMs | undefined;
}

/** A replica's reported position, with the one from the previous response. */
export function storePosition(
  { name, state }: Pick<ReportedStream, 'name' | 'state'>,
  stamp: Stamp,
  previous: StreamPositions | null,
): StorePosition {
  const { time, before: timeBefore } = alignedTimes(stamp, previous?.stamp ?? null);
  const lastSeq = previous?.lastSeq.get(name);
  const shift = time - stamp.time;
  return {
    lastSeq: state.lastSeq,
    firstSeq: state.firstSeq,
    messages: state.messages,
    firstTime: state.firstTime,
    lastTime: state.lastTime,
    time,
    shift,
    before: lastSeq !== undefined && timeBefore !== null ? { lastSeq, time: timeBefore } : null,
    earlierPollTime: previous === null ? undefined : serverMs(earlierPoll(stamp, previous).time + shift),
  };
}

/** Messages per second between the two latest positions; `null` if there are not two, or the store went backwards. */
export function storeRate({ lastSeq, time, before }: StorePosition): number | null {
  if (!before || time <= before.time || compare(lastSeq, before.lastSeq) < 0) return null;
  return (approximate(subtract(lastSeq, before.lastSeq)) * 1000) / (time - before.time);
}

/** How many messages the time between two replies may hide, at a rate in messages per second. */
export function uncertainty(rate: number, leader: StorePosition, replica: StorePosition): number {
  return (rate * Math.abs(leader.time - replica.time)) / 1000;
}
