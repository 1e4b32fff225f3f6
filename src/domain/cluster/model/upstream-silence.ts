import { isRecord } from '#lib/is-record.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { ReportedStreamConfig, SourceFacts } from '#domain/replies/jsz.ts';
import { entriesOf } from './upstreams.ts';

/**
 * The consumer that a server creates on an upstream sends a heartbeat every second. From 2.14.11 and 2.15.4 on, a
 * durable one may take a minute.
 * https://github.com/nats-io/nats-server/blob/v2.15.4/server/stream.go#L3446-L3460
 */
export const upstreamHeartbeat = { usual: 1000, longest: 60_000 } as const;
export const missedHeartbeats = 3;
const checkInterval: DurationMs = 10_000;

/** The durable consumers through which a stream reads an upstream, which may be its source more than once. */
export function durablesOf(config: ReportedStreamConfig | null, link: SourceFacts): readonly string[] {
  return entriesOf(config, link).flatMap(({ consumer }) =>
    isRecord(consumer) && typeof consumer['name'] === 'string' ? consumer['name'] : [],
  );
}

/** The longest that a working link can be silent, as far as the receiving stream shows. */
export function upstreamStalledAfter(config: ReportedStreamConfig | null, link: SourceFacts): DurationMs {
  return durablesOf(config, link).length > 0 ? missedHeartbeats * upstreamHeartbeat.longest : checkInterval;
}
