import { memo } from 'react';
import type { SequenceStepState } from '#domain/actions/steps/run-steps.ts';
import type { Plan } from '#domain/actions/commands/command.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { AccountPrefix } from '#widgets/account-prefix.tsx';
import { Name } from '#widgets/name.tsx';
import { describeServiceRefusal } from '#widgets/service-refusal.ts';
import { Status } from '#widgets/status.tsx';
import { stepStatus } from '#widgets/step-status.ts';
import { describeShare } from './bulk-text.ts';
import type { PlannedStream } from './use-bulk-plans.ts';

/** The streams that the run leaves out, by reason. */
export function LeftOut({ planned }: { readonly planned: readonly PlannedStream[] }) {
  const { t } = useTranslation();
  const refused = planned.flatMap(({ stream, answer }) => {
    const reason = reasonOf(t, answer);
    return reason === null ? [] : [{ stream, reason }];
  });
  if (refused.length === 0) return null;
  return (
    <div data-testid="bulk-left-out" className="flex flex-col gap-2 border-l-2 border-warn pl-3">
      <h3 className="type-label text-text-3">{t('bulk:leftOut', { count: refused.length })}</h3>
      {[...new Set(refused.map(({ reason }) => reason))].map((reason) => (
        <div key={reason}>
          <p>{reason}</p>
          <ul className="flex flex-wrap gap-x-4">
            {refused
              .filter((one) => one.reason === reason)
              .map(({ stream }) => (
                <li key={stream.key} className="min-w-0">
                  <StreamPath stream={stream} />
                </li>
              ))}
          </ul>
        </div>
      ))}
    </div>
  );
}

function reasonOf(t: Translate, answer: PlannedStream['answer']): string | null {
  if (!answer.ok) return describeServiceRefusal(t, answer.error) ?? t('actions:noPlan');
  const { permit } = answer.value;
  return permit.kind === 'refused' ? t(`refusals:${permit.reason}`) : null;
}

interface StreamStepProps {
  readonly stream: StreamModel;
  readonly plan: Plan;
  readonly state?: SequenceStepState | undefined;
}

interface StreamStepsProps {
  readonly steps: readonly StreamStepProps[];
  readonly states: readonly SequenceStepState[];
}

/** The streams of the run, each with its share of the consequences, and then with its progress. */
export function StreamSteps({ steps, states }: StreamStepsProps) {
  return (
    <ul className="empty:hidden">
      {steps.map((step, at) => (
        <StreamStep key={step.stream.key} {...step} state={states[at]} />
      ))}
    </ul>
  );
}

const StreamStep = memo(function StreamStep({ stream, plan, state = { kind: 'waiting' } }: StreamStepProps) {
  const { t } = useTranslation();
  return (
    <li
      data-testid="bulk-step"
      data-state={state.kind}
      className="flex flex-wrap items-baseline justify-between gap-x-3 border-t border-line py-1.5 [&_.truncate]:whitespace-normal"
    >
      <StreamPath stream={stream} />
      {state.kind === 'waiting' ? (
        <span className="text-text-2">{describeShare(t, plan)}</span>
      ) : (
        <Status {...stepStatus(t, state)} />
      )}
    </li>
  );
});

export function StreamPath({ stream: { accountName, name, domain } }: { readonly stream: StreamModel }) {
  return (
    <span className="min-w-0 wrap-anywhere">
      <AccountPrefix name={accountName} />
      <Name text={name} className="type-strong" />{' '}
      {domain !== '' && <Name text={domain} className="type-mono text-text-3" />}
    </span>
  );
}
