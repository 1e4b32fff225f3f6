import {
  isPublishSubject,
  isReservedSubject,
  isSendable,
  subjectsOverlap,
  utf8Bytes,
} from '../../config/schema/subjects';
import type { ExistingStream } from '../../config/stream/context';
import type { StreamingChannel } from '../system/channel';
import { planConsumers } from './durables';
import { readStreamMark, type StreamMark } from './marks';
import type { ChannelObstacle, ChannelPlan, MoveCaveat, MoveChoices } from './move';
import { copySubject, distinctNames, gapSubject } from './names';

/** A stream of the account that channels move to. */
export interface TargetStream extends ExistingStream {
  /** As reported. Tells it from an earlier stream of its name. */
  readonly created: string;
  readonly firstSeq: number;
  readonly lastSeq: number;
  readonly messages: number;
  readonly bytes: number;
}

/** The sequences between the first and the last of a channel or stream that have no message. */
export function gapsIn({
  firstSeq,
  lastSeq,
  messages,
}: Pick<TargetStream, 'firstSeq' | 'lastSeq' | 'messages'>): number {
  return messages === 0 ? 0 : lastSeq + 1 - firstSeq - messages;
}

export interface ChannelCopy {
  readonly stream: TargetStream;
  readonly mark: StreamMark;
}

/** The streams that are copies of this cluster's channels, by channel. */
export function copiesAmong(streams: readonly TargetStream[], clusterId: string): ReadonlyMap<string, ChannelCopy> {
  return new Map(
    streams.flatMap((stream) => {
      const mark = readStreamMark(stream.config.metadata);
      return mark?.clusterId === clusterId ? [[mark.channel, { stream, mark }] as const] : [];
    }),
  );
}

/** What a copied message takes in a file store beyond its size in NATS Streaming: at most its two headers and a record. */
const extraBytes = 140;

export function planChannels(
  { prefix, skipped }: Pick<MoveChoices, 'prefix' | 'skipped'>,
  clusterId: string,
  channels: readonly StreamingChannel[],
  streams: readonly TargetStream[],
): readonly ChannelPlan[] {
  const copies = copiesAmong(streams, clusterId);
  const byName = new Map(channels.map((channel) => [channel.name, channel]));
  const twice = new Set(channels.filter((channel) => byName.get(channel.name) !== channel).map(({ name }) => name));
  const distinct = [...byName.values()].sort((a, b) => (a.name < b.name ? -1 : 1));
  const names = distinctNames(distinct.map(({ name }) => ({ identity: name, text: prefix + name })));
  const leftOut = new Set(skipped);
  return distinct.map((channel, at) => {
    const { name, messages, bytes, firstSeq, lastSeq, limits } = channel;
    const copy = copies.get(name);
    const stream = copy?.stream.name ?? names[at] ?? '';
    return {
      ...{ channel: name, stream, isSkipped: leftOut.has(name), messages, bytes, firstSeq, lastSeq, limits },
      maxBytes: limits.maxBytes === 0 ? 0 : limits.maxBytes + messages * (extraBytes + utf8Bytes(name)),
      consumers: planConsumers(channel.subscriptions, copy?.mark.inFlight ?? new Map()),
      progress: progressOf(channel, copy),
      lastMovedAt: copy?.mark.proof?.lastTimestamp ?? null,
      obstacle: twice.has(name) ? { kind: 'servedTwice' } : obstacleOf(channel, stream, copy, streams),
    };
  });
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

function obstacleOf(
  { name, lastSeq }: StreamingChannel,
  stream: string,
  copy: ChannelCopy | undefined,
  streams: readonly TargetStream[],
): ChannelObstacle | null {
  if (copy?.mark.proof) return null;
  if (copy !== undefined && copy.stream.lastSeq > lastSeq) return { kind: 'channelReplaced' };
  if (!isStreamSubject(name)) return { kind: 'badSubject' };
  if (copy === undefined && streams.some((other) => other.name === stream)) return { kind: 'streamExists' };
  const needed = [name, copySubject(stream), gapSubject(stream)];
  const listener = streams.find(
    (other) =>
      other !== copy?.stream &&
      other.config.subjects.some((taken) => needed.some((one) => subjectsOverlap(one, taken))),
  );
  return listener === undefined ? null : { kind: 'subjectTaken', stream: listener.name };
}

/** A token such as `$1` or `{{…}}` would be a function in the transform that gives the copies their subject. */
function isStreamSubject(name: string): boolean {
  const isSpecial = /^\$(JS|JSC|NRG|SYS)\.|(^|\.)(\$\d+|\{\{.*\}\})(\.|$)/.test(name);
  return isPublishSubject(name) && isSendable(name) && !isReservedSubject(name) && !isSpecial;
}

export function caveatsOf(plans: readonly ChannelPlan[], channels: readonly StreamingChannel[]): readonly MoveCaveat[] {
  const moved = plans.filter(({ isSkipped }) => !isSkipped);
  const names = new Set(moved.map(({ channel }) => channel));
  const consumers = moved.flatMap((plan) => plan.consumers);
  const subscriptions = channels.flatMap(({ name, subscriptions: all }) => (names.has(name) ? all : []));
  const byteLimits = moved.map(({ maxBytes }) => maxBytes).filter((maxBytes) => maxBytes > 0);
  const counted = [
    { kind: 'byteLimits', count: byteLimits.length, bytes: byteLimits.reduce((sum, bytes) => sum + bytes, 0) },
    { kind: 'maxAge', count: moved.filter(({ limits }) => limits.maxAge > 0).length },
    { kind: 'maxInactivity', count: moved.filter(({ limits }) => limits.maxInactivity > 0).length },
    {
      kind: 'notDurable',
      count: subscriptions.filter((one) => one.durable === null && !isOwnClient(one.clientId)).length,
    },
    { kind: 'redeliveries', count: consumers.filter(({ pending }) => pending > 0).length },
    { kind: 'queueLimit', count: consumers.filter(({ queue }) => queue !== null).length },
  ] as const;
  return [
    ...([{ kind: 'applications' }, { kind: 'timestamps' }] as const),
    ...counted.filter(({ count }) => count > 0),
    ...([{ kind: 'newChannels' }, { kind: 'clientIds' }] as const),
  ];
}

/** Begins the ids of the clients that read channels for a move. */
export const ownClientPrefix = 'conclave-move-';

const isOwnClient = (clientId: string): boolean => clientId.startsWith(ownClientPrefix);
