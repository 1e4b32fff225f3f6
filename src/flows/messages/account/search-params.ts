import * as v from 'valibot';
import { searchText } from '#state/use-page-search.ts';

/** `first` and `last`: an age or a time. `domain`, `stream` and `message`: the message that is open. */
export const accountSearch = v.object({
  account: searchText(''),
  subject: searchText(''),
  first: searchText(''),
  last: searchText(''),
  domain: searchText(''),
  stream: searchText(''),
  message: searchText(''),
});

export type AccountSearch = v.InferOutput<typeof accountSearch>;

export const noneOpen = { domain: '', stream: '', message: '' } as const;
