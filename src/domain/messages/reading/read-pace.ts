import type { Count } from '#domain/base/count.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { sequencesBefore } from './message-search.ts';

/*
 * The pace of a search or a save. It reads without pauses for as long as that holds up hardly anyone, which it measures
 * by asking the stream's leader for its state before and during each step.
 */

/** One such request. The times are in ms, with fractions. */
export interface Probe {
  readonly sentAt: number;
  /** By the leader's clock. */
  readonly handledAt: number;
  readonly answeredAt: number;
  readonly lastSeq: Count;
}

const maxRestMs = 5000;
/** A delay below this and a quarter of the round trip cannot be told from noise (ms). */
const noiseMs = 0.2;
/** Fewer writes show no rate. */
const leastWrites = 5;
/** So many publishers may be waiting because of the reading, on average. */
const toleratedWaiting = 0.2;
/** For each further one, it rests this many times as long as it has read. */
const restPerWaiting = 200;
/** Such a delay also hurts the clients of other streams, so it reads at most half of the time (ms). */
const strainedMs = 25;

/**
 * How long to rest after reading. Only the way to the leader counts as delay, because its response queues behind the
 * messages that are being read.
 * @param holdUpMs what a publisher waits in any case
 */
export function restAfter(idle: Probe, probes: readonly Probe[], readingMs: DurationMs, holdUpMs = 0): DurationMs {
  const last = probes.at(-1);
  if (last === undefined) return 0;
  const wayThere = ({ sentAt, handledAt }: Probe) => handledAt - sentAt;
  // A new leader has another clock, so the round trip is the limit.
  const delays = probes.map((one) => Math.min(wayThere(one) - wayThere(idle), one.answeredAt - one.sentAt));
  const median = delays.toSorted((a, b) => a - b)[Math.floor(delays.length / 2)] ?? 0;
  const delayMs = Math.max(median - noiseMs - (idle.answeredAt - idle.sentAt) / 4, holdUpMs);
  const writes = sequencesBefore(last.lastSeq, idle.lastSeq);
  const waiting = writes < leastWrites ? 0 : (delayMs * writes) / (last.answeredAt - idle.sentAt);
  const times = Math.max(restPerWaiting * (waiting - toleratedWaiting), delayMs > strainedMs ? 1 : 0);
  return Math.round(Math.min(times * readingMs, maxRestMs));
}
