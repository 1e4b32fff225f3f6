import type {
  Evacuation,
  EvacuationCluster,
  EvacuationRequest,
  EvacuationRun,
} from '#domain/actions/evacuation/evacuation.ts';
import { useAccountNames } from '#state/account/use-account-names.ts';
import { Button } from '#ui/button.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { alarmBeforeStart, countByPhase, describeEvacuationAlarm } from './evacuation-text.ts';

export interface EvacuationControlsProps {
  readonly place: Pick<EvacuationRun, 'server' | 'domain'>;
  readonly cluster: EvacuationCluster;
  readonly known: Evacuation;
  readonly run: EvacuationRun | null;
  readonly onAsk: (kind: EvacuationRequest['kind']) => void;
}

/** Shows whichever of start, pause, resume and cancel applies now. */
export function EvacuationControls({ place, cluster, known, run, onAsk }: EvacuationControlsProps) {
  const { t } = useTranslation();
  const nameOf = useAccountNames();
  const moving = countByPhase(known.rows).moving > 0;
  const state = run?.state.kind;
  const isDriven = state === 'running' || state === 'cancelling';
  const refused = isDriven ? null : describeRefusal(t, place, cluster, known, nameOf);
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
      {!isDriven && known.remains.kind !== 'nothing' && (
        <Button look="primary" {...(refused === null ? {} : { refused })} onClick={() => onAsk('start')}>
          {t(isResume ? 'evacuate:resume' : 'evacuate:start')}
        </Button>
      )}
    </>
  );
}

/** Returns why the evacuation cannot start now. The engine repeats these checks before it starts. */
function describeRefusal(
  t: Translate,
  { domain }: EvacuationControlsProps['place'],
  cluster: EvacuationCluster,
  { rows, remains }: Evacuation,
  nameOf: (account: string) => string,
): string | null {
  const alarm = alarmBeforeStart(cluster, domain, rows);
  if (alarm !== null) return describeEvacuationAlarm(t, alarm, nameOf);
  const leads = remains.kind === 'left' && remains.leadsMeta;
  const open = rows.some(({ phase }) => ['waits', 'moves', 'fills'].includes(phase.kind)) || leads;
  return open ? null : t('evacuate:nothing');
}
