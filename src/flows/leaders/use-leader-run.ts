import { useState } from 'react';
import type { LeaderPlan } from '#domain/actions/leaders/leaders.ts';
import type { SequenceStep } from '#domain/actions/steps/run-steps.ts';
import type { ServerName } from '#domain/base/ids.ts';
import { useSequence, type SequenceProgress } from '#state/actions/use-sequence.ts';

/** The confirmed plan and its progress. */
export interface ConfirmedRun extends SequenceProgress {
  readonly plan: LeaderPlan;
  readonly steps: readonly SequenceStep[];
}

/** Runs a leader plan, and keeps it as it was confirmed. */
export function useLeaderRun() {
  const sequence = useSequence();
  const [confirmed, setConfirmed] = useState<Pick<ConfirmedRun, 'plan' | 'steps'> | null>(null);
  const agreed: ConfirmedRun | null = confirmed && sequence.run && { ...confirmed, ...sequence.run };

  /** Resolves with whether every leader has moved. */
  async function start(
    server: ServerName | null,
    { plan, steps }: Pick<ConfirmedRun, 'plan' | 'steps'>,
  ): Promise<boolean> {
    setConfirmed({ plan, steps });
    return steps.length === 0 || sequence.start('moveLeaders', { server, steps });
  }
  return { agreed, start, reset: sequence.reset, dialog: sequence.dialog };
}
