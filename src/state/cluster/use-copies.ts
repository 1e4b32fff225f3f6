import type { StreamKey } from '../../domain/base/ids';
import { toStaleCopy } from '../../domain/cluster/balance/copies/copy-balance';
import { oncePer } from '../../lib/once-per';
import { useRows } from '../engine/use-topic';

const toStale = oncePer(toStaleCopy);

/** The mirrors and sources into and out of one stream, or all. */
export function useCopies(filter: { readonly stream?: StreamKey } = {}) {
  return useRows('copies', filter, toStale);
}
