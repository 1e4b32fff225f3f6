import { add, compare, type Count } from '../../domain/base/count';
import { streamPlace } from '../../domain/base/ids';
import { sequencesBefore, type RangeArgs } from '../../domain/messages/reading/message-search';
import type { StreamFacts } from '../../domain/messages/reading/messages';
import { err, ok } from '../../lib/result';
import type { Queried } from '../account/api-request';
import type { PipelineDeps } from '../deps';
import { batchBytes, leaderReadMessages, scanLeader, scanReplicas, type ScanResult } from './scan-forward';

/** A replica stores no message while it collects a batch, so this is what a publisher may have to wait for. */
const batchMessages = 5000;

export interface RangeScan extends ScanResult {
  readonly isFromReplica?: true;
}

/** Reads the next messages of a range. If there are more, it returns at least one. */
export type RangeScanner = (from: Count, maxMessages: number, state: StreamFacts) => Queried<RangeScan>;

/** For one step. It asks for batches from any replica for as long as that works, and then the leader. */
export function rangeScanner(deps: PipelineDeps, { stream, to, filter }: RangeArgs, signal: AbortSignal): RangeScanner {
  const place = streamPlace(stream);
  let asksReplicas = true;
  return async (from, maxMessages, state) => {
    if (signal.aborted) return err({ kind: 'aborted' });
    const left = Math.min(maxMessages, sequencesBefore(add(to, 1), from));
    // Half the bytes, because one batch arrives while another is worked on.
    const scan = { from, upTo: to, filter, maxMessages: Math.min(left, batchMessages), maxBytes: batchBytes / 2 };
    const batch = state.allowDirect && asksReplicas ? await scanReplicas(deps, place, scan) : null;
    if (batch?.ok === false) return batch;
    // A replica may lag, so only the leader can say that there are no more messages.
    if (batch !== null && isCredible(batch.value, from, filter, state))
      return ok({ messages: batch.value.messages, more: true, isFromReplica: true });
    asksReplicas = false;
    return scanLeader(deps, place, { ...scan, maxMessages: Math.min(left, leaderReadMessages) }, signal);
  };
}

/** A batch must have a message, and no gap where the leader has none. */
function isCredible({ messages }: ScanResult, from: Count, filter: string, state: StreamFacts): boolean {
  const [first, last] = [messages[0], messages.at(-1)];
  if (first === undefined || last === undefined) return false;
  if (filter !== '' || state.deleted > 0) return true;
  return sequencesBefore(last.seq, compare(from, state.firstSeq) > 0 ? from : first.seq) < messages.length;
}
