import { lazy, Suspense, useEffect } from 'react';
import { beginWork, useWorkInProgress, workInProgress } from '../../state/actions/work-in-progress';
import { useEvacuationRun } from '../../state/cluster/use-rows';
import { useEngine } from '../../state/engine/engine-context';
import { useEngineState } from '../../state/engine/use-engine-state';
import { loadPageMessages } from '../i18n/start';
import { ErrorBoundary } from './error-boundary';

const loadDialog = async () => {
  const [{ LeavingDialog: component }] = await Promise.all([import('./leave-confirmation-dialog'), loadPageMessages()]);
  return { default: component };
};
const LeavingDialog = lazy(loadDialog);

function ask(event: BeforeUnloadEvent): void {
  if (workInProgress.getState().works.length > 0) event.preventDefault();
}

/** Asks for confirmation before closing the page or signing out interrupts a running task. */
export function LeaveGuard() {
  const { works, question } = useWorkInProgress();
  const isBusy = works.length > 0;
  useEffect(() => {
    if (isBusy) addEventListener('beforeunload', ask);
    // Preload while this build's files still exist: another build may be deployed before the dialog is needed.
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

/**
 * Registers an evacuation as a running task if the page's worker drives it. In the service it outlives the page. Its last
 * state stays visible after the worker is lost.
 */
function useEvacuationWork() {
  const { home } = useEngine();
  const run = useEvacuationRun();
  const { health, sessionLost } = useEngineState();
  const isLost = sessionLost || health === 'restarting' || health === 'stopped';
  const isDriven = run?.state.kind === 'running' || run?.state.kind === 'cancelling';
  const server = home === 'worker' && isDriven && !isLost ? run.server : null;
  useEffect(
    () => (server === null ? undefined : beginWork({ kind: 'evacuation', name: server, account: null })),
    [server],
  );
}
