import { heldRange } from '#domain/messages/reading/message-search.ts';
import type { SequenceRange, StreamFacts } from '#domain/messages/reading/messages.ts';
import { subtract, type Count } from '#domain/base/count.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import { serverMs } from '#domain/base/time.ts';
import { ok, type Result } from '#lib/result.ts';
import type { RunAccountQuery } from '#state/account/use-account-query.ts';
import { currentTime } from '#ui/use-now.ts';
import type { RangeEnds } from './messages-search-params.ts';
import { positionOf } from './position.ts';
import type { PageLoadError } from './use-paged.ts';

export interface HeldRange {
  readonly state: StreamFacts;
  /** `null`: the stream holds no message of it. */
  readonly range: SequenceRange | null;
}

/** Looks up the sequences of a range. Both ends are included, and ages count from now. */
export async function readRange(
  ask: RunAccountQuery,
  stream: StreamKey,
  ends: RangeEnds,
  signal?: AbortSignal,
): Promise<Result<HeldRange, PageLoadError>> {
  // The state first, so that a message stored between the requests cannot get into a range that has ended. A page
  // beyond the last sequence has the state and no messages.
  const beyond = { stream, order: 'oldest', from: Number.MAX_SAFE_INTEGER, filter: '', limit: 0 } as const;
  const page = await ask('messagePage', beyond, signal);
  if (!page.ok) return page;
  const { state } = page.value;
  const [first, last] = [positionOf(ends.first, currentTime(), 'first'), positionOf(ends.last, currentTime(), 'last')];
  const since = (time: number) => ask('sequenceAt', { stream, time: serverMs(time) }, signal);
  const from = first?.kind === 'time' ? await since(first.time) : ok(first?.seq ?? null);
  if (!from.ok) return from;
  if (first !== null && from.value === null) return ok({ state, range: null });
  const after = last?.kind === 'time' ? await since(last.time + 1) : ok(null);
  if (!after.ok) return after;
  const beforeThat: Count | null = after.value === null ? null : subtract(after.value, 1);
  return ok({ state, range: heldRange(state, from.value, last?.kind === 'sequence' ? last.seq : beforeThat) });
}
