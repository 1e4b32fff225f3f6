import type { AccountQueryFailure } from '#domain/account/queries.ts';
import { streamPlace } from '#domain/base/ids.ts';
import type { ResendTrouble } from '#domain/failures/resend.ts';
import { isDueForRemoval, isSent, type TrackedMessage } from '#domain/failures/tracked-message.ts';
import { ok } from '#lib/result.ts';
import { changeApi, type Queried } from '#commands/account/api-request.ts';
import { readAt } from './read-messages.ts';
import type { RunContext } from './run-context.ts';

/** The stream does not have the sequence, or no longer has the message. */
const isGoneAlready = (failure: AccountQueryFailure) =>
  failure.kind === 'refused' &&
  (failure.code === 10043 || /no message found|message not found/i.test(failure.description));

/**
 * Removes the originals whose copies are stored, once that is saved. `fresh`: those that were read a moment ago. The
 * others are read first, since their stream may have been created again.
 */
export async function removeOriginals(
  context: RunContext,
  messages: readonly TrackedMessage[],
  fresh: ReadonlySet<TrackedMessage>,
): Promise<ResendTrouble | null> {
  const due = messages.filter(isDueForRemoval);
  if (due.length === 0) return null;
  const unsaved = await context.save();
  if (unsaved !== null) return unsaved;
  const removals = await Promise.all(due.map((message) => remove(context, message, fresh.has(message))));
  return removals.flatMap((removal) => (removal.ok ? [] : [removal.error]))[0] ?? null;
}

async function remove(context: RunContext, message: TrackedMessage, isFresh: boolean): Queried<null> {
  const { deps, ledger } = context;
  const { stream, attempt } = message;
  if (!isSent(attempt) || attempt.removes === null) return ok(null);
  const seq = attempt.removes;
  const original = isFresh ? null : await readAt(deps, stream, seq);
  if (original?.ok === false) return original;
  const shift = deps.model()?.streams.get(stream)?.clockShift ?? 0;
  if (original === null || (original.value !== null && original.value.time + shift <= attempt.at)) {
    const place = streamPlace(stream);
    const body = `{"seq":${String(seq)},"no_erase":true}`;
    const removed = await changeApi(deps, place, ['STREAM', 'MSG', 'DELETE', place.name], body);
    if (removed.ok) context.count('removed', stream);
    else if (!isGoneAlready(removed.error)) return removed;
  }
  // The copy may have failed meanwhile, and have taken the original's place.
  if (isSent(message.attempt))
    ledger.change(message, {
      attempt: { ...message.attempt, removes: null },
      ...(message.sequence === seq && { isRemoved: true }),
    });
  return ok(null);
}
