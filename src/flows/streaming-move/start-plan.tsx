import type { ReactNode } from 'react';
import { stopsCopy } from '#domain/streaming/move/hindrances.ts';
import type { ChannelPlan, MovePlan } from '#domain/streaming/move/move.ts';
import { useAccountNames } from '#state/account/use-account-names.ts';
import { formatBytes } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { Button } from '#ui/button.tsx';
import { Message } from '#ui/message.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { Age } from '#widgets/age.tsx';
import { GuardedButton } from '#flows/guard/guarded-button.tsx';
import { PlanRefusal } from '#flows/plan/plan-answer.tsx';
import { PlanLayout } from '#flows/plan/plan-layout.tsx';
import type { PlanText } from '#flows/plan/plan-text.ts';
import { sumOf } from './columns.tsx';
import { FailureNotice } from './move-notices.tsx';
import { useMoveRequest } from './use-move-request.ts';

interface StartPlanProps {
  readonly plan: MovePlan | null;
  /** Says why there is no plan. */
  readonly noPlan: ReactNode;
  /** `false`: the choices have changed since this plan was made. */
  readonly isCurrent: boolean;
  readonly busyWith: string | null;
  readonly choices: ReactNode;
  readonly onStart: () => void;
  readonly onReport: (() => void) | null;
  readonly children: ReactNode;
}

/** What starting does, in numbers, and the button that does it. */
export function StartPlan({ plan, noPlan, isCurrent, busyWith, choices, onStart, onReport, children }: StartPlanProps) {
  const { t } = useTranslation();
  const nameOf = useAccountNames();
  const { send, waiting, failure } = useMoveRequest();
  if (plan === null) return <PlanLayout text={null} answer={noPlan} choices={choices} />;
  const moved = plan.channels.filter(({ isSkipped, progress }) => !isSkipped && progress.kind !== 'switched');
  const isNew = moved.every(({ progress }) => progress.kind === 'new');
  const label = t(isNew ? 'streaming-move:start.copy' : 'streaming-move:start.continue', { count: moved.length });
  const refusal = refusalOf(t, moved, busyWith);
  return (
    <PlanLayout
      text={refusal === undefined ? describeStart(t, moved, literal(nameOf(plan.choices.account))) : null}
      answer={refusal && <PlanRefusal reason={refusal} />}
      choices={choices}
      main={
        <>
          {failure !== null && (
            <div className="w-full">
              <FailureNotice title={t('streaming-move:start.refused')} failure={failure} />
            </div>
          )}
          {refusal === undefined && (
            <GuardedButton
              look="primary"
              data-testid="move-start"
              refused={waiting ?? (isCurrent ? undefined : t('streaming-move:loading'))}
              question={() => ({ action: 'controlMove', summary: label })}
              onConfirm={() => {
                onStart();
                send({ kind: 'copy', choices: plan.choices });
              }}
            >
              {label}
            </GuardedButton>
          )}
          {onReport !== null && <Button onClick={onReport}>{t('streaming-move:start.report')}</Button>}
          <span className="type-small ml-auto text-text-3">
            <Message id="streaming-move:start.madeAt" elements={{ age: <Age at={plan.madeAt} /> }} />
          </span>
        </>
      }
    >
      {children}
    </PlanLayout>
  );
}

function describeStart(t: Translate, moved: readonly ChannelPlan[], account: string): PlanText {
  const created = moved.filter(({ progress }) => progress.kind === 'new').length;
  const begun = moved.length - created;
  const amount = {
    count: sumOf(moved, ({ messages }) => messages),
    bytes: formatBytes(sumOf(moved, ({ bytes }) => bytes)),
  };
  return {
    loss: { tone: 'ok', title: t('streaming-move:start.amount', amount), more: [t('streaming-move:copy.home')] },
    changes: [
      ...(created > 0 ? [t('streaming-move:start.creates', { count: created, account })] : []),
      ...(begun > 0 ? [t('streaming-move:start.begun', { count: begun, account })] : []),
      t('streaming-move:target.lead'),
    ],
    removed: [t('effects:nothing')],
    clients: [t('streaming-move:start.harmless')],
  };
}

function refusalOf(t: Translate, moved: readonly ChannelPlan[], busyWith: string | null): string | undefined {
  if (busyWith !== null) return t('streaming-move:start.busy', { system: literal(busyWith) });
  if (moved.length === 0) return t('streaming-move:refused.nothingToMove');
  return moved.some(({ obstacle }) => stopsCopy(obstacle)) ? t('streaming-move:refused.obstacles') : undefined;
}
