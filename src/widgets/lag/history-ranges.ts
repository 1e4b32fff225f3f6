import type { SampleWindow } from '../../domain/cluster/lag/sample';

const minute = 60_000;

/** The time ranges that a history can show. */
export const spans = ['hour', 'minutes', 'day'] as const;
export type HistoryRange = (typeof spans)[number];

/** Each range's length (ms), number of chart steps and table rows, and tick interval (ms). */
const lengths: Readonly<
  Record<HistoryRange, { readonly ms: number; readonly steps: number; readonly rows: number; readonly tick: number }>
> = {
  minutes: { ms: 10 * minute, steps: 120, rows: 10, tick: 2 * minute },
  hour: { ms: 60 * minute, steps: 240, rows: 12, tick: 10 * minute },
  day: { ms: 24 * 60 * minute, steps: 240, rows: 24, tick: 240 * minute },
};

/** Returns the window that ends now. Step boundaries stay fixed as time passes, so only the last step changes. */
export function windowOf(span: HistoryRange, now: number, steps: 'drawn' | 'listed'): SampleWindow {
  const { ms, steps: drawn, rows } = lengths[span];
  const count = steps === 'drawn' ? drawn : rows;
  const width = ms / count;
  const to = Math.ceil(now / width) * width;
  return { from: to - ms, to, steps: count };
}

/** Returns the axis ticks, at round local times. */
export function ticksOf(span: HistoryRange, { from, to }: SampleWindow): readonly number[] {
  const { tick } = lengths[span];
  const offset = new Date(from).getTimezoneOffset() * minute;
  const first = Math.ceil((from - offset) / tick) * tick + offset;
  return Array.from({ length: Math.max(0, Math.floor((to - first) / tick) + 1) }, (_, index) => first + index * tick);
}
