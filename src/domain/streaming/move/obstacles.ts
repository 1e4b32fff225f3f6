import { deepEqual } from '#domain/base/equality.ts';
import { isPublishSubject, isReservedSubject, isSendable, subjectsOverlap } from '#domain/base/subjects.ts';
import { isLimit } from '#domain/config/stream/context.ts';
import type { StreamingChannel } from '#domain/streaming/system/channel.ts';
import { maxConsumersOf } from './configs.ts';
import type { ChannelObstacle, ChannelPlan } from './move.ts';
import { copySubject, gapSubject, isOwnClient, ownConsumerPrefix } from './names.ts';
import { lowestLimit, type TargetAccount, type TargetStream } from './target.ts';

/** What is in the way of one channel's stream, whatever the others need. `copy`: that stream, if it exists. */
export function streamObstacle(
  plan: ChannelPlan,
  copy: TargetStream | undefined,
  target: TargetAccount,
): ChannelObstacle | null {
  if (copy !== undefined && copy.lastSeq > plan.lastSeq) return { kind: 'streamAhead' };
  return (
    nameObstacle(plan, copy, target.streams) ??
    (copy && editObstacle(plan, copy)) ??
    permissionObstacle(plan, target) ??
    limitObstacle(plan, copy, target)
  );
}

/** What is in the way of its durables. `connected`: the ids of NATS Streaming's clients. */
export function durableObstacle(
  { stream, consumers, allowance }: ChannelPlan,
  { subscriptions, limits }: StreamingChannel,
  target: TargetAccount,
  connected: ReadonlySet<string>,
): ChannelObstacle | null {
  const taken = consumers.find(({ consumer }) => target.consumers.get(stream)?.get(consumer) === null);
  if (taken !== undefined) return { kind: 'consumerExists', consumer: taken.consumer };
  const { maxAckPending } = allowance;
  const behind = consumers.find(({ pending }) => maxAckPending > 0 && pending >= maxAckPending);
  if (behind !== undefined) return { kind: 'pendingLimit', consumer: behind.consumer, limit: maxAckPending };
  const { maxSubscriptions } = limits;
  if (maxSubscriptions > 0 && subscriptions.filter(({ clientId }) => !isOwnClient(clientId)).length >= maxSubscriptions)
    return { kind: 'subscriptionLimit', limit: maxSubscriptions };
  const client = neededClientIds(subscriptions).find((id) => connected.has(id));
  return client === undefined ? null : { kind: 'clientConnected', client };
}

/** The ids under which a switch would have to connect now, to learn which messages are unacknowledged. */
export function neededClientIds(subscriptions: StreamingChannel['subscriptions']): readonly string[] {
  return subscriptions.flatMap(({ clientId, queue, isOffline, pending }) =>
    isOffline && queue === null && pending > 0 ? [clientId] : [],
  );
}

function nameObstacle(
  { channel, stream }: ChannelPlan,
  copy: TargetStream | undefined,
  streams: readonly TargetStream[],
): ChannelObstacle | null {
  if (!isStreamSubject(channel)) return { kind: 'badSubject' };
  if (copy === undefined && streams.some((other) => other.name === stream)) return { kind: 'streamExists' };
  const needed = [channel, copySubject(stream), gapSubject(stream)];
  const listener = streams.find(
    (other) =>
      other !== copy && other.config.subjects.some((taken) => needed.some((one) => subjectsOverlap(one, taken))),
  );
  return listener === undefined ? null : { kind: 'subjectTaken', stream: listener.name };
}

/** A token such as `$1` or `{{…}}` would be a function in the transform that gives the copies their subject. */
function isStreamSubject(name: string): boolean {
  const isSpecial = /^\$(JS|JSC|NRG|SYS)\.|^conclave\.(copy|gap)\.|(^|\.)(\$\d+|\{\{.*\}\})(\.|$)/.test(name);
  return isPublishSubject(name) && isSendable(name) && !isReservedSubject(name) && !isSpecial;
}

function editObstacle({ channel }: ChannelPlan, { name, config }: TargetStream): ChannelObstacle | null {
  const edits = {
    sealed: config.sealed,
    retention: config.retention !== 'limits',
    subjects: !deepEqual(config.subjects.toSorted(), [copySubject(name), gapSubject(name)]),
    subject_transform: !deepEqual(config.subjectTransform, { source: copySubject(name), destination: channel }),
    sources: config.sources.length > 0,
    max_msgs: isLimit(config.maxMsgs),
    max_msgs_per_subject: isLimit(config.maxMsgsPerSubject),
    max_age: config.maxAge > 0,
    deny_purge: config.denyPurge,
    no_ack: config.noAck,
    'consumer_limits.inactive_threshold': (config.consumerLimits?.inactiveThreshold ?? 0) > 0,
  };
  const [field] = Object.entries(edits).find(([, isEdited]) => isEdited) ?? [];
  return field === undefined ? null : { kind: 'streamEdited', field };
}

function permissionObstacle(
  { stream, consumers, progress }: ChannelPlan,
  target: TargetAccount,
): ChannelObstacle | null {
  const durables = consumers.map(({ consumer }) => consumer);
  const ofStream = [...(progress.kind === 'new' ? ['CREATE'] : []), 'INFO', 'UPDATE', 'PURGE', 'MSG.GET'];
  const requests = [
    ...ofStream.map((verb) => `STREAM.${verb}.${stream}`),
    `CONSUMER.LIST.${stream}`,
    `CONSUMER.NAMES.${stream}`,
    ...['*', ...durables].flatMap((name) =>
      ['CREATE', 'INFO', 'DELETE', 'MSG.NEXT'].map((verb) => `CONSUMER.${verb}.${stream}.${name}`),
    ),
  ];
  const subject = [
    copySubject(stream),
    gapSubject(stream),
    ...requests.map((request) => `${target.apiPrefix}.${request}`),
    ...durables.map((name) => `$JS.ACK.${stream}.${name}.*.*.*.*.*`),
  ].find((one) => !target.mayPublish(one));
  return subject === undefined ? null : { kind: 'notPermitted', subject };
}

function limitObstacle(
  plan: ChannelPlan,
  copy: TargetStream | undefined,
  target: TargetAccount,
): ChannelObstacle | null {
  const { allowance } = plan;
  if (allowance.needsMaxBytes && lowestLimit(plan.maxBytes, copy?.config.maxBytes) === 0)
    return { kind: 'needsMaxBytes' };
  if (allowance.maxBytes > 0 && plan.bytes > allowance.maxBytes)
    return { kind: 'byteLimit', limit: allowance.maxBytes };
  const own = copy === undefined ? maxConsumersOf(plan) : lowestLimit(copy.config.maxConsumers);
  const limit = lowestLimit(own, allowance.maxConsumers) || lowestLimit(target.serverLimits.maxConsumers);
  const others = [...(target.consumers.get(plan.stream) ?? [])].filter(
    ([name, mark]) => mark === null && !name.startsWith(ownConsumerPrefix),
  );
  // One reads the copy back. A stream whose own limit is above its account's cannot be updated.
  const needed = Math.max(plan.consumers.length + others.length + 1, own);
  return limit > 0 && needed > limit ? { kind: 'consumerLimit', limit, needed } : null;
}
