import * as v from 'valibot';

/** What all polls of one cluster may cost together. */
export interface PollLimits {
  /** Of replies, after decompression. */
  readonly kibPerSecond: number;
  /** Of the time, spent waiting for servers that work on a poll. */
  readonly timePercent: number;
  /** Of advisories about them, in a stream that stores those. For each account. */
  readonly storedKibPerMinute: number;
}

export const defaultPollLimits: PollLimits = { kibPerSecond: 1024, timePercent: 30, storedKibPerMinute: 64 };

export const pollBudgetSetting = v.object({
  kibPerSecond: v.optional(v.pipe(v.number(), v.minValue(64), v.finite()), defaultPollLimits.kibPerSecond),
  timePercent: v.optional(v.pipe(v.number(), v.minValue(1), v.maxValue(100)), defaultPollLimits.timePercent),
  storedKibPerMinute: v.optional(v.pipe(v.number(), v.minValue(64), v.finite()), defaultPollLimits.storedKibPerMinute),
});
