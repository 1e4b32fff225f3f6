import type { ServerName } from '#domain/base/ids.ts';
import { natsCommand, natsRequest } from '#domain/base/shell.ts';
import type { ClusterModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { isInService } from '#domain/cluster/model/presence.ts';
import {
  allServersSupport,
  cliWithFallback,
  type Action,
  type PermitContext,
  type Verification,
} from '#domain/actions/commands/action.ts';
import type { Command, Effect, Plan, TagChoice } from '#domain/actions/commands/command.ts';
import type { RefusalReason } from '#domain/actions/commands/refusal.ts';
import { moveOfOne, withCopyRisk } from '#domain/actions/preconditions/copy-risk.ts';
import { isChanging, verifyReplicas } from '#domain/actions/preconditions/group.ts';
import { damageRefusal } from '#domain/actions/preconditions/successor.ts';
import { accountSubject, changeRefusal, planOf, replicaRemovalEffect } from './stream-replicas.ts';

type Move = Extract<Command, { kind: 'streamMove' }>;

/**
 * Moves a live replica: replicates first, then removes. Uses the account's API if it is reachable and the servers
 * support the request (2.15); otherwise the system account's API, which the meta leader serves for every account.
 * Neither accepts a target server; the latter accepts tags that the new server must have, for this move only.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L2568
 */
export const streamMove: Action<Move> = {
  needs: 'system',
  reply: 'info',
  changesPeers: true,
  plan: (model, command, context) => {
    const stream = model.streams.get(command.stream);
    const [subject, body] = requestOf(model, stream, command, context);
    const effect = effectOf(model, stream, command);
    const plan: Plan = {
      ...planOf(model, command, context, refusal(model, command, effect, context)),
      effect,
      request: stream ? { subject, body } : null,
      ...cliWithFallback(
        stream && isPlain(model, command) ? natsCommand('stream cluster evacuate', [stream.name, command.from]) : null,
        natsRequest(subject, body),
      ),
    };
    return stream ? withCopyRisk(plan, model, stream, moveOfOne(stream, command.from)) : plan;
  },
  verdict: (model, plan, { stream, from, tag }): Verification => {
    const verdict = verifyReplicas(model.streams.get(stream), from);
    if (verdict.kind !== 'done' || verdict.result.kind !== 'copies' || tag === undefined) return verdict;
    const isThere = verdict.result.members.every((name) => plan.basis.members.includes(name) || has(model, name, tag));
    return isThere ? verdict : { kind: 'open', reason: 'elsewhere' };
  },
};

function requestOf(
  model: ClusterModel,
  stream: StreamModel | undefined,
  command: Move,
  { apiPrefix }: PermitContext,
): readonly [readonly string[], string] {
  const { from, tag } = command;
  const prefix = stream && isPlain(model, command) ? apiPrefix(stream.account, stream.domain) : null;
  if (prefix !== null)
    return [[...prefix, 'STREAM', 'PEER', 'EVACUATE', stream?.name ?? ''], JSON.stringify({ peer: from })];
  const body = tag === undefined ? { server: from } : { server: from, tags: [tag] };
  return [accountSubject('MOVE', stream), JSON.stringify(body)];
}

/** Whether the account's own API can express the move, and the servers support it. */
function isPlain(model: ClusterModel, { tag }: Move): boolean {
  return tag === undefined && allServersSupport(model, 'evacuation');
}

function effectOf(model: ClusterModel, stream: StreamModel | undefined, { from, tag }: Move): ReplicaRemovalEffect {
  const effect = replicaRemovalEffect(model, stream, from);
  const candidates = tag === undefined ? effect.candidates : effect.candidates.filter((name) => has(model, name, tag));
  return { ...effect, candidates, tags: tagsOf(model, stream, effect.candidates) };
}

type ReplicaRemovalEffect = Extract<Effect, { kind: 'copyGoes' }>;

/** Tags that only some candidates have; one that all have would not narrow the choice. */
function tagsOf(
  model: ClusterModel,
  stream: StreamModel | undefined,
  candidates: readonly ServerName[],
): NonNullable<ReplicaRemovalEffect['tags']> {
  if (stream === undefined || !takesTags(model, stream)) return 'versionTooOld';
  const tags = new Set(candidates.flatMap((name) => model.servers.get(name)?.tags ?? []));
  const choices = [...tags]
    .sort()
    .map((tag): TagChoice => ({ tag, servers: candidates.filter((name) => has(model, name, tag)) }));
  return choices.filter(({ servers }) => servers.length < candidates.length);
}

/**
 * Before 2.11 the meta leader adds the tags to the stream's placement in memory, and keeps them even if it rejects the
 * move. So only streams without a placement may use tags there.
 */
function takesTags(model: ClusterModel, { config }: StreamModel): boolean {
  if (allServersSupport(model, 'moveTags')) return true;
  return config !== null && config.placementTags.length === 0 && (config.placementCluster ?? '') === '';
}

function refusal(
  model: ClusterModel,
  command: Move,
  effect: ReplicaRemovalEffect,
  context: PermitContext,
): RefusalReason | null {
  const stream = model.streams.get(command.stream);
  const reason = changeRefusal(model, stream, context);
  if (reason !== null || !stream) return reason ?? 'notReported';
  if (isChanging(stream)) return 'changing';
  const replica = stream.replicas.find(({ server }) => server === command.from);
  if (!replica) return 'notACopy';
  if (replica.presence.kind !== 'answering') return 'copySilent';
  // An interest stream moves safely only while the replicas that stay can take over from the one that leaves.
  if (stream.config?.retention === 'interest' && !stream.replicas.every(({ presence }) => isInService(presence)))
    return 'othersIncomplete';
  const ofDamage = damageRefusal(stream, replica.role === 'leader');
  if (ofDamage !== null) return ofDamage;
  if (command.tag !== undefined && effect.tags === 'versionTooOld') return 'versionTooOld';
  return effect.candidates.length > 0 ? null : 'noRoomElsewhere';
}

/** Servers store tags in lower case. */
function has(model: ClusterModel, name: ServerName, tag: string): boolean {
  return model.servers.get(name)?.tags.some((own) => own.toLowerCase() === tag.toLowerCase()) ?? false;
}
