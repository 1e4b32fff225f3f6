import { useState } from 'react';
import { type AccountId, accountInKey } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import {
  type ResendSource,
  type ResendChoices,
  defaultResendRate,
  type ResendPlan,
  type ReplayTarget,
} from '#domain/failures/resend.ts';
import { type Run, phaseOfRun } from '#domain/runs/run.ts';
import { useRuns, controlRun } from '#state/actions/use-runs.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { useMayRemove } from '#state/sign-in/use-person.ts';
import { joinSentences } from '#text/locale.ts';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useThrottled } from '#ui/use-throttled.ts';
import { MissingAccess } from '#flows/access/missing-access.tsx';
import { PlanLayout } from '#flows/plan/plan-layout.tsx';
import { type RunDialogProps, RunDialog } from '#flows/run-dialog.tsx';
import { FailureTrouble } from './failure-trouble.tsx';
import { describeResendPlan } from './plan-text.ts';
import { type TypedTarget, targetOf, TargetFields, ResendFields } from './resend-fields.tsx';
import { ResendProgress } from './resend-progress.tsx';
import { useResend } from './use-resend.ts';

export interface ResendDialogProps {
  /** The messages to plan for, or a run to follow and perhaps to resume. */
  readonly of: Exclude<ResendSource, { readonly kind: 'rest' }> | { readonly kind: 'run'; readonly run: Run };
  readonly onClose: () => void;
}

/** Each new target has all messages read again (ms). */
const typingPause: DurationMs = 600;

/** Plans sending failed messages again, or a replay, and then follows its run. What a run leaves gets a new plan. */
export function ResendDialog({ of, onClose }: ResendDialogProps) {
  const { t } = useTranslation();
  const engine = useEngine();
  const mayRemove = useMayRemove();
  const task = of.kind === 'run' && of.run.task.kind === 'resend' ? of.run.task : null;
  const isReplay = of.kind === 'replay' || task?.target != null;
  const [runId, setRunId] = useState(of.kind === 'run' ? of.run.id : null);
  const [isPlanning, setPlanning] = useState(of.kind !== 'run' || phaseOfRun(of.run) === 'idle');
  const [typed, setTyped] = useState<TypedTarget>({ kind: 'original', subject: '', header: '' });
  const [choices, setChoices] = useState<ResendChoices>({
    isDirect: task?.isDirect ?? false,
    removesOriginals: mayRemove && !isReplay && (task?.removesOriginals ?? true),
    rate: task === null ? defaultResendRate : task.rate,
  });
  const settled = useThrottled(typed, typingPause);
  const source = isPlanning ? sourceOf(of, runId, targetOf(settled)) : null;
  const { planning, trouble, isBusy, start } = useResend(source, choices);
  const run = useRuns().find(({ id }) => id === runId);
  const [wasListed, setListed] = useState(false);
  if (run !== undefined && !wasListed) setListed(true);
  const plan = planning?.kind === 'ready' ? planning.plan : null;
  const text = plan && describeResendPlan(t, plan, choices);
  const [account, another] = new Set(accountsOf(of));
  const isActive = run === undefined ? !wasListed : phaseOfRun(run) === 'active';

  function startButton({ basis, messages, dueRemovals, needsConnection }: ResendPlan): RunDialogProps['start'] {
    if (needsConnection.length > 0 || (messages + dueRemovals === 0 && runId === null)) return null;
    const confirm = async () => {
      const started = await start(basis);
      if (started === null) return;
      setRunId(started);
      setPlanning(false);
    };
    return {
      children:
        messages === 0
          ? t('failures:start.finish')
          : t(isReplay ? 'failures:start.replay' : 'failures:start.send', { count: messages }),
      refused: isBusy || settled !== typed ? t('failures:planning') : undefined,
      question: () => ({
        action: isReplay ? 'messagesReplay' : 'failuresResend',
        summary: joinSentences(
          text ? [...text.changes, ...text.clients, ...text.details, ...text.removed, ...text.risks] : [],
        ),
      }),
      onConfirm: () => void confirm(),
    };
  }

  return (
    <RunDialog
      manual="failed"
      title={t(isReplay ? 'failures:replayTitle' : 'failures:sendTitle')}
      target={
        of.kind === 'replay' ? { stream: of.stream } : account === undefined || another !== undefined ? {} : { account }
      }
      stage={isPlanning ? 'plan' : isActive ? 'running' : 'ended'}
      start={plan && startButton(plan)}
      again={
        !isPlanning && run && phaseOfRun(run) === 'idle'
          ? { label: t('runs:resume'), isNext: true, plan: () => setPlanning(true) }
          : null
      }
      controls={isPlanning ? [] : (run?.controls ?? [])}
      onControl={(control) => void (run && controlRun(engine, run, control))}
      onClose={onClose}
    >
      {isPlanning ? (
        <div data-testid="resend-plan" data-state={planning?.kind ?? 'none'}>
          <PlanLayout
            text={
              plan &&
              text && {
                ...text,
                loss: {
                  tone: plan.messages === 0 ? 'unknown' : text.risks.length > 0 ? 'warn' : 'ok',
                  title:
                    plan.messages === 0
                      ? t('failures:plan.nothing')
                      : t('failures:plan.sends', { count: plan.messages }),
                  more: [t(isReplay ? 'failures:replayLead' : 'failures:sendLead')],
                },
              }
            }
            answer={
              trouble === null
                ? source !== null &&
                  plan === null && (
                    <p role="status">
                      {planning?.kind === 'reading'
                        ? t('failures:reading', { done: planning.done, of: planning.of })
                        : t('failures:planning')}
                    </p>
                  )
                : plan === null && <FailureTrouble trouble={trouble} accounts={accountsOf(of)} />
            }
            choices={
              <>
                {of.kind === 'replay' && runId === null && <TargetFields typed={typed} onChange={setTyped} />}
                {plan !== null && (
                  <ResendFields
                    plan={plan}
                    choices={choices}
                    onChange={(change) => setChoices({ ...choices, ...change })}
                  />
                )}
              </>
            }
            subject={
              plan && (
                <>
                  {trouble !== null && <FailureTrouble trouble={trouble} accounts={accountsOf(of)} />}
                  <MissingAccess accounts={plan.needsConnection} />
                </>
              )
            }
          />
        </div>
      ) : run === undefined ? (
        wasListed && <Notice tone="unknown" title={t('runs:trouble.lost')} announce />
      ) : (
        <ResendProgress run={run} isReplay={isReplay} onLeave={onClose} />
      )}
    </RunDialog>
  );
}

function sourceOf(of: ResendDialogProps['of'], run: string | null, target: ReplayTarget | null): ResendSource | null {
  if (run !== null) return { kind: 'rest', run };
  if (of.kind === 'replay') return target && { ...of, target };
  return of.kind === 'failures' ? of : null;
}

/** The accounts that the messages are of, as far as that is known without a plan. */
function accountsOf(of: ResendDialogProps['of']): readonly AccountId[] {
  if (of.kind === 'replay') return [accountInKey(of.stream)];
  if (of.kind === 'run') return of.run.account === null ? [] : [of.run.account];
  return of.only?.map(({ account }) => account) ?? (of.filter.account === null ? [] : [of.filter.account]);
}
