import { compare } from '#domain/base/count.ts';
import type { AccountId, StreamKey } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { ClusterModel, ConsumerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { keepStreamOf } from './keep-stream.ts';
import type { FailureLedger } from './ledger.ts';
import { hasExpired } from './retention.ts';
import type { FailedMessage, SentAttempt } from './tracked-message.ts';

/** The stream's leader stamps a message, and the consumer's leader its failure (ms). */
export const maxClockSkew = 5000;

/** From when on no advisory of the account can have been missed. `null`: they do not arrive. */
export type ListeningSince = (account: AccountId) => LocalMs | null;

/** Notes what the polls show of failed messages: that a stream no longer has one, or that its copy was processed. */
export function followModel(ledger: FailureLedger, model: ClusterModel, listeningSince: ListeningSince): void {
  const keepStreams = new Map<StreamKey, StreamModel | undefined>();
  const keepOf = (stream: StreamKey) => {
    if (!keepStreams.has(stream)) keepStreams.set(stream, model.streams.get(keepStreamOf(stream)));
    return keepStreams.get(stream);
  };
  for (const failure of ledger.failures) {
    const { stream, sequence, kept, attempt } = failure;
    const source = model.streams.get(stream);
    if ((source?.asOf ?? 0) <= (ledger.convertedUntil.get(stream) ?? -1)) continue;
    if (!failure.isRemoved && (isOfEarlierStream(failure, source) || startsAfter(source, sequence)))
      ledger.change(failure, { isRemoved: true });
    if (kept !== null && startsAfter(keepOf(stream), kept)) ledger.change(failure, { kept: null, isMissed: true });
    if (attempt?.outcome === 'stored') {
      const outcome = outcomeOfCopy(model, failure, attempt, listeningSince(failure.account));
      if (outcome !== 'stored') ledger.change(failure, { attempt: { ...attempt, outcome } });
    }
    if (hasExpired(failure, model.now)) ledger.forget(failure);
  }
}

/** A stream of the same name would use the same sequences for other messages. Only what is kept elsewhere stays listed. */
export function forgetStream(ledger: FailureLedger, deleted: StreamKey, at: number): void {
  if (at <= (ledger.convertedUntil.get(deleted) ?? -1)) return;
  for (const failure of ledger.failures) {
    if (failure.stream !== deleted) {
      if (failure.kept !== null && keepStreamOf(failure.stream) === deleted) ledger.change(failure, { kept: null });
    } else if (failure.kept === null) ledger.drop(failure);
    else ledger.change(failure, { isRemoved: true });
  }
}

/** Whether its stream has been created again since it failed, and not from a copy of its messages. */
export function isOfEarlierStream({ time }: Pick<FailedMessage, 'time'>, stream: StreamModel | undefined): boolean {
  const latest = (time ?? Infinity) + maxClockSkew;
  const oldest = stream?.state?.messages === 0 ? null : stream?.state?.firstTime;
  return (stream?.created ?? 0) > latest && (oldest ?? Infinity) > latest;
}

function startsAfter(stream: StreamModel | undefined, sequence: FailedMessage['sequence']): boolean {
  const state = stream?.group.leadership.kind === 'led' ? stream.state : null;
  return state !== null && compare(state.firstSeq, sequence) > 0;
}

/** The ack floor can stay behind a message that has reached `max_deliver`, although nothing is outstanding. */
function isPast({ ackFloor, delivered, ackPending }: ConsumerModel, sequence: FailedMessage['sequence']): boolean {
  return compare((ackPending === 0 ? delivered : ackFloor).streamSeq, sequence) >= 0;
}

/**
 * A consumer's ack floor also passes a message that fails, and one that its stream has removed. So the floor proves
 * that the copy was processed only if no advisory about it can have been missed, and no limit can have removed it.
 */
function outcomeOfCopy(
  model: ClusterModel,
  { consumer: key, stream }: FailedMessage,
  { copy, at }: SentAttempt,
  listeningSince: LocalMs | null,
): SentAttempt['outcome'] {
  const [consumer, source] = [model.consumers.get(key), model.streams.get(stream)];
  if (copy === null || consumer === undefined || !isPast(consumer, copy)) return 'stored';
  const isAnother = (consumer.created ?? 0) + (source?.clockShift ?? 0) > at + maxClockSkew;
  const mayHaveExpired = source?.config?.retention === 'limits' && startsAfter(source, copy);
  const wasListening = listeningSince !== null && listeningSince <= at;
  return wasListening && !isAnother && !mayHaveExpired ? 'processed' : 'unconfirmed';
}
