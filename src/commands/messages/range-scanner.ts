import { add, compare, type Count } from '../../domain/base/count';
import { streamPlace } from '../../domain/base/ids';
import { sequencesBefore, type RangeArgs } from '../../domain/messages/reading/message-search';
import type { StreamFacts } from '../../domain/messages/reading/messages';
import { err, ok } from '../../lib/result';
import type { StoredMessage } from '../../wire/ops/stored-message';
import type { Queried } from '../account/api-request';
import type { PipelineDeps } from '../deps';
import { batchBytes, leaderReadMessages, scanLeader, scanReplicas, type ScanResult } from './scan-forward';

/** A replica stores no message while it collects a batch, so this is what a publisher may have to wait for. */
const batchMessages = 5000;

export interface RangeScan extends ScanResult {
  readonly isFromReplica?: true;
}

/**
 * Reads the next messages of a range. If there are more, it offers or returns at least one. A message that `offer` takes
 * as it arrives is garbage before the collector has to move it, which halves the time of a search.
 */
export type RangeScanner = (
  from: Count,
  maxMessages: number,
  state: StreamFacts,
  offer: (message: StoredMessage) => boolean,
) => Queried<RangeScan>;

/** For one step. It asks for batches from any replica for as long as that works, and then the leader. */
export function rangeScanner(deps: PipelineDeps, { stream, to, filter }: RangeArgs, signal: AbortSignal): RangeScanner {
  const place = streamPlace(stream);
  let asksReplicas = true;
  return async (from, maxMessages, state, offer) => {
    if (signal.aborted) return err({ kind: 'aborted' });
    const left = Math.min(maxMessages, sequencesBefore(add(to, 1), from));
    const scan = { from, upTo: to, filter, maxMessages: Math.min(left, batchMessages), maxBytes: batchBytes };
    const mayHaveGaps = filter !== '' || state.deleted > 0;
    const batch = { next: from, messages: new Array<StoredMessage>(), isOver: false };
    const take = (message: StoredMessage) => {
      // A replica is believed up to its first gap where the leader has none. The oldest messages may expire at any time.
      const isNext = mayHaveGaps || message.seq === batch.next || compare(batch.next, state.firstSeq) <= 0;
      batch.isOver ||= !isNext || compare(message.seq, to) > 0;
      if (batch.isOver) return true;
      batch.next = add(message.seq, 1);
      if (batch.messages.length > 0 || !offer(message)) batch.messages.push(message);
      return true;
    };
    const read = state.allowDirect && asksReplicas ? await scanReplicas(deps, place, scan, take) : null;
    if (read?.ok === false) return read;
    // A replica may lag, so only the leader can say that there are no more messages.
    if (batch.next !== from) return ok({ messages: batch.messages, more: true, isFromReplica: true });
    asksReplicas = false;
    return scanLeader(deps, place, { ...scan, maxMessages: Math.min(left, leaderReadMessages) }, signal);
  };
}
