import { add, approximate, compare, min, subtract, type Count } from '#domain/base/count.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { processSince } from '#domain/cluster/model/identity.ts';
import { copyIdOf, headerValue } from '#domain/failures/copy-headers.ts';
import { isSent, type SentAttempt, type TrackedMessage } from '#domain/failures/tracked-message.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { groupedOnce } from '#lib/grouped-once.ts';
import { err, ok } from '#lib/result.ts';
import { streamDetailReply } from '#wire/ops/stream-detail.ts';
import { batchBytes, leaderReadMessages, scanLeader } from '#commands/messages/scan-forward.ts';
import { streamClient } from '#commands/stream-client.ts';
import { note, type RunContext } from './run-context.ts';

/**
 * Whether a copy without an acknowledgement has arrived can be settled in two ways. While the stream remembers the copy's
 * id, publishing it again is harmless, and the acknowledgement names the sequence either way. Later, the messages that were
 * stored after it left are searched for that id. That proves its absence only if none of them has been removed.
 */

/** So much of the duplicate window must be left, for reading the message and for the request (ms). */
const windowMargin: DurationMs = 20_000;
const maxSearched = 100_000;

type Doubted = TrackedMessage & { readonly attempt: SentAttempt };

/** Afterwards, those that are still in doubt can be published again under the same id. */
export async function findCopies(context: RunContext, messages: readonly TrackedMessage[]): Queried<null> {
  const doubted = messages.filter(
    (one): one is Doubted => isSent(one.attempt) && one.attempt.outcome === 'inDoubt' && one.attempt.way === 'publish',
  );
  for (const via of new Set(doubted.map(({ attempt }) => attempt.via))) {
    const place = streamPlace(via);
    await context.deps.read({ kind: 'account', account: place.account, stream: place.name });
    const info = await streamClient(context.deps, place).info(streamDetailReply);
    if (!info.ok) return info;
    const model = context.deps.model();
    const leadership = model?.streams.get(via)?.group.leadership;
    if (leadership?.kind !== 'led') return err({ kind: 'silent' });
    const since = context.deps.clock.now() - approximate(info.value.config.duplicateWindow) / 1_000_000 + windowMargin;
    // A server that restarts forgets the ids of the messages that it no longer stores.
    const isForgotten = ({ at }: SentAttempt) =>
      at < since || processSince(model?.servers.get(leadership.by), at) !== 'same';
    const forgotten = doubted.filter(({ attempt }) => attempt.via === via && isForgotten(attempt));
    const searched =
      forgotten.length === 0 ? ok(null) : await search(context, via, forgotten, info.value.stored.lastSeq);
    if (!searched.ok) return searched;
  }
  return ok(null);
}

async function search(context: RunContext, via: StreamKey, messages: readonly Doubted[], upTo: Count): Queried<null> {
  const { deps, ledger, signal } = context;
  const sought = new Set(messages);
  const withId = groupedOnce(
    (all: readonly Doubted[]) => all,
    (one) => copyIdOf(one, one.attempt.at),
  );
  let from = add(messages.map(({ attempt }) => attempt.after).reduce(min), 1);
  // A stream that has not reached the sequence is another one.
  let isWhole = compare(subtract(from, 1), upTo) <= 0;
  for (let searched = 0; sought.size > 0 && compare(from, upTo) <= 0;) {
    const request = { from, upTo, filter: '', maxMessages: leaderReadMessages, maxBytes: batchBytes };
    const scan = await scanLeader(deps, streamPlace(via), request, signal);
    if (!scan.ok) return scan;
    for (const stored of scan.value.messages) {
      isWhole &&= compare(stored.seq, from) === 0;
      from = add(stored.seq, 1);
      for (const one of withId(messages, headerValue(stored, 'Nats-Msg-Id') ?? ''))
        if (sought.delete(one)) ledger.stored(one, one.attempt, stored.seq);
    }
    searched += scan.value.messages.length;
    if (!scan.value.more || searched >= maxSearched) break;
  }
  if (!isWhole || compare(from, upTo) <= 0) for (const one of sought) note(context, one, 'unknown');
  return ok(null);
}
