import { useState } from 'react';
import type { LeaderPlan } from '../domain/actions/balance/leaders';
import type { SequenceStep, SequenceStepState } from '../domain/actions/balance/run-steps';
import { useSequence } from './use-sequence';

/** The confirmed plan and its progress. */
export interface ConfirmedRun {
  readonly plan: LeaderPlan;
  readonly steps: readonly SequenceStep[];
  readonly states: readonly SequenceStepState[];
  readonly ended: boolean;
}

/** Runs a leader plan, and keeps it as it was confirmed. */
export function useLeaderRun() {
  const sequence = useSequence('leaders');
  const [confirmed, setConfirmed] = useState<Pick<ConfirmedRun, 'plan' | 'steps'> | null>(null);
  const agreed: ConfirmedRun | null = confirmed && sequence.run && { ...confirmed, ...sequence.run };

  /** Resolves with whether every leader has moved. */
  function start(plan: LeaderPlan, steps: readonly SequenceStep[]): Promise<boolean> {
    setConfirmed({ plan, steps });
    return sequence.start(steps);
  }
  return { agreed, start, stop: sequence.stop };
}
