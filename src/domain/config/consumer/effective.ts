import type { Count, Limit } from '#domain/base/count.ts';
import type { DurationNs } from '#domain/base/time.ts';
import { isKnownToHave } from '#domain/base/version.ts';
import { minute, second } from '#domain/config/schema/duration.ts';
import { cappedBy, limitsFor } from '#domain/config/stream/context.ts';
import type { ConsumerContext } from './context.ts';
import { isPush, nameOfConsumer, type ConsumerConfig } from './fields.ts';

/**
 * Applies the server's defaults and overrides (`setConsumerConfigDefaults`, 2.15.1).
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/consumer.go#L585
 */
export function effectiveConsumer(
  config: ConsumerConfig,
  { stream, limits, serverLimits, version }: Pick<ConsumerContext, 'stream' | 'limits' | 'serverLimits' | 'version'>,
): ConsumerConfig {
  const name = nameOfConsumer(config);
  const flows = config.ackPolicy === 'flow_control';
  const ofAccount = limits && limitsFor(limits, Number(config.replicas || stream.replicas));
  const defaultAckPending = cappedBy(1_000, serverLimits?.maxAckPending ?? 0, ofAccount?.maxAckPending ?? 0);
  return {
    ...config,
    name,
    maxDeliver: config.maxDeliver !== 'unlimited' && config.maxDeliver <= 0 ? 'unlimited' : config.maxDeliver,
    maxWaiting: !isPush(config) && config.maxWaiting <= 0 ? 512 : atLeastZero(config.maxWaiting),
    maxRequestBatch: atLeastZero(config.maxRequestBatch) || (isPush(config) ? 0 : (serverLimits?.maxRequestBatch ?? 0)),
    maxRequestExpires: atLeastZero(config.maxRequestExpires),
    maxRequestMaxBytes: atLeastZero(config.maxRequestMaxBytes),
    ackWait: ackWait(config),
    maxAckPending: maxAckPending(config, stream.consumerLimits?.maxAckPending ?? 0, defaultAckPending),
    inactiveThreshold: atLeastZero(config.inactiveThreshold) || (stream.consumerLimits?.inactiveThreshold ?? 0),
    flowControl: config.flowControl || flows,
    heartbeat: flows ? flowHeartbeat(config, version) : atLeastZero(config.heartbeat),
    priorityTimeout:
      config.priorityPolicy === 'pinned_client' && config.priorityTimeout <= 0
        ? 2 * minute
        : atLeastZero(config.priorityTimeout),
  };
}

/** Older servers replace whatever is given. */
function flowHeartbeat({ heartbeat }: ConsumerConfig, version: ConsumerContext['version']): DurationNs {
  return heartbeat > 0 && !isKnownToHave(version, 'heartbeatReplaced') ? heartbeat : second;
}

const atLeastZero = (value: Count): Count => (value < 0 ? 0 : value);

/**
 * The first backoff step overrides the ack wait.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/consumer.go#L656
 */
function ackWait({ ackWait: own, ackPolicy, backoff }: ConsumerConfig): DurationNs {
  const [first] = backoff;
  if (first !== undefined) return first;
  return own === 0 && (ackPolicy === 'explicit' || ackPolicy === 'all') ? 30 * second : own;
}

function maxAckPending({ maxAckPending: own, ackPolicy }: ConsumerConfig, ofStream: Count, defaultValue: Count): Limit {
  if (own === 'unlimited') return own;
  if (own < -1) return 'unlimited';
  const chosen = own === 0 ? ofStream : own;
  return chosen !== 0 || ackPolicy === 'none' ? chosen : defaultValue;
}
