import type { StreamKey } from '../../domain/base/ids';
import { uncounted, type CopyBalance } from '../../domain/cluster/balance/copies/copy-balance';
import { oncePer } from '../../lib/once-per';
import { useRows } from '../engine/use-topic';

const toStale = oncePer((copy: CopyBalance): CopyBalance => ({
  ...copy,
  state: 'unknown',
  waiting: uncounted,
  forecast: null,
}));

/** The mirrors and sources into and out of one stream, or all. */
export function useCopies(filter: { readonly stream?: StreamKey } = {}) {
  return useRows('copies', filter, toStale);
}
