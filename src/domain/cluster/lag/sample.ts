import { gap } from './downsample.ts';
import type { LagSeries } from './lag-model.ts';

/** A time range (Unix time in ms), drawn in `steps` steps. */
export interface SampleWindow {
  readonly from: number;
  readonly to: number;
  readonly steps: number;
}

/** Each series' peak lag between `from` and `to`; `null` if unknown. */
export interface Sample {
  readonly from: number;
  readonly to: number;
  readonly values: readonly (number | null)[];
}

/** One series within one step: its peak known value (`null` if there is none), and whether it has gaps. */
export interface SampleStep {
  readonly peak: number | null;
  readonly beginsUnknown: boolean;
  readonly endsUnknown: boolean;
  readonly hasGap: boolean;
}

/**
 * Samples series for drawing, keeping the highest value of each step so that no peak is lost. A partly known step is
 * split in three, so that no gap is lost either and the last part shows the final state.
 */
export function sampleSeries(
  series: readonly Pick<LagSeries, 'times' | 'values'>[],
  window: SampleWindow,
): readonly Sample[] {
  const width = (window.to - window.from) / window.steps;
  const walked = series.map((one) => stepsOf(one, window));
  return Array.from({ length: window.steps }, (_, index) => {
    const steps = walked.flatMap((all) => all[index] ?? []);
    const parts = steps.some(({ peak, hasGap }) => peak !== null && hasGap) ? 3 : 1;
    return Array.from({ length: parts }, (__, part): Sample => {
      const from = window.from + (index + part / parts) * width;
      const to = window.from + (index + (part + 1) / parts) * width;
      return { from, to, values: steps.map((step) => (step.hasGap && isGap(step, part) ? null : step.peak)) };
    });
  }).flat();
}

/** Which thirds of a partly known step are gaps: the unknown ends, or else the middle. */
function isGap({ beginsUnknown, endsUnknown }: SampleStep, part: number): boolean {
  if (part === 0) return beginsUnknown;
  return part === 2 ? endsUnknown : !beginsUnknown && !endsUnknown;
}

/** Summarises each step of a series in one pass. */
export function stepsOf(
  { times, values }: Pick<LagSeries, 'times' | 'values'>,
  window: SampleWindow,
): readonly SampleStep[] {
  const width = (window.to - window.from) / window.steps;
  const steps: SampleStep[] = [];
  let next = 0;
  /** The current value; unknown before the first point. */
  let held = gap;
  const skipTo = (at: number) => {
    while (next < times.length && (times[next] ?? 0) <= at) {
      held = values[next] ?? gap;
      next += 1;
    }
  };
  for (let index = 0; index < window.steps; index += 1) {
    const from = window.from + index * width;
    skipTo(from);
    const beginsUnknown = held === gap;
    let peak = held;
    let hasGap = beginsUnknown;
    while (next < times.length && (times[next] ?? 0) < from + width) {
      held = values[next] ?? gap;
      next += 1;
      peak = Math.max(peak, held);
      hasGap ||= held === gap;
    }
    steps.push({ peak: peak === gap ? null : peak, beginsUnknown, endsUnknown: held === gap, hasGap });
  }
  return steps;
}
