import { compare } from '../../base/count';
import type { DomainName } from '../../base/ids';
import type { ClusterModel, MetaPeer, ReplicaModel, StreamModel } from '../../cluster/model/cluster-model';
import { peerIdOf } from '../../cluster/raft/peer-id';
import type { LostStream } from '../commands/command';
import { replacementCandidates } from './stream-replicas';

/** A member by what is known of it: its name, its id, or both. */
export type PeerIdentity = Pick<MetaPeer, 'server' | 'peer'>;

/** What its streams lose with a member of a meta group. */
export interface ServerLoss {
  /** With a copy there, or nobody knows where, and none on a server that answers that has all that is known of any. */
  readonly lost: readonly LostStream[];
  /** Those that lose one of several copies. */
  readonly rebuilt: number;
  /** Of these: those that no other server could take. */
  readonly short: number;
}

/**
 * By what the leaders of streams say, by what is remembered, and by the lists of the accounts: a copy that nobody reports may
 * be there all the same. Of copies that are all dead each removal replaces one by an empty one, and after the second those may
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

/** A removal changes only streams that have a copy there, or are to get one. */
export function involves({ replicas, group }: StreamModel, identity: PeerIdentity): boolean {
  const isWanted = identity.server !== null && group.desired?.replicas.includes(identity.server) === true;
  return isWanted || replicas.some((replica) => isOn(replica, identity));
}

/**
 * A leader was elected by a majority, and has what the group has. Without one a copy that answers may be empty, or have been
 * catching up when the others died: once they are removed, what it has is all there is. It has to have as much as any other;
 * but for those on servers that were removed before, which are emptied if they return.
 */
function survives(stream: StreamModel, identity: PeerIdentity, peers: readonly PeerIdentity[]): boolean {
  const withData = stream.replicas.filter((replica) => !isOn(replica, identity) && hasData(replica));
  if (stream.group.leadership.kind === 'led') return withData.length > 0;
  const others = stream.replicas.filter((replica) => isAmong(peers, replica));
  return withData.some((replica) => others.every((other) => hasAllOf(replica, other)));
}

/** Some servers may know a member by its id alone, and others by its name. */
function isAmong(peers: readonly PeerIdentity[], { server, peer }: ReplicaModel): boolean {
  const id = peer ?? (server === null ? null : peerIdOf(server));
  return peers.some((one) => (server !== null && one.server === server) || (id !== null && one.peer === id));
}

/** A server that answers without naming the copy has none. */
function hasData({ presence, role, state }: ReplicaModel): boolean {
  return presence.kind === 'answering' && role !== 'pending' && state !== null;
}

/** How much a copy has that was never read nobody knows, unless its server answers without naming it. */
function hasAllOf({ state }: ReplicaModel, other: ReplicaModel): boolean {
  if (other.state === null) return other.presence.kind === 'answering';
  return state !== null && compare(state.lastSeq, other.state.lastSeq) >= 0;
}

/** Where some of its copies are nobody knows. */
export function hasUnlocatedReplicas({ source, replicas, configuredReplicas }: StreamModel): boolean {
  return source === 'named' || replicas.length < (configuredReplicas ?? 1);
}
