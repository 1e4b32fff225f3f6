import { compare, type Count } from '#domain/base/count.ts';
import { consumerPlace, streamPlace, type StreamKey } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import { filtersOf } from '#domain/config/consumer/fields.ts';
import { covers } from '#domain/config/removal/interest.ts';
import { isOfEarlierStream } from '#domain/failures/follow-model.ts';
import type { FailureLedger } from '#domain/failures/ledger.ts';
import { awaitsCopy, type SentAttempt, type TrackedMessage } from '#domain/failures/tracked-message.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { ok } from '#lib/result.ts';
import { consumerStatePage } from '#wire/ops/account.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { streamClient } from '#commands/stream-client.ts';

/** A message that a stream has stored in place of earlier ones of its own, and that no run of this ledger has sent. */
export interface StoredCopy {
  readonly of: readonly Count[];
  readonly sequence: Count;
  readonly subject: string;
  readonly at: LocalMs;
}

/** Notes the failed messages as sent again whose consumers get these copies, and returns them. */
export async function noteCopies(
  deps: PipelineDeps,
  ledger: FailureLedger,
  stream: StreamKey,
  copies: readonly StoredCopy[],
): Queried<readonly TrackedMessage[]> {
  if (copies.length === 0) return ok([]);
  const failing = new Set(ledger.failures.filter((one) => one.stream === stream).map(({ consumer }) => consumer));
  if (failing.size === 0) return ok([]);
  const consumers = await streamClient(deps, streamPlace(stream)).allConsumers(consumerStatePage);
  if (!consumers.ok) return consumers;
  const source = deps.model()?.streams.get(stream);
  const noted: TrackedMessage[] = [];
  for (const consumer of failing) {
    const { name } = consumerPlace(consumer);
    const config = consumers.value.find((one) => one.name === name)?.config;
    for (const copy of copies) {
      if (config === undefined || !covers(filtersOf(config), [copy.subject])) continue;
      for (const failure of copy.of.map((sequence) => ledger.find(consumer, sequence))) {
        if (failure === undefined || !awaitsCopy(failure) || isOfEarlierStream(failure, source)) continue;
        if (compare(copy.sequence, failure.sequence) <= 0) continue;
        const attempt = attemptOf(failure, copy);
        // If the copy has failed too and has been dealt with by itself, its entry stays.
        const failedCopy = ledger.find(consumer, copy.sequence);
        if (failedCopy?.attempt || failedCopy?.isDismissed) ledger.change(failure, { attempt });
        else ledger.stored(failure, attempt, copy.sequence);
        noted.push(failure);
      }
    }
  }
  return ok(noted);
}

function attemptOf({ stream, sequence, attempt }: TrackedMessage, copy: StoredCopy): SentAttempt {
  return {
    run: attempt?.outcome === 'queued' ? attempt.run : '',
    outcome: 'stored',
    way: 'publish',
    via: stream,
    at: copy.at,
    after: sequence,
    copy: copy.sequence,
    removes: null,
  };
}
