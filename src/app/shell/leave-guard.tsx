import { lazy, Suspense, useEffect } from 'react';
import { useEngineState } from '../../state/use-engine-state';
import { useEvacuationRun } from '../../state/use-rows';
import { beginWork, useWorkInProgress } from '../../state/work-in-progress';
import { loadScreenWords } from '../i18n/start';
import { ErrorBoundary } from './error-boundary';

const loadDialog = async () => {
  const [{ LeavingDialog: component }] = await Promise.all([import('./leave-confirmation-dialog'), loadScreenWords()]);
  return { default: component };
};
const LeavingDialog = lazy(loadDialog);

const ask = (event: BeforeUnloadEvent) => event.preventDefault();

/** Asks before the page closes, or its login ends, while something is under way that would end with it. */
export function LeaveGuard() {
  const { works, question } = useWorkInProgress();
  const isBusy = works.length > 0;
  useEffect(() => {
    if (isBusy) addEventListener('beforeunload', ask);
    // While the files of this build are there: another one may be installed by the time of the question.
    if (isBusy) loadDialog().catch(() => undefined);
    return () => removeEventListener('beforeunload', ask);
  }, [isBusy]);
  useEvacuationWork();
  return (
    question !== null && (
      <ErrorBoundary place="leaving">
        <Suspense>
          <LeavingDialog {...question} />
        </Suspense>
      </ErrorBoundary>
    )
  );
}

/** The engine drives an evacuation, and goes with the page. What is shown of it stays when the engine was lost. */
function useEvacuationWork() {
  const run = useEvacuationRun();
  const { health, sessionLost: loginLost } = useEngineState();
  const isLost = loginLost || health === 'restarting' || health === 'stopped';
  const isDriven = run?.state.kind === 'running' || run?.state.kind === 'cancelling';
  const server = isDriven && !isLost ? run.server : null;
  useEffect(
    () => (server === null ? undefined : beginWork({ kind: 'evacuation', name: server, account: null })),
    [server],
  );
}
