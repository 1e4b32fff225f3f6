import { utf8Bytes } from '#domain/base/subjects.ts';
import type { StreamingChannel } from '#domain/streaming/system/channel.ts';
import { MoveBudget } from './budget.ts';
import { planConsumers } from './durables.ts';
import type { ChannelPlan, MoveChoices, StreamAllowance } from './move.ts';
import { distinctNames } from './names.ts';
import { durableObstacle, streamObstacle } from './obstacles.ts';
import { allowanceIn, copiesAmong, lowestLimit, type ChannelCopy, type TargetAccount } from './target.ts';

/** The NATS Streaming system that channels move from. */
export interface MoveOrigin {
  readonly clusterId: string;
  readonly channels: readonly StreamingChannel[];
  /** The ids of its clients, as far as a switch needs them. */
  readonly connected: ReadonlySet<string>;
}

/** What a copied message takes in a file store beyond its size in NATS Streaming: at most its two headers and a record. */
const extraBytes = 140;

export function planChannels(
  { prefix, skipped, replicas }: Pick<MoveChoices, 'prefix' | 'skipped' | 'replicas'>,
  { clusterId, channels, connected }: MoveOrigin,
  target: TargetAccount,
): readonly ChannelPlan[] {
  const copies = copiesAmong(target.streams, clusterId);
  const byName = new Map(channels.map((channel) => [channel.name, channel]));
  const twice = new Set(channels.filter((channel) => byName.get(channel.name) !== channel).map(({ name }) => name));
  const distinct = [...byName.values()].sort((a, b) => (a.name < b.name ? -1 : 1));
  const names = distinctNames(distinct.map(({ name }) => ({ identity: name, text: prefix + name })));
  const leftOut = new Set(skipped);
  const staying = withoutOnlineDurables(
    connected,
    distinct.filter(({ name }) => !leftOut.has(name)),
  );
  const budget = new MoveBudget(target, replicas);
  const plans = distinct.map((channel, at) => {
    const { name, messages, bytes, firstSeq, lastSeq, limits } = channel;
    const copy = copies.get(name);
    const config = copy?.stream.config;
    const allowance = allowanceIn(target, Number(config?.replicas ?? replicas), config);
    const plan: ChannelPlan = {
      channel: name,
      stream: copy?.stream.name ?? names[at] ?? '',
      isSkipped: leftOut.has(name),
      messages,
      bytes,
      firstSeq,
      lastSeq,
      limits,
      maxBytes: maxBytesOf(channel, allowance),
      allowance,
      stored: copy?.stream.messages ?? null,
      consumers: planConsumers(channel.subscriptions, copy?.mark.inFlight ?? new Map(), allowance.maxAckPending),
      progress: progressOf(channel, copy),
      lastMovedAt: copy?.mark.proof?.lastTimestamp ?? null,
      obstacle: twice.has(name) ? { kind: 'servedTwice' } : null,
    };
    if (plan.obstacle !== null || plan.progress.kind === 'switched') return plan;
    const obstacle =
      streamObstacle(plan, copy?.stream, target) ??
      (plan.isSkipped ? null : budget.take(plan, copy?.stream)) ??
      durableObstacle(plan, channel, target, staying);
    return { ...plan, obstacle };
  });
  return plans.map((plan) =>
    plan.isSkipped || plan.progress.kind === 'switched'
      ? plan
      : budget.withByteLimit(plan, copies.get(plan.channel)?.stream),
  );
}

/** Leaves out the clients that the switch waits for anyway, because one of their durables is online. */
function withoutOnlineDurables(clients: ReadonlySet<string>, moved: readonly StreamingChannel[]): ReadonlySet<string> {
  const others = new Set(clients);
  for (const { clientId, durable, isOffline } of moved.flatMap(({ subscriptions }) => subscriptions))
    if (durable !== null && !isOffline) others.delete(clientId);
  return others;
}

function maxBytesOf({ name, messages, limits }: StreamingChannel, allowance: StreamAllowance): number {
  if (limits.maxBytes === 0) return allowance.needsMaxBytes ? allowance.maxBytes : 0;
  return lowestLimit(limits.maxBytes + messages * (extraBytes + utf8Bytes(name)), allowance.maxBytes);
}

function progressOf(
  { firstSeq, lastSeq, messages }: StreamingChannel,
  copy: ChannelCopy | undefined,
): ChannelPlan['progress'] {
  if (copy === undefined) return { kind: 'new' };
  const { proof } = copy.mark;
  if (proof === null) return { kind: 'begun', through: copy.stream.lastSeq };
  // A channel that was deleted and published to again has started over, so nothing in it was copied.
  const hasStartedOver = lastSeq < proof.lastSeq || firstSeq < proof.firstSeq;
  return { kind: 'switched', through: proof.lastSeq, late: hasStartedOver ? messages : lastSeq - proof.lastSeq };
}
