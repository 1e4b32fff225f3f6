import { useDeferredValue, useMemo } from 'react';
import type { ServerName } from '../../domain/base/ids';
import { failureImpactOf, type FailureImpact } from '../../domain/cluster/failure-impact/failure-impact';
import type { MetaGroup, ServerModel, StreamModel } from '../../domain/cluster/model/cluster-model';

/** Counted after the page has answered to a press or shown a poll: of 10,000 streams it takes some 10 ms. */
export function useFailureImpact(
  servers: readonly ServerModel[],
  metas: readonly MetaGroup[],
  streams: readonly StreamModel[],
  chosen: readonly ServerName[],
): { readonly consequence: FailureImpact; readonly asked: readonly ServerName[] } {
  const now = useMemo(() => ({ servers, metas, streams, chosen }), [servers, metas, streams, chosen]);
  const deferred = useDeferredValue(now);
  return useMemo(
    () => ({ consequence: failureImpactOf(deferred, deferred.chosen), asked: deferred.chosen }),
    [deferred],
  );
}
