import { useEffect, useMemo, useState } from 'react';
import { criticalSetSteps, type CriticalSets } from '#domain/cluster/failure-impact/critical-sets.ts';
import type { MetaGroup, ServerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';

/** Work per time slice, in ms. The page stays responsive between slices. */
const timeSliceMs = 8;

/**
 * Computes the smallest server sets whose failure stops something, a few milliseconds at a time. Returns `null` until
 * the first result, and keeps the previous result while recomputing.
 */
export function useStoppingSets(
  servers: readonly ServerModel[],
  metas: readonly MetaGroup[],
  streams: readonly StreamModel[],
  maxSets: number,
): CriticalSets | null {
  const [found, setFound] = useState<(CriticalSets & { readonly streams: number }) | null>(null);
  const cluster = useMemo(() => ({ servers, metas, streams }), [servers, metas, streams]);
  useEffect(() => {
    const steps = criticalSetSteps(cluster, maxSets);
    let timer = setTimeout(work);
    function work() {
      const end = performance.now() + timeSliceMs;
      do {
        const step = steps.next();
        if (step.done === true) {
          setFound({ ...step.value, streams: cluster.streams.length });
          return;
        }
      } while (performance.now() < end);
      timer = setTimeout(work);
    }
    return () => clearTimeout(timer);
  }, [cluster, maxSets]);
  // That nothing would stop is not known of streams that have come since.
  return found?.sets.length === 0 && found.streams < streams.length ? null : found;
}
