import { useEffect, useState } from 'react';
import type { ChecklistStep } from '#domain/actions/maintenance/checklist.ts';
import type { DurationMs } from '#domain/base/time.ts';

type StepIds = readonly ChecklistStep['id'][];

/** A step that is still open this long after its work succeeded has more to do: a leader has come back, say (ms). */
const showTimeout: DurationMs = 3000;

/**
 * A step is in progress until the page shows its result. An outcome reaches the page before the rows that it changed,
 * which would otherwise offer the same work again.
 */
export function useStepsInProgress(current: ChecklistStep['id'] | null) {
  const [work, setWork] = useState<{ readonly steps: StepIds; readonly hasSucceeded: boolean } | null>(null);
  const hasSucceeded = work?.hasSucceeded === true;
  if (hasSucceeded && !work.steps.some((id) => id === current)) setWork(null);
  useEffect(() => {
    if (!hasSucceeded) return;
    const timer = setTimeout(() => setWork(null), showTimeout);
    return () => clearTimeout(timer);
  }, [hasSucceeded]);

  /** `act` resolves with whether it has done all that the steps ask for. */
  function carryOut(steps: StepIds, act: () => Promise<boolean>): void {
    setWork({ steps, hasSucceeded: false });
    void act().then((isComplete) => setWork(isComplete ? { steps, hasSucceeded: true } : null));
  }
  return { isInProgress: work !== null, carryOut };
}
