import * as v from 'valibot';
import { count, type Count } from '#domain/base/count.ts';
import { searchChoice, searchText } from '#state/use-page-search.ts';

/** A subject can be thousands of characters long. */
const subjectText = v.fallback(v.pipe(v.string(), v.maxLength(2048)), '');

/**
 * `first` and `last`: the ends of the range, as a sequence, an age or a time. `seq` or `time`: the end at which the list
 * starts, whichever its order. `message`: the selected message.
 */
export const messagesSearch = v.object({
  order: searchChoice(['newest', 'oldest']),
  subject: subjectText,
  first: searchText(''),
  last: searchText(''),
  seq: searchText(''),
  time: searchText(''),
  message: searchText(''),
  live: searchChoice(['', 'on']),
});

export type MessagesSearch = v.InferOutput<typeof messagesSearch>;

/** The ends of a range as they are typed. Empty: open. */
export type RangeEnds = Pick<MessagesSearch, 'first' | 'last'>;

export function endsOf({ first, last, seq, time, order, live }: MessagesSearch): RangeEnds {
  if (live === 'on') return { first: '', last: '' };
  return order === 'oldest' ? { first: first || time || seq, last } : { first, last: last || time || seq };
}

/** Parses a sequence from the URL; `null` if invalid. */
export function sequenceOf(text: string): Count | null {
  return /^\d{1,20}$/.test(text) ? count(BigInt(text)) : null;
}
