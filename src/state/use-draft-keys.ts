import { useMemo } from 'react';
import { draftKeys, type DraftKeys } from './saved-drafts';
import { useClusterKey } from './use-page-search';
import { useStoreKey } from './use-rows';

/** Where a draft is kept; `null` while it is not known which cluster this is. */
export function useDraftKeys(what: string, place: string): DraftKeys | null {
  const store = useStoreKey();
  const name = useClusterKey();
  return useMemo(() => (store === null ? null : draftKeys(what, place, { store, name })), [what, place, store, name]);
}
