import { streamKey, streamName, type StreamKey } from '#domain/base/ids.ts';
import { isSystemMade } from '#domain/base/system-streams.ts';
import type { ClusterModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { consumersOf } from '#domain/cluster/model/stream-consumers.ts';
import type { ConfigComparison } from '#domain/config/schema/compare-config.ts';
import {
  anyServerHas,
  commonRefusal,
  type Action,
  type PermitContext,
  type Verification,
} from '#domain/actions/commands/action.ts';
import type { Command, Effect } from '#domain/actions/commands/command.ts';
import { nameInConfig } from '#domain/actions/commands/config-name.ts';
import { noPreflightResult, type PreflightResult } from '#domain/actions/commands/preflight.ts';
import type { RefusalReason } from '#domain/actions/commands/refusal.ts';
import { editing, withCopyRisk } from '#domain/actions/preconditions/copy-risk.ts';
import { basisOf, isChanging, isCopied, peersOf } from '#domain/actions/preconditions/group.ts';
import { damageRefusal } from '#domain/actions/preconditions/successor.ts';
import { administrationRefusal } from './administration.ts';
import { assetPlan, configRefusal, type AssetParts } from './asset.ts';
import { forwardsToServers } from './forwarding.ts';
import { replicasRefusal } from './stream-scale.ts';

type StreamCreateCommand = Extract<Command, { kind: 'streamCreate' }>;
type StreamUpdateCommand = Extract<Command, { kind: 'streamUpdate' }>;

/** Creates a stream. The request is validated against everything known beforehand, but the server decides. */
export const streamCreate: Action<StreamCreateCommand> = {
  reply: 'info',
  changesPeers: false,
  preflight: (_model, command) => ({ kind: 'streamAgainst', stream: newStreamKey(command), config: command.config }),
  plan: (model, command, context) => {
    const comparison = comparisonIn(context);
    return assetPlan(command, newStreamKey(command), context, {
      ...newStreamParts(model, command, comparison, context),
      request:
        comparison?.body == null ? null : { tokens: ['STREAM', 'CREATE', comparison.name], body: comparison.body },
      cli: comparison?.cli ?? '',
    });
  },
  verdict: (_model, plan, _command, preflight) => verifyConfig(preflight, plan.basis.asked),
};

/**
 * Replaces a stream's configuration. Changing the replica count is a peer change with the same preconditions, and is
 * done when the replicas are in sync.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_cluster.go#L8369
 */
export const streamUpdate: Action<StreamUpdateCommand> = {
  reply: 'info',
  changesPeers: (effect) => effect.kind === 'streamChanges' && effect.moves,
  preflight: (_model, { stream, config }) => ({ kind: 'streamAgainst', stream, config }),
  plan: (model, command, context) => {
    const stream = model.streams.get(command.stream);
    const comparison = comparisonIn(context);
    const plan = assetPlan(command, command.stream, context, {
      reason: updateRefusal(model, command, comparison, context),
      basis: { ...(stream ? basisOf(stream) : { leader: null, members: [] }), asked: currentConfigText(comparison) },
      effect: changesEffect(comparison),
      request:
        comparison?.body == null ? null : { tokens: ['STREAM', 'UPDATE', stream?.name ?? ''], body: comparison.body },
      cli: comparison?.cli ?? '',
    });
    if (!stream || comparison === null) return plan;
    const change = editing(stream, comparison.changes, comparison.replicas);
    return withCopyRisk(plan, model, stream, change, context.newHolders);
  },
  verdict: (model, { basis, effect }, { stream: key }, preflight): Verification => {
    const verdict = verifyConfig(preflight, basis.asked);
    const moves = effect.kind === 'streamChanges' && effect.moves;
    if (verdict.kind !== 'done' || !moves || preflight.kind !== 'streamAgainst') return verdict;
    const stream = model.streams.get(key);
    if (stream?.group.leadership.kind !== 'led') return { kind: 'open', reason: 'leaderless' };
    const { replicas } = preflight.comparison;
    const peers = peersOf(stream);
    const copied =
      stream.configuredReplicas === replicas && peers.length === replicas && stream.replicas.length === replicas;
    if (!copied || isChanging(stream) || !stream.replicas.every(isCopied)) return { kind: 'open', reason: 'running' };
    return verdict;
  },
};

/** Whether the current configuration differs from the one that the command is based on. */
export function isOutdated(basedOn: string | undefined, comparison: ConfigComparison): boolean {
  return basedOn !== undefined && basedOn !== comparison.present;
}

/** The current configuration and creation time as one string, which must be unchanged when the request is sent. */
export function currentConfigText(comparison: ConfigComparison | null): string {
  return comparison === null || comparison.present === null ? '' : `${comparison.created}\n${comparison.present}`;
}

/**
 * Checks that the configuration is as requested. An older server accepts the request but drops unknown fields; the
 * result then differs from both the old and the requested configuration, and waiting will not help.
 */
export function verifyConfig(preflight: PreflightResult, before: string | undefined): Verification {
  if (preflight.kind !== 'streamAgainst' && preflight.kind !== 'consumerAgainst')
    return { kind: 'open', reason: 'timeout' };
  const { comparison } = preflight;
  if (comparison.present === null || currentConfigText(comparison) === before)
    return { kind: 'open', reason: 'timeout' };
  return comparison.differing.length === 0
    ? { kind: 'done', result: { kind: 'configured' } }
    : { kind: 'open', reason: 'fieldsDropped', isSettled: true, fields: comparison.differing };
}

/** A stream to be created, from a wizard or a backup. */
type NewStream = Pick<StreamCreateCommand, 'account' | 'domain' | 'config'>;

export function newStreamKey({ domain, account, config }: NewStream): StreamKey {
  return streamKey(domain, account, streamName(nameInConfig(config, 'name')));
}

/** The refusal, basis and effect of creating a stream. */
export function newStreamParts(
  model: ClusterModel,
  command: NewStream,
  comparison: ConfigComparison | null,
  context: PermitContext,
): Pick<AssetParts, 'reason' | 'basis' | 'effect'> {
  const leadership = model.metas.get(command.domain)?.leadership;
  return {
    reason: createRefusal(model, command, comparison, context),
    basis: {
      leader: leadership?.kind === 'led' ? leadership.by : null,
      members: [],
      asked: currentConfigText(comparison),
    },
    effect: {
      kind: 'streamComes',
      replicas: comparison?.replicas ?? 0,
      candidates: comparison?.candidates ?? [],
      problems: comparison?.problems ?? [],
    },
  };
}

/** The comparison from the pre-flight check. */
export function comparisonIn({ preflight = noPreflightResult }: PermitContext): ConfigComparison | null {
  return preflight.kind === 'streamAgainst' ? preflight.comparison : null;
}

/** Why the stream cannot be created; `null` if no reason is known. */
function createRefusal(
  model: ClusterModel,
  { account, domain }: NewStream,
  comparison: ConfigComparison | null,
  context: PermitContext,
): RefusalReason | null {
  const common = commonRefusal(model, context);
  if (common !== null) return common;
  if (context.apiPrefix(account, domain) === null) return 'noAccess';
  const administration = administrationRefusal(model, domain);
  if (administration !== null) return administration;
  if (comparison === null) return 'configUnread';
  if (comparison.present !== null) return 'nameInUse';
  if (forwardsToServers(comparison)) return 'forwardsToServers';
  return comparison.body === null || comparison.problems.length > 0 ? 'configInvalid' : null;
}

function updateRefusal(
  model: ClusterModel,
  { stream: key, present }: StreamUpdateCommand,
  comparison: ConfigComparison | null,
  context: PermitContext,
): RefusalReason | null {
  const reason = configRefusal(model, key, context);
  const stream = model.streams.get(key);
  if (reason !== null || !stream) return reason ?? 'notReported';
  if (comparison === null) return 'configUnread';
  if (comparison.present === null) return 'notReported';
  if (isOutdated(present, comparison)) return 'changedMeanwhile';
  if (forwardsToServers(comparison)) return 'forwardsToServers';
  if (comparison.body === null || comparison.problems.length > 0) return 'configInvalid';
  if (comparison.changes.length === 0) return 'unchanged';
  if (comparison.seals && isSystemMade(key)) return 'systemMade';
  // A stream that is set back to Interest retention too early would lose messages on the replicas that are still new.
  if ((comparison.moves || switchesInterest(comparison)) && isChanging(stream)) return 'changing';
  if (switchesInterest(comparison) && hasOddConsumer(model, stream, comparison, context))
    return 'consumerReplicasDiffer';
  if (!comparison.moves) return null;
  // A new placement can take any replica, and fewer replicas can leave the damaged one in place of an intact one.
  const isPlainScaling =
    comparison.replicas > comparison.replicasNow || (comparison.replicas === 1 && comparison.replicasNow > 1);
  const ofDamage = damageRefusal(stream, !isPlainScaling);
  if (ofDamage !== null) return ofDamage;
  if (comparison.replicas === comparison.replicasNow) return null;
  return replicasRefusal(model, stream, comparison.replicasNow, comparison.replicas);
}

/** The retention can only be changed between Limits and Interest. */
function switchesInterest({ changes }: ConfigComparison): boolean {
  return changes.some(({ field }) => field === 'retention');
}

/**
 * Before 2.15, only the leader rejects a switch to Interest retention for this. The other replicas apply it, and remove
 * the messages of the consumers that they do not host.
 */
function hasOddConsumer(
  model: ClusterModel,
  stream: StreamModel,
  { replicas }: ConfigComparison,
  { stored }: PermitContext,
): boolean {
  if (stream.config?.retention === 'interest' || !anyServerHas(model, stream.domain, 'followersSwitchRetention'))
    return false;
  // The model may not have the settings of a new consumer yet, and the list is read only for a stream with messages.
  const consumers = [...consumersOf(model, stream.key), ...(stored?.get(stream.key)?.consumers ?? [])];
  return consumers.some(({ config }) => config !== null && config.replicas !== 0 && config.replicas !== replicas);
}

function changesEffect(comparison: ConfigComparison | null): Effect {
  return {
    kind: 'streamChanges',
    changes: comparison?.changes ?? [],
    problems: comparison?.problems ?? [],
    seals: comparison?.seals ?? false,
    moves: comparison?.moves ?? false,
  };
}
