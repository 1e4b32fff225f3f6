import { fingerprint } from '#lib/fingerprint.ts';
import { streamPlace, type ConsumerKey, type ServerName, type StreamKey } from '#domain/base/ids.ts';
import type { ClusterModel, ConsumerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { isLasting } from '#domain/cluster/model/consumer-plan.ts';
import { consumersOf } from '#domain/cluster/model/stream-consumers.ts';
import { expiresSooner } from '#domain/config/removal/consumers.ts';
import { anyServerHas, type PermitContext } from '#domain/actions/commands/action.ts';
import type { Plan, PlanBasis } from '#domain/actions/commands/command.ts';
import type { PreflightResult } from '#domain/actions/commands/preflight.ts';
import { isOn, type PeerIdentity } from './server-loss.ts';

/** Names the consumers whose position a change can lose, other than those that it deletes or resets on purpose. */
export function withLostPositions(plan: Plan, model: ClusterModel, context: PermitContext): Plan {
  const losesPositions = lostPositions(plan, model, context);
  if (losesPositions.length === 0) return plan;
  return { ...plan, losesPositions, basis: basisWith(losesPositions, plan, model) };
}

/**
 * A stream's consumers may not all have been read when a person confirms the plan, but they are before a change of its
 * replicas is sent. The change is then not sent if it puts a durable consumer at risk that the person has not seen.
 */
function basisWith(atRisk: readonly ConsumerKey[], { command, basis }: Plan, model: ClusterModel): PlanBasis {
  if (command.kind !== 'streamScale' && command.kind !== 'streamUpdate' && command.kind !== 'streamPeerRemove')
    return basis;
  const named = new Set(atRisk);
  const lasting = keysOf(consumersOf(model, command.stream).filter((one) => named.has(one.key) && isLasting(one)));
  return lasting.length === 0 ? basis : { ...basis, atRisk: fingerprint(lasting.toSorted().join('\n')) };
}

function lostPositions(plan: Plan, model: ClusterModel, { preflight }: PermitContext): readonly ConsumerKey[] {
  const { command } = plan;
  if (command.kind === 'consumerUpdate') {
    const edit = preflight?.kind === 'consumerAgainst' ? preflight.edit : undefined;
    return edit?.before && expiresSooner(edit.before, edit.after) ? [command.consumer] : [];
  }
  if (command.kind === 'serverRemove') {
    const { target } = command;
    const peer = target.kind === 'server' ? { server: target.name, peer: null } : { server: null, peer: target.id };
    return [...model.streams.values()].flatMap((stream) => byPeerRemoval(model, stream, peer));
  }
  if (command.kind === 'streamPeerRemove')
    return byPeerRemoval(model, model.streams.get(command.stream), { server: command.server, peer: null });
  if (command.kind === 'streamCancelMove') return byCancelling(model, model.streams.get(command.stream));
  return 'stream' in command ? byScalingDown(plan, command.stream, model, preflight) : [];
}

function byScalingDown(
  { effect, basis }: Plan,
  stream: StreamKey,
  model: ClusterModel,
  preflight: PreflightResult | undefined,
) {
  const comparison = preflight?.kind === 'streamAgainst' ? preflight.comparison : null;
  const size = effect.kind === 'replicasChange' ? effect.to : comparison?.moves === true ? comparison.replicas : null;
  const dropped = basis.members.length - (size ?? Infinity);
  if (dropped <= 0 || !anyServerHas(model, streamPlace(stream).domain, 'consumersMoveApart')) return [];
  // The servers choose which replicas go, and keep the leader's.
  const followers = basis.members.filter((server) => server !== basis.leader);
  return keysOf(confinedTo(model, stream, followers, dropped));
}

/** Older servers move a consumer ahead of its stream. If it is then only on new servers, a cancellation starts it again. */
function byCancelling(model: ClusterModel, stream: StreamModel | undefined) {
  if (stream === undefined || !anyServerHas(model, stream.domain, 'consumersMoveApart')) return [];
  const size = stream.configuredReplicas ?? 1;
  const added = stream.replicas.length - size;
  return keysOf(consumersOf(model, stream.key).filter(({ replicas }) => Math.min(size, replicas.length) <= added));
}

/** Older servers can place every consumer of the stream anew, so one on a live server may start again elsewhere. */
function byPeerRemoval(model: ClusterModel, stream: StreamModel | undefined, peer: PeerIdentity) {
  if (stream?.replicas.some((replica) => isOn(replica, peer)) !== true) return [];
  const moveApart = anyServerHas(model, stream.domain, 'consumersMoveApart');
  const isExposed = ({ replicas }: ConsumerModel) =>
    replicas.every((replica) => isOn(replica, peer)) || (moveApart && replicas.length < stream.replicas.length);
  return keysOf(consumersOf(model, stream.key).filter(isExposed));
}

/** The stream's consumers that have at most `maxReplicas` replicas, all of them on these servers. */
function confinedTo(model: ClusterModel, stream: StreamKey, servers: readonly ServerName[], maxReplicas: number) {
  return consumersOf(model, stream).filter(
    ({ replicas }) =>
      replicas.length > 0 &&
      replicas.length <= maxReplicas &&
      replicas.every(({ server }) => server !== null && servers.includes(server)),
  );
}

function keysOf(consumers: readonly ConsumerModel[]): readonly ConsumerKey[] {
  return consumers.map(({ key }) => key);
}
