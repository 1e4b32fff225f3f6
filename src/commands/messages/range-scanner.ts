import { add, approximate, compare, type Count } from '#domain/base/count.ts';
import { streamPlace } from '#domain/base/ids.ts';
import { sequencesBefore, type RangeArgs } from '#domain/messages/reading/message-search.ts';
import type { StreamFacts } from '#domain/messages/reading/messages.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { err, ok } from '#lib/result.ts';
import type { StoredMessage } from '#wire/ops/stored-message.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { confirmGaps, gapsAtOnce } from './confirm-gaps.ts';
import { batchBytes, leaderReadMessages, scanLeader, scanReplicas, type ScanResult } from './scan-forward.ts';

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
export function rangeScanner(
  deps: PipelineDeps,
  { stream, to, filter }: RangeArgs,
  signal: AbortSignal,
  parallel?: number,
): RangeScanner {
  const place = streamPlace(stream);
  let asksReplicas = true;
  return async (from, maxMessages, state, offer) => {
    if (signal.aborted) return err({ kind: 'aborted' });
    const left = Math.min(maxMessages, sequencesBefore(add(to, 1), from));
    const scan = { from, upTo: to, filter, maxMessages: Math.min(left, batchFor(state, filter)), maxBytes: batchBytes };
    const batch = { next: from, held: new Array<StoredMessage>() };
    const take = (message: StoredMessage) => {
      if (compare(message.seq, to) > 0) return true;
      // What follows a gap is held until the leader has confirmed the gap. A single replica is the leader.
      const isNext = batch.held.length === 0 && (message.seq === batch.next || state.replicas === 1);
      if (isNext && offer(message)) batch.next = add(message.seq, 1);
      else batch.held.push(message);
      return true;
    };
    const read = state.allowDirect && asksReplicas ? await scanReplicas(deps, place, scan, take) : null;
    if (read?.ok === false) return read;
    const sequences = batch.held.map(({ seq }) => seq);
    const confirmed =
      state.replicas === 1
        ? ok(sequences.length)
        : await confirmGaps(deps, place, { from: batch.next, filter, sequences });
    if (!confirmed.ok) return confirmed;
    const messages = batch.held.slice(0, confirmed.value);
    // A replica may lag, so only the leader can say that there are no more messages.
    if (batch.next !== from || messages.length > 0) return ok({ messages, more: true, isFromReplica: true });
    asksReplicas = false;
    return scanLeader(deps, place, { ...scan, maxMessages: Math.min(left, leaderReadMessages), parallel }, signal);
  };
}

/** Few enough that the gaps in a batch are likely to be confirmed in one round trip. With a filter, each message may follow one. */
function batchFor({ replicas, messages, deleted }: StreamFacts, filter: string): number {
  if (replicas === 1) return batchMessages;
  if (filter !== '') return gapsAtOnce;
  const perGap = Math.max(1, approximate(messages) / Math.max(deleted, 1));
  return Math.min(batchMessages, Math.floor(gapsAtOnce * perGap));
}
