import { copyIdOf, resentHeaders } from '../../domain/failures/copy-headers';
import type { ResendTrouble } from '../../domain/failures/resend';
import type { PublishDestination } from '../../domain/failures/routing';
import { isSent, type SentAttempt, type SkipReason, type TrackedMessage } from '../../domain/failures/tracked-message';
import { err } from '../../lib/result';
import type { StoredMessage } from '../../wire/ops/stored-message';
import { ownConnection } from '../account/own-connection';
import { send } from '../publishing/publish';
import { note, noteUnsent, type RunContext } from './run-context';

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

/** The message, or its headers, exceed the stream's limit. */
const tooLargeCodes: readonly (number | null)[] = [10054, 10097];
/** "Stream store failed", which is also what a full stream that discards new messages says. */
const storeFailed = 10077;

/** Publishes copies, in order. What may leave is saved first, so that no restart can send it a second time. */
export async function publishCopies(context: RunContext, copies: readonly Copy[]): Promise<ResendTrouble | null> {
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
  const troubles = sendings.map(async ({ copy, attempt, isRepeat }): Promise<ResendTrouble | null> => {
    const { message, twins, contents, subject } = copy;
    const publication = {
      subject,
      body: contents.body,
      headers: resentHeaders(message, contents),
      id: copyIdOf(message, attempt.at),
      lastSequence: null,
      lastSubjectSequence: null,
      ttl: null,
    };
    const sent = unsaved ? err(unsaved) : await send(deps, transport.value, copy.destination.config, publication);
    const all = [message, ...twins];
    // Older servers call a message a duplicate, without a sequence, while its first try may still fail.
    if (sent.ok && sent.value.sequence !== 0) {
      for (const one of all) if (isSent(one.attempt)) ledger.stored(one, one.attempt, sent.value.sequence);
      context.count('sent', message.stream);
      return null;
    }
    const trouble: ResendTrouble = sent.ok ? { kind: 'outcomeUnknown' } : sent.error;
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
function unsentOutcomeOf(trouble: ResendTrouble): 'queued' | SkipReason | null {
  if (trouble.kind === 'tooLarge') return 'tooLarge';
  if (trouble.kind === 'unsendable') return 'badHeaders';
  if (trouble.kind !== 'refused')
    return ['notLive', 'nobodyListens', 'denied', 'notSaved'].includes(trouble.kind) ? 'queued' : null;
  if (tooLargeCodes.includes(trouble.code)) return 'tooLarge';
  if (!isFull(trouble)) return null;
  return trouble.description.includes('per subject') ? 'refused' : 'queued';
}

export function isFull(trouble: ResendTrouble): boolean {
  return trouble.kind === 'refused' && trouble.code === storeFailed && trouble.description.startsWith('maximum');
}
