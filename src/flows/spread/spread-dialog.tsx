import { useState } from 'react';
import type { SpreadPlan } from '#domain/actions/spread/spread.ts';
import { phaseOfRun } from '#domain/runs/run.ts';
import { err } from '#lib/result.ts';
import { useEvacuationCluster } from '#state/actions/use-evacuation.ts';
import { controlRun, useRuns } from '#state/actions/use-runs.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { Notice } from '#ui/notice.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { PlanRefusal } from '#flows/plan/plan-answer.tsx';
import { RunDialog } from '#flows/run-dialog.tsx';
import { SpreadPlanView, SpreadProgress } from './spread-views.tsx';
import { useSpreadPlan } from './use-spread-plan.ts';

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

  const phase = run && phaseOfRun(run);
  const startButton = plan && {
    children: label,
    question: () => ({ action: 'streamMove', summary: label }) as const,
    onConfirm: () => void start(plan),
  };

  return (
    <RunDialog
      manual="newServer"
      title={t('spread:title')}
      stage={phase === undefined ? 'plan' : phase === 'active' ? 'running' : 'ended'}
      target={{}}
      start={count > 0 && refusal === null ? startButton : null}
      again={{
        label: t(phase === 'idle' ? 'runs:resume' : 'bulk:checkAgain'),
        isNext: phase === 'idle' || (phase === undefined && refusal !== null),
        plan: again,
      }}
      controls={run?.controls ?? []}
      onControl={(control) => void (run && controlRun(engine, run, control))}
      onClose={onClose}
    >
      <div data-testid="spread" data-state={run?.state ?? 'plan'} className="flex flex-col gap-4 wrap-anywhere">
        {run && cluster ? (
          <SpreadProgress run={run} cluster={cluster} />
        ) : (
          <>
            {trouble && <Notice tone="warn" title={t(`runs:trouble.${trouble}`)} announce />}
            {plan ? (
              <SpreadPlanView plan={plan} refusal={refusal} />
            ) : refusal === null ? (
              <Skeleton label={t('actions:planning')} lines={6} />
            ) : (
              <PlanRefusal reason={refusal} announce />
            )}
          </>
        )}
      </div>
    </RunDialog>
  );
}
