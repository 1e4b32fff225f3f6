import { useDeferredValue, useMemo } from 'react';
import type { ServerName } from '../../domain/base/ids';
import { failureImpactOf, type FailureImpact } from '../../domain/cluster/failure-impact/failure-impact';
import type { MetaGroup, ServerModel, StreamModel } from '../../domain/cluster/model/cluster-model';

/** Deferred until the page has handled a click or shown a poll: 10,000 streams take about 10 ms. */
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
