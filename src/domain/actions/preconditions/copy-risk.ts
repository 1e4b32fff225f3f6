/*
 * Which changes of peers can lose messages because of a fault of the servers. Every action and run that copies a stream
 * to a new server asks here. docs/internals/server-facts.md has the faults and the versions that were tried.
 *
 * One fault, `crashAfterUpdate`, needs no copy: any edit will do, if the stream cannot spare a replica afterwards.
 *
 * A change is safe from all the others if the replicas that stay are a quorum of the stream as it will be: the servers then
 * never have to rely on a replica that is still empty. That holds when one replica of an R3 stream moves, or when R3
 * becomes R5. It does not hold when an R1 or R2 stream moves, or when R1 becomes R3.
 *
 * A replica of an interest stream deletes what none of its own consumers needs, and the consumers change peers apart from
 * their stream. On every version, they can leave a replica that is still being copied from. From 2.15 on, they can also
 * come to a new replica too late, and a leader that is leaving stays the source of the copy although a quorum remains.
 * With a crash, scaling such a stream from two replicas to one has that fault too.
 */
import type { AccountId, DomainName, ServerName } from '#domain/base/ids.ts';
import type { Fault } from '#domain/base/server-faults.ts';
import { hasFault } from '#domain/base/version.ts';
import type { AccountModel, ClusterModel, ServerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { quorumOf } from '#domain/cluster/raft/quorum.ts';
import type { Plan } from '#domain/actions/commands/command.ts';
import type { CrashRisk } from '#domain/actions/commands/refusal.ts';
import { detourObstacle } from './detour.ts';
import { isInSync, leaderOf } from './group.ts';
import { thinningCauses } from './thinning.ts';

/**
 * Unless a detour avoids it, a run leaves out a stream with any of these, and a single action is refused or, for
 * a {@link CrashRisk}, names it.
 */
export type CopyRisk = (typeof copyRisks)[number];
const copyRisks = [
  'interestAtRisk',
  'onlyCopyAtRisk',
  'crashDuringMove',
  'crashDuringScaling',
  'crashDuringScalingDown',
  'crashAfterUpdate',
] as const;

export function isCopyRisk(reason: string): reason is CopyRisk {
  return copyRisks.some((risk) => risk === reason);
}

export function isCrashRisk(reason: string): reason is CrashRisk {
  return isCopyRisk(reason) && reason !== 'interestAtRisk' && reason !== 'onlyCopyAtRisk';
}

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
  /** The accounts whose streams Conclave can edit. */
  readonly #editable = new Set<AccountId>();

  constructor(servers: Iterable<ServerModel>, accounts: Iterable<Pick<AccountModel, 'id' | 'access'>>) {
    for (const { id, access } of accounts) if (access === 'prefix' || access === 'connection') this.#editable.add(id);
    for (const { domain, version, jetstream } of servers)
      if (jetstream !== false) this.#versions.set(domain, (this.#versions.get(domain) ?? new Set()).add(version));
  }

  /** The risk that remains after any detour. */
  of(stream: StreamModel, change: PeerChange): CopyRisk | null {
    const meanwhile = stream.config !== null && this.takesDetour(stream, change) ? stream.config : null;
    return this.ofOneRequest(meanwhile ? { ...stream, config: { ...meanwhile, retention: 'limits' } } : stream, change);
  }

  /** Whether the change needs a detour, and can take one. */
  takesDetour(stream: StreamModel, change: PeerChange): boolean {
    const { account, domain, config, replicas } = stream;
    if (config?.retention !== 'interest' || change.changesMore || !this.#editable.has(account)) return false;
    // With a quorum in place, the fault of 2.15 needs a crash or an election as well. The detour is taken all the same.
    const takesLeader = change.kind === 'move';
    const judged = change.size > replicas.length ? { ...change, kept: 0 } : { ...change, takesLeader };
    const risk = this.#ofCopying(stream, judged);
    // A detour waits for every replica, so it is not taken to get rid of one that is behind.
    const isNeeded = risk === 'interestAtRisk' || (risk === 'crashDuringScalingDown' && replicas.every(isInSync));
    return isNeeded && detourObstacle(stream) === null && !this.#anyHas(domain, 'moveForgotten');
  }

  /** The risk of making the change with one request, as other tools do. */
  ofOneRequest(stream: StreamModel, change: PeerChange): CopyRisk | null {
    return this.#ofCopying(stream, change) ?? this.#ofUpdating(stream, change);
  }

  #ofUpdating({ domain, cluster }: StreamModel, { size }: PeerChange): CopyRisk | null {
    const cannotSpareOne = cluster !== null && size === quorumOf(size);
    return cannotSpareOne && this.#anyHas(domain, 'updateForgotten') ? 'crashAfterUpdate' : null;
  }

  #ofCopying(
    { domain, config, replicas }: StreamModel,
    { kind, kept, size, takesLeader = false, switchesInterest = false }: PeerChange,
  ): CopyRisk | null {
    const isInterest = config?.retention === 'interest' || switchesInterest;
    const hasNewerFault = isInterest && this.#anyHas(domain, 'interestCopy');
    if (hasNewerFault && kind === 'scale' && size === 1 && replicas.length === 2) return 'crashDuringScalingDown';
    if (kept >= quorumOf(size)) return hasNewerFault && takesLeader ? 'interestAtRisk' : null;
    if (hasNewerFault || (isInterest && kind === 'move')) return 'interestAtRisk';
    if (kind === 'scale')
      return this.#anyHas(domain, kept === 1 ? 'crashDuringCopy' : 'emptyVotes') ? 'crashDuringScaling' : null;
    if (size > 1) return null;
    if (this.#anyHas(domain, 'moveForgotten')) return 'onlyCopyAtRisk';
    return this.#anyHas(domain, 'crashDuringCopy') ? 'crashDuringMove' : null;
  }

  /** Any server of the domain may get the replica or lead the meta group, even one that does not respond now. */
  #anyHas(domain: DomainName, fault: Fault): boolean {
    return [...(this.#versions.get(domain) ?? [null])].some((version) => hasFault(version, fault));
  }
}

/** If this change is unsafe, adds a detour to its plan and any risk that a person still has to accept, or refuses it. */
export function withCopyRisk(plan: Plan, model: ClusterModel, stream: StreamModel, change: PeerChange): Plan {
  // Without access to the account, the plan still gives a person the command to run by hand.
  if (plan.permit.kind === 'refused' && plan.permit.reason !== 'noAccess') return plan;
  const risks = new CopyRisks(model.servers.values(), model.accounts.values());
  const risk = stream.config === null && change.kind !== 'edit' ? 'configUnread' : risks.of(stream, change);
  if (risk !== null && !isCrashRisk(risk)) return { ...plan, permit: { kind: 'refused', reason: risk } };
  const isDetour = risks.takesDetour(stream, change);
  const causes = thinningCauses(model, stream, change).filter((cause) => !isDetour || cause !== 'newReplica');
  const named = { ...plan, ...(risk !== null && { risk }), ...(causes.length > 0 && { mayThinReplica: causes }) };
  // No single command is safe to run by hand.
  return isDetour ? { ...named, detour: true, cli: '', olderCli: '' } : named;
}

/** A risk is accepted for one stream at a time, so a run is refused what a single action may do. */
export function asStepOfRun(plan: Plan): Plan {
  const { permit, risk } = plan;
  return permit.kind === 'allowed' && risk !== undefined
    ? { ...plan, permit: { kind: 'refused', reason: risk } }
    : plan;
}
