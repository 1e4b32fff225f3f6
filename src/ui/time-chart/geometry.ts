import type { Period } from '#lib/period.ts';
import { formatClock, formatDay, formatMinute, fromWallTime, toWallTime } from '#text/locale.ts';
import type { Points, TimeAxis } from './chart.ts';

/** The edges of `count` points at equal distances. */
export function evenEdges(first: number, step: number, count: number): readonly number[] {
  return Array.from({ length: count + 1 }, (_, index) => first + index * step);
}

/** The point at a time. The time before the first point is at -1, and that after the last is one more point. */
export function indexAt({ from, to, edges }: TimeAxis, at: number): number {
  const within = Math.min(Math.max(at, from), to - 1);
  return edges.findLastIndex((edge) => edge <= within);
}

/** The part of the axis that a point stands for. */
export function spanOf({ from, to, edges }: TimeAxis, index: number): Period {
  return { from: Math.max(edges[index] ?? from, from), to: Math.min(edges[index + 1] ?? to, to) };
}

function indexesOf(axis: TimeAxis): readonly number[] {
  const first = indexAt(axis, axis.from);
  return Array.from({ length: indexAt(axis, axis.to) - first + 1 }, (_, index) => first + index);
}

/** The times on the axis for which there is no value, also before the first point and after the last. */
export function unknownPeriods(axis: TimeAxis, values: Points): readonly Period[] {
  const periods: { from: number; to: number }[] = [];
  for (const index of indexesOf(axis)) {
    if (values[index] != null) continue;
    const [last, span] = [periods.at(-1), spanOf(axis, index)];
    if (last?.to === span.from) last.to = span.to;
    else periods.push({ ...span });
  }
  return periods;
}

/** What the chart library draws: each layer's value at a time. */
export interface ChartRow {
  readonly at: number;
  readonly values: Points;
}

/** Each line covers the whole step of every known point, and nothing of an unknown one. */
export function rowsOf(axis: TimeAxis, layers: readonly Points[]): readonly ChartRow[] {
  const rows: ChartRow[] = [];
  let before: Points = [];
  for (const index of indexesOf(axis)) {
    const { from, to } = spanOf(axis, index);
    const values = layers.map((points) => points[index] ?? null);
    const pairs = values.map((next, layer) => [before[layer] ?? null, next] as const);
    const between = pairs.map(([last, next]) => (last === null || next === null ? (last ?? next) : (last + next) / 2));
    // What ends and what begins get a row each, or a stack would add them up.
    if (pairs.some(([last, next]) => last !== null && next === null))
      rows.push({ at: from, values: between.map((value, layer) => (before[layer] == null ? null : value)) });
    if (pairs.some(([last, next]) => last === null && next !== null))
      rows.push({ at: from, values: between.map((value, layer) => (values[layer] === null ? null : value)) });
    rows.push({ at: (from + to) / 2, values });
    before = values;
  }
  rows.push({ at: axis.to, values: before });
  const isLike = ({ values }: ChartRow, other?: ChartRow) =>
    values.every((value, layer) => value === other?.values[layer]);
  // The library's work grows with the rows, and a flat stretch needs only its ends.
  return rows.filter((row, index) => !isLike(row, rows[index - 1]) || !isLike(row, rows[index + 1]));
}

export function highest(values: Points): number {
  return values.reduce<number>((peak, value) => Math.max(peak, value ?? 0), 0);
}

/** Round whole values from 0 to the peak or above, with at least two steps and at most `room`. */
export function scaleOf(peak: number, base: number, room: number): readonly number[] {
  const top = Math.max(peak, 2);
  const least = Math.max(top / room, 1);
  const unit = base ** Math.floor(Math.log(least) / Math.log(base) + 1e-9);
  const magnitude = unit * 10 ** Math.floor(Math.log10(least / unit) + 1e-9);
  const round = ([1, 2, 3, 5].find((factor) => factor * magnitude >= least) ?? 10) * magnitude;
  // Where the scale reaches the next unit, its steps are halves and quarters of that.
  const next = base * unit;
  const reachesNext = base !== 1000 && Math.ceil(top / round) * round >= 1000 * unit;
  const step = reachesNext ? ([next / 4, next / 2].find((part) => part >= least) ?? next) : round;
  return evenEdges(0, step, Math.max(2, Math.ceil(top / step)));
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
