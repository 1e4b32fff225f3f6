import { useEffect, useMemo, useState } from 'react';
import { criticalSetSteps, type CriticalSets } from '../../domain/cluster/failure-impact/critical-sets';
import type { MetaGroup, ServerModel, StreamModel } from '../../domain/cluster/model/cluster-model';

/** Milliseconds of work at a time: the page stays free between two of them. */
const timeSliceMs = 8;

/**
 * The smallest sets that stop something, counted a few milliseconds at a time. `null` until the first count is done;
 * the last count stays while the next one runs.
 */
export function useStoppingSets(
  servers: readonly ServerModel[],
  metas: readonly MetaGroup[],
  streams: readonly StreamModel[],
  maxSets: number,
): CriticalSets | null {
  const [found, setFound] = useState<CriticalSets | null>(null);
  const cluster = useMemo(() => ({ servers, metas, streams }), [servers, metas, streams]);
  useEffect(() => {
    const steps = criticalSetSteps(cluster, maxSets);
    let timer = setTimeout(work);
    function work() {
      const end = performance.now() + timeSliceMs;
      do {
        const step = steps.next();
        if (step.done === true) {
          setFound(step.value);
          return;
        }
      } while (performance.now() < end);
      timer = setTimeout(work);
    }
    return () => clearTimeout(timer);
  }, [cluster, maxSets]);
  return found;
}
