import {
  accountId,
  consumerName,
  domainName,
  peerId,
  serverId,
  serverName,
  streamName,
  type DomainName,
} from '#domain/base/ids.ts';
import type { Advisory, AssetEvent } from '#domain/replies/observation.ts';
import {
  field,
  fields,
  flag,
  integer,
  Mismatch,
  name,
  named,
  nameOrNull,
  oneOf,
  optional,
  text,
  textOrNull,
  timeOrNull,
  type ReplyFields,
} from './decode.ts';
import { family } from './family.ts';

const prefix = 'io.nats.jetstream.advisory.v1.';

/** `$JS.EVENT.ADVISORY.>`. The same advisory arrives again under a prefix, so deduplicate by `id`. */
export const advisoryEvent = family('ADVISORY', advisory);

export function advisory(value: unknown): Advisory {
  const event = fields(value);
  const type = field(event, 'type', text);
  const head = { id: field(event, 'id', name), time: optional(event, 'timestamp', timeOrNull, null) };
  const kind = type.startsWith(prefix) ? type.slice(prefix.length) : type;
  switch (kind) {
    case 'domain_leader_elected':
      // The only advisory that contains the peer id. The server does not send it when there is no leader.
      return { kind: 'metaLeaderElected', ...head, leader: field(event, 'leader', named(peerId)) };
    case 'stream_leader_elected':
    case 'consumer_leader_elected':
      return { kind: 'leaderElected', ...head, ...asset(event), leader: field(event, 'leader', named(serverName)) };
    case 'stream_quorum_lost':
    case 'consumer_quorum_lost':
      return { kind: 'quorumLost', ...head, ...asset(event) };
    case 'server_removed':
      return { kind: 'serverRemoved', ...head, server: optional(event, 'server', nameOrNull(serverName), null) };
    case 'stream_action':
    case 'consumer_action':
      return { kind: 'assetChanged', ...head, ...asset(event), action: field(event, 'action', action) };
    case 'server_out_of_space':
      return { kind: 'outOfStorage', ...head, ...server(event), run: field(event, 'server_id', named(serverId)) };
    case 'api_limit_reached':
      return { kind: 'apiLimitReached', ...head, ...server(event), dropped: optional(event, 'dropped', integer, 0) };
    case 'meta_rescue': {
      const votes = { before: field(event, 'prev_quorum', integer), now: field(event, 'new_quorum', integer) };
      return { kind: 'metaRescue', ...head, ...server(event), votes };
    }
    default: {
      const happened = assetEvent(kind, event);
      if (happened === null) return { kind: 'other', ...head, type };
      return { kind: 'assetEvent', ...head, ...asset(event), event: happened, why: reasonOf(event) };
    }
  }
}

const assetEvents: Readonly<Record<string, AssetEvent>> = {
  stream_batch_abandoned: 'batchAbandoned',
  snapshot_create: 'backupBegun',
  snapshot_complete: 'backupEnded',
  restore_create: 'restoreBegun',
  restore_complete: 'restoreEnded',
  consumer_pause: 'consumerPaused',
  consumer_group_pinned: 'clientPinned',
  consumer_group_unpinned: 'clientUnpinned',
  max_deliver: 'maxDeliveries',
  nak: 'messageNaked',
  terminated: 'messageTerminated',
};

/** Pausing and resuming share one type, and so do a successful and a failed backup. */
function assetEvent(kind: string, event: ReplyFields): AssetEvent | null {
  if (kind === 'consumer_pause' && !field(event, 'paused', flag)) return 'consumerResumed';
  if (kind === 'snapshot_complete' && reasonOf(event) !== null) return 'backupFailed';
  return Object.hasOwn(assetEvents, kind) ? (assetEvents[kind] ?? null) : null;
}

function reasonOf(event: ReplyFields): string | null {
  return optional(event, 'reason', textOrNull, null) ?? optional(event, 'error', textOrNull, null);
}

function server(event: ReplyFields) {
  return { server: field(event, 'server', named(serverName)) };
}

/** The account is missing from action advisories, and from consumer advisories in 2.9. */
function asset(event: ReplyFields) {
  return {
    ...domainOf(event),
    account: optional(event, 'account', nameOrNull(accountId), null),
    stream: field(event, 'stream', named(streamName)),
    consumer: optional(event, 'consumer', nameOrNull(consumerName), null),
  };
}

/** Omitted for the default domain. */
function domainOf(event: ReplyFields): { readonly domain?: DomainName } {
  const domain = optional(event, 'domain', nameOrNull(domainName), null);
  return domain === null ? {} : { domain };
}

const actions = { create: 'created', modify: 'updated', delete: 'deleted' } as const;

function action(value: unknown): (typeof actions)[keyof typeof actions] {
  const knownAction = oneOf('create', 'modify', 'delete')(value);
  if (knownAction === null) throw new Mismatch('not a known action');
  return actions[knownAction];
}
