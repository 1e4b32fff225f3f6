import { streamPlace } from '#domain/base/ids.ts';
import { natsCommand } from '#domain/base/shell.ts';
import type { ClusterModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { commonRefusal, type Action, type PermitContext } from '#domain/actions/commands/action.ts';
import type { Command, Effect } from '#domain/actions/commands/command.ts';
import { noPreflightResult } from '#domain/actions/commands/preflight.ts';
import type { RefusalReason } from '#domain/actions/commands/refusal.ts';
import { basisOf } from '#domain/actions/preconditions/group.ts';
import { administrationRefusal } from './administration.ts';

type StreamDelete = Extract<Command, { kind: 'streamDelete' }>;

/**
 * Permanently deletes a stream. If all its servers are dead, the request times out but still takes effect (2.10, 2.15),
 * which only verification shows.
 */
export const streamDelete: Action<StreamDelete> = {
  reply: 'success',
  changesPeers: false,
  isForAnyGroup: true,
  preflight: (_model, { stream }) => ({ kind: 'streamContent', stream, filter: null }),
  plan: (model, command, context) => {
    const stream = model.streams.get(command.stream);
    const { account, domain, name } = streamPlace(command.stream);
    const reason = refusal(model, stream, context);
    const prefix = context.apiPrefix(account, domain);
    return {
      command,
      permit: reason === null ? { kind: 'allowed' } : { kind: 'refused', reason },
      // A recreated stream with the same name must not be deleted.
      basis: { ...(stream ? basisOf(stream) : { leader: null, members: [] }), asked: String(stream?.created ?? '') },
      effect: effectOf(stream, context),
      request: prefix === null ? null : { subject: [...prefix, 'STREAM', 'DELETE', name], body: '' },
      cli: natsCommand('stream rm', [name], ['--force']),
      madeAt: context.now,
    };
  },
  verdict: (_model, _plan, _command, preflight) =>
    preflight.kind === 'streamGone'
      ? { kind: 'done', result: { kind: 'deleted' } }
      : { kind: 'open', reason: 'timeout' },
};

function refusal(model: ClusterModel, stream: StreamModel | undefined, context: PermitContext): RefusalReason | null {
  const common = commonRefusal(model, context);
  if (common !== null) return common;
  if (!stream || (context.preflight ?? noPreflightResult).kind === 'streamGone') return 'notReported';
  if (context.apiPrefix(stream.account, stream.domain) === null) return 'noAccess';
  return administrationRefusal(model, stream.domain);
}

function effectOf(stream: StreamModel | undefined, { preflight }: PermitContext): Effect {
  return {
    kind: 'streamGoes',
    messages: preflight?.kind === 'streamContent' ? preflight.content.messages : (stream?.state?.messages ?? null),
    bytes: stream?.state?.bytes ?? null,
    consumers: stream?.consumers?.count ?? null,
    ...(stream?.consumers?.complete === false ? { moreConsumers: true } : {}),
    unseen: stream?.source !== 'reported',
  };
}
