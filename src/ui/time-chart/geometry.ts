import type { Period } from '#lib/period.ts';
import { formatClock, formatDay, formatMinute, fromWallTime, toWallTime } from '#text/locale.ts';
import { shareOf, type Points, type TimeAxis } from './chart.ts';

/** Paths are drawn in a square of this size, which is then stretched to fit. */
export const drawingSize = 1000;

/** The ranges of indexes, with an exclusive end, in which `isInside` holds. */
function runsOf(count: number, isInside: (index: number) => boolean): readonly (readonly [number, number])[] {
  const runs: [number, number][] = [];
  for (let index = 0; index < count; index += 1) {
    if (!isInside(index)) continue;
    const last = runs.at(-1);
    if (last?.[1] === index) last[1] += 1;
    else runs.push([index, index + 1]);
  }
  return runs;
}

/**
 * The line along `upper` and the area down to `lower`, with `top` at the upper edge. Both are interrupted where a value
 * is unknown, and cover the whole step of each known one.
 */
export function areaPaths(axis: TimeAxis, upper: Points, lower: Points, top: number) {
  const x = (index: number) => (shareOf(axis, axis.first + index * axis.step) * drawingSize).toFixed(1);
  const y = (value: number | null | undefined) => ((1 - (value ?? 0) / top) * drawingSize).toFixed(1);
  const edge = (values: Points, [start, end]: readonly [number, number]) => [
    `${x(start)} ${y(values[start])}`,
    ...Array.from({ length: end - start }, (_, index) => `${x(start + index + 0.5)} ${y(values[start + index])}`),
    `${x(end)} ${y(values[end - 1])}`,
  ];
  const runs = runsOf(upper.length, (index) => upper[index] !== null);
  return {
    line: runs.map((run) => `M${edge(upper, run).join('L')}`).join(''),
    area: runs.map((run) => `M${[...edge(upper, run), ...edge(lower, run).reverse()].join('L')}Z`).join(''),
  };
}

/** The times on the axis for which there is no value, also before the first point and after the last. */
export function unknownPeriods(axis: TimeAxis, values: Points): readonly Period[] {
  const timeOf = (index: number) => axis.first + index * axis.step;
  const known = runsOf(values.length, (index) => values[index] !== null);
  const ends = [axis.from, ...known.map(([, end]) => timeOf(end))];
  const starts = [...known.map(([start]) => timeOf(start)), axis.to];
  return ends
    .map((from, index) => ({ from: Math.max(from, axis.from), to: Math.min(starts[index] ?? axis.to, axis.to) }))
    .filter(({ from, to }) => from < to);
}

/** Each layer's lower and upper edge. The first layer is on top. */
export function stacked(layers: readonly Points[]): readonly { readonly lower: Points; readonly upper: Points }[] {
  let floor: readonly number[] = [];
  return layers
    .toReversed()
    .map((values) => {
      const lower = floor;
      floor = values.map((value, index) => (lower[index] ?? 0) + (value ?? 0));
      return { lower, upper: floor.map((sum, index) => (values[index] === null ? null : sum)) };
    })
    .reverse();
}

export function highest(values: Points): number {
  return values.reduce<number>((peak, value) => Math.max(peak, value ?? 0), 0);
}

/** The value at the upper edge, and up to `lines` round values that leave room for their labels. None is a fraction. */
export function scaleOf(peak: number, base: number, lines: number): { top: number; ticks: readonly number[] } {
  const highestTick = Math.max(peak, 1);
  const unit = base ** Math.floor(Math.log(highestTick) / Math.log(base) + 1e-9);
  const least = highestTick / (lines + 1) / unit;
  const magnitude = 10 ** Math.floor(Math.log10(least));
  const round = [1, 2, 3, 5].find((factor) => factor * magnitude > least) ?? 10;
  const step = Math.max(1, Math.round(round * magnitude * unit));
  const ticks = Array.from({ length: lines }, (_, index) => (index + 1) * step);
  return { top: highestTick * 1.25, ticks: ticks.filter((tick) => tick <= highestTick) };
}

const second = 1000;
const minute = 60 * second;
const day = 1440 * minute;
const tickSteps = [
  ...[10, 15, 30].map((seconds) => seconds * second),
  ...[1, 2, 5, 10, 15, 30, 60, 120, 180, 360, 720, 1440, 2880, 10_080].map((minutes) => minutes * minute),
];

/** At most `room` round times. `hasSeconds`: they are less than a minute apart. */
export function timeTicks({ from, to }: Period, room: number): { times: readonly number[]; hasSeconds: boolean } {
  const step = tickSteps.find((length) => (to - from) / length <= room) ?? Math.ceil((to - from) / room / day) * day;
  const wall = Math.ceil(toWallTime(from) / step) * step;
  const first = from + wall - toWallTime(from);
  const count = Math.max(0, Math.floor((to - first) / step) + 1);
  // Longer steps stay round across a change to summer time.
  const timeOf = (index: number) => (step > 60 * minute ? fromWallTime(wall + index * step) : first + index * step);
  return { times: Array.from({ length: count }, (_, index) => timeOf(index)), hasSeconds: step < minute };
}

/** Midnight is labelled with its date. */
export function tickText(at: number, hasSeconds: boolean): string {
  if (hasSeconds) return formatClock(at);
  return toWallTime(at) % day === 0 ? formatDay(at).slice(5) : formatMinute(at);
}

/** With its date, if the axis is longer than a day. */
export function formatOnAxis({ from, to }: Period, at: number): string {
  return to - from > day ? `${formatDay(at).slice(5)} ${formatMinute(at)}` : formatClock(at);
}
