import { useEffect, useRef } from 'react';
import { deepEqual } from '#domain/base/equality.ts';
import { forgetDraft, saveDraft, type KeptDraft } from '#state/stored/saved-drafts.ts';
import { currentTime } from '#ui/use-now.ts';

/**
 * Stores the draft and the time of its last edit across reloads; a `null` `typed` removes it. Writes to the first key
 * and removes from all. `restored` is the draft that the form started with.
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
    const at = isSame && last.current !== null ? last.current.at : currentTime();
    last.current = { at, drafts: typed.drafts };
    saveDraft(keys[0], { at, ...typed });
  }, [keys, typed]);
}
