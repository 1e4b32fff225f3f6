import { approximate } from '#domain/base/count.ts';
import type { ServerName } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { ServerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { TrendHistory } from './history.ts';
import { growthOf, pointsOf, windowOf } from './points.ts';
import type { StorageForecast, TrendValues } from './trend.ts';

const minute = 60_000;

/** A list or a map, which must not change. */
interface Streams {
  values(): Iterable<StreamModel>;
}

/** A forecast looks back this far at most, and needs this much at least (ms). */
const lookBack = { most: 360 * minute, least: 5 * minute } as const;

/** When the first of these servers will reach its storage limit. `null`: too little history, or no limits. */
export function storageForecast(
  history: TrendHistory,
  servers: readonly ServerModel[],
  streams: Streams,
): StorageForecast | null {
  const day = windowOf(history, 'server', 'day');
  const count = Math.min(day.count, Math.ceil(lookBack.most / day.step));
  const window = { sources: day.sources, from: day.from + (day.count - count) * day.step, step: day.step, count };
  let forecast: StorageForecast | null = null;
  for (const { name, totals, presence } of servers) {
    if (totals === null || totals.maxStorage === 'unlimited' || presence.kind !== 'answering') continue;
    const growth = lastingGrowth(pointsOf(history, 'server', name, 'storage', window), window.step);
    if (growth === null) continue;
    const { observed, perMs } = growth;
    if (perMs <= 0) {
      forecast ??= { kind: 'steady', observed };
      continue;
    }
    const free = Math.max(0, approximate(totals.maxStorage) - approximate(totals.storage));
    const left = timeToFill(free, perMs, growingStreams(history, streams).get(name) ?? noStreams());
    if (left < (forecast?.kind === 'full' ? forecast.in : Infinity))
      forecast = { kind: 'full', observed, server: name, in: left };
    else if (forecast?.kind !== 'full') forecast = { kind: 'bounded', observed };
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

/** The streams on a server that grew in the last ten minutes. Growth is in bytes per ms. */
interface GrowingStreams {
  /** Of those that will reach a limit of their own, and the bytes that they can still take. */
  bounded: number;
  room: number;
  unbounded: number;
}

const noStreams = (): GrowingStreams => ({ bounded: 0, room: 0, unbounded: 0 });

/** A server's growth may differ from its streams' by this share, since the two are not measured at the same time. */
const tolerance = 0.1;

/** Streams stop growing at their own limits. From then on, only the others fill the disk. */
function timeToFill(free: number, growth: number, { bounded, room, unbounded }: GrowingStreams): DurationMs {
  if (room >= free) return free / growth;
  const lasting = Math.max(unbounded, growth - bounded * (1 + tolerance));
  return Math.max(free / growth, (free - room) / lasting);
}

/** Several servers may be asked for after one sample. */
const lastGrowing = new WeakMap<
  Streams,
  readonly [TrendHistory, version: number, ReadonlyMap<ServerName, GrowingStreams>]
>();

function growingStreams(history: TrendHistory, streams: Streams) {
  const [source, version, known] = lastGrowing.get(streams) ?? [];
  if (known && source === history && version === history.version) return known;
  const recent = windowOf(history, 'stream', 'minutes');
  const servers = new Map<ServerName, GrowingStreams>();
  for (const stream of streams.values()) {
    if (stream.config?.storage === 'memory') continue;
    const growth = (growthOf(pointsOf(history, 'stream', stream.key, 'storage', recent), recent.step) ?? 0) / 1000;
    if (growth <= 0) continue;
    const room = roomOf(stream, growth);
    for (const { server } of stream.replicas) {
      if (server === null) continue;
      const sums = servers.get(server) ?? noStreams();
      servers.set(server, sums);
      if (Number.isFinite(room)) sums.room += room;
      sums[Number.isFinite(room) ? 'bounded' : 'unbounded'] += growth;
    }
  }
  lastGrowing.set(streams, [history, history.version, servers]);
  return servers;
}

/** The bytes that a stream can take until the first of its limits stops its growth. */
function roomOf({ config, state }: StreamModel, growth: number): number {
  if (config === null || state === null) return Infinity;
  const { maxBytes, maxMessages, maxAge } = config;
  const bytes = approximate(state.bytes);
  const messageSize = bytes / Math.max(1, approximate(state.messages));
  const largest = Math.min(
    maxBytes === 'unlimited' ? Infinity : approximate(maxBytes),
    maxMessages === 'unlimited' ? Infinity : approximate(maxMessages) * messageSize,
    maxAge === 'unlimited' ? Infinity : bytes + growth * maxAge,
  );
  return Math.max(0, largest - bytes);
}
