import type { ConsumerInfoResult } from '#domain/account/consumer.ts';
import type { AccountQueryError } from '#domain/account/queries.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import { isTransientRefusal } from '#domain/actions/commands/refusal.ts';
import { streamKey, streamName, streamPlace, type StreamKey } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { MessageStamp } from '#domain/streaming/move/digest.ts';
import { readStreamMark } from '#domain/streaming/move/marks.ts';
import type { MoveError } from '#domain/streaming/move/move.ts';
import { timestampIn } from '#domain/streaming/move/names.ts';
import type { TargetStream } from '#domain/streaming/move/target.ts';
import { failureOf, isPassing, isRefusal } from '#collect/jetstream/errors.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { subjectOf, type PulledMessage } from '#transport/account-client.ts';
import type { Transport } from '#transport/transport.ts';
import { targetStreamReply } from '#wire/ops/account.ts';
import { consumerInfoReply } from '#wire/ops/consumer-info.ts';
import { ownConnection } from '#commands/account/own-connection.ts';
import { admit, admitTo, nothingToCheck, type Sender } from '#commands/interlock/interlock.ts';
import { getMessage } from '#commands/messages/message.ts';
import { streamClient, type StreamClient } from '#commands/stream-client.ts';
import { targetSilent, type Attempt, type MoveContext } from './context.ts';

/** A purge of many messages rewrites files (ms). */
const changeDeadline: DurationMs = 15_000;
const pullExpiry: DurationMs = 3000;

export function targetTrouble(failure: AccountQueryError): MoveError {
  // The next turn reads again where the stream ends.
  const mayPass =
    isPassing(failure) || isRefusal(failure, 'wrongLastSequence') || ['aborted', 'unreadable'].includes(failure.kind);
  return mayPass ? targetSilent : { kind: 'targetRefused', failure };
}

function asAttempt<Value>(result: Result<Value, AccountQueryError>): Result<Value, MoveError> {
  return result.ok ? result : err(targetTrouble(result.error));
}

/** What a move does with one channel's stream, over the account's own connection. */
export class ChannelStream {
  readonly key: StreamKey;

  constructor(
    private readonly context: MoveContext,
    readonly name: string,
  ) {
    this.key = streamKey(context.choices.domain, context.choices.account, streamName(name));
  }

  /** For its messages, each of which names the sequence before its own, and for the consumers that the move makes. */
  async connection(): Attempt<{ readonly transport: Transport; readonly sender: Sender }> {
    const { deps, choices } = this.context;
    const own = ownConnection(deps, choices.account);
    const admitted = await admit(deps, [this.key], nothingToCheck);
    return own.ok && admitted.ok ? ok({ transport: own.value, sender: admitted.value.sender }) : err(targetSilent);
  }

  /** `null`: there is no such stream. */
  async info(): Attempt<TargetStream | null> {
    return asAttempt(await this.#client.find(targetStreamReply));
  }

  /** The last message that was copied from this channel. `null`: the stream has none. */
  async lastCopied(channel: string): Attempt<MessageStamp | null> {
    const found = asAttempt(await getMessage(this.context.deps, streamPlace(this.key), { last_by_subj: channel }));
    if (!found.ok) return found;
    if (found.value === null) return ok(null);
    const { seq, headers } = found.value;
    return ok({ sequence: Number(seq), timestamp: timestampIn(headers.kind === 'read' ? headers.fields : []) });
  }

  /** `null`: there is no such consumer. */
  async consumerInfo(consumer: string): Attempt<ConsumerInfoResult | null> {
    return asAttempt(await this.#client.peekConsumer(consumer, consumerInfoReply));
  }

  /** Only while the stream is still a copy that no application uses. */
  async purge(body: object): Attempt<unknown> {
    const admitted = await admitTo(this.context.deps, { stream: this.key }, ({ config }) =>
      readStreamMark(config.metadata)?.proof === null ? nothingToCheck() : Promise.resolve(err({ kind: 'silent' })),
    );
    return admitted.ok ? this.#send(admitted.value.sender, ['STREAM', 'PURGE', this.name], body) : asAttempt(admitted);
  }

  /** For a temporary consumer. One that lasts goes through {@link act}. */
  async changeConsumer(verb: 'CREATE' | 'DELETE', name: string, body: object | null): Attempt<unknown> {
    const connected = await this.connection();
    return connected.ok ? this.#send(connected.value.sender, ['CONSUMER', verb, this.name, name], body) : connected;
  }

  /** `asset`: the name of what it changes. */
  async act(asset: string, command: Command): Attempt {
    const outcome = await this.context.act(command);
    if (outcome.kind === 'verified') return ok(null);
    const mayPass =
      outcome.kind === 'failed'
        ? isPassing(outcome)
        : outcome.kind === 'aborted'
          ? outcome.reason === 'planChanged' ||
            passingRefusals.has(outcome.reason) ||
            isTransientRefusal(outcome.reason)
          : outcome.reason !== 'fieldsDropped';
    return err(mayPass ? targetSilent : { kind: 'actionFailed', asset, outcome });
  }

  /** At least one message, and up to `batch`. */
  async pull(consumer: string, batch: number): Attempt<readonly PulledMessage[]> {
    const { deps, choices, signal } = this.context;
    const connected = await this.connection();
    const prefix = deps.apiPrefix(choices.account, choices.domain);
    const subject = prefix && subjectOf([...prefix, 'CONSUMER', 'MSG', 'NEXT', this.name, consumer].join('.'));
    if (!connected.ok || subject === null) return err(targetSilent);
    const { sender, transport } = connected.value;
    const pulled = await sender.pull(transport, deps.clock, { subject, batch, expiresMs: pullExpiry }, signal);
    if (!pulled.ok) return err(targetTrouble(failureOf(pulled.error)));
    return pulled.value.messages.length === 0 ? err(targetSilent) : ok(pulled.value.messages);
  }

  async #send(sender: Sender, tokens: readonly string[], body: object | null): Attempt<unknown> {
    const text = body === null ? '' : JSON.stringify(body);
    return asAttempt(await sender.request(this.context.choices, tokens, text, changeDeadline));
  }

  get #client(): StreamClient {
    return streamClient(this.context.deps, streamPlace(this.key));
  }
}

/** The model has not seen a new stream yet, or the account's connection is reconnecting. */
const passingRefusals: ReadonlySet<string> = new Set(['notReported', 'accountNotLive', 'noAccess']);
