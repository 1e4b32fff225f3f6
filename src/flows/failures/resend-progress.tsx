import { useEffect } from 'react';
import { accountInKey } from '#domain/base/ids.ts';
import { failureStates } from '#domain/cluster/model/failure-state.ts';
import { allFailures, type FailureListing, totalOf } from '#domain/failures/listing.ts';
import { type Run, phaseOfRun } from '#domain/runs/run.ts';
import { useFailures, renewFailures } from '#state/cluster/use-failures.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { formatCount } from '#text/format.ts';
import { joinFacts, withLabel } from '#text/locale.ts';
import { paths } from '#text/paths.ts';
import { Bar } from '#ui/bar.tsx';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { failureMarks } from '#widgets/failure-text.ts';
import { Status } from '#widgets/status.tsx';
import { FailureTrouble } from './failure-trouble.tsx';
interface ResendProgressProps {
  readonly run: Run;
  readonly isReplay: boolean;
  readonly onLeave: () => void;
}

/** How far a run has come, and what has become of its messages. Outcomes keep arriving after it has sent the last. */
export function ResendProgress({ run, isReplay, onLeave }: ResendProgressProps) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const { listing, error } = useFailures({ filter: { ...allFailures, run: run.id }, groupBy: 'consumer', offset: 0 });
  useEffect(renewFailures, [run.state]);
  const { done, of } = run.progress;
  const progress = joinFacts([t(`runs:state.${run.state}`), t('runs:messages', { done, of })]);
  return (
    <div className="flex flex-col gap-4" data-testid="resend-run" data-state={run.state}>
      <div className="flex flex-col gap-1.5">
        <p role="status">{progress}</p>
        <Bar label={progress} used={done} limit={of} />
      </div>
      {error !== null && <Notice tone="unknown" title={t('runs:trouble.lost')} announce />}
      {listing?.trouble && <FailureTrouble trouble={listing.trouble} accounts={listing.streams.map(accountInKey)} />}
      {listing !== null && <Outcomes listing={listing} isReplay={isReplay} isDone={run.state === 'done'} />}
      {phaseOfRun(run) === 'active' && <p className="text-text-2">{t('runs:goesOn')}</p>}
      <a
        href={paths.failed(cluster, { run: run.id })}
        className="self-start py-0.5 text-accent hover:underline"
        onClick={onLeave}
      >
        {t('failures:run.each')}
      </a>
    </div>
  );
}

interface OutcomesProps {
  readonly listing: FailureListing;
  readonly isReplay: boolean;
  readonly isDone: boolean;
}

function Outcomes({ listing: { states, queued, unconfirmed }, isReplay, isDone }: OutcomesProps) {
  const { t } = useTranslation();
  const total = totalOf(states);
  const reached = isReplay ? states.sentAgain : states.processed;
  const isComplete = isDone && total > 0 && reached === total;
  const skipped = isDone ? states.waiting - queued : 0;
  return (
    <div
      className="flex flex-col gap-3"
      data-testid="resend-outcome"
      data-state={isComplete ? 'complete' : 'incomplete'}
    >
      {isComplete ? (
        <Notice
          tone={unconfirmed > 0 ? 'unknown' : 'ok'}
          title={t(isReplay ? 'failures:run.allStored' : 'failures:run.allProcessed', { count: total })}
          announce
        />
      ) : (
        <ul className="flex flex-col gap-1">
          {failureStates
            .filter((state) => states[state] > 0)
            .map((state) => (
              <li key={state}>
                <Status
                  mark={isReplay && state === 'sentAgain' ? 'ok' : failureMarks[state]}
                  word={withLabel(t(`failures:state.${state}`), formatCount(states[state]))}
                />
              </li>
            ))}
        </ul>
      )}
      {!isReplay && states.sentAgain > 0 && <p className="text-text-2">{t('failures:run.awaited')}</p>}
      {skipped > 0 && <p className="text-warn-ink">{t('failures:run.skipped', { count: skipped })}</p>}
      {unconfirmed > 0 && <p className="text-warn-ink">{t('failures:run.unconfirmed', { count: unconfirmed })}</p>}
    </div>
  );
}
