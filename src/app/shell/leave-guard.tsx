import { useEffect } from 'react';
import { isBulk, isHandover, isJob, nameOfTask, phaseOfRun } from '#domain/runs/run.ts';
import { useRuns } from '#state/actions/use-runs.ts';
import { beginWork, useWorkInProgress, workInProgress } from '#state/actions/work-in-progress.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { useEngineState } from '#state/engine/use-engine-state.ts';
import { LeavingDialog } from './leave-confirmation-dialog.tsx';

function ask(event: BeforeUnloadEvent): void {
  if (workInProgress.getState().works.length > 0) event.preventDefault();
}

/** Asks for confirmation before closing the page or signing out interrupts a running task. */
export function LeaveGuard() {
  const { works, question } = useWorkInProgress();
  const isBusy = works.length > 0;
  useEffect(() => {
    if (isBusy) addEventListener('beforeunload', ask);
    return () => removeEventListener('beforeunload', ask);
  }, [isBusy]);
  useRunsAsWork();
  return question !== null && <LeavingDialog {...question} />;
}

/** A worker's runs end with their page. Jobs do so in the service too, and register themselves. */
function useRunsAsWork() {
  const { home } = useEngine();
  const runs = useRuns();
  const { health, sessionLost } = useEngineState();
  const isDriven = home === 'worker' && !sessionLost && health !== 'restarting' && health !== 'stopped';
  useEffect(() => {
    const active = runs.filter((run) => isDriven && phaseOfRun(run) === 'active');
    const ends = active.flatMap(({ task, account: ofRun }) => {
      if (isJob(task) || isHandover(task) || task.kind === 'maintenance') return [];
      const account = 'choices' in task ? task.choices.account : task.kind === 'resend' ? ofRun : null;
      return beginWork({
        kind: isBulk(task) || task.kind === 'spread' || task.kind === 'peerChange' ? 'streams' : task.kind,
        name: nameOfTask(task),
        account,
      });
    });
    return () => ends.forEach((end) => end());
  }, [runs, isDriven]);
}
