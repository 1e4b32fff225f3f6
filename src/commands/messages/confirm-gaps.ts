import { add, compare, type Count } from '#domain/base/count.ts';
import type { StreamAddress } from '#domain/base/ids.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { ok } from '#lib/result.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { getMessage } from './message.ts';

/** So many gaps are confirmed in one round trip. */
export const gapsAtOnce = 64;

/** What one replica has said: that from a sequence on, these are the messages that match the filter. */
export interface ReplicaAnswer {
  readonly from: Count;
  readonly filter: string;
  readonly sequences: readonly Count[];
}

/**
 * A replica that has lost messages skips them just like deleted ones, so the leader is asked about each gap. Returns how
 * many of the sequences come before the first gap in which the leader has a message.
 */
export async function confirmGaps(deps: PipelineDeps, place: StreamAddress, answer: ReplicaAnswer): Queried<number> {
  const gaps = [];
  let start = answer.from;
  for (const [index, end] of answer.sequences.entries()) {
    if (compare(start, end) < 0) gaps.push({ index, start, end });
    start = add(end, 1);
  }
  const subject = answer.filter === '' ? '>' : answer.filter;
  for (let first = 0; first < gaps.length; first += gapsAtOnce) {
    const asked = gaps.slice(first, first + gapsAtOnce).map(async (gap) => {
      return { gap, next: await getMessage(deps, place, { seq: gap.start, next_by_subj: subject }) };
    });
    for (const { gap, next } of await Promise.all(asked)) {
      if (!next.ok) return next;
      if (next.value !== null && compare(next.value.seq, gap.end) < 0) return ok(gap.index);
    }
  }
  return ok(answer.sequences.length);
}
