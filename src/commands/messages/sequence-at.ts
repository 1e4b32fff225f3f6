import { add, compare, max, subtract, type Count } from '#domain/base/count.ts';
import { streamPlace, type StreamAddress, type StreamKey } from '#domain/base/ids.ts';
import type { ServerMs } from '#domain/base/time.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { err, ok } from '#lib/result.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { getMessage } from './message.ts';
import { streamFacts } from './stream-facts.ts';

/**
 * Finds the first message stored at or after a time. From 2.11 on the leader finds it by `start_time`. Older servers
 * ignore that field and return their first message. If that is too early, falls back to binary search.
 */
export async function sequenceAt(
  deps: PipelineDeps,
  { stream, time }: { readonly stream: StreamKey; readonly time: ServerMs },
  signal: AbortSignal,
): Queried<Count | null> {
  const place = streamPlace(stream);
  const start = new Date(time);
  if (Number.isNaN(start.getTime())) return err({ kind: 'unsendable' });
  const found = await getMessage(deps, place, { start_time: start.toISOString(), next_by_subj: '>' });
  if (!found.ok) return found;
  if (found.value === null || found.value.time >= time) return ok(found.value?.seq ?? null);
  return binarySearch(deps, place, time, signal);
}

async function binarySearch(
  deps: PipelineDeps,
  place: StreamAddress,
  time: ServerMs,
  signal: AbortSignal,
): Queried<Count | null> {
  const facts = await streamFacts(deps, place);
  if (!facts.ok) return facts;
  let low = facts.value.firstSeq;
  let high = facts.value.lastSeq;
  let best: Count | null = null;
  while (compare(low, high) <= 0) {
    if (signal.aborted) return err({ kind: 'aborted' });
    const middle = midpoint(low, high);
    const found = await getMessage(deps, place, { seq: middle, next_by_subj: '>' });
    if (!found.ok) return found;
    const message = found.value;
    if (message === null || compare(message.seq, high) > 0) high = subtract(middle, 1);
    else if (message.time >= time) {
      best = message.seq;
      high = subtract(middle, 1);
    } else low = add(max(message.seq, middle), 1);
  }
  return ok(best);
}

/** The middle sequence, rounded down. */
function midpoint(low: Count, high: Count): Count {
  const span = subtract(high, low);
  return add(low, typeof span === 'bigint' ? span / 2n : Math.floor(span / 2));
}
