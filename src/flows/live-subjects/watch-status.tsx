import { maxWatchRate } from '#domain/live-subjects/watch.ts';
import { maxListed, type WatchList } from '#domain/live-subjects/watch-list.ts';
import { failureOf } from '#state/actions/follow-job.ts';
import type { SubjectWatchState } from '#state/live-subjects/use-subject-watch.ts';
import { formatAge, formatBytes, formatDuration } from '#text/format.ts';
import { fullName } from '#text/name-label.ts';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useNow } from '#ui/use-now.ts';
import { Status } from '#widgets/status.tsx';
import { describeQueryFailure } from '#flows/account/failure-text.ts';

/** Whether a watch runs and for how long, or why it has ended. */
export function WatchStatus({ watch: { view, args } }: { readonly watch: SubjectWatchState }) {
  const { t } = useTranslation();
  const now = useNow();
  const failure = failureOf(view);
  const subject = fullName(args.subject);
  if (failure !== null || view.state === 'lost')
    return (
      <Notice tone="crit" announce title={t('live-subjects:watch.failed', { subject })}>
        {failure === null ? t('live-subjects:watch.lost') : describeQueryFailure(t, failure)}
      </Notice>
    );
  if (view.state === 'ended' && view.report.isOverrun)
    return (
      <Notice tone="warn" announce title={t('live-subjects:watch.overrun')}>
        {t('live-subjects:watch.overrunBody')}
      </Notice>
    );
  if (view.state === 'ended')
    return (
      <p role="status" data-testid="watch-status" data-state="ended" className="wrap-anywhere text-text-2">
        {view.end.kind === 'stopped'
          ? t('live-subjects:watch.stopped', { subject })
          : t('live-subjects:watch.timeUp', { subject, duration: formatDuration(args.duration) })}
      </p>
    );
  const since = view.state === 'running' ? view.report.since : null;
  const left = Math.min(Math.max((since ?? now) + args.duration - now, 0), args.duration);
  return (
    <p
      data-testid="watch-status"
      data-state={since === null ? 'starting' : 'running'}
      className="flex flex-wrap items-center gap-x-4 wrap-anywhere"
    >
      <span>
        {since === null
          ? t('live-subjects:watch.starting', { subject })
          : t('live-subjects:watch.running', { subject, left: formatAge(left) })}
      </span>
      <Status mark="warn" word={t('live-subjects:watch.hidesNow')} />
    </p>
  );
}

interface WatchCountsLineProps {
  readonly list: WatchList;
  /** How many of the list the filter lets through. */
  readonly shown: number;
  /** While paused: how many have been received since. */
  readonly later: number | null;
}

/** What has become of the messages. The figures after the first add up to it. */
export function WatchCountsLine({ list, shown, later }: WatchCountsLineProps) {
  const { t } = useTranslation();
  const { received, dropped, withheld, displaced } = list;
  const counts = [
    ['received', received],
    ['shown', shown],
    ['filtered', list.messages.length - shown],
    ['dropped', dropped],
    ['displaced', displaced],
    ['withheld', withheld],
  ] as const;
  const limits = { rate: maxWatchRate.messages, size: formatBytes(maxWatchRate.bytes), listed: maxListed.messages };
  return (
    <ul data-testid="watch-counts" className="flex flex-wrap gap-x-4 px-2 text-text-2 tabular-nums">
      {counts
        .filter(([name, count]) => count > 0 || name === 'received' || name === 'shown')
        .map(([name, count]) => (
          <li
            key={name}
            data-count={name}
            data-value={count}
            title={t(`live-subjects:watch.countHint.${name}`, limits)}
            className={name === 'dropped' ? 'text-warn-ink' : undefined}
          >
            {t(`live-subjects:watch.count.${name}`, { number: count })}
          </li>
        ))}
      {later !== null && (
        <li data-testid="watch-later" className="text-text">
          {t('live-subjects:watch.later', { number: later })}
        </li>
      )}
    </ul>
  );
}
