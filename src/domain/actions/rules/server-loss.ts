import { compare } from '#domain/base/count.ts';
import type { DomainName } from '#domain/base/ids.ts';
import type { ClusterModel, MetaPeer, ReplicaModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { peerIdOf } from '#domain/cluster/raft/peer-id.ts';
import type { LostStream } from '#domain/actions/commands/command.ts';
import { replacementCandidates } from './stream-replicas.ts';

/** A peer's name, id or both, as far as they are known. */
export type PeerIdentity = Pick<MetaPeer, 'server' | 'peer'>;

/** The effect on streams of removing a meta group peer. */
export interface ServerLoss {
  /** Streams with a replica there, or at an unknown location, and no responding replica that has all known data. */
  readonly lost: readonly LostStream[];
  /** Streams that lose one of several replicas. */
  readonly rebuilt: number;
  /** Those of them for which no other server could take the replica. */
  readonly short: number;
}

/**
 * Uses the stream leaders' reports, the inventory and the accounts' stream lists: an unreported replica may still be
 * there. If all replicas are dead, each removal replaces one with an empty one, and after the second the empty ones may
 * be the majority.
 */
export function serverLoss(model: ClusterModel, domain: DomainName, identity: PeerIdentity): ServerLoss {
  const lost: LostStream[] = [];
  const shared: StreamModel[] = [];
  const peers = model.metas.get(domain)?.peers ?? [];
  for (const stream of model.streams.values()) {
    if (stream.domain !== domain) continue;
    const isHere = stream.replicas.some((replica) => isOn(replica, identity));
    if (survives(stream, identity, peers)) {
      if (isHere) shared.push(stream);
    } else if (isHere || hasUnlocatedReplicas(stream)) {
      lost.push({ account: stream.accountName, name: stream.name, ...(isHere ? {} : { unplaced: true }) });
    }
  }
  const short = shared.filter((stream) => replacementCandidates(model, stream, identity.server).length === 0).length;
  return { lost, rebuilt: shared.length, short };
}

export function isOn(replica: ReplicaModel, { server, peer }: PeerIdentity): boolean {
  return (server !== null && replica.server === server) || (peer !== null && replica.peer === peer);
}

/** A removal affects only streams that have a replica on the server or are about to get one. */
export function involves({ replicas, group }: StreamModel, identity: PeerIdentity): boolean {
  const isWanted = identity.server !== null && group.desired?.replicas.includes(identity.server) === true;
  return isWanted || replicas.some((replica) => isOn(replica, identity));
}

/**
 * A leader was elected by a majority, so it has the group's data. Without one, a responding replica may be empty or may
 * have been catching up when the others died, and its data is all that remains after their removal. So it must have at
 * least as much as any other, except those on servers removed earlier, which are wiped if they return.
 */
function survives(stream: StreamModel, identity: PeerIdentity, peers: readonly PeerIdentity[]): boolean {
  const withData = stream.replicas.filter((replica) => !isOn(replica, identity) && hasData(replica));
  if (stream.group.leadership.kind === 'led') return withData.length > 0;
  const others = stream.replicas.filter((replica) => isAmong(peers, replica));
  return withData.some((replica) => others.every((other) => hasAllOf(replica, other)));
}

/** Some servers may know a peer only by id, and others by name. */
function isAmong(peers: readonly PeerIdentity[], { server, peer }: ReplicaModel): boolean {
  const id = peer ?? (server === null ? null : peerIdOf(server));
  return peers.some((one) => (server !== null && one.server === server) || (id !== null && one.peer === id));
}

/** A server that responds without reporting the replica does not have it. */
function hasData({ presence, role, state }: ReplicaModel): boolean {
  return presence.kind === 'answering' && role !== 'pending' && state !== null;
}

/** The contents of a replica that was never reported are unknown, unless its server responds without it. */
function hasAllOf({ state }: ReplicaModel, other: ReplicaModel): boolean {
  if (other.state === null) return other.presence.kind === 'answering';
  return state !== null && compare(state.lastSeq, other.state.lastSeq) >= 0;
}

/** Whether the location of some replicas is unknown. */
export function hasUnlocatedReplicas({ source, replicas, configuredReplicas }: StreamModel): boolean {
  return source === 'named' || replicas.length < (configuredReplicas ?? 1);
}
