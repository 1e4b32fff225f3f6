import { oncePer } from '#lib/once-per.ts';
import { compare } from '#domain/base/count.ts';
import { localMs } from '#domain/base/time.ts';
import type { ClusterModel, ConsumerSet } from '#domain/cluster/model/cluster-model.ts';
import { noConsumers } from '#domain/cluster/model/stream-consumers.ts';
import { storageForecast } from './forecast.ts';
import type { TrendHistory } from './history.ts';
import { growthOf, pointsOf, windowFor, windowOf, type TrendWindow } from './points.ts';
import { encodeSpark } from './spark.ts';
import {
  trendMetrics,
  type RowTrend,
  type TimeRange,
  type Trend,
  type TrendKind,
  type TrendLine,
  type TrendMetric,
  type TrendQuery,
  type TrendShare,
  type TrendValues,
} from './trend.ts';

/** More layers cannot be told apart. The last one is "others" if there are more. */
const maxShares = 4;

/** A rest of up to this share of the total comes from rounding, and could not be seen. */
const trace = 0.05;

/** `null`: nothing has been recorded yet. */
export function trendOf(history: TrendHistory, model: ClusterModel, { kind, id, range }: TrendQuery): Trend | null {
  const { since, asOf } = history;
  if (since === null) return null;
  const window = windowFor(history, { kind, id, range });
  const lines = new Map(trendMetrics[kind].map((metric) => [metric, lineOf(history, kind, id, metric, window)]));
  const total = lines.get(kind === 'cluster' ? 'rate' : 'unprocessed');
  const servers = [...model.servers.values()].filter(({ name }) => kind === 'cluster' || name === id);
  return {
    since,
    asOf,
    from: localMs(window.from),
    step: window.step,
    isRecentOnly:
      !window.sources.includes('weeks') && !history.tables[kind].day.has(id) && history.tables[kind].minutes.has(id),
    lines: Object.fromEntries(lines),
    shares: total === undefined ? [] : sharesOf(partsOf(history, model, { kind, id }, window), total),
    forecast: kind === 'cluster' || kind === 'server' ? storageForecast(history, servers, model.streams) : null,
  };
}

export function rowTrendOf(history: TrendHistory, kind: TrendKind, id: string, range: TimeRange): RowTrend {
  const recent = windowOf(history, kind, 'minutes');
  const growing = pointsOf(history, kind, id, kind === 'consumer' ? 'unprocessed' : 'storage', recent);
  const drawn =
    kind === 'consumer' && range === 'minutes'
      ? growing
      : pointsOf(
          history,
          kind,
          id,
          kind === 'consumer' ? 'unprocessed' : 'rate',
          windowFor(history, { kind, id, range }),
        );
  return {
    id,
    rate: history.tables[kind].minutes.latest(id, 'rate'),
    growth: growthOf(growing, recent.step),
    spark: encodeSpark(drawn),
  };
}

function lineOf(history: TrendHistory, kind: TrendKind, id: string, metric: TrendMetric, window: TrendWindow) {
  return {
    values: pointsOf(history, kind, id, metric, window),
    latest: history.tables[kind].minutes.latest(id, metric),
  };
}

/** The accounts' rates of the cluster, or the consumers' backlogs of a stream. */
function partsOf(
  history: TrendHistory,
  model: ClusterModel,
  { kind, id }: Pick<TrendQuery, 'kind' | 'id'>,
  window: TrendWindow,
): readonly TrendShare[] {
  if (kind === 'cluster')
    return [...model.accounts.values()].map((account) => ({
      id: account.id,
      name: account.name,
      ...lineOf(history, 'account', account.id, 'rate', window),
    }));
  if (kind !== 'stream') return [];
  const byStream: ReadonlyMap<string, ConsumerSet> = model.consumersByStream;
  const { rows } = byStream.get(id) ?? noConsumers;
  return (rows.length > maxCandidates ? furthestBehind(rows) : rows).map(({ key, name }) => ({
    id: key,
    name,
    ...lineOf(history, 'consumer', key, 'unprocessed', window),
  }));
}

/** Of more consumers, only those with the largest backlog now can get a layer. */
const maxCandidates = 200;
const furthestBehind = oncePer((rows: ConsumerSet['rows']) =>
  rows.toSorted((a, b) => compare(b.pending ?? 0, a.pending ?? 0)).slice(0, maxCandidates),
);

/** The largest parts, and the rest of the total as one. A part that was always 0 is left out. */
function sharesOf(parts: readonly TrendShare[], total: TrendLine): readonly TrendShare[] {
  const sized = parts.map((part) => ({ part, size: sum(part.values) })).filter(({ size }) => size > 0);
  const largest = sized.sort((a, b) => b.size - a.size).map(({ part }) => part);
  // A rest also remains of parts that are unknown for a while, were deleted, or are not kept for this long.
  const isComplete = restOf(total, largest).values.every(
    (rest, index) => (rest ?? 0) <= (total.values[index] ?? 0) * trace,
  );
  if (isComplete && largest.length <= maxShares) return largest;
  const named = largest.slice(0, maxShares - 1);
  return [...named, { id: '', name: null, ...restOf(total, named) }];
}

function restOf(total: TrendLine, parts: readonly TrendLine[]): TrendLine {
  const without = (whole: number | null, read: (part: TrendLine) => number | null | undefined) =>
    whole === null ? null : Math.max(0, whole - sum(parts.map((part) => read(part) ?? null)));
  return {
    values: total.values.map((whole, index) => without(whole, ({ values }) => values[index])),
    latest: without(total.latest, ({ latest }) => latest),
  };
}

function sum(values: TrendValues): number {
  return values.reduce<number>((all, value) => all + (value ?? 0), 0);
}
