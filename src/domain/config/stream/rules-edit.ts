import { compare, type Limit } from '#domain/base/count.ts';
import { deepEqual } from '#domain/base/equality.ts';
import type { DurationNs } from '#domain/base/time.ts';
import { isKnownToLack } from '#domain/base/version.ts';
import type { EditedStream, StreamContext } from './context.ts';
import type { StreamConfig, StreamField } from './fields.ts';
import type { StreamProblemCollector } from './problem-collector.ts';
import type { StreamRule } from './rules.ts';

/**
 * Checks for changes that an update may not make (`configUpdateCheck`). `config` is the effective configuration.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/stream.go#L2282
 */
export function checkEdit(config: StreamConfig, context: StreamContext, problems: StreamProblemCollector): void {
  const { edited, version } = context;
  if (edited === null) return;
  const { config: before } = edited;
  problems.when(config.storage !== before.storage, 'storageChanged', 'storage', { before: before.storage });
  checkRetention(config, before, context, problems);
  for (const [field, rule] of onlyOn) problems.when(before[field] && !config[field], rule, field);
  problems.when(config.allowMsgCounter !== before.allowMsgCounter, 'counterChanged', 'allowMsgCounter');
  problems.when(config.persistMode !== before.persistMode, 'persistModeChanged', 'persistMode');
  const promoted = config.mirror === null && !isKnownToLack(version, 'mirrorPromotion');
  problems.when(!promoted && !deepEqual(config.mirror, before.mirror), 'mirrorChanged', 'mirror');
  const consumers = isKnownToLack(version, 'maxConsumersEdit') && config.maxConsumers !== before.maxConsumers;
  problems.when(consumers, 'maxConsumersChanged', 'maxConsumers');
  const republished = isKnownToLack(version, 'republishEdit') && !deepEqual(config.republish, before.republish);
  problems.when(republished, 'republishChanged', 'republish');
  problems.when(config.firstSeq > before.firstSeq, 'firstSeqRaised', 'firstSeq');
  const moves = config.placement !== null && !deepEqual(config.placement, before.placement);
  problems.when(moves && config.replicas !== before.replicas, 'movedAndScaled', ['placement', 'replicas']);
  checkConsumers(config, edited, problems);
}

const onlyOn = [
  ['sealed', 'unsealed'],
  ['denyDelete', 'denyDeleteLifted'],
  ['denyPurge', 'denyPurgeRemoved'],
  ['allowMsgTtl', 'ttlTurnedOff'],
  ['allowMsgSchedules', 'schedulesTurnedOff'],
] as const satisfies readonly (readonly [StreamField, StreamRule])[];

function checkRetention(
  config: StreamConfig,
  before: StreamConfig,
  context: StreamContext,
  problems: StreamProblemCollector,
): void {
  if (config.retention === before.retention) return;
  const parameters = { before: before.retention };
  if (config.retention === 'workqueue' || before.retention === 'workqueue')
    problems.add('workQueueChanged', 'retention', parameters);
  else problems.when(isKnownToLack(context.version, 'retentionEdit'), 'retentionChanged', 'retention', parameters);
}

/**
 * Checks for consumer limits that existing consumers already exceed.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/stream.go#L2470
 */
function checkConsumers(
  { consumerLimits: limits }: StreamConfig,
  edited: EditedStream,
  problems: StreamProblemCollector,
): void {
  const before = edited.config.consumerLimits;
  const idle = limits?.inactiveThreshold ?? 0;
  const pending = limits?.maxAckPending ?? 0;
  const idleChanged = idle !== 0 && idle !== (before?.inactiveThreshold ?? 0);
  const pendingChanged = pending !== 0 && pending !== (before?.maxAckPending ?? 0);
  if (!idleChanged && !pendingChanged) return;
  const beyond = edited.consumers.filter(
    (one) => exceeds(one.inactiveThreshold, idle) || exceeds(one.maxAckPending, pending),
  );
  if (beyond.length === 0) return;
  problems.add('consumersBeyondLimit', 'consumerLimits', { consumers: beyond.map(({ name }) => name) });
}

function exceeds(value: Limit, maxAllowed: DurationNs): boolean {
  return maxAllowed > 0 && value !== 'unlimited' && compare(value, maxAllowed) > 0;
}
