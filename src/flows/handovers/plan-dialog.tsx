import { useState } from 'react';
import type { DurationMs } from '#domain/base/time.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { HandoverChoices, HandoverTask } from '#domain/handovers/handover.ts';
import type { HandoverPlan, StartRefusal } from '#domain/handovers/plan.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { useRequest } from '#state/engine/queries.ts';
import { useEndAccounts } from '#state/handovers/use-end-names.ts';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useThrottled } from '#ui/use-throttled.ts';
import { namesOfLeg } from '#widgets/handovers/handover-text.ts';
import { MissingAccess } from '#flows/access/missing-access.tsx';
import { handoverSection } from '#flows/plan/manual-section.ts';
import { PlanRefusal } from '#flows/plan/plan-answer.tsx';
import { PlanLayout } from '#flows/plan/plan-layout.tsx';
import { RunDialog, type RunDialogProps } from '#flows/run-dialog.tsx';
import { useTypedName } from '#flows/use-typed-name.tsx';
import { ChoiceFields, firstChoices } from './choice-fields.tsx';
import { Obstacles } from './obstacles.tsx';
import { checksOfHandover, describeHandover } from './plan-text.ts';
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
  const figures = canStart ? plan.figures : null;
  const names = namesOfLeg(plan?.legs[0], useEndAccounts());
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

  function answerInstead() {
    if (needsUser) return <MissingAccess accounts={[stream.account]} onConnected={() => void planning.refetch()} />;
    if (trouble !== null) return <PlanRefusal reason={describeTrouble(t, trouble)} announce />;
    if (plan === null) return <p role="status">{t('handovers:planning')}</p>;
    return !canStart && <Obstacles kind={kind} stream={stream} plan={plan} />;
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
      manual={handoverSection(choices)}
      title={title}
      target={{ stream: stream.key }}
      stage="plan"
      start={button}
      again={null}
      controls={[]}
      onControl={onClose}
      onClose={onClose}
    >
      <div data-testid="handover-plan" data-state={canStart && !isOutdated ? 'ready' : 'waiting'}>
        <PlanLayout
          text={plan && figures && describeHandover(t, plan, figures, names)}
          answer={answerInstead()}
          choices={<ChoiceFields choices={choices} plan={plan} onChange={setChoices} />}
          subject={
            sent !== null && sent !== 'waiting' && <Notice tone="warn" title={describeTrouble(t, sent)} announce />
          }
          checks={figures ? checksOfHandover(t, figures) : []}
          confirmation={canStart && needsName && typed.field}
        />
      </div>
    </RunDialog>
  );
}
