import { min, type Count } from '#domain/base/count.ts';
import type { LocalMs } from '#domain/base/time.ts';
import { isOpen } from '#domain/cluster/model/failure-state.ts';
import { copyIdOf, resentHeaders, ttlOf } from '#domain/failures/copy-headers.ts';
import type { FailureLedger } from '#domain/failures/ledger.ts';
import type { ResendError } from '#domain/failures/resend.ts';
import type { PublishDestination } from '#domain/failures/routing.ts';
import {
  isFailure,
  isSent,
  isUnsent,
  type SentAttempt,
  type SkipReason,
  type TrackedMessage,
} from '#domain/failures/tracked-message.ts';
import { publicationHeaders, type Publication } from '#domain/publishing/publish.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { isRefusal } from '#collect/jetstream/errors.ts';
import { err, ok } from '#lib/result.ts';
import type { StoredMessage } from '#wire/ops/stored-message.ts';
import { ownConnection } from '#commands/account/own-connection.ts';
import type { Sender } from '#commands/interlock/interlock.ts';
import { canHarm, countHarmless } from '#commands/publishing/harmless.ts';
import { send } from '#commands/publishing/publish.ts';
import { note, noteUnsent, type RunContext } from './run-context.ts';

/** One copy to publish. */
export interface Copy {
  readonly message: TrackedMessage;
  /** The same message as other consumers have failed it. */
  readonly twins: readonly TrackedMessage[];
  readonly contents: StoredMessage;
  readonly subject: string;
  readonly destination: PublishDestination;
  readonly removesOriginal: boolean;
}

/** Those of the copies that can be published now without costing a stream a message. The others stay queued. */
export async function harmlessCopies({ deps, ledger }: RunContext, copies: readonly Copy[]): Queried<readonly Copy[]> {
  const harmless: Copy[] = [];
  for (const destination of new Set(copies.map((copy) => copy.destination))) {
    const own = copies.filter((copy) => copy.destination === destination);
    const outgoing = (copy: Copy) => {
      const publication = publicationOf(copy, deps.clock.now());
      return { ...publication, headers: publicationHeaders(destination.config, publication) };
    };
    const count = canHarm(destination)
      ? await countHarmless(deps, destination, own.map(outgoing), firstAwaited(ledger, destination, own[0]))
      : ok(own.length);
    if (!count.ok) return count;
    harmless.push(...own.slice(0, count.value));
  }
  return ok(harmless);
}

/** The consumers are past a failed message, but it is needed until it is sent again. Only the next copy is sure to be. */
function firstAwaited(
  ledger: FailureLedger,
  { stream }: PublishDestination,
  next: Copy | undefined,
): Count | undefined {
  const isNext = (one: TrackedMessage) => one === next?.message || next?.twins.includes(one) === true;
  const isAwaited = (one: TrackedMessage) => isUnsent(one) || (isFailure(one) && isOpen(one.state));
  const awaited = ledger.all.filter(
    (one) => one.stream === stream && !one.isRemoved && one.kept === null && isAwaited(one) && !isNext(one),
  );
  return awaited.length === 0 ? undefined : awaited.map(({ sequence }) => sequence).reduce(min);
}

function publicationOf({ message, contents, subject }: Copy, firstSentAt: LocalMs): Publication {
  return {
    subject,
    body: contents.body,
    headers: resentHeaders(message, contents),
    id: copyIdOf(message, firstSentAt),
    lastSequence: null,
    lastSubjectSequence: null,
    ttl: ttlOf(contents),
  };
}

/** Publishes copies, in order. What may leave is saved first, so that no restart can send it a second time. */
export async function publishCopies(
  context: RunContext,
  sender: Sender,
  copies: readonly Copy[],
): Promise<ResendError | null> {
  const { deps, ledger, run } = context;
  const [first] = copies;
  if (first === undefined) return null;
  const transport = ownConnection(deps, first.message.account);
  if (!transport.ok) return transport.error;

  const now = deps.clock.now();
  const sendings = copies.map((copy) => {
    const { message, twins, destination, removesOriginal } = copy;
    // A further try keeps its time, and with it the id by which the stream knows a duplicate.
    const earlier = isSent(message.attempt) ? message.attempt : null;
    const attempt: SentAttempt = {
      ...(earlier ?? { at: now, after: destination.stored.lastSeq }),
      run,
      outcome: 'sending',
      way: 'publish',
      via: destination.stream,
      copy: null,
      removes: removesOriginal ? message.sequence : null,
    };
    ledger.change(message, { attempt });
    for (const twin of twins) ledger.change(twin, { attempt: { ...attempt, removes: null } });
    return { copy, attempt, isRepeat: earlier !== null };
  });

  const unsaved = await context.save();
  const troubles = sendings.map(async ({ copy, attempt, isRepeat }): Promise<ResendError | null> => {
    const { message, twins } = copy;
    const publication = publicationOf(copy, attempt.at);
    const sent = unsaved
      ? err(unsaved)
      : await send(deps, sender, transport.value, copy.destination.config, publication);
    const all = [message, ...twins];
    // Older servers call a message a duplicate, without a sequence, while its first try may still fail.
    if (sent.ok && sent.value.sequence !== 0) {
      for (const one of all) if (isSent(one.attempt)) ledger.stored(one, one.attempt, sent.value.sequence);
      context.count('sent', message.stream);
      return null;
    }
    const trouble: ResendError = sent.ok ? { kind: 'outcomeUnknown' } : sent.error;
    const unsent = unsentOutcomeOf(trouble);
    const isSkipped = unsent !== null && unsent !== 'queued';
    for (const one of all) {
      if (unsent !== null && !isRepeat) noteUnsent(context, one, unsent);
      else note(context, one, isSkipped ? 'unknown' : 'inDoubt');
    }
    return isSkipped ? null : trouble;
  });
  return (await Promise.all(troubles)).find((trouble) => trouble !== null) ?? null;
}

/** `null`: the stream may have stored the message. */
function unsentOutcomeOf(trouble: ResendError): 'queued' | SkipReason | null {
  if (trouble.kind === 'tooLarge') return 'tooLarge';
  if (trouble.kind === 'unsendable') return 'badHeaders';
  if (trouble.kind !== 'refused')
    return ['notLive', 'nobodyListens', 'denied', 'notSaved'].includes(trouble.kind) ? 'queued' : null;
  if (isRefusal(trouble, 'messageTooLarge', 'headersTooLarge')) return 'tooLarge';
  if (!isFull(trouble)) return null;
  return trouble.description.includes('per subject') ? 'refused' : 'queued';
}

export function isFull(trouble: ResendError): boolean {
  return trouble.kind === 'refused' && isRefusal(trouble, 'storeFailed') && trouble.description.startsWith('maximum');
}
