import { add, compare, subtract, type Count } from '#domain/base/count.ts';
import { streamPlace } from '#domain/base/ids.ts';
import { natsCommand, natsRequest } from '#domain/base/shell.ts';
import { isSystemMade } from '#domain/base/system-streams.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { isSubject } from '#domain/base/subjects.ts';
import type { Action, PermitContext, Verification } from '#domain/actions/commands/action.ts';
import type { Command, Effect } from '#domain/actions/commands/command.ts';
import { noPreflightResult, type PreflightResult, type StreamContent } from '#domain/actions/commands/preflight.ts';
import type { RefusalReason } from '#domain/actions/commands/refusal.ts';
import { basisOf } from '#domain/actions/preconditions/group.ts';
import { streamSince } from '#domain/cluster/model/identity.ts';
import { assetPlan, jsonBody, streamRefusal } from './asset.ts';
import { purgeRemoval, upToSeen } from './removal.ts';

type PurgeCommand = Extract<Command, { kind: 'streamPurge' }>;
type MessageDelete = Extract<Command, { kind: 'messageDelete' }>;
type MessagesGo = Extract<Effect, { kind: 'messagesGo' }>;

/**
 * Deletes messages in bulk: all, by subject, before a sequence, or all but the newest.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L3640
 */
export const streamPurge: Action<PurgeCommand> = {
  reply: 'success',
  changesPeers: false,
  isByPreflight: true,
  preflight: (_model, { stream, filter }) => ({ kind: 'streamContent', stream, filter }),
  plan: (model, command, context) => {
    const content = contentIn(context.preflight);
    const { name } = streamPlace(command.stream);
    const { filter, upToSequence, keep } = command;
    return assetPlan(command, command.stream, context, {
      reason: purgeRefusal(model, upToSeen(command, context.seen), content, context),
      basis: basisIn(model, command.stream, content?.created),
      effect: purgeEffect(content && { ...content, lastSeq: context.seen?.lastSeq ?? content.lastSeq }),
      request: {
        tokens: ['STREAM', 'PURGE', name],
        body: jsonBody({ filter, seq: upToSeen(command, context.seen ?? content).upToSequence, keep }),
      },
      cli: natsCommand(
        'stream purge',
        [name],
        [
          ...(filter === null ? [] : [`--subject=${filter}`]),
          ...(upToSequence === null ? [] : [`--seq=${String(upToSequence)}`]),
          ...(keep === null ? [] : [`--keep=${String(keep)}`]),
          '--force',
        ],
      ),
    });
  },
  verdict: (_model, { basis, effect }, command, preflight): Verification => {
    const now = contentIn(preflight);
    if (now === null || now.created !== basis.asked || effect.kind !== 'messagesGo' || effect.before === null)
      return { kind: 'open', reason: 'timeout' };
    return isPurged(command, effect.before, effect.firstMatching, now)
      ? { kind: 'done', result: { kind: 'purged', left: now.messages } }
      : { kind: 'open', reason: 'timeout' };
  },
};

/**
 * Deletes one message; `erase` also overwrites it on disk.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L3212
 */
export const messageDelete: Action<MessageDelete> = {
  reply: 'success',
  changesPeers: false,
  isByPreflight: true,
  preflight: (_model, { stream, sequence }) => ({ kind: 'message', stream, sequence }),
  plan: (model, command, context) => {
    const preflight = context.preflight ?? noPreflightResult;
    const found = preflight.kind === 'message' ? preflight : null;
    const { name, domain } = streamPlace(command.stream);
    const { sequence, erase } = command;
    const tokens = ['STREAM', 'MSG', 'DELETE', name];
    const body = jsonBody({ seq: sequence, no_erase: erase ? null : true });
    return assetPlan(command, command.stream, context, {
      reason: deleteRefusal(model, command, preflight, context),
      basis: basisIn(model, command.stream, found && messageIdentity(found)),
      effect: { kind: 'messageGoes', message: found?.message ?? null },
      request: { tokens, body },
      // The CLI supports only deletion with erasing.
      cli: erase
        ? natsCommand('stream rmm', [name, String(sequence)], ['--force'])
        : natsRequest(['$JS', ...(domain === '' ? [] : [domain]), 'API', ...tokens], body),
    });
  },
  verdict: (_model, { basis }, _command, preflight): Verification => {
    const isGone = preflight.kind === 'message' && preflight.message === null;
    return isGone && basis.asked?.split('\n')[0] === preflight.content.created
      ? { kind: 'done', result: { kind: 'messageGone' } }
      : { kind: 'open', reason: 'timeout' };
  },
};

function contentIn(preflight: PreflightResult | undefined): StreamContent | null {
  return preflight?.kind === 'streamContent' ? preflight.content : null;
}

function messageIdentity({ content, message }: Extract<PreflightResult, { kind: 'message' }>): string {
  return `${content.created}\n${message?.time ?? ''}\n${message?.subject ?? ''}`;
}

/** The stream's position changes with every message, so only recreating the stream changes the basis. */
function basisIn(model: ClusterModel, key: PurgeCommand['stream'], asked: string | null | undefined) {
  const stream = model.streams.get(key);
  return { ...(stream ? basisOf(stream) : { leader: null, members: [] }), asked: asked ?? '' };
}

function purgeRefusal(
  model: ClusterModel,
  command: PurgeCommand,
  content: StreamContent | null,
  context: PermitContext,
): RefusalReason | null {
  const { stream, filter, upToSequence, keep } = command;
  const reason = streamRefusal(model, stream, context);
  if (reason !== null) return reason;
  if (isSystemMade(stream)) return 'systemMade';
  if (upToSequence !== null && keep !== null) return 'twoPurgeLimits';
  if (filter !== null && !isSubject(filter)) return 'filterInvalid';
  if ((upToSequence !== null && upToSequence < 1) || (keep !== null && keep < 1)) return 'sequenceInvalid';
  if (content === null) return context.preflight?.kind === 'streamGone' ? 'notReported' : 'configUnread';
  if (content.sealed) return 'sealed';
  if (content.denyPurge) return 'purgeDenied';
  if (context.seen && streamSince(context.seen, content.identity ?? context.seen) === 'replaced')
    return 'streamReplaced';
  if (upToSequence !== null && compare(upToSequence, add(content.lastSeq, 1)) > 0) return 'sequenceBeyond';
  return purgeRemoval(command, context.preflight) === undefined ? 'unchanged' : null;
}

function deleteRefusal(
  model: ClusterModel,
  { stream, sequence }: MessageDelete,
  preflight: PreflightResult,
  context: PermitContext,
): RefusalReason | null {
  const reason = streamRefusal(model, stream, context);
  if (reason !== null) return reason;
  if (isSystemMade(stream)) return 'systemMade';
  if (sequence < 1) return 'sequenceInvalid';
  if (preflight.kind !== 'message') return preflight.kind === 'streamGone' ? 'notReported' : 'messageUnread';
  if (preflight.message === null) return 'messageGone';
  if (preflight.content.sealed) return 'sealed';
  return preflight.content.denyDelete ? 'deleteDenied' : null;
}

function purgeEffect(content: StreamContent | null): MessagesGo {
  const kind = 'messagesGo';
  if (content === null) return { kind, before: null, firstMatching: null, consumers: null };
  const { messages, firstSeq, lastSeq, firstMatching, consumers } = content;
  return { kind, before: { messages, firstSeq, lastSeq }, firstMatching, consumers };
}

/** Whether the targeted messages are gone. Messages that arrived in the meantime do not count. */
function isPurged(
  { filter, upToSequence, keep }: PurgeCommand,
  before: NonNullable<MessagesGo['before']>,
  firstBefore: Count | null,
  now: StreamContent,
): boolean {
  const first = filter === null ? now.firstSeq : now.firstMatching;
  // Nothing matches any more.
  if (first === null) return true;
  if (upToSequence !== null) return compare(first, upToSequence) >= 0;
  if (keep === null) return compare(first, before.lastSeq) > 0;
  const arrived = subtract(now.lastSeq, before.lastSeq);
  const left = filter === null ? now.messages : now.matching;
  const began = filter === null ? before.firstSeq : firstBefore;
  return left !== null && began !== null && compare(first, began) > 0 && compare(subtract(left, arrived), keep) <= 0;
}
