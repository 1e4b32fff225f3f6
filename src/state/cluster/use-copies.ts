import type { StreamKey } from '#domain/base/ids.ts';
import { toStaleCopy } from '#domain/cluster/balance/copies/copy-balance.ts';
import { oncePer } from '#lib/once-per.ts';
import { useRows } from '#state/engine/use-topic.ts';

const toStale = oncePer(toStaleCopy);

/** The mirrors and sources into and out of one stream, or all. With `null`, nothing is watched. */
export function useCopies(filter: { readonly stream?: StreamKey } | null = {}) {
  return useRows('copies', filter, toStale);
}
