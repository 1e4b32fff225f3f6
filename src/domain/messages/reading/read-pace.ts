import type { Count } from '#domain/base/count.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { maxStepMessages, type RangeStep } from './message-search.ts';

/*
 * The default pace of a search or a save. It keeps the servers busy for a share of the time, so it is as fast as they
 * are, and it yields to publishers and to whatever else makes the servers respond more slowly.
 */

export interface ReadPace {
  /** For the next step. */
  readonly maxMessages: number;
  /** From the start of the last step to that of the next. */
  readonly intervalMs: DurationMs;
  /** The leader's quickest response so far, which is about the time that the network takes. */
  readonly quickestMs: DurationMs;
  /** Of the stream at the last step. `null`: there has been none. */
  readonly lastSeq: Count | null;
  /** Messages were published to the stream between the last two steps. */
  readonly isWritten: boolean;
}

const maxIntervalMs = 5000;
const leastMessages = 100;
/**
 * A replica stores nothing while it collects a batch, so each step holds up some publishers, however small it is. A stream
 * that is being written therefore gets fewer steps, as well as a far smaller share.
 */
const aims = { quiet: { share: 0.5, intervalMs: 250 }, written: { share: 0.04, intervalMs: 2000 } } as const;
/** A response that takes this much longer than the quickest shows a busy server, and divides the share. */
const slow = { times: 2, plusMs: 10, divisor: 4 } as const;

export const firstPace: ReadPace = {
  maxMessages: 1000,
  intervalMs: 0,
  quickestMs: Infinity,
  lastSeq: null,
  isWritten: false,
};

export function paceAfter(pace: ReadPace, { messages, load }: Pick<RangeStep, 'messages' | 'load'>): ReadPace {
  const { responseMs, readingMs, roundTrips, lastSeq } = load;
  const quickestMs = Math.min(pace.quickestMs, responseMs);
  const isWritten = pace.lastSeq !== null && pace.lastSeq !== lastSeq;
  const isSlow = responseMs > slow.times * quickestMs + slow.plusMs;
  const aim = isWritten ? aims.written : aims.quiet;
  const share = aim.share / (isSlow ? slow.divisor : 1);
  // Time on the network costs the servers nothing. It is only an estimate, so a part of the time counts in any case.
  const workMs = Math.max(readingMs - roundTrips * quickestMs, readingMs / 4, 1);
  const fitting = (messages * share * aim.intervalMs) / workMs;
  return {
    maxMessages: Math.round(Math.max(leastMessages, Math.min(fitting, 4 * pace.maxMessages, maxStepMessages))),
    intervalMs: Math.min(Math.max(workMs / share, aim.intervalMs), maxIntervalMs),
    quickestMs,
    lastSeq,
    isWritten,
  };
}
