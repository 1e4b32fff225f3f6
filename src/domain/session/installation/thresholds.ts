import type { DurationMs } from '#domain/base/time.ts';

const second = 1000;
const units = { ms: 1, s: second, m: 60 * second, h: 3600 * second, d: 86_400 * second } as const;

interface Threshold {
  readonly unit: 'count' | 'share' | 'duration';
  /** Shares run from 0 to 1, and durations are in ms. */
  readonly value: number;
}

const percent = (value: number): Threshold => ({ unit: 'share', value: value / 100 });
const count = (value: number): Threshold => ({ unit: 'count', value });
const duration = (value: number, unit: keyof typeof units): Threshold => ({
  unit: 'duration',
  value: value * units[unit],
});

/**
 * Every threshold of the diagnosis rules, with its default. `thresholds` in `config.json` changes one for an
 * installation, and the metadata `io.nats.monitor.<name>` for one stream or consumer.
 */
export const thresholdTable = {
  // Servers
  'storage-warn': percent(80),
  'storage-high': percent(90),
  'storage-critical': percent(95),
  'storage-reserved': percent(90),
  'storage-full-within': duration(3, 'd'),
  'load-for': duration(5, 'm'),
  'memory-warn': percent(90),
  'memory-critical': percent(120),
  'cpu-warn': percent(90),
  'disk-waiters': count(1),
  'connections-warn': percent(80),
  'connections-critical': percent(95),
  'connects-per-minute': count(300),
  'stalls-per-minute': count(60),
  'slow-consumers': count(1),
  'slow-consumers-window': duration(5, 'm'),
  'api-errors-per-minute': count(20),
  'api-errors-share': percent(50),
  restarts: count(3),
  'restarts-window': duration(15, 'm'),
  'tls-cert-warn': duration(14, 'd'),
  'tls-cert-critical': duration(3, 'd'),
  'clock-skew-warn': duration(1, 's'),
  'clock-skew-critical': duration(5, 's'),
  'rollout-for': duration(30, 'm'),
  // Meta group and links
  'meta-leader-changes': count(5),
  'meta-leader-changes-window': duration(10, 'm'),
  'meta-peer-gone-for': duration(15, 'm'),
  'meta-lag-critical': count(100),
  'meta-lag-for': duration(5, 'm'),
  'meta-size-wrong-for': duration(10, 'm'),
  'meta-snapshot-warn': duration(5, 's'),
  'meta-snapshot-critical': duration(30, 's'),
  'meta-log-bytes': count(64 * 2 ** 20),
  'api-pending-warn': count(100),
  'api-pending-high': count(1000),
  'api-pending-critical': count(5000),
  'api-dropped-within': duration(5, 'm'),
  'route-rtt-warn': duration(20, 'ms'),
  'route-rtt-critical': duration(200, 'ms'),
  'route-slow-for': duration(3, 'm'),
  'link-pending-bytes': count(8 * 2 ** 20),
  'leaf-expected-after': duration(10, 'm'),
  'link-forgotten-after': duration(1, 'd'),
  // Replicas
  'restart-grace': duration(5, 'm'),
  'replicas-differ-for': duration(30, 's'),
  'peer-lag-critical': count(1000),
  'peer-lag-for': duration(1, 'm'),
  'catch-up-stuck-for': duration(5, 'm'),
  'reconfiguration-stuck-for': duration(10, 'm'),
  'leader-changes': count(4),
  'leader-changes-window': duration(10, 'm'),
  'leaders-above-even': percent(50),
  'ha-assets': count(1000),
  // Streams and consumers
  'limit-warn': percent(90),
  'full-within': duration(3, 'd'),
  'growth-window': duration(10, 'm'),
  'sustained-for': duration(2, 'm'),
  'no-consumer-after': duration(5, 'm'),
  'idle-ephemerals-warn': count(100),
  'seen-critical': duration(2, 'm'),
  'lag-critical': count(10_000),
  'copy-stopped-after': duration(30, 's'),
  'copy-lost-within': duration(1, 'h'),
  'stalled-after': duration(30, 's'),
  'unbound-after': duration(1, 'm'),
  'no-pulls-after': duration(5, 'm'),
  'no-pulls-critical': duration(3, 'h'),
  'paused-after': duration(30, 'm'),
  'ack-floor-after': duration(5, 'm'),
  'backlog-growth-warn': count(1000),
  'redelivered-warn': count(10),
  'unread-warn': percent(80),
  'unread-critical': percent(95),
  'lost-within': duration(5, 'm'),
  'failed-within': duration(15, 'm'),
  'many-consumers': count(900),
  'many-filters': count(300),
  'many-subjects': count(1_000_000),
  'many-deletes': count(1_000_000),
  'bucket-history-bytes': count(100 * 2 ** 20),
  // Streams and consumers: 0 is off
  'msgs-warn': count(0),
  'msgs-critical': count(0),
  'subjects-warn': count(0),
  'subjects-critical': count(0),
  'min-sources': count(0),
  'max-sources': count(0),
  'unprocessed-critical': count(0),
  'behind-critical': duration(0, 's'),
  'outstanding-ack-critical': count(0),
  'redelivery-critical': count(0),
  'waiting-critical': count(0),
  'last-ack-critical': duration(0, 's'),
  'last-delivery-critical': duration(0, 's'),
  // Accounts
  'account-warn': percent(90),
  'account-full-within': duration(6, 'h'),
  'account-growth-window': duration(30, 'm'),
  'jwt-expiry-warn': duration(14, 'd'),
  'jwt-expiry-critical': duration(3, 'd'),
  'jwt-short-lived': duration(2, 'd'),
  'refused-sign-ins': count(15),
  'refused-sign-ins-window': duration(15, 'm'),
  'refused-sign-ins-critical': count(60),
  // Conclave itself
  'unreachable-critical': duration(30, 's'),
  'poll-failing-for': duration(2, 'm'),
} as const satisfies Record<string, Threshold>;

export type ThresholdName = keyof typeof thresholdTable;

/** The thresholds that an installation changes. */
export type Thresholds = Readonly<Partial<Record<ThresholdName, number>>>;

/** A stream's or consumer's configuration. */
interface WithMetadata {
  readonly other: Readonly<Record<string, unknown>>;
}

/** The first of `configs` whose metadata sets a valid value wins, then the installation, then the default. */
export function thresholdFor(
  thresholds: Thresholds,
  name: ThresholdName,
  ...configs: readonly (WithMetadata | null | undefined)[]
): number {
  for (const config of configs) {
    const metadata = config?.other['metadata'];
    if (typeof metadata !== 'object' || metadata === null) continue;
    const own = readThreshold(name, Reflect.get(metadata, `io.nats.monitor.${name}`));
    if (own !== null) return own;
  }
  return thresholds[name] ?? thresholdTable[name].value;
}

/** Reads `1000`, `"1000"`, `"90%"` or `"1h30m"`, as the unit requires. `null`: invalid. */
export function readThreshold(name: ThresholdName, written: unknown): number | null {
  if (typeof written !== 'string' && typeof written !== 'number') return null;
  const text = String(written).trim();
  switch (thresholdTable[name].unit) {
    case 'count':
      return /^\d+$/.test(text) ? Number(text) : null;
    case 'share':
      return /^\d+(\.\d+)?%$/.test(text) ? Number.parseFloat(text) / 100 : null;
    case 'duration':
      return readDuration(text);
  }
}

function readDuration(text: string): DurationMs | null {
  if (!/^(\d+(\.\d+)?(ms|s|m|h|d))+$/.test(text)) return null;
  return Object.entries(units).reduce(
    (sum, [unit, size]) => sum + size * Number(new RegExp(`([\\d.]+)${unit}(?![a-z])`).exec(text)?.[1] ?? 0),
    0,
  );
}
