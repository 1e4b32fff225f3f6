import type { Evacuation, EvacuationRequest, EvacuationRun } from '#domain/actions/evacuation/evacuation.ts';
import { Button } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';
import { OverviewWay } from '#flows/plan/way-on.tsx';
import { countByPhase, hasWork } from './evacuation-text.ts';

export interface EvacuationControlsProps {
  /** It cannot start or resume now. The engine repeats these checks before it does. */
  readonly isRefused: boolean;
  readonly known: Evacuation;
  readonly run: EvacuationRun | null;
  readonly onAsk: (kind: EvacuationRequest['kind']) => void;
}

/** Shows whichever of start, pause, resume and cancel applies now. */
export function EvacuationControls({ isRefused, known, run, onAsk }: EvacuationControlsProps) {
  const { t } = useTranslation();
  const moving = countByPhase(known.rows).moving > 0;
  const state = run?.state.kind;
  const isDriven = state === 'running' || state === 'cancelling';
  const isResume = moving || state === 'paused' || state === 'stopped';
  const isInterrupted = run?.state.kind === 'paused' && run.state.interrupted !== undefined;
  const canCancel = (moving || isInterrupted) && state !== 'cancelling';
  return (
    <>
      {canCancel && (
        <Button onClick={() => onAsk('cancel')}>{t(moving ? 'evacuate:cancel' : 'evacuate:cancelRest')}</Button>
      )}
      {state === 'running' && run?.pace === 'paced' && (
        <Button onClick={() => onAsk('pause')}>{t('evacuate:pause')}</Button>
      )}
      {isRefused && <OverviewWay />}
      {!isDriven && !isRefused && hasWork(known) && (
        <Button look="primary" onClick={() => onAsk('start')}>
          {t(isResume ? 'evacuate:resume' : 'evacuate:start')}
        </Button>
      )}
    </>
  );
}
