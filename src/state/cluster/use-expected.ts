import type { EditRefusal, ListEdit } from '#domain/actions/expected/edit.ts';
import type { ExpectedAsset } from '#domain/actions/expected/rows.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import type { TopicListing } from '#state/engine/row-store.ts';
import { useStaleness } from '#state/engine/use-engine-state.ts';
import { useRows } from '#state/engine/use-topic.ts';

/** `isStale`: the rows are as of the last check, because the connection or the engine is lost. */
export function useExpectedAssets(): TopicListing<ExpectedAsset> & { readonly isStale: boolean } {
  return { ...useRows('expectedAssets'), isStale: useStaleness() !== null };
}

/** Changes the list. Resolves with the reason for a refusal, or `null` on success. */
export function useEditExpected(): (edit: ListEdit) => Promise<EditRefusal | null> {
  const engine = useEngine();
  return async (edit) => {
    const answer = await engine.request('editExpected', edit);
    return answer.ok ? answer.value : { reason: 'notAvailable' };
  };
}
