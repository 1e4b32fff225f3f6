import { approximate, compare, subtract, type Count } from '../../base/count';
import type { DurationMs, ServerMs } from '../../base/time';
import type { ReportedStream } from '../../replies/jsz';
import type { StreamPositions } from '../facts/listing';
import { alignedTimes, type Stamp } from '../facts/stamp';

/** A copy's own position and the one before, at moments of clocks that can be compared: see `alignedTime`. */
export interface StorePosition {
  readonly lastSeq: Count;
  readonly firstSeq: Count;
  /** When its newest message was written, by the clock of the server that led then; `null`: not known. */
  readonly lastTime: ServerMs | null;
  readonly time: ServerMs;
  /** Add it to a time by that server's clock to compare it with `time` (ms). */
  readonly shift: DurationMs;
  readonly before: { readonly lastSeq: Count; readonly time: ServerMs } | null;
}

/** Where a server said that its copy is, with its answer before that one. */
export function storePosition(
  { name, state }: Pick<ReportedStream, 'name' | 'state'>,
  stamp: Stamp,
  previous: StreamPositions | null,
): StorePosition {
  const { time, before: timeBefore } = alignedTimes(stamp, previous?.stamp ?? null);
  const lastSeq = previous?.lastSeq.get(name);
  return {
    lastSeq: state.lastSeq,
    firstSeq: state.firstSeq,
    lastTime: state.lastTime,
    time,
    shift: time - stamp.time,
    before: lastSeq !== undefined && timeBefore !== null ? { lastSeq, time: timeBefore } : null,
  };
}

/** Messages a second between the two latest positions; `null` when there are not two, or the store went back. */
export function storeRate({ lastSeq, time, before }: StorePosition): number | null {
  if (!before || time <= before.time || compare(lastSeq, before.lastSeq) < 0) return null;
  return (approximate(subtract(lastSeq, before.lastSeq)) * 1000) / (time - before.time);
}

/** Messages that the time between two replies may hide, at a rate of messages a second. */
export function uncertainty(rate: number, leader: StorePosition, replica: StorePosition): number {
  return (rate * Math.abs(leader.time - replica.time)) / 1000;
}
