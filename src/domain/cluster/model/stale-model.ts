import type { Leadership } from '#domain/cluster/raft/leadership.ts';
import type { LogStatus } from '#domain/cluster/raft/replica-status.ts';
import type {
  ConsumerModel,
  MetaGroup,
  MetaPeer,
  RaftGroup,
  ReplicaModel,
  ServerModel,
  StreamModel,
} from './cluster-model.ts';

/*
 * Converts rows that are no longer updated: keeps locations and contents with their times, and drops health. Matches
 * what an assembly produces while the connection is down.
 */

const unknown = { kind: 'unknown' } as const;

export function toStaleServer(server: ServerModel): ServerModel {
  return { ...server, presence: unknown, mark: 'unknown', metaRole: 'unknown', leads: null, health: null };
}

export function toStaleStream(stream: StreamModel): StreamModel {
  return {
    ...stream,
    health: 'unknown',
    offline: null,
    mark: 'unknown',
    spare: null,
    group: toStaleGroup(stream.group),
    replicas: stream.replicas.map(toStaleReplica),
  };
}

export function toStaleConsumer(consumer: ConsumerModel): ConsumerModel {
  return {
    ...consumer,
    mark: 'unknown',
    pending: null,
    group: toStaleGroup(consumer.group),
    replicas: consumer.replicas.map(toStaleReplica),
  };
}

export function toStaleMeta(meta: MetaGroup): MetaGroup {
  return {
    ...meta,
    ...toStaleLeadership(meta),
    mark: 'unknown',
    pendingRequests: null,
    peers: meta.peers.map(toStalePeer),
  };
}

function toStaleGroup(group: RaftGroup): RaftGroup {
  return { ...group, ...toStaleLeadership(group) };
}

function toStaleLeadership({ leadership, quorum }: Pick<RaftGroup, 'leadership' | 'quorum'>) {
  const last: Leadership = { kind: 'unknown', last: leadership.kind === 'led' ? leadership.by : leadership.last };
  return { leadership: last, quorum: { ...quorum, have: null } };
}

function toStaleReplica(replica: ReplicaModel): ReplicaModel {
  const role = replica.role === 'pending' || replica.role === 'single' ? replica.role : 'unknown';
  return { ...replica, ...toStaleStatuses(replica), role, store: { kind: 'unknown' } };
}

function toStalePeer(peer: MetaPeer): MetaPeer {
  return { ...peer, ...toStaleStatuses(peer), role: 'follower' };
}

function toStaleStatuses({ log }: { readonly log: LogStatus }) {
  const entries = log.kind === 'behind' ? log.entries : log.kind === 'unknown' ? log.lastEntries : null;
  const status: LogStatus = { kind: 'unknown', lastEntries: entries };
  return { presence: unknown, contact: unknown, log: status, mark: 'unknown' } as const;
}
