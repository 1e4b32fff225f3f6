import type { ServerName } from '#domain/base/ids.ts';
import type { ClusterModel, RaftGroup, ReplicaModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { isInService } from '#domain/cluster/model/presence.ts';
import { isEmptyReplica } from '#domain/cluster/raft/store-status.ts';
import { isTooOld, type PermitContext, type Verification } from '#domain/actions/commands/action.ts';
import type { Plan, PlanBasis, VerifiedResult } from '#domain/actions/commands/command.ts';
import type { RefusalReason } from '#domain/actions/commands/refusal.ts';

/** A stream or consumer with its Raft group. */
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

/** The servers whose replica of the stream is damaged. */
export function damagedOn({ replicas }: StreamModel): readonly ServerName[] {
  return replicas.flatMap(({ server, isDamaged }) => (server !== null && isDamaged ? [server] : []));
}

export function basisOf(group: ReplicatedAsset): PlanBasis {
  return { leader: leaderOf(group), members: peersOf(group) };
}

export function sameBasis(a: PlanBasis, b: PlanBasis): boolean {
  const isSameGroup = a.leader === b.leader && a.members.join('\n') === b.members.join('\n');
  return isSameGroup && a.asked === b.asked && a.atRisk === b.atRisk;
}

/** Why a group cannot be changed at all, or `null`. */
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

/** Why the group's state does not allow its leader to step down, or `null`. */
export function stepDownRefusal({ group }: ReplicatedAsset, ofSuccessors: RefusalReason | null): RefusalReason | null {
  const { have, need, of } = group.quorum;
  if (of < 2) return 'oneCopy';
  return ofSuccessors ?? (have !== null && (have > need || have === of) ? null : 'noSpareVote');
}

/** Checks that there is a new leader. */
export function verifyStepDown(
  group: ReplicatedAsset | undefined,
  { basis, effect }: Plan,
  preferred: ServerName | null,
): Verification {
  const leader = group === undefined ? null : leaderOf(group);
  if (leader === null) return { kind: 'open', reason: 'leaderless' };
  if (leader === basis.leader) return { kind: 'open', reason: 'timeout' };
  const mayElect = effect.kind === 'leaderChanges' ? (effect.mayElect ?? []) : [];
  if (mayElect.some(({ server, why }) => server === leader && why === 'damaged'))
    return { kind: 'open', reason: 'damagedChosen', isSettled: true };
  const isUnfit = effect.kind === 'leaderChanges' && effect.chosen !== undefined && !effect.candidates.includes(leader);
  if (isUnfit || (preferred !== null && leader !== preferred)) return { kind: 'open', reason: 'otherLeader' };
  return { kind: 'done', result: { kind: 'leads', leader } };
}

/** Whether a peer change is in progress: announced (2.15), or inferred from more replicas than configured (older). */
export function isChanging({ group, replicas, configuredReplicas }: StreamModel): boolean {
  return group.desired !== null || (configuredReplicas !== null && replicas.length > configuredReplicas);
}

/** An edit during the move of an R1 stream leaves it on two servers, each of which leads a group of its own (2.10, 2.12). */
export function lacksLeader(stream: StreamModel): boolean {
  return leaderOf(stream) === null || stream.replicas.filter(({ role }) => role === 'single').length > 1;
}

/**
 * Replicas are permanently missing, as after a removal without a replacement (up to 2.10), and the rest have a leader.
 */
export function isUnderReplicated({ group, replicas, configuredReplicas }: StreamModel): boolean {
  return (
    group.leadership.kind === 'led' &&
    group.desired === null &&
    configuredReplicas !== null &&
    replicas.length < configuredReplicas
  );
}

/** Checks that `gone` has left the group and that all configured replicas exist, respond and are copied. */
export function verifyReplicas(stream: StreamModel | undefined, gone: ServerName): Verification {
  if (!stream) return { kind: 'open', reason: 'timeout' };
  const peers = peersOf(stream);
  const allInSync =
    stream.configuredReplicas !== null && peers.length === stream.configuredReplicas && stream.replicas.every(isCopied);
  if (!peers.includes(gone) && !isChanging(stream) && allInSync) {
    const result: VerifiedResult = { kind: 'copies', members: peers };
    return { kind: 'done', result };
  }
  // Up to 2.10 a move can end without a leader; it is then cancelled.
  if (isChanging(stream) && lacksLeader(stream)) return { kind: 'open', reason: 'leaderless' };
  return { kind: 'open', reason: isChanging(stream) || !peers.includes(gone) ? 'running' : 'timeout' };
}

/** The replica is in service and has everything that its leader has. The `current` flag does not guarantee that. */
export function isInSync({ presence, store }: ReplicaModel): boolean {
  return isInService(presence) && (store.kind === 'leader' || store.kind === 'complete');
}

/** The replica fetches nothing more from its leader. Only comparing their data shows whether it has everything. */
export function isCopied(replica: ReplicaModel): boolean {
  return isInSync(replica) || (isInService(replica.presence) && isEmptyReplica(replica.store));
}

/** The stream has a leader, and no replica is being added, removed or copied. */
export function isAtRest(stream: StreamModel): boolean {
  return leaderOf(stream) !== null && !isChanging(stream) && stream.replicas.every(isCopied);
}

function isRead(model: ClusterModel, context: PermitContext): boolean {
  return (['placement', 'account', 'configuration'] as const).some((request) => {
    const round = model.rounds.get(request);
    return round !== undefined && !isTooOld(round.endedAt, context);
  });
}
