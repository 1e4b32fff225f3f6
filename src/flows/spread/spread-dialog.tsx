import { useState } from 'react';
import type { SpreadPlan } from '../../domain/actions/spread/spread';
import { phaseOfRun } from '../../domain/runs/run';
import { err } from '../../lib/result';
import { useEvacuationCluster } from '../../state/actions/use-evacuation';
import { controlRun, useRuns } from '../../state/actions/use-runs';
import { useEngine } from '../../state/engine/engine-context';
import { Button } from '../../ui/button';
import { Dialog } from '../../ui/dialog';
import { Notice } from '../../ui/notice';
import { Skeleton } from '../../ui/skeleton';
import { useTranslation } from '../../ui/translate';
import { GuardedButton } from '../guard/guarded-button';
import { SpreadPlanView, SpreadProgress } from './spread-views';
import { useSpreadPlan } from './use-spread-plan';

/** The plan that evens out the replicas, and then its run, whichever page has started that. */
export function SpreadDialog({ onClose }: { readonly onClose: () => void }) {
  const { t } = useTranslation();
  const engine = useEngine();
  const cluster = useEvacuationCluster();
  const { plan, refusal, planAgain } = useSpreadPlan(cluster);
  const [followed, setFollowed] = useState<string | null>(null);
  const [trouble, setTrouble] = useState<'taken' | 'tooMany' | 'refused' | null>(null);
  const runs = useRuns().filter(({ task }) => task.kind === 'spread');
  const run = runs.find((one) => phaseOfRun(one) === 'active') ?? runs.find(({ id }) => id === followed);
  if (run && run.id !== followed) setFollowed(run.id);
  const count = plan?.moves.length ?? 0;
  const label = t('bulk:start.streamMove', { count });

  const start = async ({ moves }: SpreadPlan) => {
    const answer = await engine.request('spreadReplicas', {
      moves: moves.map(({ stream, from }) => ({ stream: stream.key, from })),
    });
    const started = answer.ok ? answer.value : err('refused' as const);
    if (started.ok) setFollowed(started.value);
    else setTrouble(started.error);
  };
  const again = () => {
    setFollowed(null);
    setTrouble(null);
    planAgain();
  };

  return (
    <Dialog
      place="drawer"
      title={t('spread:title')}
      closeLabel={t('actions:close')}
      onClose={onClose}
      actions={
        <>
          <Button onClick={onClose}>{t('actions:close')}</Button>
          {run?.controls.map((control) => (
            <Button key={control} onClick={() => void controlRun(engine, run, control)}>
              {t(`runs:control.${control}`)}
            </Button>
          ))}
          {run && phaseOfRun(run) === 'idle' && (
            <Button look="primary" onClick={again}>
              {t('runs:resume')}
            </Button>
          )}
          {(!run || phaseOfRun(run) === 'over') && <Button onClick={again}>{t('bulk:checkAgain')}</Button>}
          {!run && plan && count > 0 && (
            <GuardedButton
              look="primary"
              refused={refusal ?? undefined}
              question={() => ({ action: 'streamMove', summary: label })}
              onConfirm={() => void start(plan)}
            >
              {label}
            </GuardedButton>
          )}
        </>
      }
    >
      <div data-testid="spread" data-state={run?.state ?? 'plan'} className="flex flex-col gap-4 wrap-anywhere">
        {run && cluster ? (
          <SpreadProgress run={run} cluster={cluster} />
        ) : (
          <>
            {trouble && <Notice tone="warn" title={t(`runs:trouble.${trouble}`)} announce />}
            {refusal !== null && <Notice tone="warn" title={refusal} announce />}
            {plan ? (
              <SpreadPlanView plan={plan} />
            ) : (
              refusal === null && <Skeleton label={t('actions:planning')} lines={6} />
            )}
          </>
        )}
      </div>
    </Dialog>
  );
}
