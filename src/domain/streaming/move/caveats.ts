import type { StreamingChannel } from '#domain/streaming/system/channel.ts';
import type { ChannelPlan, MoveCaveat } from './move.ts';
import { isOwnClient } from './names.ts';

export function caveatsOf(plans: readonly ChannelPlan[], channels: readonly StreamingChannel[]): readonly MoveCaveat[] {
  const moved = plans.filter(({ isSkipped }) => !isSkipped);
  const names = new Set(moved.map(({ channel }) => channel));
  const consumers = moved.flatMap((plan) => plan.consumers);
  const subscriptions = channels.flatMap(({ name, subscriptions: all }) => (names.has(name) ? all : []));
  const byteLimits = moved.map(({ maxBytes }) => maxBytes).filter((maxBytes) => maxBytes > 0);
  const capped = moved.flatMap((plan) =>
    plan.consumers.filter((one) => one.maxAckPending === plan.allowance.maxAckPending),
  );
  const readers = channels.flatMap(({ name, subscriptions: all }) => (names.has(name) ? [] : all));
  const owners = new Set(consumers.map(({ clientId }) => clientId));
  const shared = new Set(
    readers.flatMap(({ clientId, isOffline }) => (!isOffline && owners.has(clientId) ? [clientId] : [])),
  );
  const counted = [
    { kind: 'ackPendingCapped', count: capped.length },
    {
      kind: 'bytesCapped',
      count: moved.filter((one) => one.maxBytes > 0 && one.maxBytes === one.allowance.maxBytes).length,
    },
    { kind: 'byteLimits', count: byteLimits.length, bytes: byteLimits.reduce((sum, bytes) => sum + bytes, 0) },
    {
      kind: 'bytesDropped',
      count: moved.filter(({ limits, maxBytes }) => limits.maxBytes > 0 && maxBytes === 0).length,
    },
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
    ...(shared.size === 0 ? [] : [{ kind: 'sharedClients', clients: [...shared].sort() } as const]),
    ...([{ kind: 'applications' }, { kind: 'timestamps' }] as const),
    ...counted.filter(({ count }) => count > 0),
    ...([{ kind: 'newChannels' }, { kind: 'clientIds' }] as const),
  ];
}
