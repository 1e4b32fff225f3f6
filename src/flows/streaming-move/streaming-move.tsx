import { useState } from 'react';
import type { ClusterRow } from '#contract/features/cluster.ts';
import type { MoveRun } from '#domain/streaming/move/move.ts';
import { versionRefusal } from '#domain/streaming/move/target-version.ts';
import type { StreamingSystem } from '#domain/streaming/system/system.ts';
import { err } from '#lib/result.ts';
import { useOwnConnection } from '#state/account/use-access.ts';
import { isMoving, useMovePlan, useMoveRun } from '#state/actions/use-move.ts';
import { useCluster, useServers, useStoreKey } from '#state/cluster/use-rows.ts';
import { useStaleness } from '#state/engine/use-engine-state.ts';
import { Notice } from '#ui/notice.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useThrottled } from '#ui/use-throttled.ts';
import { ConnectionNotice } from '#flows/account/connection-notice.tsx';
import { CopyStep } from './copy-step.tsx';
import { MoveSteps, type MoveStep } from './move-steps.tsx';
import { PlanStep } from './plan-step.tsx';
import { ReportStep } from './report-step.tsx';
import { SwitchStep } from './switch-step.tsx';
import { useMoveChoices } from './use-move-choices.ts';

/** Keeps typing a prefix from planning again with every key (ms). */
const replanAfter = 400;

/** Moves a NATS Streaming system to JetStream: plan, copy, switch and report. */
export function StreamingMove({ system }: { readonly system: StreamingSystem }) {
  const { t } = useTranslation();
  const cluster = useCluster();
  const store = useStoreKey();
  const latest = useMoveRun();
  const isStale = useStaleness() === 'engine';
  if (cluster === null || store === null || latest === undefined)
    return <Skeleton label={t('streaming-move:loading')} />;
  const place = `${store}.${system.address.name}`;
  return (
    <div className="flex min-w-0 flex-col gap-4">
      {isStale && <Notice tone="unknown" title={t('streaming-move:stale')} />}
      <Move key={place} place={place} cluster={cluster} system={system} latest={latest} />
    </div>
  );
}

interface MoveProps {
  /** Tells this cluster and system from all others. */
  readonly place: string;
  readonly cluster: ClusterRow;
  readonly system: StreamingSystem;
  /** May be the move of another system. */
  readonly latest: MoveRun | null;
}

function Move({ place, cluster, system, latest }: MoveProps) {
  const run = latest?.choices.system === system.address.name ? latest : null;
  const isRunning = run !== null && isMoving(run);
  const [isReplanning, setReplanning] = useState(false);
  if (isRunning && isReplanning) setReplanning(false);
  const shown = isReplanning ? null : run;
  const [chosen, choose] = useMoveChoices(place, cluster, system.address.name);
  const choices = shown?.choices ?? chosen;
  const { own, name } = useOwnConnection(choices.account);
  const planned = useThrottled(choices, replanAfter);
  const isPlanned = own === 'live' && planned.account === choices.account && (shown === null || shown.report !== null);
  const { answer, isCurrent } = useMovePlan(isPlanned ? planned : null);
  // Before 2.10 an account cannot have its own connection, so the engine is never asked for a plan.
  const tooOld = versionRefusal(useServers().rows, choices.domain);
  const plan = { answer: tooOld === null ? answer : err(tooOld), isCurrent: isCurrent && planned === choices };
  const current = plan.isCurrent && answer?.ok === true ? answer.value : null;
  const report = isReplanning ? null : (current?.report ?? shown?.report ?? null);
  const step: MoveStep = report === null ? stepOf(shown) : 'report';
  const replan = () => {
    choose(choices);
    setReplanning(true);
  };
  return (
    <div className="flex min-w-0 flex-col gap-4" data-testid="move" data-step={step}>
      <MoveSteps current={step} />
      {choices.account !== '' && step !== 'report' && tooOld === null && (
        <ConnectionNotice account={choices.account} name={name} own={own} />
      )}
      {report !== null ? (
        <ReportStep report={report} plan={current} system={system.address.name} onReplan={replan} />
      ) : shown !== null ? (
        <CopyStep run={shown} onReplan={replan}>
          {isRunning && <SwitchStep run={shown} list={system.channels} />}
        </CopyStep>
      ) : (
        <PlanStep
          cluster={cluster}
          choices={choices}
          onChoose={choose}
          isConnected={own === 'live'}
          plan={plan}
          busyWith={latest !== null && isMoving(latest) ? latest.choices.system : null}
          onReport={current !== null && current.report !== null ? () => setReplanning(false) : null}
        />
      )}
    </div>
  );
}

function stepOf(run: MoveRun | null): MoveStep {
  if (run === null) return 'plan';
  return run.phase === 'following' || run.phase === 'switching' ? 'switch' : 'copy';
}
