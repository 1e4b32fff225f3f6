import type { ServerName } from '../../base/ids';
import type { ClusterModel, RaftGroup, ReplicaModel, StreamModel } from '../../cluster/model/cluster-model';
import { isInService } from '../../cluster/model/presence';
import { isTooOld, type PermitContext, type Verification } from '../commands/action';
import type { PlanBasis, VerifiedResult } from '../commands/command';
import type { RefusalReason } from '../commands/refusal';

/** The Raft group of a stream or a consumer. */
export interface ReplicatedAsset {
  readonly group: RaftGroup;
  readonly replicas: readonly ReplicaModel[];
}

export function leaderOf({ group }: ReplicatedAsset): ServerName | null {
  return group.leadership.kind === 'led' ? group.leadership.by : null;
}

export function peersOf({ replicas }: ReplicatedAsset): readonly ServerName[] {
  return replicas.flatMap(({ server, role }) => (server === null || role === 'pending' ? [] : [server])).sort();
}

export function basisOf(group: ReplicatedAsset): PlanBasis {
  return { leader: leaderOf(group), members: peersOf(group) };
}

export function sameBasis(a: PlanBasis, b: PlanBasis): boolean {
  return a.leader === b.leader && a.members.join('\n') === b.members.join('\n') && a.asked === b.asked;
}

/** Followers that answer and stay, that the leader hears, and that hold the data: who of them is elected will serve at once. */
export function successors({ replicas }: ReplicatedAsset): readonly ServerName[] {
  return replicas.flatMap(({ server, role, presence, contact, store }) => {
    if (server === null || role !== 'follower' || !isInService(presence)) return [];
    if (contact.kind !== 'fresh' && contact.kind !== 'late') return [];
    return store.kind === 'behind' && store.catchUp !== null ? [] : [server];
  });
}

/** What forbids any change of a group; `null`: nothing does. */
export function groupRefusal(
  model: ClusterModel,
  { group }: ReplicatedAsset,
  context: PermitContext,
): RefusalReason | null {
  if (!isRead(model, context)) return 'dataTooOld';
  if (group.leadership.kind === 'led') return null;
  const { last } = group.leadership;
  const presence = last === null ? undefined : model.servers.get(last)?.presence.kind;
  return presence === 'silent' || presence === 'neverHeard' ? 'leaderSilent' : 'noLeader';
}

/** May the leader of this group be asked to step down, by the group alone? */
export function stepDownRefusal(group: ReplicatedAsset, preferred: ServerName | null): RefusalReason | null {
  const { have, need, of } = group.group.quorum;
  if (of < 2) return 'oneCopy';
  const others = successors(group);
  if (others.length === 0) return 'noOtherMember';
  if (preferred !== null && !others.includes(preferred)) return 'preferredUnfit';
  return have !== null && (have > need || have === of) ? null : 'noSpareVote';
}

/** Has another leader come? */
export function verifyStepDown(
  group: ReplicatedAsset | undefined,
  basis: PlanBasis,
  preferred: ServerName | null,
): Verification {
  const leader = group === undefined ? null : leaderOf(group);
  if (leader === null) return { kind: 'open', reason: 'leaderless' };
  if (leader === basis.leader) return { kind: 'open', reason: 'timeout' };
  if (preferred !== null && leader !== preferred) return { kind: 'open', reason: 'otherLeader' };
  return { kind: 'done', result: { kind: 'leads', leader } };
}

/** A change of the members is under way: announced (2.15), or seen by more copies than configured (older). */
export function isChanging({ group, replicas, configuredReplicas }: StreamModel): boolean {
  return group.desired !== null || (configuredReplicas !== null && replicas.length > configuredReplicas);
}

/** Could a crash of the server to which it moves lose the stream? `keepsMoved`: all servers know `movedKeptSince`. */
export function isSingleReplicaAtRisk({ replicas }: StreamModel, keepsMoved: boolean): boolean {
  return replicas.length < 2 && !keepsMoved;
}

/** Copies are gone for good, as after a removal that no server could make up for (up to 2.10), and a leader has what is left. */
export function isUnderReplicated({ group, replicas, configuredReplicas }: StreamModel): boolean {
  return (
    group.leadership.kind === 'led' &&
    group.desired === null &&
    configuredReplicas !== null &&
    replicas.length < configuredReplicas
  );
}

/** Is `gone` out of the group, and are all configured copies there, answering and complete? */
export function verifyReplicas(stream: StreamModel | undefined, gone: ServerName): Verification {
  if (!stream) return { kind: 'open', reason: 'timeout' };
  const members = peersOf(stream);
  const allInSync =
    stream.configuredReplicas !== null &&
    members.length === stream.configuredReplicas &&
    stream.replicas.every(isInSync);
  if (!members.includes(gone) && !isChanging(stream) && allInSync) {
    const result: VerifiedResult = { kind: 'copies', members };
    return { kind: 'done', result };
  }
  // Up to 2.10 a move can end without a leader; it is cancelled then.
  if (isChanging(stream) && leaderOf(stream) === null) return { kind: 'open', reason: 'leaderless' };
  return { kind: 'open', reason: isChanging(stream) || !members.includes(gone) ? 'running' : 'timeout' };
}

/** A copy that answers, stays, and lacks nothing that its leader has. The leader's own "current" says nothing of that. */
export function isInSync({ presence, store }: ReplicaModel): boolean {
  return isInService(presence) && (store.kind === 'leader' || store.kind === 'complete');
}

function isRead(model: ClusterModel, context: PermitContext): boolean {
  return (['placement', 'account', 'configuration'] as const).some((request) => {
    const round = model.rounds.get(request);
    return round !== undefined && !isTooOld(round.endedAt, context);
  });
}
