import type { DurationMs } from '#domain/base/time.ts';

/** A reply counts as current until two polls should have followed it, and their responses had time to arrive. */
export const maxAgeOf = (period: DurationMs): DurationMs => 2 * period + 5000;
