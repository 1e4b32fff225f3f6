import { useMemo } from 'react';
import { draftKeys, type DraftKeys } from './saved-drafts';
import { useClusterKey } from './use-page-search';
import { useStoreKey } from './use-rows';

/** A draft's storage keys. `null` until the cluster is identified. */
export function useDraftKeys(what: string, place: string): DraftKeys | null {
  const store = useStoreKey();
  const name = useClusterKey();
  return useMemo(() => (store === null ? null : draftKeys(what, place, { store, name })), [what, place, store, name]);
}
