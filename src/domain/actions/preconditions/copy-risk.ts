/*
 * Which changes of peers can lose messages because of a fault of the servers. Every action and run that copies a stream
 * to a new server asks here. docs/internals/server-facts.md has the faults and the versions that were tried.
 *
 * A change is safe if the replicas that stay are a quorum of the stream as it will be: the servers then
 * never have to rely on a replica that is still empty. That holds when one replica of an R3 stream moves, or when R3
 * becomes R5. It does not hold when an R1 or R2 stream moves, or when R1 becomes R3.
 *
 * A replica of an interest stream deletes what none of its own consumers needs, and the consumers change peers apart from
 * their stream. On every version, they can leave a replica that is still being copied from, and a leader that is leaving
 * stays the source of the copy although a quorum remains. From 2.15 on, they can also come to a new replica too late.
 * With a crash, scaling such a stream from two replicas to one has that fault too.
 */
import { approximate, compare, type Count, type Limit } from '#domain/base/count.ts';
import { maxBackupBytes } from '#domain/base/files.ts';
import type { AccountId, DomainName, ServerName } from '#domain/base/ids.ts';
import type { Fault } from '#domain/base/server-faults.ts';
import { hasFault, isKnownToLack } from '#domain/base/version.ts';
import type { AccountModel, ClusterModel, ServerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { quorumOf } from '#domain/cluster/raft/quorum.ts';
import { anyServerHas } from '#domain/actions/commands/action.ts';
import type { Plan } from '#domain/actions/commands/command.ts';
import { isTransientRefusal, type BackupObstacle, type RefusalReason } from '#domain/actions/commands/refusal.ts';
import { detourObstacle } from './detour.ts';
import { isInSync, leaderOf } from './group.ts';

/**
 * Unless a detour avoids it, a run leaves out a stream with any of these. A single action is refused too, except for
 * `needsBackup`: that fault needs a crash, and a backup is taken first.
 */
export type CopyRisk = (typeof copyRisks)[number];
const copyRisks = ['interestAtRisk', 'onlyCopyAtRisk', 'overLimit', 'needsBackup'] as const;

export function isCopyRisk(reason: string): reason is CopyRisk {
  return copyRisks.some((risk) => risk === reason);
}

/** A server takes a snapshot of the meta group each minute, and knows its new replicas from then on (ms). */
export const snapshotTime = 65_000;

export interface StreamAtRisk {
  readonly stream: StreamModel;
  readonly risk: CopyRisk;
}

export interface PeerChange {
  /** `edit`: the peers stay as they are. */
  readonly kind: 'move' | 'scale' | 'edit';
  /** The number of present replicas that are sure to stay, and the number of all replicas afterwards. */
  readonly kept: number;
  readonly size: number;
  /** The leader's replica is the one that goes. */
  readonly takesLeader?: boolean;
  /** The same request turns Interest retention on or off. */
  readonly switchesInterest?: boolean;
  /** The same request changes other settings than the replicas and the placement. */
  readonly changesMore?: boolean;
}

/** If it is not yet known `from` which server, it may be the leader's. */
export function moveOfOne(stream: StreamModel, from?: ServerName): PeerChange {
  const { replicas, configuredReplicas } = stream;
  const takesLeader = from === undefined || from === leaderOf(stream);
  return { kind: 'move', kept: replicas.length - 1, size: configuredReplicas ?? replicas.length, takesLeader };
}

export function scaling({ replicas }: StreamModel, size: number): PeerChange {
  return { kind: 'scale', kept: Math.min(replicas.length, size), size };
}

export interface EditedField {
  /** As the servers name it. */
  readonly field: string;
  /** `null`: it is removed. */
  readonly after: unknown;
}

/**
 * What an edit does to the peers. For a new placement the servers choose all peers again, so none is
 * sure to stay. Removing a placement moves none.
 */
export function editing(stream: StreamModel, changes: readonly EditedField[], size: number): PeerChange {
  const [replicas, placement, retention] = ['num_replicas', 'placement', 'retention'].map((name) =>
    changes.find(({ field }) => field === name),
  );
  // The retention can only be changed between Limits and Interest.
  const switchesInterest = retention !== undefined;
  if (replicas === undefined && placement === undefined) return { kind: 'edit', kept: size, size, switchesInterest };
  const isMove = replicas === undefined && placement?.after !== null;
  return {
    ...(isMove ? { kind: 'move', kept: 0, size } : scaling(stream, size)),
    switchesInterest,
    changesMore: changes.some((change) => change !== replicas && change !== placement),
  };
}

/** Judges changes of peers by the versions of the servers, which it reads once for any number of streams. */
export class CopyRisks {
  readonly #versions = new Map<DomainName, Set<string | null>>();
  readonly #access = new Map<AccountId, AccountModel['access']>();

  constructor(servers: Iterable<ServerModel>, accounts: Iterable<Pick<AccountModel, 'id' | 'access'>>) {
    for (const { id, access } of accounts) this.#access.set(id, access);
    for (const { domain, version, jetstream } of servers)
      if (jetstream !== false) this.#versions.set(domain, (this.#versions.get(domain) ?? new Set()).add(version));
  }

  /** The risk that remains after any detour. */
  of(stream: StreamModel, change: PeerChange): CopyRisk | null {
    if (change.kept < change.size && isOverLimit(stream)) return 'overLimit';
    const meanwhile = stream.config !== null && this.takesDetour(stream, change) ? stream.config : null;
    return this.ofOneRequest(meanwhile ? { ...stream, config: { ...meanwhile, retention: 'limits' } } : stream, change);
  }

  /** Whether the change needs a detour, and can take one. */
  takesDetour(stream: StreamModel, change: PeerChange): boolean {
    const { account, domain, config, replicas } = stream;
    const access = this.#access.get(account);
    const isEditable = access === 'prefix' || access === 'connection';
    if (config?.retention !== 'interest' || change.changesMore || !isEditable) return false;
    // With a quorum in place, a follower's move needs a crash or an election as well. The detour is taken all the same.
    const takesLeader = change.kind === 'move';
    const judged = change.size > replicas.length ? { ...change, kept: 0 } : { ...change, takesLeader };
    const risk = this.ofOneRequest(stream, judged);
    // A detour waits for every replica, so it is not taken to get rid of one that is behind.
    const isNeeded =
      risk === 'interestAtRisk' || (risk !== null && change.size < replicas.length && replicas.every(isInSync));
    return isNeeded && detourObstacle(stream) === null && !this.#anyHas(domain, 'moveForgotten');
  }

  /** The risk of making the change with one request, as other tools do. */
  ofOneRequest(
    { domain, config, replicas }: StreamModel,
    { kind, kept, size, takesLeader = false, switchesInterest = false }: PeerChange,
  ): CopyRisk | null {
    const isInterest = config?.retention === 'interest' || switchesInterest;
    const hasNewerFault = isInterest && this.#anyHas(domain, 'interestCopy');
    if (hasNewerFault && kind === 'scale' && size === 1 && replicas.length === 2) return 'needsBackup';
    if (kept >= quorumOf(size)) return isInterest && takesLeader ? 'interestAtRisk' : null;
    if (hasNewerFault || (isInterest && kind === 'move')) return 'interestAtRisk';
    if (kind === 'scale')
      return this.#anyHas(domain, kept === 1 ? 'crashDuringCopy' : 'emptyVotes') ? 'needsBackup' : null;
    if (size > 1) return null;
    if (this.#anyHas(domain, 'moveForgotten')) return 'onlyCopyAtRisk';
    return this.#anyHas(domain, 'crashDuringCopy') ? 'needsBackup' : null;
  }

  /** Why the change is refused to a single action. */
  refusalOf(stream: StreamModel, change: PeerChange): Exclude<CopyRisk, 'needsBackup'> | BackupObstacle | null {
    const { account, domain, config, state } = stream;
    const risk = this.of(stream, change);
    if (risk !== 'needsBackup') return risk;
    const isOld = [...(this.#versions.get(domain) ?? [])].some((version) => isKnownToLack(version, 'messageBackups'));
    if (isOld && config?.storage === 'memory') return 'backupInMemory';
    if (approximate(state?.bytes ?? 0) > maxBackupBytes) return 'backupTooLarge';
    return this.#access.get(account) === 'connection' ? null : 'backupNeedsConnection';
  }

  /** Any server of the domain may get the replica or lead the meta group, even one that does not respond now. */
  #anyHas(domain: DomainName, fault: Fault): boolean {
    return [...(this.#versions.get(domain) ?? [null])].some((version) => hasFault(version, fault));
  }
}

/**
 * If this change is unsafe, adds a detour or a backup to its plan, or refuses it. `newHolders`: the servers that have
 * just received a replica.
 */
export function withCopyRisk(
  given: Plan,
  model: ClusterModel,
  stream: StreamModel,
  change: PeerChange,
  newHolders: readonly string[] = [],
): Plan {
  const risks = new CopyRisks(model.servers.values(), model.accounts.values());
  // Also for a refused plan, because the check before sending waits out a refusal that passes.
  const plan: Plan = risks.of(stream, change) === 'needsBackup' ? { ...given, backsUp: true } : given;
  // Without access to the account, the plan still gives a person the command to run by hand.
  if (plan.permit.kind === 'refused' && plan.permit.reason !== 'noAccess') return plan;
  if (stream.config === null && change.kind !== 'edit') return refused(plan, 'configUnread');
  // Scaling to one replica keeps the leader's.
  const keepsNew = change.size === 1 && stream.replicas.length > 1 && newHolders.includes(leaderOf(stream) ?? '');
  if (change.kind === 'scale' && keepsNew && anyServerHas(model, stream.domain, 'newReplicaForgotten'))
    return refused(plan, 'replicaYoung');
  // No single command is safe to run by hand.
  const safe: Plan = risks.takesDetour(stream, change) ? { ...plan, detour: true, cli: '', olderCli: '' } : plan;
  const reason = risks.refusalOf(stream, change);
  return reason === null ? safe : refused(safe, reason);
}

/** A stream that discards new messages may keep old ones above a lowered limit, at which a new replica stops. */
function isOverLimit({ config, state }: StreamModel): boolean {
  const exceeds = (used: Count, limit: Limit) => limit !== 'unlimited' && compare(used, limit) > 0;
  if (config?.discard !== 'new' || state === null) return false;
  return exceeds(state.messages, config.maxMessages) || exceeds(state.bytes, config.maxBytes);
}

export function asStepOfRun(plan: Plan): Plan {
  const { permit, backsUp } = plan;
  return backsUp && (permit.kind === 'allowed' || !isTransientRefusal(permit.reason))
    ? refused(plan, 'needsBackup')
    : plan;
}

function refused(plan: Plan, reason: RefusalReason): Plan {
  return { ...plan, permit: { kind: 'refused', reason } };
}
