import type { Period } from '#lib/period.ts';
import type { ServerName } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import { historyLength } from '#domain/cluster/model/history-query.ts';

/**
 * What is recorded for each kind of subject. `rate`: messages per second stored, or delivered by a consumer; a server
 * counts the streams that it leads. `storage`: bytes. `cpu`: per cent of one core, for the cluster its servers' mean.
 * `available` counts streams, and `responding` servers. `behind`: seconds, at least.
 */
export const trendMetrics = {
  cluster: [
    'rate',
    'storage',
    'messages',
    'cpu',
    'unprocessed',
    'unavailable',
    'underReplicated',
    'available',
    'responding',
  ],
  account: ['rate', 'storage', 'unprocessed'],
  server: ['rate', 'storage', 'cpu', 'memory', 'connections'],
  stream: ['rate', 'storage', 'unprocessed'],
  consumer: ['rate', 'unprocessed', 'outstanding', 'behind'],
} as const;

export const trendKinds = ['cluster', 'account', 'server', 'stream', 'consumer'] as const;
export type TrendKind = (typeof trendKinds)[number];
export type TrendMetric = (typeof trendMetrics)[TrendKind][number];

/** These get every sample. */
export const sampledRanges = ['minutes', 'hour', 'day'] as const;
export const trendRanges = [...sampledRanges, 'weeks'] as const;
export type TrendRange = (typeof trendRanges)[number];

/** A length of time up to now, or a fixed period. */
export type TimeRange = TrendRange | Period;

const minute = 60_000;

/** Each range's length, and the time that one of its points stands for. */
export const trendSpans: Readonly<Record<TrendRange, { readonly length: DurationMs; readonly step: DurationMs }>> = {
  minutes: { length: 10 * minute, step: 5000 },
  hour: { length: 60 * minute, step: 15_000 },
  day: { length: 24 * 60 * minute, step: 5 * minute },
  weeks: { length: historyLength, step: 15 * minute },
};

export function periodOfRange(range: TimeRange, now: number): Period {
  return typeof range === 'string' ? { from: now - trendSpans[range].length, to: now } : range;
}

/** Selects a history. `id`: an account id, a server name, a stream or consumer key; empty for the cluster. */
export interface TrendQuery {
  readonly kind: TrendKind;
  readonly id: string;
  readonly range: TimeRange;
}

/** Points at equal distances. `null`: unknown. */
export type TrendValues = readonly (number | null)[];

export interface TrendLine {
  readonly values: TrendValues;
  /** The current value, where the last point is a mean. */
  readonly latest: number | null;
}

/** An account's share of the cluster's rate, or a consumer's share of its stream's unprocessed messages. */
export interface TrendShare extends TrendLine {
  readonly id: string;
  /** `null`: all the others. */
  readonly name: string | null;
}

/** The history of one subject over one range. */
export interface Trend {
  /** When the oldest sample that is still kept was taken. */
  readonly since: LocalMs;
  /** When the latest sample was taken. */
  readonly asOf: LocalMs;
  /** The first point stands for the time from `from` to `from + step`. */
  readonly from: LocalMs;
  readonly step: DurationMs;
  /** Only the last ten minutes of this subject are kept at this step. */
  readonly isRecentOnly: boolean;
  readonly lines: Readonly<Partial<Record<TrendMetric, TrendLine>>>;
  /** Largest first. */
  readonly shares: readonly TrendShare[];
  /** For the cluster and for servers. `null`: too little history, or no limit. */
  readonly forecast: StorageForecast | null;
}

export type StorageForecast =
  /** `bounded`: it grows, but the streams that grow reach their own limits first. */
  | { readonly kind: 'steady' | 'bounded'; readonly observed: DurationMs }
  /** `server` is the first to reach its storage limit if growth goes on as in the `observed` time. */
  | { readonly kind: 'full'; readonly observed: DurationMs; readonly server: ServerName; readonly in: DurationMs };

/** What a list shows of a row's history. */
export interface RowTrend {
  readonly id: string;
  /** Messages per second. */
  readonly rate: number | null;
  /** Per second over the last ten minutes: of a consumer's unprocessed messages, otherwise of the storage in bytes. */
  readonly growth: number | null;
  /** Of a consumer's unprocessed messages, otherwise of the rate. See `spark.ts`. */
  readonly spark: string;
}

/** The history once it is no longer updated: the past stays, the present is unknown. */
export function toStaleTrend(trend: Trend): Trend {
  return { ...withLatest(trend, () => null), forecast: null };
}

/** For a past period, beside which the current values would mislead. */
export function asOfItsEnd(trend: Trend): Trend {
  return withLatest(trend, (values) => values.at(-1) ?? null);
}

function withLatest(trend: Trend, latestOf: (values: TrendValues) => number | null): Trend {
  const past = <Line extends TrendLine>(line: Line): Line => ({ ...line, latest: latestOf(line.values) });
  const lines = Object.fromEntries(Object.entries(trend.lines).map(([metric, line]) => [metric, past(line)]));
  return { ...trend, lines, shares: trend.shares.map(past) };
}

export function toStaleRowTrend(row: RowTrend): RowTrend {
  return { ...row, rate: null, growth: null };
}
