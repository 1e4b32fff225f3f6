import type { DurationMs, ServerMs } from '#domain/base/time.ts';
import type { ReportedConsumerConfig } from '#domain/replies/jsz.ts';
import type { ConsumerModel } from './cluster-model.ts';

/* What a consumer's configuration plans for. */

/** Client libraries give the consumers of their watchers and ordered readers up to five minutes. */
const shortLife: DurationMs = 600_000;

type Lifetime = Pick<ReportedConsumerConfig, 'durable' | 'memory' | 'other'> & { readonly ackPolicy: unknown };

/** Whether it is meant to wait for a client that has gone. Its `inactive_threshold` tells that, and its name does not. */
export function isLongLived({ durable, ackPolicy, memory, other }: Lifetime): boolean {
  const isOrdered = !durable && memory && ackPolicy === 'none';
  const threshold = Number(other['inactive_threshold'] ?? 0) / 1e6;
  return threshold > 0 ? threshold > shortLife && !isOrdered : durable;
}

/** Whether its position is worth keeping: it is durable or long-lived, or that is not known. Clients replace the others. */
export function isLasting({ config }: Pick<ConsumerModel, 'config'>): boolean {
  return config === null || config.durable || isLongLived(config);
}

/** The server keeps it for an MQTT session, whose device may sleep for as long as it likes. */
export function isMqttSession({ deliverSubject }: ReportedConsumerConfig): boolean {
  return deliverSubject?.startsWith('$MQTT.') === true;
}

/** The longest that a message may be outstanding by plan. With `backoff`, `ack_wait` is only the first step. */
export function longestWait({ config }: ConsumerModel): DurationMs {
  const backoff = config?.other['backoff'];
  const steps = Array.isArray(backoff) ? backoff.map((nanoseconds) => Number(nanoseconds) / 1e6) : [];
  return Math.max(config?.ackWait ?? 0, ...steps);
}

export function hasClient({ pushBound, waiting }: ConsumerModel): boolean {
  return pushBound || waiting > 0;
}

/** A client that is reading may be without a waiting pull for this long. */
const betweenPulls: DurationMs = 10_000;

/** A short-lived consumer whose client has gone. It only waits to be removed. `now` is by its leader's clock. */
export function isLeftOver(consumer: ConsumerModel, now: ServerMs): boolean {
  const { config, delivered, created, ackPending } = consumer;
  if (config === null || hasClient(consumer) || isLongLived(config)) return false;
  return now - (delivered.lastActive ?? created ?? 0) > betweenPulls + (ackPending > 0 ? longestWait(consumer) : 0);
}

/** A mirror or source reads through it. The servers reset it at each reconnect, so its deliveries prove nothing. */
export function isOfCopy({ ackPolicy }: Pick<ReportedConsumerConfig, 'ackPolicy'>): boolean {
  return ackPolicy === 'flow_control';
}
