import { useMemo } from 'react';
import { useStoreKey } from '#state/cluster/use-rows.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { draftKeys, type DraftKeys } from './saved-drafts.ts';

/** A draft's storage keys. `null` until the cluster is identified. */
export function useDraftKeys(what: string, place: string): DraftKeys | null {
  const store = useStoreKey();
  const name = useClusterKey();
  return useMemo(() => (store === null ? null : draftKeys(what, place, { store, name })), [what, place, store, name]);
}
