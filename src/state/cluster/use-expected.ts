import type { EditRefusal, ListEdit } from '../../domain/actions/expected/edit';
import type { ExpectedAsset } from '../../domain/actions/expected/rows';
import { useEngine } from '../engine/engine-context';
import type { TopicListing } from '../engine/row-store';
import { useStaleness } from '../engine/use-engine-state';
import { useRows } from '../engine/use-topic';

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
