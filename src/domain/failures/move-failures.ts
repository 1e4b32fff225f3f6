import { compare } from '#domain/base/count.ts';
import { consumerKey, consumerPlace, streamPlace, type StreamKey } from '#domain/base/ids.ts';
import type { FailureLedger } from './ledger.ts';
import { isSent } from './tracked-message.ts';

/** Lists a stream's failed messages under the stream that has its messages now. Kept copies stay under the old name. */
export function moveFailures(ledger: FailureLedger, from: StreamKey, to: StreamKey, lastSeq: number): void {
  if (from === to) return;
  for (const failure of ledger.failures) {
    const { stream, sequence, attempt } = failure;
    if (stream !== from || failure.isRemoved || compare(sequence, lastSeq) > 0) continue;
    const consumer = consumerKey(to, consumerPlace(failure.consumer).name);
    const moved = { stream: to, account: streamPlace(to).account, consumer, kept: null, id: undefined };
    const sent = isSent(attempt) && attempt.via === from ? { ...attempt, via: to } : attempt;
    if (ledger.find(consumer, sequence) === undefined) ledger.add({ ...failure, ...moved, attempt: sent });
    ledger.drop(failure);
  }
}
