import type { StreamKey } from '#domain/base/ids.ts';
import { localMs, type DurationMs, type LocalMs } from '#domain/base/time.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { availableStreams, unavailableStreams } from '#domain/cluster/model/summary.ts';
import { BehindBook } from './behind.ts';
import type { Meter } from './meter.ts';
import type { SampleSink } from './sample.ts';
import { knowsNoStream, Sampler, type StreamTrouble } from './sampler.ts';
import { TrendTable } from './table.ts';
import { sampledRanges, trendKinds, trendMetrics, trendSpans, type TrendKind, type TrendRange } from './trend.ts';
import { extendWeeks } from './weeks.ts';

/** The memory for all but the 14 days. More streams and consumers get a longer step. */
export const maxTrendBytes = 24 * 1024 * 1024;

/** What a subject takes besides its frames: its places in maps, its meter and its last sample (measured). */
const subjectBytes = 400;

/** With a longer one, ten minutes would show no direction. Beyond that, memory grows with the cluster. */
const longestRowStep: DurationMs = 120_000;
const rowSteps: readonly DurationMs[] = [5000, 10_000, 15_000, 30_000, 60_000];

const followsPolls = { fromRows: 5000, upTo: 30_000 } as const;
/** How many subjects of each kind are kept for a day. */
export const maxKept: ByKind<number> = { cluster: 1, account: 500, server: 500, stream: 100, consumer: 100 };

/** This many of the busiest streams and consumers displace others. The rest keep their place and so have no holes. */
export const alwaysKept = 20;

/** Once a minute, and first when there are rates. */
const ranking = { every: 12, first: 4 } as const;

const weeksPeriod: DurationMs = 60_000;

const rowKinds = ['stream', 'consumer'] as const;

type ByKind<Value> = Readonly<Record<TrendKind, Value>>;

function byKind<Value>(make: (kind: TrendKind) => Value): ByKind<Value> {
  return {
    cluster: make('cluster'),
    account: make('account'),
    server: make('server'),
    stream: make('stream'),
    consumer: make('consumer'),
  };
}

const noTrouble: StreamTrouble = { unavailable: NaN, underReplicated: NaN, available: NaN };

/** Rates, storage and backlog over time: ten minutes of every row, a day of the most important, and 14 days coarsely. */
export class TrendHistory {
  readonly tables = byKind((kind): Readonly<Record<TrendRange, TrendTable>> => {
    const table = (range: TrendRange) => new TrendTable(trendMetrics[kind], trendSpans[range].length);
    return { minutes: table('minutes'), hour: table('hour'), day: table('day'), weeks: table('weeks') };
  });
  /** Changes whenever a sample is due. */
  version = 0;
  /** When a sample was last due. */
  asOf = localMs(0);
  readonly #sampler: Sampler;
  #rowSteps: Partial<ByKind<DurationMs>> = {};
  #trouble = noTrouble;
  #samples = 0;
  /** When the first sample was taken that the 14 days lack. */
  #unfoldedSince: number | null = null;

  constructor(
    private readonly keepsWeeks = false,
    readonly behind = new BehindBook(),
  ) {
    this.#sampler = new Sampler(behind);
  }

  /** When the oldest sample that is still kept was taken; `null` before the first. */
  get since(): LocalMs | null {
    const { weeks, day, hour, minutes } = this.tables.cluster;
    const since = weeks.since ?? day.since ?? hour.since ?? minutes.since;
    return since === null ? null : localMs(since);
  }

  stepOf(kind: TrendKind, range: TrendRange): DurationMs {
    return (range === 'minutes' ? this.#rowSteps[kind] : undefined) ?? trendSpans[range].step;
  }

  /** Keeps its identity until the consumers of this stream are sampled from other reports. */
  revisionOf(stream: StreamKey): object | undefined {
    return this.#sampler.consumers.revisionOf(stream);
  }

  /** Call with every model. Takes a sample every five seconds. */
  observe(model: ClusterModel): void {
    const { step } = trendSpans.minutes;
    const isLive =
      model.link === 'live' && [...model.servers.values()].some(({ presence }) => presence.kind === 'answering');
    if (isLive) this.#trouble = worseOf(this.#trouble, model);
    if (Math.floor(model.now / step) === Math.floor(this.asOf / step)) return;
    if (!isLive || Math.abs(model.now - this.asOf) > longestRowStep) this.#sampler.consumers.interrupt();
    this.asOf = model.now;
    this.version += 1;
    if (this.keepsWeeks) this.#extendWeeks(model, isLive);
    if (isLive) this.#sample(model);
    else for (const kind of trendKinds) this.tables[kind].minutes.skip();
    this.#trouble = noTrouble;
  }

  #extendWeeks(model: ClusterModel, isLive: boolean): void {
    const from = this.#unfoldedSince;
    if (from !== null && Math.abs(model.now - from) < weeksPeriod) return;
    this.#unfoldedSince = isLive ? model.now : null;
    if (from === null) return;
    const { reading, unknown, unreachable } = model.summary;
    const isComplete = isLive && reading === null && unknown + unreachable === 0 && hasAllServers(model);
    for (const kind of trendKinds) extendWeeks(kind, this.tables[kind], { from, to: from + weeksPeriod }, isComplete);
  }

  #sample(model: ClusterModel): void {
    const { now, accounts, servers, streams, consumers, periods } = model;
    const [account, server] = [accounts.size, servers.size];
    const counts = { cluster: 1, account, server, stream: streams.size, consumer: consumers.size };
    const fitting = rowStepFor(byKind((kind) => Math.max(counts[kind], this.tables[kind].minutes.size)));
    this.#rowSteps = {
      stream: Math.max(fitting, polledStep(streams.size, periods.streams)),
      consumer: Math.max(fitting, polledStep(consumers.size, periods.consumers)),
    };
    for (const kind of trendKinds)
      for (const range of sampledRanges)
        this.tables[kind][range].begin(now, this.stepOf(kind, range), range === 'minutes' ? counts[kind] : 0);
    this.#samples += 1;
    if (this.#samples % ranking.every === ranking.first) this.#rank(model);
    const put: SampleSink = (kind, id, values) => {
      const { minutes, day } = this.tables[kind];
      if (day.size < maxKept[kind]) day.put(id, []);
      return minutes.put(id, values);
    };
    this.#sampler.sample(model, this.#trouble, put, (places) => this.tables.consumer.minutes.repeat(places));
    for (const { minutes, hour, day } of Object.values(this.tables))
      for (const id of day.ids) {
        const values = minutes.sampleOf(id);
        if (values !== null) for (const table of [hour, day]) table.put(id, values);
      }
  }

  /** Makes room for the busiest streams and consumers, at the cost of those that are gone or least busy. */
  #rank({ summary, servers }: ClusterModel): void {
    if (summary.reading !== null || summary.readingConsumers !== null) return;
    // What a missing server holds is not gone.
    const isComplete = hasAllServers({ servers });
    for (const kind of rowKinds) {
      const meters = this.#sampler.meters[kind];
      const { hour, day } = this.tables[kind];
      const busy: [string, Meter][] = [];
      meters.forEach((meter, id) => meter.score > 0 && busy.push([id, meter]));
      busy.sort(([, a], [, b]) => b.score - a.score);
      const wanted = new Set([...busy.slice(0, alwaysKept).map(([id]) => id), ...day.ids]);
      const scoreOf = (id: string) => meters.get(id)?.score ?? 0;
      const ranked = [...wanted].filter((id) => meters.has(id) || !isComplete).sort((a, b) => scoreOf(b) - scoreOf(a));
      const kept = new Set(ranked.slice(0, maxKept[kind]));
      for (const table of [hour, day]) {
        for (const id of [...table.ids]) if (!kept.has(id)) table.drop(id);
        for (const id of kept) table.put(id, []);
      }
    }
  }
}

function hasAllServers({ servers }: Pick<ClusterModel, 'servers'>): boolean {
  return [...servers.values()].every(({ presence }) => presence.kind === 'answering');
}

/** The shortest step at which the last ten minutes of all streams and consumers fit beside the rest. */
function rowStepFor(counts: ByKind<number>): DurationMs {
  const framesOf = (range: TrendRange, step = trendSpans[range].step) => trendSpans[range].length / step + 2;
  const bytesAt = (rowStep: DurationMs) =>
    trendKinds.reduce((sum, kind) => {
      const recent = framesOf('minutes', kind === 'stream' || kind === 'consumer' ? rowStep : undefined);
      const long = Math.min(counts[kind], maxKept[kind]) * (framesOf('hour') + framesOf('day'));
      return sum + counts[kind] * subjectBytes + 4 * trendMetrics[kind].length * (counts[kind] * recent + long);
    }, 0);
  return rowSteps.find((step) => bytesAt(step) <= maxTrendBytes) ?? longestRowStep;
}

/** A step shorter than the polls stores the same values again, which matters only for very many. */
function polledStep(rows: number, period: DurationMs): DurationMs {
  if (rows < followsPolls.fromRows) return 0;
  return rowSteps.findLast((step) => step <= Math.min(period, followsPolls.upTo)) ?? 0;
}

function worseOf(known: StreamTrouble, model: ClusterModel): StreamTrouble {
  const { summary } = model;
  if (summary.reading !== null || knowsNoStream(model)) return known;
  return {
    unavailable: Math.max(known.unavailable || 0, unavailableStreams(summary)),
    underReplicated: Math.max(known.underReplicated || 0, summary.underReplicated),
    available: Math.min(Number.isNaN(known.available) ? Infinity : known.available, availableStreams(summary)),
  };
}
