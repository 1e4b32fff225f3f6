import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { streamSince, type StreamIdentity } from '#domain/cluster/model/identity.ts';
import type { ResendError } from '#domain/failures/resend.ts';
import { isDueForRemoval, isSent, type TrackedMessage } from '#domain/failures/tracked-message.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { isDeletedAlready } from '#collect/jetstream/errors.ts';
import { ok } from '#lib/result.ts';
import { streamDetailReply } from '#wire/ops/stream-detail.ts';
import { admit, type Sender } from '#commands/interlock/interlock.ts';
import { streamClient } from '#commands/stream-client.ts';
import { readAt } from './read-messages.ts';
import type { RunContext } from './run-context.ts';

/**
 * Removes the originals whose copies are stored, once that is saved. `seen`: their stream when they were read a moment ago.
 * The others are read first, since their stream may have been created again.
 */
export async function removeOriginals(
  context: RunContext,
  stream: StreamKey,
  messages: readonly TrackedMessage[],
  seen: ReadonlyMap<TrackedMessage, StreamIdentity>,
): Promise<ResendError | null> {
  const due = messages.filter(isDueForRemoval);
  if (due.length === 0) return null;
  const unsaved = await context.save();
  if (unsaved !== null) return unsaved;
  const admitted = await admit(context.deps, [stream], () =>
    streamClient(context.deps, streamPlace(stream)).find(streamDetailReply),
  );
  if (!admitted.ok) return admitted.error;
  const { sender, checked: now } = admitted.value;
  const isFresh = (before: StreamIdentity | undefined) =>
    !!before && !!now && streamSince(before, now.stored) === 'same';
  const removals = await Promise.all(
    due.map((message) => remove(context, sender, message, isFresh(seen.get(message)))),
  );
  return removals.flatMap((removal) => (removal.ok ? [] : [removal.error]))[0] ?? null;
}

async function remove(context: RunContext, sender: Sender, message: TrackedMessage, isFresh: boolean): Queried<null> {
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
    const removed = await sender.request(place, ['STREAM', 'MSG', 'DELETE', place.name], body);
    if (removed.ok) context.count('removed', stream);
    else if (!isDeletedAlready(removed.error)) return removed;
  }
  // The copy may have failed meanwhile, and have taken the original's place.
  if (isSent(message.attempt))
    ledger.change(message, {
      attempt: { ...message.attempt, removes: null },
      ...(message.sequence === seq && { isRemoved: true }),
    });
  return ok(null);
}
