import { useEffect, useEffectEvent, useState } from 'react';
import { heldRange } from '#domain/messages/reading/message-search.ts';
import type { PageRequest, SequenceRange, StreamFacts } from '#domain/messages/reading/messages.ts';
import { compare, subtract, type Count } from '#domain/base/count.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import { serverMs } from '#domain/base/time.ts';
import { ok, type Result } from '#lib/result.ts';
import { invalidateAccountQuery, useAccountQuery, useRunAccountQuery } from '#state/account/use-account-query.ts';
import { currentTime } from '#ui/use-now.ts';
import { positionOf, type Position, type RangeSide } from './position.ts';
import type { PageLoadError } from './use-paged.ts';

/** A page beyond the last sequence has the stream's state and no messages. */
export function onlyState(stream: StreamKey): PageRequest {
  return { stream, order: 'oldest', from: Number.MAX_SAFE_INTEGER, filter: '', limit: 0 };
}

/** `null`: the stream holds no message of the range. */
type HeldRange = Result<SequenceRange | null, PageLoadError>;

/** `found`: for a time, the first sequence from then on or, at the last end, after it. `null` if there is none. */
interface RangeEnd {
  readonly position: Position | null;
  readonly found: Result<Count | null, PageLoadError>;
}

/** A range that is typed as sequences or times. Both ends are included. */
export function useRange(stream: StreamKey, state: StreamFacts) {
  const ask = useRunAccountQuery();
  const ends = { first: useTypedEnd(stream, 'first', state), last: useTypedEnd(stream, 'last', state) };
  const { first, last } = ends;
  const isReversed = first.position !== null && last.position !== null && isAfter(first.position, last.position);
  const isValid = !isReversed && !first.isInvalid && !last.isInvalid;
  const endNow = async (side: RangeSide): Promise<RangeEnd> => {
    const position = positionOf(ends[side].text, currentTime(), side);
    const isTime = position?.kind === 'time';
    return { position, found: isTime ? await ask('sequenceAt', lookUp(stream, side, position.time)) : ok(null) };
  };
  return {
    ...{ ends, isReversed, isValid },
    /** By the last known state; `null` while that is not known. */
    preview: isValid && first.end !== null && last.end !== null ? rangeOf(state, first.end, last.end) : null,
    /** Looks everything up again: ages count from now, and messages have arrived since the range was typed. */
    current: async (): Promise<HeldRange> => {
      // The state first, so that a message stored between the requests cannot get into a range that has ended.
      const page = await ask('messagePage', onlyState(stream));
      if (!page.ok) return page;
      const range = rangeOf(page.value.state, ...(await Promise.all([endNow('first'), endNow('last')])));
      for (const end of [first, last]) end.type(null);
      invalidateAccountQuery('messagePage');
      return range;
    },
  };
}

function useTypedEnd(stream: StreamKey, side: RangeSide, { lastSeq }: StreamFacts) {
  const [{ text, at }, setTyped] = useState({ text: '', at: 0 });
  const position = positionOf(text, at, side);
  const enabled = position?.kind === 'time';
  const answer = useAccountQuery('sequenceAt', lookUp(stream, side, enabled ? position.time : 0), {
    enabled,
    keep: false,
  });
  const found = enabled ? answer : ok(null);
  // That nothing was stored after a time holds only until the next message.
  const onMessage = useEffectEvent(() => {
    if (enabled && answer?.ok === true && answer.value === null) invalidateAccountQuery('sequenceAt');
  });
  useEffect(() => onMessage(), [lastSeq]);
  return {
    ...{ text, position, isInvalid: position === null && text.trim() !== '' },
    end: found === null ? null : { position, found },
    /** `null` keeps the text, and counts an age from now. */
    type: (typed: string | null) => setTyped((before) => ({ text: typed ?? before.text, at: currentTime() })),
  };
}

function lookUp(stream: StreamKey, side: RangeSide, time: number) {
  return { stream, time: serverMs(side === 'last' ? time + 1 : time) };
}

function isAfter(a: Position, b: Position): boolean {
  if (a.kind === 'time') return b.kind === 'time' && a.time > b.time;
  return b.kind === 'sequence' && compare(a.seq, b.seq) > 0;
}

function rangeOf(state: StreamFacts, first: RangeEnd, last: RangeEnd): HeldRange {
  if (!first.found.ok) return first.found;
  if (!last.found.ok) return last.found;
  if (first.position?.kind === 'time' && first.found.value === null) return ok(null);
  const from = first.position?.kind === 'sequence' ? first.position.seq : first.found.value;
  const beforeFound = last.found.value === null ? null : subtract(last.found.value, 1);
  return ok(heldRange(state, from, last.position?.kind === 'sequence' ? last.position.seq : beforeFound));
}
