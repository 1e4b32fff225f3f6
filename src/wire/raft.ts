import type { Count } from '#domain/base/count.ts';
import { sameItems } from '#domain/base/equality.ts';
import { clusterName, peerId, serverName, type PeerId, type ServerName } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { DesiredFacts, GroupFacts, MetaFacts, MetaSnapshot, PeerFacts } from '#domain/replies/raft.ts';
import {
  counter,
  field,
  fields,
  flag,
  list,
  Mismatch,
  name,
  named,
  nameOrNull,
  nanoseconds,
  optional,
  rows,
  size,
  text,
  textOrNull,
  timeOrNull,
  type Decoder,
  type ReplyFields,
} from './decode.ts';

/**
 * A peer's name, or `null` for the placeholder that servers send when they do not know it.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_cluster.go#L11028
 */
export const peerNameOrNull: Decoder<ServerName | null> = (value) => {
  if (value === '' || (typeof value === 'string' && value.startsWith('Server name unknown at this time'))) return null;
  return serverName(name(value));
};

/** A value above 1e16 ns (115 days) is not a duration: 2.9 and 2.10 report the time since 1970 for "never seen". */
const longestContactMs: DurationMs = 1e10;

/**
 * Time since a peer was last seen. Followers also report 0 for peers they know nothing about. Negative means "never".
 */
export const contact: Decoder<DurationMs | null> = (value) => {
  const span = nanoseconds(value);
  return span <= 0 || span > longestContactMs ? null : span;
};

/** 2.9 and 2.10 report bogus lags in followers' replies, but never negative ones. */
const entriesBehind: Decoder<Count> = counter;

/** The latest row about each peer. Followers say the same of each other in every group, and so share one. */
const latestRows = new Map<PeerId, PeerFacts>();
const maxLatestRows = 1000;

/** One row of `replicas`, of a stream, a consumer or the meta group. */
export function peerFacts(value: unknown): PeerFacts {
  const fresh = peerRow(fields(value));
  const known = latestRows.get(fresh.peer);
  if (known?.active === fresh.active && samePeerRow(known, fresh)) return known;
  if (latestRows.size === maxLatestRows) latestRows.clear();
  if (fresh.active === null) latestRows.set(fresh.peer, fresh);
  return fresh;
}

function samePeerRow(a: PeerFacts, b: PeerFacts): boolean {
  return (
    a.name === b.name &&
    a.current === b.current &&
    a.offline === b.offline &&
    a.lag === b.lag &&
    a.pending === b.pending
  );
}

function peerRow(row: ReplyFields): PeerFacts {
  return {
    name: optional(row, 'name', peerNameOrNull, null),
    peer: field(row, 'peer', named(peerId)),
    current: optional(row, 'current', flag, false),
    offline: optional(row, 'offline', flag, false),
    active: optional(row, 'active', contact, null),
    lag: optional(row, 'lag', entriesBehind, 0),
    pending: optional(row, 'pending', flag, false),
  };
}

/** By their first row, the latest lists that consist of shared rows. */
const peerLists = new WeakMap<PeerFacts, readonly (readonly PeerFacts[])[]>();
const maxPeerLists = 16;

function sharedPeers(fresh: readonly PeerFacts[]): readonly PeerFacts[] {
  const [first] = fresh;
  if (first === undefined || fresh.some(({ active }) => active !== null)) return fresh;
  const lists = peerLists.get(first) ?? [];
  const known = lists.find((one) => sameItems(one, fresh));
  if (known === undefined) peerLists.set(first, [fresh, ...lists.slice(0, maxPeerLists - 1)]);
  return known ?? fresh;
}

/** `cluster` of a stream or consumer. */
export function groupFacts(value: unknown): GroupFacts {
  const group = fields(value);
  return {
    cluster: optional(group, 'name', nameOrNull(clusterName), null),
    leader: optional(group, 'leader', peerNameOrNull, null),
    replicas: sharedPeers(rows(group, 'replicas', peerFacts)),
    raftGroup: optional(group, 'raft_group', textOrNull, null),
    leaderSince: optional(group, 'leader_since', timeOrNull, null),
    desired: optional(group, 'desired', desiredFacts, null),
  };
}

/** A reconfiguration in progress (2.15+). Its status is an object here, but a string in related replies. */
function desiredFacts(value: unknown): DesiredFacts {
  const desired = fields(value);
  const status = optional(desired, 'status', desiredStatus, { status: null, description: null });
  const peerNames = rows(desired, 'replicas', (row) => field(fields(row), 'name', peerNameOrNull));
  return { replicas: peerNames.filter((peerName) => peerName !== null), ...status };
}

function desiredStatus(value: unknown): Pick<DesiredFacts, 'status' | 'description'> {
  const status = fields(value);
  return {
    status: optional(status, 'type', text, null),
    description: optional(status, 'description', textOrNull, null),
  };
}

/** `meta_cluster` in JSZ, `meta` in STATSZ and VARZ. Its name is the responder's own cluster, so it is omitted. */
export function metaFacts(value: unknown): MetaFacts {
  const meta = fields(value);
  const rescue = optional(meta, 'rescue', flag, false);
  // From 2.14 on, `pending` is the sum of two queues.
  const pending = optional(meta, 'pending', size, null) ?? optional(meta, 'pending_requests', size, null);
  const groupSize = field(meta, 'cluster_size', size);
  if (groupSize > 1000) throw new Mismatch('cluster_size: not a number of servers');
  return {
    leader: optional(meta, 'leader', peerNameOrNull, null),
    peer: optional(meta, 'peer', nameOrNull(peerId), null),
    size: groupSize,
    replicas: optional(meta, 'replicas', list(peerFacts), null),
    pendingRequests: pending,
    quorumNeeded: optional(meta, 'quorum_needed', size, null),
    rescue,
    snapshot: optional(meta, 'snapshot', metaSnapshot, null),
  };
}

function metaSnapshot(value: unknown): MetaSnapshot {
  const snapshot = fields(value);
  return {
    pendingEntries: optional(snapshot, 'pending_entries', counter, 0),
    pendingBytes: optional(snapshot, 'pending_size', counter, 0),
    lastTime: optional(snapshot, 'last_time', timeOrNull, null),
    lastDuration: optional(snapshot, 'last_duration', nanoseconds, null),
  };
}
