import { approximate, type Limit } from '#domain/base/count.ts';
import type { ServerName } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { JszTotals } from '#domain/replies/jsz.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { storageForecast } from '#domain/cluster/trends/forecast.ts';
import type { StorageForecast } from '#domain/cluster/trends/trend.ts';
import type { FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { minute } from './counters.ts';
import { serversRule } from './servers-rule.ts';

export function storageRules(): readonly FindingRule[] {
  return [
    nearlyFull('storageFull', 'file', ({ storage, maxStorage }) => fillOf(storage, maxStorage)),
    nearlyFull('memoryStoreFull', 'memory', ({ memory, maxMemory }) => fillOf(memory, maxMemory)),
    storageReserved(),
    storageFullSoon(),
  ];
}

type Fill = ReturnType<typeof fillOf>;

/** `null` without a limit. */
function fillOf(used: Limit, limit: Limit) {
  if (used === 'unlimited' || limit === 'unlimited' || approximate(limit) <= 0) return null;
  const share = approximate(used) / approximate(limit);
  const values = { used: { bytes: approximate(used) }, limit: { bytes: approximate(limit) }, share: { share } };
  return { weight: share, values };
}

const levels = [
  ['P1', 'storage-critical'],
  ['P2', 'storage-high'],
  ['P3', 'storage-warn'],
] as const;

/** A server rejects writes at its own limit. The size of its disk cannot be seen over NATS. */
function nearlyFull(
  code: 'storageFull' | 'memoryStoreFull',
  storage: 'file' | 'memory',
  read: (totals: JszTotals) => Fill,
): FindingRule {
  return serversRule(code, ({ server, threshold, reaches }, { model }) => {
    if (server.totals === null) return 'unknown';
    const fill = read(server.totals);
    if (fill === null) return 'good';
    // A server still takes the message that crosses its limit, and none after it.
    if (fill.weight >= 1) return { code, severity: 'P1', ...fill, values: { ...fill.values, isRejecting: 1 } };
    const severity = levels.find(([, name]) => fill.weight >= threshold(name))?.[0];
    if (severity === undefined && !reaches(fill.weight, 'storage-warn')) return 'good';
    const { used, limit } = fill.values;
    const maxStored = mostStored(model, server.name, storage);
    // The streams' limits must also explain the usage, which exceeds them for a moment with each write.
    const isBounded = maxStored < limit.bytes && used.bytes <= 1.01 * maxStored;
    return { code, severity: isBounded ? 'P3' : (severity ?? 'P3'), ...fill };
  });
}

/** The sum of `max_bytes` of a server's streams. Infinite if one has no limit, or an unknown one. */
function mostStored({ streams }: ClusterModel, name: ServerName, storage: 'file' | 'memory'): number {
  let sum = 0;
  for (const { config, replicas } of streams.values()) {
    if ((config?.storage ?? storage) !== storage || !replicas.some(({ server }) => server === name)) continue;
    if (config === null || config.maxBytes === 'unlimited') return Infinity;
    sum += approximate(config.maxBytes);
  }
  return sum;
}

/** Each replica reserves its stream's `max_bytes`, whether or not it uses them. */
function storageReserved(): FindingRule {
  return serversRule('storageReserved', ({ server: { totals }, reaches }) => {
    if (totals === null) return 'unknown';
    const file = fillOf(totals.reservedStorage, totals.maxStorage);
    const memory = fillOf(totals.reservedMemory, totals.maxMemory);
    const isMemory = (memory?.weight ?? 0) > (file?.weight ?? 0);
    const fill = isMemory ? memory : file;
    if (fill === null || !reaches(fill.weight, 'storage-reserved')) return 'good';
    return {
      code: 'storageReserved',
      severity: 'P3',
      weight: fill.weight,
      values: { ...fill.values, setting: isMemory ? 'max_memory_store' : 'max_file_store' },
      causedBy: [isMemory ? 'memoryStoreFull' : 'storageFull'],
    };
  });
}

/** A forecast is trusted for this many times the period that it has observed: an hour after five minutes. */
const reach = 12;
/** A forecast that is nearer than this is more than a trend. */
const imminent: DurationMs = 60 * minute;

function storageFullSoon(): FindingRule {
  const refined = new Map<ServerName, { readonly at: LocalMs; readonly forecast: StorageForecast | null }>();
  return serversRule('storageFullSoon', ({ server, threshold }, { model, trends, isRaised }) => {
    const fill = server.totals && fillOf(server.totals.storage, server.totals.maxStorage);
    if (trends === null || server.totals === null) return 'unknown';
    if (fill === null) return 'good';
    const margin = isRaised('storageFullSoon') ? 1.5 : 1;
    const isSoon = (forecast: StorageForecast | null): forecast is Extract<StorageForecast, { kind: 'full' }> =>
      forecast?.kind === 'full' &&
      forecast.in <= margin * Math.min(threshold('storage-full-within'), reach * forecast.observed);
    // The streams' own limits can only postpone the end. Visiting them is costly, and so rare.
    const rough = storageForecast(trends, [server], []);
    if (rough === null) return 'unknown';
    if (!isSoon(rough)) return 'good';
    let known = refined.get(server.name);
    if (known === undefined || Math.abs(model.now - known.at) >= minute) {
      const streams = [...model.streams.values()].filter(({ replicas }) =>
        replicas.some((one) => one.server === server.name),
      );
      known = { at: model.now, forecast: storageForecast(trends, [server], streams) };
      refined.set(server.name, known);
    }
    const { forecast } = known;
    if (!isSoon(forecast)) return 'good';
    return {
      code: 'storageFullSoon',
      severity: forecast.in < imminent ? 'P2' : 'P3',
      weight: -forecast.in,
      values: { ...fill.values, left: { duration: forecast.in }, observed: { duration: forecast.observed } },
      causedBy: ['storageFull'],
    };
  });
}
