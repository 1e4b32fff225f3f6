import { compare } from '#domain/base/count.ts';
import { consumerKey, consumerPlace, streamPlace, type StreamKey } from '#domain/base/ids.ts';
import type { FailureLedger } from './ledger.ts';
import { awaitsCopy, isSent } from './tracked-message.ts';

export interface ConvertedStream {
  readonly from: StreamKey;
  readonly to: StreamKey;
  readonly lastSeq: number;
  /** Before the conversion and after it. */
  readonly retentions: readonly [unknown, unknown];
}

/** Lists a stream's failed messages under the stream that has its messages now. Kept copies stay under the old name. */
export function moveFailures(ledger: FailureLedger, { from, to, lastSeq, retentions }: ConvertedStream): void {
  // The consumers of a new work queue get all that it holds, so sending one of those again would double it.
  const comesAgain = retentions.every((one) => one === 'workqueue');
  for (const failure of ledger.failures) {
    const { stream, sequence, attempt, kept } = failure;
    if (stream !== from || failure.isRemoved || compare(sequence, lastSeq) > 0) continue;
    if (comesAgain && awaitsCopy(failure)) {
      ledger.drop(failure);
      continue;
    }
    // Under any other retention, the kept copy may be all that is left.
    if (from === to || (kept !== null && retentions[1] !== 'limits')) continue;
    const consumer = consumerKey(to, consumerPlace(failure.consumer).name);
    const moved = { stream: to, account: streamPlace(to).account, consumer, kept: null, id: undefined };
    const sent = isSent(attempt) && attempt.via === from ? { ...attempt, via: to } : attempt;
    if (ledger.find(consumer, sequence) === undefined) ledger.add({ ...failure, ...moved, attempt: sent });
    ledger.forget(failure);
  }
}
