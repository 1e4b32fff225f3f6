import { failureOf } from '#state/actions/follow-job.ts';
import type { JobControl } from '#state/actions/use-job.ts';
import type { HostQuestion } from '#state/frame.ts';
import { formatCount } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { Bar } from '#ui/bar.tsx';
import { Button } from '#ui/button.tsx';
import { KeyValues } from '#ui/key-values.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useSharedFocus } from '#ui/use-shared-focus.ts';
import { GuardedButton } from '#flows/guard/guarded-button.tsx';
import { describeQueryFailure } from '#flows/account/failure-text.ts';

export interface PublishProgressProps {
  readonly control: JobControl<'publishMany'>;
  readonly question: (count: number) => HostQuestion;
  /** Publishes `count` more messages, numbered from `from`; `null` if unavailable. */
  readonly onContinue: ((from: number, count: number) => void) | null;
}

/** Progress of a bulk publish: messages sent, stored, not stored and unknown. */
export function PublishProgress({ control, question, onContinue }: PublishProgressProps) {
  const { t } = useTranslation();
  const sharedFocus = useSharedFocus();
  const { view } = control;
  if (view.state === 'idle') return null;
  const report = view.state === 'starting' ? null : view.report;
  const state = view.state === 'ended' ? view.end.kind : view.state;
  const failure = failureOf(view);
  const isRunning = view.state === 'running';
  const next = report?.next ?? 1;
  // After a completed run, offer the same count again.
  const rest = report === null ? 0 : report.left || report.count;
  return (
    <Panel
      title={t('client:publish.progress')}
      meta={t(`client:publish.state.${state}`)}
      right={
        isRunning && (
          <Button {...sharedFocus} size="small" onClick={control.stop} data-testid="publish-stop">
            {t('client:stop')}
          </Button>
        )
      }
    >
      <div
        className="flex flex-col gap-3"
        data-testid="publish-progress"
        data-state={state}
        data-sent={report?.sent}
        data-stored={report?.stored}
        data-not-stored={report?.notStored}
        data-unknown={report?.unknown}
      >
        {report !== null && (
          <>
            <Bar
              label={t('client:publish.counted', { sent: report.sent, total: report.count })}
              used={report.sent}
              limit={report.count}
            />
            <p>{t('client:publish.counted', { sent: report.sent, total: report.count })}</p>
            <KeyValues
              items={[
                { label: t('client:publish.storedCount'), value: formatCount(report.stored) },
                ...(report.duplicates > 0
                  ? [{ label: t('client:publish.duplicates'), value: formatCount(report.duplicates) }]
                  : []),
                { label: t('client:publish.notStored'), value: formatCount(report.notStored) },
                { label: t('client:publish.unknown'), value: formatCount(report.unknown) },
                ...(report.last === null
                  ? []
                  : [{ label: t('client:publish.lastSequenceStored'), value: formatCount(report.last.sequence) }]),
                ...(report.refusal === null
                  ? []
                  : [{ label: t('client:publish.lastRefusal'), value: literal(report.refusal) }]),
              ]}
            />
          </>
        )}
        {(state === 'failed' || state === 'lost') && (
          <p role="alert" className="text-warn-ink">
            {failure === null ? t('client:jobLost') : describeQueryFailure(t, failure)}
          </p>
        )}
        {!isRunning && report !== null && onContinue !== null && (
          <div className="flex flex-wrap gap-2">
            <GuardedButton
              {...sharedFocus}
              size="small"
              question={() => question(rest)}
              onConfirm={() => onContinue(next, rest)}
              data-testid="publish-go-on"
            >
              {t('client:publish.resume', { number: next })}
            </GuardedButton>
          </div>
        )}
      </div>
    </Panel>
  );
}
