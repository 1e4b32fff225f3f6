import type { Period } from '#lib/period.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { historyLength } from '#domain/cluster/model/history-query.ts';
import type { TrendTable } from './table.ts';
import { trendMetrics, trendSpans, type TrendKind, type TrendRange } from './trend.ts';

type Tables = Readonly<Record<TrendRange, TrendTable>>;

const mebibyte = 1024 * 1024;

/** For the values of 14 days. More subjects get a longer step. */
const maxBytes: Readonly<Record<TrendKind, number>> = {
  cluster: mebibyte,
  account: 2 * mebibyte,
  server: mebibyte,
  stream: 14 * mebibyte,
  consumer: 2 * mebibyte,
};
const steps: readonly DurationMs[] = [1, 2, 4, 8, 12, 24, 48, 96].map((times) => times * trendSpans.weeks.step);

/** Subjects that are gone keep their place while they are few, because they may come back. */
const maxGone = 100;

function subjectsAt(kind: TrendKind, step: DurationMs): number {
  return Math.floor(maxBytes[kind] / (4 * trendMetrics[kind].length * (historyLength / step + 2)));
}

/** Consumers come and go in too great numbers, so only those that are kept for a day are kept for longer. */
function wantedIn(kind: TrendKind, tables: Tables): TrendTable {
  return kind === 'consumer' ? tables.day : tables.minutes;
}

function fold(kind: TrendKind, weeks: TrendTable, wanted: TrendTable, source: TrendTable, period: Period): void {
  const longest = Math.max(...steps);
  const limit = subjectsAt(kind, longest);
  const subjects = Math.min(Math.max(weeks.size, wanted.size), limit);
  weeks.begin(period.from, steps.find((step) => subjects <= subjectsAt(kind, step)) ?? longest, subjects);
  for (const [id, values] of source.meansIn(wanted.ids, period))
    if (weeks.size < limit || weeks.has(id)) weeks.put(id, values);
}

/** Adds the latest samples to the 14 days. `isComplete`: a subject that they lack is gone. */
export function extendWeeks(kind: TrendKind, tables: Tables, period: Period, isComplete: boolean): void {
  const { weeks, minutes } = tables;
  const wanted = wantedIn(kind, tables);
  if (isComplete && weeks.size > wanted.size + maxGone)
    for (const id of [...weeks.ids]) if (!wanted.has(id)) weeks.drop(id);
  fold(kind, weeks, wanted, minutes, period);
}

/** Adds what the saved day has beyond the saved 14 days, which are written less often or do not exist yet. */
export function catchUpWeeks(kind: TrendKind, { weeks, day }: Tables): void {
  const last = weeks.saved.frames.at(-1);
  for (const { at, step, sampledAt } of day.saved.frames)
    if (last === undefined || at >= last.at + last.step)
      fold(kind, weeks, day, day, { from: sampledAt, to: at + step });
}
