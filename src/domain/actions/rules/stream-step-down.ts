import type { ServerName } from '#domain/base/ids.ts';
import { natsCommand } from '#domain/base/shell.ts';
import type { ClusterModel, ConsumerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import {
  allServersSupport,
  commonRefusal,
  stepDownBody,
  type Action,
  type PermitContext,
} from '#domain/actions/commands/action.ts';
import type { Command, Plan } from '#domain/actions/commands/command.ts';
import type { RefusalReason } from '#domain/actions/commands/refusal.ts';
import {
  basisOf,
  groupRefusal,
  isChanging,
  stepDownRefusal,
  verifyStepDown,
  type ReplicatedAsset,
} from '#domain/actions/preconditions/group.ts';
import { leaderChangeOf, successionOf, successionRefusal } from '#domain/actions/preconditions/successor.ts';

type StreamStepDown = Extract<Command, { kind: 'streamStepDown' }>;
type ConsumerStepDown = Extract<Command, { kind: 'consumerStepDown' }>;

/**
 * A stream's leader steps down, and its peers elect another.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L2084
 */
export const streamStepDown: Action<StreamStepDown> = {
  reply: 'success',
  changesPeers: false,
  plan: (model, command, context) => {
    const stream = model.streams.get(command.stream);
    return stepDownPlan(model, command, context, {
      stream,
      group: stream,
      tokens: ['STREAM', 'LEADER', 'STEPDOWN', stream?.name ?? ''],
      cli: ['stream cluster step-down', stream?.name ?? ''],
    });
  },
  verdict: (model, plan, { stream, preferred }) => verifyStepDown(model.streams.get(stream), plan, preferred),
};

/**
 * A consumer's leader steps down. Consumer and stream leaders are independent of each other.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L2200
 */
export const consumerStepDown: Action<ConsumerStepDown> = {
  reply: 'success',
  changesPeers: false,
  plan: (model, command, context) => {
    const consumer: ConsumerModel | undefined = model.consumers.get(command.consumer);
    const stream = consumer && model.streams.get(consumer.stream);
    return stepDownPlan(model, command, context, {
      stream,
      group: consumer,
      tokens: ['CONSUMER', 'LEADER', 'STEPDOWN', stream?.name ?? '', consumer?.name ?? ''],
      cli: ['consumer cluster step-down', stream?.name ?? '', consumer?.name ?? ''],
    });
  },
  verdict: (model, plan, { consumer, preferred }) => verifyStepDown(model.consumers.get(consumer), plan, preferred),
};

interface StepDownTarget {
  readonly stream: StreamModel | undefined;
  readonly group: ReplicatedAsset | undefined;
  /** The tokens after the account's API prefix. */
  readonly tokens: readonly string[];
  readonly cli: readonly [string, ...string[]];
}

function stepDownPlan(
  model: ClusterModel,
  command: StreamStepDown | ConsumerStepDown,
  context: PermitContext,
  { stream, group, tokens, cli: [call, ...names] }: StepDownTarget,
): Plan {
  const reason = refusal(model, command.preferred, context, stream, group);
  const prefix = stream ? context.apiPrefix(stream.account, stream.domain) : null;
  const succession = stream && group ? successionOf(model.servers, stream, group) : { fit: [], best: [], unfit: [] };
  const effect = leaderChangeOf(succession, command.preferred, allServersSupport(model, 'preferredLeader'));
  const preferred = effect.chosen ?? command.preferred;
  return {
    command,
    permit: reason === null ? { kind: 'allowed' } : { kind: 'refused', reason },
    basis: group ? basisOf(group) : { leader: null, members: [] },
    effect,
    request: prefix && { subject: [...prefix, ...tokens], body: stepDownBody(preferred) },
    cli: natsCommand(call, names, preferred === null ? [] : [`--preferred=${preferred}`]),
    madeAt: context.now,
  };
}

function refusal(
  model: ClusterModel,
  preferred: ServerName | null,
  context: PermitContext,
  stream: StreamModel | undefined,
  group: ReplicatedAsset | undefined,
): RefusalReason | null {
  const common = commonRefusal(model, context);
  if (common !== null) return common;
  if (!stream || !group || stream.source !== 'reported') return 'notReported';
  if (context.apiPrefix(stream.account, stream.domain) === null) return 'noAccess';
  if (group.group.quorum.of < 2) return 'oneCopy';
  const state = groupRefusal(model, group, context);
  if (state !== null) return state;
  if (isChanging(stream)) return 'changing';
  if (preferred !== null && !allServersSupport(model, 'preferredLeader')) return 'versionTooOld';
  return stepDownRefusal(group, successionRefusal(successionOf(model.servers, stream, group), preferred));
}
