import { gap } from './downsample.ts';
import type { LagSeries } from './lag-model.ts';
import type { SampleWindow } from './sample.ts';

/** A period in which a replica's lag was unknown (Unix time in ms). */
export interface LagGap {
  readonly from: number;
  readonly to: number;
}

/**
 * The periods between `since` and `until` in which a series was unknown, to the millisecond. Gaps less than a step
 * apart are merged, since the data between them cannot be drawn. Waiting up to one step for the first replies is not a
 * gap.
 */
export function gapsOf(
  series: Pick<LagSeries, 'times' | 'values'>,
  window: SampleWindow,
  since: number,
  until: number,
): readonly LagGap[] {
  const step = (window.to - window.from) / window.steps;
  const [from, to] = [Math.max(window.from, since), Math.min(window.to, until)];
  const gaps: { from: number; to: number }[] = [];
  for (const unknown of unknownTimes(series)) {
    const clipped = { from: Math.max(unknown.from, from), to: Math.min(unknown.to, to) };
    const isFirstReplies = unknown.from < since && unknown.to < since + step;
    if (clipped.to <= clipped.from || isFirstReplies) continue;
    const last = gaps.at(-1);
    if (last && clipped.from - last.to < step) last.to = clipped.to;
    else gaps.push(clipped);
  }
  return gaps;
}

/** Covers all of time: nothing is known before the first point, and the last value continues indefinitely. */
function* unknownTimes({ times, values }: Pick<LagSeries, 'times' | 'values'>): Generator<LagGap> {
  let from: number | null = Number.NEGATIVE_INFINITY;
  for (const [index, time] of times.entries()) {
    const isUnknown = (values[index] ?? gap) === gap;
    if (!isUnknown && from !== null) yield { from, to: time };
    from = isUnknown ? (from ?? time) : null;
  }
  if (from !== null) yield { from, to: Number.POSITIVE_INFINITY };
}
