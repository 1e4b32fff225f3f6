import { approximate } from '../../base/count';
import type { DurationMs } from '../../base/time';
import type { ServerModel } from '../model/cluster-model';
import type { TrendHistory } from './history';
import { pointsOf, windowOf } from './points';
import type { StorageForecast, TrendValues } from './trend';

const minute = 60_000;

/** A forecast looks back this far at most, and needs this much at least (ms). */
const lookBack = { most: 360 * minute, least: 5 * minute } as const;

/** When the first of these servers will reach its storage limit. `null`: too little history, or no limits. */
export function storageForecast(history: TrendHistory, servers: readonly ServerModel[]): StorageForecast | null {
  const day = windowOf(history, 'server', 'day');
  const count = Math.min(day.count, Math.ceil(lookBack.most / day.step));
  const window = { from: day.from + (day.count - count) * day.step, step: day.step, count };
  let forecast: StorageForecast | null = null;
  for (const { name, totals, presence } of servers) {
    if (totals === null || totals.maxStorage === 'unlimited' || presence.kind !== 'answering') continue;
    const growth = lastingGrowth(pointsOf(history, 'server', name, 'storage', window), window.step);
    if (growth === null) continue;
    const { observed, perMs } = growth;
    const left = Math.max(0, approximate(totals.maxStorage) - approximate(totals.storage)) / perMs;
    if (perMs <= 0) forecast ??= { kind: 'steady', observed };
    else if (forecast?.kind !== 'full' || left < forecast.in)
      forecast = { kind: 'full', observed, server: name, in: left };
  }
  return forecast;
}

/** The slower growth of the two halves, so that a single jump, such as a restore or a moved replica, is no trend. */
function lastingGrowth(values: TrendValues, step: DurationMs): { observed: DurationMs; perMs: number } | null {
  const known = values.flatMap((value, index) => (value === null ? [] : [{ at: index * step, value }]));
  const [first, middle, last] = [known[0], known[Math.floor(known.length / 2)], known.at(-1)];
  if (!first || !middle || !last || known.length * step < lookBack.least || middle === last) return null;
  const perMs = Math.min(
    (middle.value - first.value) / (middle.at - first.at),
    (last.value - middle.value) / (last.at - middle.at),
  );
  return { observed: last.at - first.at, perMs };
}
