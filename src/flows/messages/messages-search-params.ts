import * as v from 'valibot';
import { count, type Count } from '#domain/base/count.ts';
import { searchChoice, searchText } from '#state/use-page-search.ts';

/** A subject can be thousands of characters long. */
const subjectText = v.fallback(v.pipe(v.string(), v.maxLength(2048)), '');

/** `seq` or `time`: where the list starts. `message`: the selected message. `find`: search instead of list. */
export const messagesSearch = v.object({
  order: searchChoice(['newest', 'oldest']),
  subject: subjectText,
  seq: searchText(''),
  time: searchText(''),
  message: searchText(''),
  live: searchChoice(['', 'on']),
  find: searchChoice(['', 'on']),
});

export type MessagesSearch = v.InferOutput<typeof messagesSearch>;

/** Parses a sequence from the URL; `null` if invalid. */
export function sequenceOf(text: string): Count | null {
  return /^\d{1,20}$/.test(text) ? count(BigInt(text)) : null;
}
