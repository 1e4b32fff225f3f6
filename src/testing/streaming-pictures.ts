import { localMs, serverMs } from '#domain/base/time.ts';
import type { ChannelLimits, ChannelSubscription, StreamingChannel } from '#domain/streaming/system/channel.ts';
import type { StreamingMember, StreamingSystem } from '#domain/streaming/system/system.ts';

const limits: ChannelLimits = { maxMessages: 5000, maxBytes: 0, maxAge: 0, maxSubscriptions: 0, maxInactivity: 0 };

export function member(
  name: string,
  role: StreamingMember['role'],
  more: Partial<StreamingMember> = {},
): StreamingMember {
  return {
    key: `key of ${name}`,
    name,
    role,
    group: 'ft',
    activeSince: role === 'active' ? serverMs(Date.now()) : null,
    lastSeenAt: localMs(Date.now()),
    monitor: `http://${name}:8222`,
    version: '0.25.6',
    clients: 0,
    store: { type: 'FILE', maxChannels: 100, limits, channelLimits: [{ pattern: 'orders.>', limits }] },
    ...more,
  };
}

export function channel(name: string, ...subscriptions: readonly Partial<ChannelSubscription>[]): StreamingChannel {
  const plain = { clientId: 'app', durable: null, queue: null, isOffline: false, isStalled: false };
  return {
    name,
    messages: 120,
    bytes: 2048,
    firstSeq: 31,
    lastSeq: 150,
    monitor: 'http://stan-1:8222',
    limits,
    subscriptions: subscriptions.map((one) => ({
      ...plain,
      maxInFlight: 10,
      ackWait: 30_000,
      lastSent: 0,
      pending: 0,
      ...one,
    })),
  };
}

/** A healthy group of two, just polled. */
export function picture(more: Partial<StreamingSystem> = {}): StreamingSystem {
  const at = localMs(Date.now());
  return {
    address: { name: 'legacy', clusterId: null, urls: ['ws://stan-1:8080'], monitors: [] },
    at,
    link: 'live',
    problem: null,
    hasConnected: true,
    clusterId: 'prod',
    seenClusterIds: ['prod'],
    service: { kind: 'served', since: at },
    members: [member('stan-1', 'active'), member('stan-2', 'standby')],
    partitions: [],
    monitors: [],
    channels: null,
    ...more,
  };
}
