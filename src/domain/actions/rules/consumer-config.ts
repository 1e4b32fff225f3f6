import { consumerKey, consumerName } from '#domain/base/ids.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import type { ConfigComparison } from '#domain/config/schema/compare-config.ts';
import type { Action, PermitContext } from '#domain/actions/commands/action.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import { nameInConfig } from '#domain/actions/commands/config-name.ts';
import { noPreflightResult } from '#domain/actions/commands/preflight.ts';
import type { RefusalReason } from '#domain/actions/commands/refusal.ts';
import { basisOf } from '#domain/actions/preconditions/group.ts';
import { assetPlan, configRefusal } from './asset.ts';
import { consumerAddress, consumerRefusal, factsIn } from './consumer-asset.ts';
import { forwardsToServers } from './forwarding.ts';
import { currentConfigText, isOutdated, verifyConfig } from './stream-config.ts';

type ConsumerCreateCommand = Extract<Command, { kind: 'consumerCreate' }>;
type ConsumerUpdateCommand = Extract<Command, { kind: 'consumerUpdate' }>;

/** Creates a consumer. It needs a name, so that it can be verified. */
export const consumerCreate: Action<ConsumerCreateCommand> = {
  reply: 'info',
  changesPeers: false,
  preflight: (_model, command) => ({ kind: 'consumerAgainst', consumer: keyOf(command), config: command.config }),
  plan: (model, command, context) => {
    const comparison = comparisonIn(context);
    const stream = model.streams.get(command.stream);
    const { streamName } = consumerAddress(keyOf(command));
    return assetPlan(command, command.stream, context, {
      reason: createRefusal(model, command, comparison, context),
      basis: { ...(stream ? basisOf(stream) : { leader: null, members: [] }), asked: currentConfigText(comparison) },
      effect: { kind: 'consumerComes', problems: comparison?.problems ?? [] },
      request:
        comparison?.body == null
          ? null
          : { tokens: ['CONSUMER', 'CREATE', streamName, comparison.name], body: comparison.body },
      cli: comparison?.cli ?? '',
    });
  },
  verdict: (_model, { basis }, _command, preflight) => verifyConfig(preflight, basis.asked),
};

/** Replaces a consumer's configuration. Its delivery state is unchanged. */
export const consumerUpdate: Action<ConsumerUpdateCommand> = {
  reply: 'info',
  changesPeers: false,
  preflight: (_model, { consumer, config }) => ({ kind: 'consumerAgainst', consumer, config }),
  plan: (model, command, context) => {
    const at = consumerAddress(command.consumer);
    const comparison = comparisonIn(context);
    const facts = factsIn(context.preflight);
    return assetPlan(command, at.stream, context, {
      reason: consumerRefusal(model, at, facts, context) ?? updateRefusal(command, comparison),
      basis: { leader: facts?.leader ?? null, members: [], asked: currentConfigText(comparison) },
      effect: { kind: 'consumerChanges', changes: comparison?.changes ?? [], problems: comparison?.problems ?? [] },
      request:
        comparison?.body == null
          ? null
          : { tokens: ['CONSUMER', 'CREATE', at.streamName, at.name], body: comparison.body },
      cli: comparison?.cli ?? '',
    });
  },
  verdict: (_model, { basis }, _command, preflight) => verifyConfig(preflight, basis.asked),
};

function keyOf({ stream, config }: ConsumerCreateCommand) {
  return consumerKey(stream, consumerName(nameInConfig(config, 'name', 'durable_name')));
}

function comparisonIn({ preflight = noPreflightResult }: PermitContext): ConfigComparison | null {
  return preflight.kind === 'consumerAgainst' ? preflight.comparison : null;
}

function createRefusal(
  model: ClusterModel,
  { stream }: ConsumerCreateCommand,
  comparison: ConfigComparison | null,
  context: PermitContext,
): RefusalReason | null {
  const reason = configRefusal(model, stream, context);
  if (reason !== null) return reason;
  if (comparison === null) return context.preflight?.kind === 'streamGone' ? 'notReported' : 'configUnread';
  if (comparison.present !== null) return 'nameInUse';
  if (forwardsToServers(comparison)) return 'forwardsToServers';
  if (comparison.body === null || comparison.problems.length > 0) return 'configInvalid';
  return comparison.name === '' ? 'nameMissing' : null;
}

function updateRefusal({ present }: ConsumerUpdateCommand, comparison: ConfigComparison | null): RefusalReason | null {
  if (comparison === null) return 'configUnread';
  if (comparison.present === null) return 'consumerGone';
  if (isOutdated(present, comparison)) return 'changedMeanwhile';
  if (forwardsToServers(comparison)) return 'forwardsToServers';
  if (comparison.body === null || comparison.problems.length > 0) return 'configInvalid';
  return comparison.changes.length === 0 ? 'unchanged' : null;
}
