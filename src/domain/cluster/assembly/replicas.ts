import type { AccountId, PeerId, ServerName } from '#domain/base/ids.ts';
import type { DurationMs, ServerMs } from '#domain/base/time.ts';
import type { PeerFacts } from '#domain/replies/raft.ts';
import { currentListing } from '#domain/cluster/facts/listing.ts';
import type { HealthMark, Presence, ReplicaModel } from '#domain/cluster/model/cluster-model.ts';
import { contactOf, followerMark } from '#domain/cluster/model/marks.ts';
import {
  contactStatus,
  logStatus,
  plainStatus,
  type ContactStatus,
  type LogStatus,
} from '#domain/cluster/raft/replica-status.ts';
import { isLate } from '#domain/cluster/raft/same-poll.ts';
import { storePosition, type StorePosition } from '#domain/cluster/raft/store-position.ts';
import { lastKnownStoreStatus, storeStatus, type StoreStatus } from '#domain/cluster/raft/store-status.ts';
import { rowOf, type GroupPeers } from './peers.ts';
import { presenceIn, type AssemblyContext, type ServerSnapshot } from './server-snapshots.ts';
import type { StreamRecord } from './stream-record.ts';

/** One peer of a stream's group, before it becomes a {@link ReplicaModel}. */
interface ReplicaPeer {
  readonly server: ServerName | null;
  readonly peer: PeerId | null;
  /** The leader's row for this peer. */
  readonly row: PeerFacts | null;
}

/** All replicas of a stream, sorted by server name, with unnamed peers last. */
export function replicasOf(
  context: AssemblyContext,
  records: readonly StreamRecord[],
  peers: GroupPeers,
  leader: StreamRecord | null,
): readonly ReplicaModel[] {
  const single = peers.of === 1;
  const named = peers.names.map((server) => {
    const row = rowOf(peers, server);
    const record = records.find(({ snapshot }) => snapshot.name === server) ?? null;
    return replicaModel(context, { server, peer: row?.peer ?? null, row }, record, leader, single);
  });
  const nameless = peers.nameless.map((row) =>
    replicaModel(context, { server: null, peer: row.peer, row }, null, leader, single),
  );
  return nameless.length === 0 ? named : [...named, ...nameless];
}

function replicaModel(
  context: AssemblyContext,
  groupPeer: ReplicaPeer,
  record: StreamRecord | null,
  leader: StreamRecord | null,
  single: boolean,
): ReplicaModel {
  const presence = presenceIn(context, groupPeer.server);
  const leads = leader !== null && groupPeer.server === leader.snapshot.name;
  const at = leader?.stamp.at ?? null;
  const contact: ContactStatus = leads ? plainStatus.self : contactOf(presence, groupPeer.row, at);
  const namedLeader = record?.detail.group?.leader === leader?.snapshot.name;
  const log: LogStatus = leads
    ? plainStatus.leader
    : logStatus(groupPeer.row, presence.kind === 'answering', namedLeader);
  const store: StoreStatus = leads ? plainStatus.leader : storeOf(groupPeer, presence, record, leader, log);
  return {
    server: groupPeer.server,
    peer: groupPeer.peer,
    role: roleOf(groupPeer, leads, leader, single),
    presence,
    contact,
    // If the stream data is in sync, the missing log entries are just in flight.
    log: log.kind === 'behind' && store.kind !== 'complete' ? { ...log, lasting: true } : log,
    store,
    mark: markOf(presence, contact, store, groupPeer, record, leader),
    state: record?.detail.state ?? null,
    asOf: record?.stamp.at ?? null,
  };
}

function roleOf(
  groupPeer: ReplicaPeer,
  leads: boolean,
  leader: StreamRecord | null,
  single: boolean,
): ReplicaModel['role'] {
  if (groupPeer.row?.pending) return 'pending';
  if (single) return 'single';
  if (leads) return 'leader';
  return leader && groupPeer.row ? 'follower' : 'unknown';
}

function storeOf(
  groupPeer: ReplicaPeer,
  presence: Presence,
  record: StreamRecord | null,
  leader: StreamRecord | null,
  log: LogStatus,
): StoreStatus {
  if (!leader || !record || presence.kind === 'unknown' || presence.kind === 'neverHeard') return plainStatus.unknown;
  const [leads, own] = [positionOf(leader), positionOf(record)];
  if (isLate(leads, own)) return plainStatus.unknown;
  if (presence.kind === 'silent' || isLate(own, leads))
    return lastKnownStoreStatus(leads, { lastSeq: own.lastSeq, asOf: record.stamp.at });
  return storeStatus(leads, own, log.kind === 'even' && groupPeer.row?.current === true);
}

function positionOf({ detail, stamp, source }: StreamRecord): StorePosition {
  return storePosition(detail, stamp, source.previous);
}

function markOf(
  presence: Presence,
  contact: ContactStatus,
  store: StoreStatus,
  groupPeer: ReplicaPeer,
  record: StreamRecord | null,
  leader: StreamRecord | null,
): HealthMark {
  if (presence.kind !== 'answering') return 'unknown';
  if (contact.kind === 'self') return 'ok';
  if (!leader) return record ? 'busy' : 'unknown';
  const mark = followerMark(presence, contact, groupPeer.row);
  if (mark !== 'ok') return mark;
  // The server responds but has not reported its position for a whole poll, so it cannot count as in sync.
  if (!record || store.kind === 'unknown' || store.kind === 'atMost') return 'unknown';
  return store.kind === 'behind' ? 'busy' : 'ok';
}

/** How long a server may take to set up a replica that it was assigned. */
const setUpTime: DurationMs = 2000;

/**
 * A peer counts if its server responds and reports the replica. Without a report it counts only if it has not been
 * polled since the stream was created, or if the leader has just seen it.
 */
export function countsTowardQuorum(
  snapshot: ServerSnapshot | undefined,
  account: AccountId,
  record: StreamRecord | null,
  row: PeerFacts | null,
  created: ServerMs | null,
): boolean {
  if (!snapshot?.responding || !snapshot.facts) return false;
  if (record !== null || contactStatus(row).kind === 'fresh') return true;
  const listing = currentListing(snapshot.facts, account);
  return listing === null || (created !== null && listing.stamp.time < created + setUpTime);
}
