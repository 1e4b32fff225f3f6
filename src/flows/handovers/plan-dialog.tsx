import { useState } from 'react';
import type { DurationMs } from '#domain/base/time.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { HandoverChoices, HandoverTask } from '#domain/handovers/handover.ts';
import type { HandoverPlan, StartRefusal } from '#domain/handovers/plan.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { useRequest } from '#state/engine/queries.ts';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useThrottled } from '#ui/use-throttled.ts';
import { MissingAccess } from '#flows/access/missing-access.tsx';
import { RunDialog, type RunDialogProps } from '#flows/run-dialog.tsx';
import { useTypedName } from '#flows/use-typed-name.tsx';
import { ChoiceFields, firstChoices } from './choice-fields.tsx';
import { PlanSummary } from './plan-summary.tsx';
import { describeTrouble } from './trouble-text.ts';

interface PlanDialogProps {
  readonly title: string;
  readonly kind: HandoverTask['kind'];
  readonly stream: StreamModel;
  readonly onStarted: (id: string) => void;
  readonly onClose: () => void;
}

const typingPause: DurationMs = 400;
const planPeriod: DurationMs = 5000;

/** The choices of a handover and its plan, which is made anew while it is on screen. */
export function PlanDialog({ title, kind, stream, onStarted, onClose }: PlanDialogProps) {
  const { t } = useTranslation();
  const engine = useEngine();
  const [choices, setChoices] = useState<HandoverChoices>(() => firstChoices(kind, stream));
  const [sent, setSent] = useState<'waiting' | StartRefusal | OpError | null>(null);
  const settled = useThrottled(choices, typingPause);
  const planning = useRequest('planHandover', settled, {
    refetchInterval: planPeriod,
    placeholderData: (earlier) => earlier,
  });
  const { data } = planning;
  const answer = data?.ok === true ? data.value : data;
  const plan = answer?.ok === true ? answer.value : null;
  const trouble = answer?.ok === false ? answer.error : null;
  const typed = useTypedName(stream.name);
  // Closing an old origin is urgent, and loses nothing.
  const needsName = choices.kind !== 'comeBack' || choices.until === 'mirror';
  const canStart = plan !== null && plan.obstacles.length === 0;
  const isOutdated = settled !== choices || planning.isPlaceholderData || sent === 'waiting';
  const needsUser = trouble !== null && 'failure' in trouble && trouble.failure.kind === 'needsConnection';

  async function start({ basis, removes }: HandoverPlan) {
    setSent('waiting');
    const response = await engine.request('startHandover', { choices, basis, removes: removes !== undefined });
    const started = response.ok ? response.value : response;
    if (started.ok) onStarted(started.value);
    else {
      await planning.refetch();
      setSent(started.error);
    }
  }

  const button: RunDialogProps['start'] = canStart
    ? {
        children: t(`handovers:start.${choices.kind === 'comeBack' ? choices.until : choices.kind}`),
        refused: isOutdated ? t('handovers:planning') : needsName ? typed.refused : undefined,
        question: () => ({ action: kind, summary: title }),
        onConfirm: () => void start(plan),
      }
    : null;
  return (
    <RunDialog
      title={title}
      stage="plan"
      start={button}
      again={null}
      controls={[]}
      onControl={onClose}
      onClose={onClose}
    >
      <div
        className="flex flex-col gap-4 wrap-anywhere"
        data-testid="handover-plan"
        data-state={canStart && !isOutdated ? 'ready' : 'waiting'}
      >
        <p className="text-text-2">{t(`handovers:lead.${kind}`)}</p>
        <ChoiceFields choices={choices} plan={plan} onChange={setChoices} />
        {answer === undefined && <p role="status">{t('handovers:planning')}</p>}
        {needsUser && <MissingAccess accounts={[stream.account]} onConnected={() => void planning.refetch()} />}
        {trouble !== null && !needsUser && <Notice tone="warn" title={describeTrouble(t, trouble)} announce />}
        {plan !== null && <PlanSummary plan={plan} />}
        {canStart && needsName && typed.field}
        {sent !== null && sent !== 'waiting' && <Notice tone="warn" title={describeTrouble(t, sent)} announce />}
      </div>
    </RunDialog>
  );
}
