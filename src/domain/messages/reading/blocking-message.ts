import { add, compare, type Count } from '#domain/base/count.ts';
import type { ConsumerModel } from '#domain/cluster/model/cluster-model.ts';

/** Where the oldest message that awaits its ack is. Servers do not name it. */
export interface BlockedRange {
  readonly from: Count;
  readonly to: Count;
  /** It is the first stored message of the range that matches one of these. Empty: it cannot be looked up. */
  readonly filters: readonly string[];
  /** False: the consumer may have skipped or given up that message. */
  readonly isCertain: boolean;
}

type Progress = Pick<ConsumerModel, 'config' | 'ackFloor' | 'ackPending' | 'delivered'>;

/** Each takes a request. */
const maxFilters = 16;

/** `null`: nothing is known to await an ack. */
export function blockedRange({ config, ackFloor, ackPending, delivered }: Progress): BlockedRange | null {
  if (config === null || compare(ackPending, 0) <= 0) return null;
  const { deliverPolicy, filterSubjects, maxDeliver, other } = config;
  const start = other['opt_start_seq'];
  // Before 2.14, the ack floor is 0 until the first message is acknowledged, wherever the consumer began.
  const hasFloor = compare(ackFloor.streamSeq, 0) > 0;
  const isStartKnown = hasFloor || deliverPolicy === 'all' || typeof start === 'number';
  const filters = filterSubjects.length === 0 ? ['>'] : filterSubjects;
  return {
    from: !hasFloor && typeof start === 'number' ? start : add(ackFloor.streamSeq, 1),
    to: delivered.streamSeq,
    filters: isStartKnown && filters.length <= maxFilters ? filters : [],
    // From 2.11 on, the ack floor stays behind a message that has reached max_deliver.
    isCertain: maxDeliver === 'unlimited' && deliverPolicy !== 'last_per_subject',
  };
}

/** `firsts`: the first message of each filter from the start of the range, if there is one. */
export function blockingMessage<Message extends { readonly seq: Count }>(
  { to }: BlockedRange,
  firsts: readonly Message[],
): Message | null {
  return firsts.filter(({ seq }) => compare(seq, to) <= 0).sort((a, b) => compare(a.seq, b.seq))[0] ?? null;
}
