import { useEffect, useRef } from 'react';
import { deepEqual } from '../../domain/base/equality';
import { forgetDraft, saveDraft, type KeptDraft } from '../../state/saved-drafts';

/**
 * Keeps what is typed for a reload, with the time when it was typed; `typed` is `null`: nothing is. It is kept under the
 * first key, and forgotten under all. `restored`: what it began with.
 */
export function useDraftPersistence(
  keys: readonly [string, ...string[]],
  typed: Omit<KeptDraft, 'at'> | null,
  restored: KeptDraft | null,
): void {
  const last = useRef(restored === null || typed === null ? null : { at: restored.at, drafts: typed.drafts });
  useEffect(() => {
    if (typed === null) {
      last.current = null;
      for (const key of keys) forgetDraft(key);
      return;
    }
    const isSame = last.current !== null && deepEqual(last.current.drafts, typed.drafts);
    const at = isSame && last.current !== null ? last.current.at : Date.now();
    last.current = { at, drafts: typed.drafts };
    saveDraft(keys[0], { at, ...typed });
  }, [keys, typed]);
}
