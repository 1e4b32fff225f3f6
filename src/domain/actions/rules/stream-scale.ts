import { natsCommand } from '#domain/base/shell.ts';
import type { ClusterModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { constraintsOf, placementContext, tagOf } from '#domain/cluster/placement/constraints.ts';
import { maxStreamReplicas } from '#domain/cluster/raft/quorum.ts';
import type { Action, PermitContext, Verification } from '#domain/actions/commands/action.ts';
import type { Command, Effect, GroupSize, Plan } from '#domain/actions/commands/command.ts';
import { noPreflight, noPreflightResult } from '#domain/actions/commands/preflight.ts';
import type { RefusalReason } from '#domain/actions/commands/refusal.ts';
import { scaling, withCopyRisk } from '#domain/actions/preconditions/copy-risk.ts';
import { basisOf, damagedOn, isChanging, isCopied, isInSync, peersOf } from '#domain/actions/preconditions/group.ts';
import { damageRefusal } from '#domain/actions/preconditions/successor.ts';
import { changeRefusal, replacementCandidates } from './stream-replicas.ts';
import { tierRefusal } from './tier.ts';

type Scale = Extract<Command, { kind: 'streamScale' }>;

/**
 * Changes the replica count. Sends the full configuration back with only this field changed, since omitted fields
 * revert to their defaults. The servers choose which replicas to remove, and try to keep the leader's.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_cluster.go#L8369
 */
export const streamScale: Action<Scale> = {
  reply: 'info',
  changesPeers: true,
  preflight: (model, { stream: key }) => {
    const stream = model.streams.get(key);
    return stream
      ? { kind: 'streamConfig', account: stream.account, domain: stream.domain, stream: stream.name }
      : noPreflight;
  },
  plan: (model, command, context) => {
    const stream = model.streams.get(command.stream);
    const reason = refusal(model, stream, command, context);
    const prefix = stream ? context.apiPrefix(stream.account, stream.domain) : null;
    const preflight = context.preflight ?? noPreflightResult;
    const config = preflight.kind === 'streamConfig' ? preflight : null;
    const plan: Plan = {
      command,
      permit: reason === null ? { kind: 'allowed' } : { kind: 'refused', reason },
      basis: {
        ...(stream ? basisOf(stream) : { leader: null, members: [] }),
        ...(config === null ? {} : { asked: configText(config.replicas, config.rest) }),
      },
      effect: effectOf(model, stream, command),
      request:
        prefix === null || config === null
          ? null
          : {
              subject: [...prefix, 'STREAM', 'UPDATE', stream?.name ?? ''],
              body: configText(command.replicas, config.rest),
            },
      cli: natsCommand('stream edit', [stream?.name ?? ''], [`--replicas=${String(command.replicas)}`, '--force']),
      madeAt: context.now,
    };
    return stream ? withCopyRisk(plan, model, stream, scaling(stream, command.replicas), context.newHolders) : plan;
  },
  verdict: (model, { basis }, { stream: key, replicas }, preflight): Verification => {
    const stream = model.streams.get(key);
    if (!stream) return { kind: 'open', reason: 'timeout' };
    const peers = peersOf(stream);
    const copied = peers.length === replicas && stream.replicas.length === replicas && stream.replicas.every(isCopied);
    if (stream.group.leadership.kind !== 'led') return { kind: 'open', reason: 'leaderless' };
    if (preflight.kind !== 'streamConfig' || preflight.replicas !== replicas)
      return { kind: 'open', reason: 'timeout' };
    if (stream.configuredReplicas !== replicas || !copied || stream.group.desired !== null)
      return { kind: 'open', reason: 'running' };
    if (replicas < basis.members.length && damagedOn(stream).length > 0)
      return { kind: 'open', reason: 'damagedChosen', isSettled: true };
    // Compare everything but the replica count, which is meant to differ.
    return basis.asked === undefined || basis.asked.endsWith(restOf(preflight.rest))
      ? { kind: 'done', result: { kind: 'copies', members: peers } }
      : { kind: 'open', reason: 'otherChange' };
  },
};

/** `rest` is never an empty object: a stream has a name. */
function configText(replicas: number, rest: string): string {
  return `{"num_replicas":${String(replicas)}${restOf(rest)}`;
}

function restOf(rest: string): string {
  return `,${rest.slice(1)}`;
}

function refusal(
  model: ClusterModel,
  stream: StreamModel | undefined,
  { replicas }: Scale,
  context: PermitContext,
): RefusalReason | null {
  const reason = changeRefusal(model, stream, context);
  if (reason !== null || !stream) return reason ?? 'notReported';
  if (context.apiPrefix(stream.account, stream.domain) === null) return 'noAccess';
  if (stream.configuredReplicas === null) return 'dataTooOld';
  if (context.preflight?.kind !== 'streamConfig') return 'configUnread';
  if (isChanging(stream)) return 'changing';
  if (replicas === stream.configuredReplicas || replicas < 1 || replicas > maxStreamReplicas) return 'sameReplicas';
  return (
    damageRefusal(stream) ??
    tierRefusal(model, stream, configText(replicas, context.preflight.rest), context.accountLimits) ??
    replicasRefusal(model, stream, stream.configuredReplicas, replicas)
  );
}

/** Why the existing replicas do not allow another replica count, or `null`. */
export function replicasRefusal(
  model: ClusterModel,
  stream: StreamModel,
  from: number,
  to: number,
): RefusalReason | null {
  if (to > from) {
    if (!stream.replicas.every(isInSync)) return 'othersIncomplete';
    return unplaceableReplicas(model, stream, to) > 0 ? 'tooFewServers' : null;
  }
  // Before 2.15 the servers may keep a lagging replica. Scaling to one keeps the leader's, which is in sync by
  // definition.
  return to === 1 || stream.replicas.every(isInSync) ? null : 'othersIncomplete';
}

/** The number of replicas for which no server is known. Servers with the same unique tag take only one between them. */
function unplaceableReplicas(model: ClusterModel, stream: StreamModel, replicas: number): number {
  const context = placementContext([...model.servers.values()]);
  const { uniqueTag } = constraintsOf(stream, context);
  const places = replacementCandidates(model, { ...stream, configuredReplicas: replicas }, null).map((name) => {
    const server = context.servers.get(name);
    return uniqueTag === null || server === undefined ? name : tagOf(server, uniqueTag)?.toLowerCase();
  });
  return replicas - stream.replicas.length - new Set(places).size;
}

function effectOf(model: ClusterModel, stream: StreamModel | undefined, { replicas }: Scale): Effect {
  const from = stream?.configuredReplicas ?? 0;
  return {
    kind: 'replicasChange',
    from,
    to: replicas,
    before: sizeOf(from),
    after: sizeOf(replicas),
    present: stream ? peersOf(stream) : [],
    candidates:
      stream && replicas > from ? replacementCandidates(model, { ...stream, configuredReplicas: replicas }, null) : [],
    messages: stream?.state?.messages ?? null,
    bytes: stream?.state?.bytes ?? null,
  };
}

function sizeOf(of: number): GroupSize {
  return { of, need: Math.floor(of / 2) + 1 };
}
