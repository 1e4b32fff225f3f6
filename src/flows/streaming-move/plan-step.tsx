import type { ClusterRow } from '#contract/features/cluster.ts';
import type { MoveChoices, MovePlan } from '#domain/streaming/move/move.ts';
import type { PolledPlan } from '#state/actions/use-move.ts';
import { Button } from '#ui/button.tsx';
import { Panel } from '#ui/panel.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { ChannelNotices, FailureNotice } from './move-notices.tsx';
import { describeCaveat, describeObstacle } from './move-text.ts';
import { PlannedChannels, PlannedDurables } from './plan-tables.tsx';
import { StartPlan } from './start-plan.tsx';
import { TargetFields } from './target-fields.tsx';

interface PlanStepProps {
  readonly cluster: ClusterRow;
  readonly choices: MoveChoices;
  readonly onChoose: (choices: MoveChoices) => void;
  /** Whether the chosen account has its own connection. */
  readonly isConnected: boolean;
  readonly plan: PolledPlan;
  /** The other system that is being moved to this cluster. */
  readonly busyWith: string | null;
  /** `null`: there is no report. */
  readonly onReport: (() => void) | null;
}

/** Where the channels go, what each becomes, and what does not map. */
export function PlanStep({ cluster, choices, onChoose, isConnected, plan, busyWith, onReport }: PlanStepProps) {
  const { t } = useTranslation();
  const { answer, isCurrent } = plan;
  const failure = answer?.ok === false ? answer.error : null;
  const isBadPrefix = failure !== null && 'kind' in failure && failure.kind === 'badPrefix';
  const onSkip = (skipped: readonly string[]) => onChoose({ ...choices, skipped });
  return (
    <StartPlan
      plan={answer?.ok === true ? answer.value : null}
      noPlan={
        failure === null
          ? isConnected && <Skeleton label={t('streaming-move:loading')} />
          : !isBadPrefix && <FailureNotice title={t('streaming-move:plan.refused')} failure={failure} />
      }
      isCurrent={isCurrent}
      busyWith={busyWith}
      choices={<TargetFields cluster={cluster} choices={choices} onChoose={onChoose} isBadPrefix={isBadPrefix} />}
      onStart={() => onChoose(choices)}
      onReport={onReport}
    >
      {answer?.ok === true && (
        <>
          <Obstacles plan={answer.value} skipped={choices.skipped} onSkip={onSkip} />
          <PlannedChannels plan={answer.value} skipped={choices.skipped} onSkip={onSkip} />
          <PlannedDurables plan={answer.value} />
          <Panel title={t('streaming-move:plan.caveats')}>
            <ul className="flex max-w-[60rem] list-disc flex-col gap-1.5 pl-4 text-text-2">
              {answer.value.caveats.map((caveat) => (
                <li key={caveat.kind} data-testid="move-caveat" data-state={caveat.kind}>
                  {describeCaveat(t, caveat)}
                </li>
              ))}
            </ul>
          </Panel>
        </>
      )}
    </StartPlan>
  );
}

interface ObstaclesProps {
  readonly plan: MovePlan;
  readonly skipped: readonly string[];
  readonly onSkip: (skipped: readonly string[]) => void;
}

function Obstacles({ plan, skipped, onSkip }: ObstaclesProps) {
  const { t } = useTranslation();
  const left = new Set(skipped);
  const notes = plan.channels.flatMap(({ channel, obstacle }) =>
    obstacle === null || left.has(channel)
      ? []
      : [{ name: channel, state: obstacle.kind, tone: 'warn' as const, text: describeObstacle(t, obstacle) }],
  );
  return (
    <ChannelNotices
      testId="move-obstacle"
      notes={notes}
      actions={(names) => (
        <Button onClick={() => onSkip([...new Set([...skipped, ...names])])}>
          {t('streaming-move:plan.leaveOut', { count: names.length })}
        </Button>
      )}
    />
  );
}
