import * as v from 'valibot';
import type {
  ChannelLimits,
  ChannelReport,
  ChannelSubscription,
  ConnectedClient,
} from '#domain/streaming/system/channel.ts';
import type { EmbeddedServer, StreamingServerReport } from '#domain/streaming/system/facts.ts';
import { withInheritedLimits } from '#domain/streaming/system/limits.ts';
import type { StreamingStore } from '#domain/streaming/system/system.ts';
import { amount, jsonReader, listOf, shortText } from './read-json.ts';

// https://github.com/nats-io/nats-streaming-server/blob/v0.25.6/server/monitor.go#L44

const channelsPerPage = 1024;

/** All that is ever requested from a monitoring port. */
export const monitorPaths = {
  serverz: '/streaming/serverz',
  storez: '/streaming/storez',
  clientsz: '/streaming/clientsz?limit=1000000',
  varz: '/varz',
  channels: (offset: number) => `/streaming/channelsz?subs=1&offset=${String(offset)}&limit=${String(channelsPerPage)}`,
  channel: (name: string) => `/streaming/channelsz?${new URLSearchParams({ subs: '1', channel: name }).toString()}`,
} as const;

const roles: ReadonlyMap<string, StreamingServerReport['role']> = new Map([
  ['STANDALONE', 'active'],
  ['FT_ACTIVE', 'active'],
  ['FT_STANDBY', 'standby'],
  ['Leader', 'active'],
  ['Follower', 'standby'],
  ['Candidate', 'standby'],
]);

/** While it starts, every server reports `STANDALONE` without a cluster id, even one that will be a standby. */
function roleOf(state: string, clusterId: string): StreamingServerReport['role'] {
  return state === 'STANDALONE' && clusterId === '' ? 'unknown' : (roles.get(state) ?? 'unknown');
}

export const readServerz = jsonReader<StreamingServerReport>(
  v.pipe(
    v.object({
      ...{ cluster_id: shortText, server_id: shortText, version: shortText },
      ...{ state: shortText, role: v.optional(shortText), clients: amount },
    }),
    v.transform((server) => ({
      clusterId: server.cluster_id || null,
      serverId: server.server_id,
      version: server.version,
      role: roleOf(server.role ?? server.state, server.cluster_id),
      isFaultTolerant: server.state.startsWith('FT_'),
      clients: server.clients,
    })),
  ),
);

export const readEmbeddedServer = jsonReader<EmbeddedServer>(
  v.pipe(
    v.object({ server_id: shortText, server_name: v.optional(shortText, '') }),
    v.transform(({ server_id: id, server_name: name }) => ({ id, name: name === '' || name === id ? null : name })),
  ),
);

/** An age of more than 104 days is beyond 2^53 ns, and is rounded by less than a microsecond. */
const limit = v.optional(v.pipe(v.number(), v.integer()), 0);
const limitFields = v.object({
  ...{ max_msgs: limit, max_bytes: limit, max_age: limit },
  ...{ max_subscriptions: limit, max_inactivity: limit },
});

function limitsOf(limits: v.InferOutput<typeof limitFields>): ChannelLimits {
  return {
    maxMessages: limits.max_msgs,
    maxBytes: limits.max_bytes,
    maxAge: limits.max_age / 1e6,
    maxSubscriptions: limits.max_subscriptions,
    maxInactivity: limits.max_inactivity / 1e6,
  };
}

export const readStorez = jsonReader<StreamingStore>(
  v.pipe(
    v.object({
      cluster_id: shortText,
      type: shortText,
      limits: v.object({
        ...limitFields.entries,
        max_channels: amount,
        channels: v.nullish(v.record(shortText, limitFields), {}),
      }),
    }),
    v.transform(({ cluster_id: clusterId, type, limits }) => {
      const channelLimits = Object.entries(limits.channels).map(([pattern, own]) => ({
        pattern,
        limits: limitsOf(own),
      }));
      const store = { type, maxChannels: limits.max_channels, limits: limitsOf(limits), channelLimits };
      return clusterId === '' ? withInheritedLimits(store) : store;
    }),
  ),
);

const subscription = v.pipe(
  v.object({
    ...{ client_id: shortText, durable_name: v.optional(shortText, ''), queue_name: v.optional(shortText, '') },
    ...{ is_durable: v.boolean(), is_offline: v.boolean(), is_stalled: v.boolean() },
    ...{ max_inflight: amount, ack_wait: amount, last_sent: amount, pending_count: amount },
  }),
  v.transform((one): ChannelSubscription => {
    const colon = one.is_durable ? one.queue_name.indexOf(':') : -1;
    return {
      clientId: one.client_id,
      durable: (colon < 0 ? one.durable_name : one.queue_name.slice(0, colon)) || null,
      queue: one.queue_name.slice(colon + 1) || null,
      isOffline: one.is_offline,
      maxInFlight: one.max_inflight,
      ackWait: one.ack_wait * 1000,
      lastSent: one.last_sent,
      pending: one.pending_count,
      isStalled: one.is_stalled,
    };
  }),
);

const channel = v.pipe(
  v.object({
    ...{ name: shortText, msgs: amount, bytes: amount, first_seq: amount, last_seq: amount },
    subscriptions: listOf(subscription),
  }),
  v.transform(({ name, msgs, bytes, first_seq: firstSeq, last_seq: lastSeq, subscriptions }): ChannelReport => ({
    ...{ name, messages: msgs, bytes, firstSeq, lastSeq, subscriptions },
  })),
);

export const readChannelz = jsonReader<ChannelReport>(channel);

export const readClientsz = jsonReader<readonly ConnectedClient[]>(
  v.pipe(
    v.object({ server_id: shortText, clients: listOf(v.object({ id: v.string(), hb_inbox: v.string() })) }),
    v.transform(({ clients }) => clients.map(({ id, hb_inbox: heartbeatInbox }) => ({ id, heartbeatInbox }))),
  ),
);

export interface ChannelPage {
  readonly serverId: string;
  readonly total: number;
  readonly channels: readonly ChannelReport[];
}

export const readChannelPage = jsonReader<ChannelPage>(
  v.pipe(
    v.object({ server_id: shortText, total: amount, channels: listOf(channel) }),
    v.transform(({ server_id: serverId, total, channels }) => ({ serverId, total, channels })),
  ),
);
