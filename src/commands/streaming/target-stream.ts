import type { AccountQueryFailure } from '#domain/account/queries.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import { isTransientRefusal } from '#domain/actions/commands/refusal.ts';
import { streamKey, streamName, type StreamKey } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { MessageStamp } from '#domain/streaming/move/digest.ts';
import type { MoveTrouble } from '#domain/streaming/move/move.ts';
import { timestampIn } from '#domain/streaming/move/names.ts';
import type { TargetStream } from '#domain/streaming/move/target.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { pull, subjectOf, type PulledMessage } from '#transport/account-client.ts';
import type { Transport } from '#transport/transport.ts';
import type { Family } from '#wire/decoded.ts';
import { targetStreamReply } from '#wire/ops/account.ts';
import { streamReply } from '#wire/ops/change.ts';
import { storedMessageReply } from '#wire/ops/stored-message.ts';
import { errorCodes, failureOf, isRefusal, refusalOf, requestApi } from '#commands/account/api-request.ts';
import { ownConnection } from '#commands/account/own-connection.ts';
import { targetSilent, type Attempt, type MoveContext } from './context.ts';

const { unavailable, wrongLastSequence } = errorCodes;
/** Also: stream offline, consumer offline, a last sequence that is still in flight, too many requests. */
const passingCodes = new Set([unavailable, wrongLastSequence, 10118, 10119, 10164, 10167]);

/** A purge of many messages rewrites files (ms). */
const changeDeadline: DurationMs = 15_000;
const pullExpiry: DurationMs = 3000;

export function targetTrouble(failure: AccountQueryFailure): MoveTrouble {
  const { kind } = failure;
  const isLasting =
    failure.kind === 'refused'
      ? !passingCodes.has(failure.code ?? 0)
      : ['denied', 'tooLarge', 'unsendable'].includes(kind);
  return isLasting ? { kind: 'targetRefused', failure } : targetSilent;
}

/** One channel's stream, over the account's own connection. */
export class StreamApi {
  readonly key: StreamKey;

  constructor(
    private readonly context: MoveContext,
    readonly name: string,
  ) {
    this.key = streamKey(context.choices.domain, context.choices.account, streamName(name));
  }

  connection(): Result<Transport, MoveTrouble> {
    const own = ownConnection(this.context.deps, this.context.choices.account);
    return own.ok ? own : err(targetSilent);
  }

  /** `null`: there is no such stream. */
  info(): Attempt<TargetStream | null> {
    return this.#find(['STREAM', 'INFO', this.name], targetStreamReply, 'streamNotFound');
  }

  /** The last message that was copied from this channel. `null`: the stream has none. */
  async lastCopied(channel: string): Attempt<MessageStamp | null> {
    const tokens = ['STREAM', 'MSG', 'GET', this.name];
    const body = JSON.stringify({ last_by_subj: channel });
    const found = await this.#find(tokens, storedMessageReply, 'messageNotFound', body);
    if (!found.ok) return found;
    if (found.value === null) return ok(null);
    const { seq, headers } = found.value;
    return ok({ sequence: Number(seq), timestamp: timestampIn(headers.kind === 'read' ? headers.fields : []) });
  }

  /** `null`: there is no such consumer. */
  consumerInfo<Info>(consumer: string, family: Family<Info>): Attempt<Info | null> {
    return this.#find(['CONSUMER', 'INFO', this.name, consumer], family, 'consumerNotFound');
  }

  /** For the copy's own upkeep: purges and temporary consumers. Whatever lasts goes through {@link act}. */
  async change(tokens: readonly string[], body: object | null): Attempt {
    const { deps, choices } = this.context;
    const prefix = deps.apiPrefix(choices.account, choices.domain);
    if (prefix === null) return err(targetSilent);
    const text = body === null ? '' : JSON.stringify(body);
    const request = { subject: [...prefix, ...tokens], body: text, over: choices.account };
    const answer = await deps.senders.change(request, changeDeadline);
    if (!answer.ok) return err(targetTrouble(failureOf(answer.error)));
    const reply = streamReply.read(answer.value.payload);
    return reply.ok ? ok(null) : err(targetTrouble(refusalOf(reply.error)));
  }

  /** `asset`: the name of what it changes. */
  async act(asset: string, command: Command): Attempt {
    const outcome = await this.context.act(command);
    if (outcome.kind === 'verified') return ok(null);
    const isPassing =
      outcome.kind === 'failed'
        ? passingCodes.has(outcome.code ?? 0)
        : outcome.kind === 'aborted'
          ? outcome.reason === 'planChanged' ||
            passingRefusals.has(outcome.reason) ||
            isTransientRefusal(outcome.reason)
          : outcome.reason !== 'fieldsDropped';
    return err(isPassing ? targetSilent : { kind: 'actionFailed', asset, outcome });
  }

  /** At least one message, and up to `batch`. */
  async pull(consumer: string, batch: number): Attempt<readonly PulledMessage[]> {
    const { deps, choices, signal } = this.context;
    const [transport, prefix] = [this.connection(), deps.apiPrefix(choices.account, choices.domain)];
    const subject = prefix && subjectOf([...prefix, 'CONSUMER', 'MSG', 'NEXT', this.name, consumer].join('.'));
    if (!transport.ok || subject === null) return err(targetSilent);
    const pulled = await pull(transport.value, deps.clock, { subject, batch, expiresMs: pullExpiry }, signal);
    if (!pulled.ok) return err(targetTrouble(failureOf(pulled.error)));
    return pulled.value.messages.length === 0 ? err(targetSilent) : ok(pulled.value.messages);
  }

  async #find<Info>(
    tokens: readonly string[],
    family: Family<Info>,
    notFound: keyof typeof errorCodes,
    body = '',
  ): Attempt<Info | null> {
    const info = await requestApi(this.context.deps, this.context.choices, tokens, body, family);
    if (info.ok) return info;
    return isRefusal(info.error, notFound) ? ok(null) : err(targetTrouble(info.error));
  }
}

/** The model has not seen a new stream yet, or the account's connection is reconnecting. */
const passingRefusals: ReadonlySet<string> = new Set(['notReported', 'accountNotLive', 'noAccess']);
