import { compare, type Count } from '#domain/base/count.ts';
import type { ServerName } from '#domain/base/ids.ts';
import { natsCommand, natsRequest } from '#domain/base/shell.ts';
import type { ClusterModel, ReplicaModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { isMetaHidden } from '#domain/cluster/model/hidden-meta.ts';
import { isInService, isNotResponding } from '#domain/cluster/model/presence.ts';
import { isSeenByLeader } from '#domain/cluster/model/seen-by-leader.ts';
import { constraintsOf, placementContext } from '#domain/cluster/placement/constraints.ts';
import { candidatesFor } from '#domain/cluster/placement/explain.ts';
import { placementRow } from '#domain/cluster/placement/row.ts';
import { quorumOf } from '#domain/cluster/raft/quorum.ts';
import {
  allServersSupport,
  cliWithFallback,
  commonRefusal,
  type Action,
  type PermitContext,
} from '#domain/actions/commands/action.ts';
import type { Command, Effect, Plan } from '#domain/actions/commands/command.ts';
import type { RefusalReason } from '#domain/actions/commands/refusal.ts';
import {
  basisOf,
  groupRefusal,
  isChanging,
  isInSync,
  leaderOf,
  peersOf,
  verifyReplicas,
} from '#domain/actions/preconditions/group.ts';
import { damageRefusal } from '#domain/actions/preconditions/successor.ts';
import { administrationRefusal, metaLeaderRefusal } from './administration.ts';

type PeerRemove = Extract<Command, { kind: 'streamPeerRemove' }>;
type CancelMove = Extract<Command, { kind: 'streamCancelMove' }>;

/**
 * Removes a dead replica from a group. Never the only one: the stream would be recreated empty. Never without a
 * replacement server: up to 2.10 the leader then returns error 10075 but removes the replica anyway.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L2427
 */
export const streamPeerRemove: Action<PeerRemove> = {
  reply: 'success',
  changesPeers: true,
  plan: (model, command, context) => {
    const stream = model.streams.get(command.stream);
    const prefix = stream ? context.apiPrefix(stream.account, stream.domain) : null;
    const body = JSON.stringify({ peer: command.server });
    return {
      ...planOf(model, command, context, peerRemoveRefusal(model, command, context)),
      effect: replicaRemovalEffect(model, stream, command.server),
      request: prefix && { subject: [...prefix, 'STREAM', 'PEER', 'REMOVE', stream?.name ?? ''], body },
      cli: natsCommand('stream cluster peer-remove', [stream?.name ?? '', command.server]),
    };
  },
  verdict: (model, _plan, { stream, server }) => verifyReplicas(model.streams.get(stream), server),
};

/**
 * Cancels the running peer change; from 2.15 on, also a change of replica count or retention.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L2729
 */
export const streamCancelMove: Action<CancelMove> = {
  needs: 'system',
  reply: 'info',
  changesPeers: true,
  // A move that is stuck can win and lose its leader every few seconds, which is when it most needs cancelling.
  isForAnyLeader: true,
  plan: (model, command, context) => {
    const stream = model.streams.get(command.stream);
    const subject = accountSubject('CANCEL_MOVE', stream);
    const status = stream?.group.desired?.description ?? stream?.group.desired?.status ?? null;
    return {
      ...planOf(model, command, context, cancelRefusal(model, command, context)),
      effect: { kind: 'changeEnds', status },
      request: stream ? { subject, body: '{}' } : null,
      // The CLI sends this as the account itself, which servers accept from 2.15 on.
      ...cliWithFallback(
        stream && allServersSupport(model, 'evacuation')
          ? natsCommand('stream cluster cancel-move', [stream.name])
          : null,
        natsRequest(subject, '{}'),
      ),
    };
  },
  verdict: (model, _plan, command) => {
    const stream = model.streams.get(command.stream);
    if (!stream) return { kind: 'open', reason: 'timeout' };
    if (isChanging(stream)) return { kind: 'open', reason: 'running' };
    if (leaderOf(stream) === null) return { kind: 'open', reason: 'leaderless' };
    return { kind: 'done', result: { kind: 'settled' } };
  },
};

type PeerChangeCommand = PeerRemove | CancelMove | Extract<Command, { kind: 'streamMove' }>;

/** The plan fields common to all peer changes. */
export function planOf(
  model: ClusterModel,
  command: PeerChangeCommand,
  { now }: PermitContext,
  reason: RefusalReason | null,
): Pick<Plan, 'command' | 'permit' | 'basis' | 'madeAt'> {
  const stream = model.streams.get(command.stream);
  return {
    command,
    permit: reason === null ? { kind: 'allowed' } : { kind: 'refused', reason },
    basis: stream ? basisOf(stream) : { leader: null, members: [] },
    madeAt: now,
  };
}

function peerRemoveRefusal(model: ClusterModel, command: PeerRemove, context: PermitContext): RefusalReason | null {
  const stream = model.streams.get(command.stream);
  const reason = changeRefusal(model, stream, context);
  if (reason !== null || !stream) return reason ?? 'notReported';
  if (context.apiPrefix(stream.account, stream.domain) === null) return 'noAccess';
  if (stream.configuredReplicas === null) return 'dataTooOld';
  if (stream.configuredReplicas < 2 || stream.replicas.length < 2) return 'oneCopy';
  if (isChanging(stream)) return 'changing';
  const replica = stream.replicas.find(({ server }) => server === command.server);
  if (!replica) return 'notACopy';
  if (!isNotResponding(replica.presence)) return 'copyAnswers';
  if (isSeenByLeader(replica, stream.asOf) || model.servers.get(command.server)?.seenBy !== undefined)
    return 'heardElsewhere';
  if (!stream.replicas.every((other) => other === replica || isInSync(other))) return 'othersIncomplete';
  if (replacementCandidates(model, stream, command.server).length === 0) return 'noRoomElsewhere';
  return damageRefusal(stream);
}

function cancelRefusal(model: ClusterModel, command: CancelMove, context: PermitContext): RefusalReason | null {
  const stream = model.streams.get(command.stream);
  const reason = metaRefusal(model, stream, context);
  if (reason !== null || !stream) return reason ?? 'notReported';
  const ofGroup = groupRefusal(model, stream, context);
  if (ofGroup === 'dataTooOld') return ofGroup;
  if (!isChanging(stream)) return 'notChanging';
  return ofGroup === null || revertsToQuorum(model, stream) ? null : 'returnUncertain';
}

/**
 * The meta leader can cancel a change that lost its leader (up to 2.10, as soon as an R1 stream's new server dies): it
 * returns the stream to the original replicas and drops the new ones. Servers do not report which are which, but new
 * replicas lag. Any set that might remain must have a responding quorum.
 */
function revertsToQuorum(model: ClusterModel, { replicas, configuredReplicas }: StreamModel): boolean {
  if (configuredReplicas === null) return false;
  const positions = replicas.map((replica) => ({ copy: replica, last: lastKnown(model, replica) }));
  const known = positions.flatMap(({ copy: replica, last }) => (last === null ? [] : [{ copy: replica, last }]));
  if (known.length < replicas.length) return false;
  const least = known.toSorted((a, b) => compare(b.last, a.last))[configuredReplicas - 1]?.last ?? 0;
  const mayStay = known.filter(({ last }) => compare(last, least) >= 0);
  const notResponding = mayStay.filter(({ copy: replica }) => !isInService(replica.presence)).length;
  return configuredReplicas - notResponding >= quorumOf(configuredReplicas);
}

/**
 * The replica's last sequence; 0 if its server reported its contents without it before it stopped responding; `null` if
 * unknown.
 */
function lastKnown(model: ClusterModel, { server, presence, state }: ReplicaModel): Count | null {
  if (state !== null) return state.lastSeq;
  const wasSeen = presence.kind === 'answering' || presence.kind === 'silent';
  const totals = server === null ? null : model.servers.get(server)?.totals;
  return wasSeen && totals != null ? 0 : null;
}

/** The meta leader changes the peers, and the stream's own leader must be present to apply the change. */
export function changeRefusal(
  model: ClusterModel,
  stream: StreamModel | undefined,
  context: PermitContext,
): RefusalReason | null {
  const reason = metaRefusal(model, stream, context);
  return reason !== null || !stream ? reason : groupRefusal(model, stream, context);
}

function metaRefusal(
  model: ClusterModel,
  stream: StreamModel | undefined,
  context: PermitContext,
): RefusalReason | null {
  const common = commonRefusal(model, context);
  if (common !== null) return common;
  if (!stream || stream.source !== 'reported') return 'notReported';
  if (isMetaHidden(model, stream.domain)) return administrationRefusal(model, stream.domain);
  return metaLeaderRefusal(model, stream.domain);
}

/** The group without the replica on `from`, and the servers that could take it. */
export function replicaRemovalEffect(
  model: ClusterModel,
  stream: StreamModel | undefined,
  from: ServerName,
): Extract<Effect, { kind: 'copyGoes' }> {
  return {
    kind: 'copyGoes',
    from,
    leads: stream !== undefined && leaderOf(stream) === from,
    candidates: stream ? replacementCandidates(model, stream, from) : [],
    messages: stream?.state?.messages ?? null,
    bytes: stream?.state?.bytes ?? null,
    left: stream ? peersOf(stream).filter((name) => name !== from) : [],
  };
}

/**
 * Servers that the placement rules allow to take the replica on `without`, or an extra one if that is `null`. The meta
 * leader may choose differently.
 */
export function replacementCandidates(
  model: ClusterModel,
  stream: StreamModel,
  without: ServerName | null,
): readonly ServerName[] {
  const context = placementContext([...model.servers.values()]);
  const row = placementRow(stream, new Set());
  const others = { ...row, cells: row.cells.filter(({ server }) => server !== without) };
  const constraints = constraintsOf(stream, context);
  // From 2.15 on, a lost replica is replaced regardless of the HA asset limit (`remapStreamAssignment`).
  const isLost = stream.replicas.some(({ server, presence }) => server === without && isNotResponding(presence));
  const effective = isLost ? { ...constraints, isHaAsset: false } : constraints;
  return candidatesFor(others, effective, context).filter((name) => name !== without);
}

/** Tested only in the unnamed domain, not through another one. */
export function accountSubject(what: 'MOVE' | 'CANCEL_MOVE', stream: StreamModel | undefined): readonly string[] {
  const domain = stream === undefined || stream.domain === '' ? ['$JS', 'API'] : ['$JS', stream.domain, 'API'];
  return [...domain, 'ACCOUNT', 'STREAM', what, stream?.account ?? '', stream?.name ?? ''];
}
