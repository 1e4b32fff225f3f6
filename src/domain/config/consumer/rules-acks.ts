import { compare } from '#domain/base/count.ts';
import { deepEqual } from '#domain/base/equality.ts';
import { minute, second } from '#domain/config/schema/duration.ts';
import { overlapBetween } from '#domain/base/subjects.ts';
import { isKnownToHave } from '#domain/base/version.ts';
import type { ConsumerContext } from './context.ts';
import { filtersOf, isPush, nameOfConsumer, type ConsumerConfig } from './fields.ts';
import type { ConsumerProblemCollector } from './rules.ts';

/**
 * Checks acknowledgement and redelivery settings. `given` is the requested configuration, `config` the effective one.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/consumer.go#L782
 */
export function checkAcks(
  given: ConsumerConfig,
  config: ConsumerConfig,
  { version }: ConsumerContext,
  problems: ConsumerProblemCollector,
): void {
  const { backoff, maxDeliver } = config;
  problems.when(given.ackWait < 0, 'ackWaitNegative', 'ackWait');
  for (const [index, step] of backoff.entries()) problems.when(step < 0, 'backoffNegative', `backoff.${index}`);
  const steps = backoff.length;
  const beyond = steps > 0 && maxDeliver !== 'unlimited' && compare(steps, maxDeliver) > 0;
  problems.when(beyond, 'backoffLongerThanDeliveries', ['maxDeliver', 'backoff'], { steps });
  const lacksSpare =
    maxDeliver === 'unlimited'
      ? isKnownToHave(version, 'backoffNeedsLimit')
      : maxDeliver === steps && isKnownToHave(version, 'backoffNeedsSpare');
  problems.when(steps > 0 && lacksSpare, 'backoffNeedsMoreDeliveries', ['maxDeliver', 'backoff'], { least: steps + 1 });
  const overruled = steps > 0 && given.ackWait !== 0 && given.ackWait !== backoff[0];
  problems.when(overruled, 'ackWaitOverruled', ['ackWait', 'backoff']);
  if (config.ackPolicy === 'flow_control') checkFlow(given, config, problems);
  const { sampleFrequency: sampling } = config;
  const sampled = sampling === '' || /^\+?\d{1,18}%?$/.test(sampling) || /^-0+%?$/.test(sampling);
  problems.when(!sampled, 'samplingInvalid', 'sampleFrequency', { text: sampling });
}

/**
 * Checks the flow control ack policy, which mirrors and sources use (2.14+).
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/consumer.go#L758
 */
function checkFlow(given: ConsumerConfig, config: ConsumerConfig, problems: ConsumerProblemCollector): void {
  problems.when(!isPush(config), 'flowNeedsPush', ['ackPolicy', 'deliverSubject']);
  problems.when(config.maxAckPending === 'unlimited', 'flowNeedsAckPending', ['maxAckPending', 'ackPolicy']);
  const waits = config.ackWait !== 0 || config.backoff.length > 0;
  problems.when(waits, 'flowWithAckWait', [config.backoff.length > 0 ? 'backoff' : 'ackWait', 'ackPolicy']);
  problems.when(config.maxDeliver !== 'unlimited', 'flowWithMaxDeliver', ['maxDeliver', 'ackPolicy']);
  const overruled = given.heartbeat !== 0 && given.heartbeat !== config.heartbeat;
  problems.when(overruled, 'flowHeartbeatOverruled', 'heartbeat');
  problems.when(config.heartbeat < second || config.heartbeat > minute, 'flowHeartbeatOutOfRange', 'heartbeat');
}

/**
 * Checks the priority groups of pull consumers (2.11+).
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/consumer.go#L978
 */
export function checkPriority(config: ConsumerConfig, problems: ConsumerProblemCollector): void {
  const { priorityPolicy: policy, priorityGroups: groups, priorityTimeout: timeout } = config;
  if (policy === 'none') {
    problems.when(groups.length > 0, 'priorityGroupsWithoutPolicy', ['priorityGroups', 'priorityPolicy']);
    problems.when(timeout > 0, 'priorityTimeoutWithoutPolicy', ['priorityTimeout', 'priorityPolicy']);
    return;
  }
  problems.when(isPush(config), 'pushWithPriority', ['priorityPolicy', 'deliverSubject']);
  problems.when(groups.length === 0, 'priorityNeedsGroup', ['priorityGroups', 'priorityPolicy']);
  for (const [index, group] of groups.entries()) {
    if (group === '') problems.add('priorityGroupEmpty', `priorityGroups.${index}`);
    else problems.when(!validGroup.test(group), 'priorityGroupInvalid', `priorityGroups.${index}`, { group });
  }
}

const validGroup = /^[a-zA-Z0-9/_=-]{1,16}$/;

/**
 * Each message in a work queue may have only one consumer. Before 2.14.11 and 2.15.4, clustered servers enforce this
 * only on creation.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_cluster.go#L9748
 */
export function checkWorkQueue(
  config: ConsumerConfig,
  context: ConsumerContext,
  problems: ConsumerProblemCollector,
): void {
  const { stream, edited } = context;
  if (stream.retention !== 'workqueue' || config.direct || config.sourcing) return;
  if (edited === null) checkNewOfQueue(config, problems);
  const own = filtersOf(config);
  if (edited !== null && deepEqual(own, filtersOf(edited))) return;
  const isEnforced = edited === null || !isKnownToHave(context.version, 'queueEditUnchecked');
  for (const { name, config: other } of context.consumers) {
    if (name === nameOfConsumer(config) || other.direct || other.sourcing) continue;
    if (config.filterSubject === '' && config.filterSubjects.length === 0 && isEnforced) {
      problems.add('workQueueSecondUnfiltered', 'filterSubject', { consumer: name });
      return;
    }
    const overlap = overlapBetween(own, filtersOf(other));
    if (overlap === null) continue;
    const parameters = { subject: overlap.own, consumer: name, other: overlap.other };
    const rule = isEnforced ? 'workQueueFilterTaken' : 'workQueueFilterShared';
    problems.add(rule, ['filterSubject', 'filterSubjects'], parameters);
  }
}

function checkNewOfQueue(config: ConsumerConfig, problems: ConsumerProblemCollector): void {
  const acknowledged = config.ackPolicy === 'explicit' || config.ackPolicy === 'flow_control';
  // A pull consumer without acknowledgements gets a separate error.
  // https://github.com/nats-io/nats-server/blob/v2.14.5/server/consumer.go#L812
  const hasOwnError = config.ackPolicy === 'none' && !isPush(config);
  problems.when(!acknowledged && !hasOwnError, 'workQueueNeedsExplicit', 'ackPolicy');
  problems.when(config.deliverPolicy !== 'all', 'workQueueNeedsAll', 'deliverPolicy');
}
