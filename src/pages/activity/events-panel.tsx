import { useDeferredValue, useMemo } from 'react';
import { activityGroups, isRoutine, maxEntries, shelfOf, type ActivityRow } from '#domain/actions/audit/activity.ts';
import { useAccessHref } from '#state/account/use-access-href.ts';
import { useAccountNames } from '#state/account/use-account-names.ts';
import { useShortPath } from '#state/account/use-only-account.ts';
import { useAdvisoryCoverage } from '#state/cluster/use-activity.ts';
import { useTrend } from '#state/cluster/use-trends.ts';
import { useStatus } from '#state/engine/use-engine-state.ts';
import { useRows } from '#state/engine/use-topic.ts';
import { useClusterKey, usePageSearch } from '#state/use-page-search.ts';
import { formatMoment, formatNumber, joinSentences } from '#text/locale.ts';
import { paths, rangeSearch } from '#text/paths.ts';
import { Button } from '#ui/button.tsx';
import { filterRows } from '#ui/data-table/column.ts';
import { DataTable } from '#ui/data-table/data-table.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { Notice } from '#ui/notice.tsx';
import { Panel } from '#ui/panel.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { searchableText } from '#widgets/activity/activity-text.ts';
import { CoverageNotice } from '#widgets/activity/coverage-notice.tsx';
import { eventColumns } from './event-columns.tsx';
import { EventDialog } from './event-dialog.tsx';
import { eventSearch, isFiltered, noFilter, queryOf, selectEvents } from './event-search.ts';
import { useShownPeriod } from './use-shown-period.ts';

const rowKey = ({ id }: ActivityRow) => id;
const rowData = ({ kind, times }: ActivityRow) => ({
  'data-testid': 'activity',
  'data-kind': kind,
  'data-times': times,
});

/** Who did what, and what happened to the servers: newest first, with routine events behind a count. */
export function EventsPanel() {
  const { t } = useTranslation();
  const accessHref = useAccessHref();
  const cluster = useClusterKey();
  const [typed, set] = usePageSearch(eventSearch);
  const search = useDeferredValue(typed);
  const { range, period } = useShownPeriod();
  const { rows, loaded } = useRows('activity', { history: queryOf(search, range) });
  const nameOf = useAccountNames();
  const isObserver = useStatus()?.identity?.role === 'observer';
  const coverage = useAdvisoryCoverage().filter(({ account }) => search.account === '' || account === search.account);
  const missing = coverage.filter(({ state }) => state === 'missing');
  const shortPath = useShortPath();
  const columns = useMemo(() => eventColumns(t, shortPath), [t, shortPath]);
  const { shown, routine, isCut } = useMemo(() => {
    const all = selectEvents(rows, search, period);
    const selected = filterRows(all, searchableText(t), search.filter);
    return {
      shown: search.routine === 'shown' ? selected : selected.filter((row) => !isRoutine(row)),
      isCut: activityGroups.some((group) => all.filter((row) => shelfOf(row) === group).length >= maxEntries),
      routine: selected.reduce((sum, row) => sum + (isRoutine(row) ? row.times : 0), 0),
    };
  }, [rows, search, period, t]);
  const listed = rows.find(({ id }) => id === typed.event);
  const linked = useRows('activity', typed.event === '' || listed ? null : { history: { event: typed.event } });
  const open = listed ?? linked.rows[0];
  return (
    <>
      {missing.length > 0 && (
        <CoverageNotice
          list="events"
          accounts={missing.map(({ account }) => ({ name: nameOf(account), href: accessHref(account) }))}
        />
      )}
      {linked.loaded && !open && <Notice tone="unknown" title={t('activity:gone')} />}
      {isCut && <Notice tone="unknown" title={t('activity:cut', { max: maxEntries })} />}
      <Panel
        title={t('audit:events')}
        meta={loaded ? formatNumber(shown.length) : undefined}
        padding="none"
        right={
          routine > 0 && (
            <Button size="small" look="quiet" onClick={() => set({ routine: search.routine === '' ? 'shown' : '' })}>
              {search.routine === '' ? t('activity:showRoutine', { count: routine }) : t('activity:hideRoutine')}
            </Button>
          )
        }
      >
        {loaded ? (
          <DataTable
            name="activity"
            label={t('audit:events')}
            rows={shown}
            columns={columns}
            rowKey={rowKey}
            rowData={rowData}
            rowHref={({ id }) => paths.activity(cluster, { ...search, ...rangeSearch(range), event: id })}
            isPartial={isCut || coverage.some(({ state }) => state !== 'received')}
            empty={
              routine > 0 ? (
                <EmptyState title={t('activity:onlyRoutine')} />
              ) : range !== null ? (
                <NoneInRange />
              ) : isFiltered(search) ? (
                <EmptyState
                  title={t('activity:noneFiltered')}
                  action={<Button onClick={() => set(noFilter)}>{t('activity:clear')}</Button>}
                />
              ) : (
                <EmptyState title={t('activity:none')} />
              )
            }
          />
        ) : (
          <Skeleton label={t('model:loading')} lines={6} />
        )}
        <p className="type-small px-3 py-1.5 text-text-3">
          {joinSentences([t('activity:bound'), isObserver ? t('activity:coverage.observer') : ''])}
        </p>
      </Panel>
      {open !== undefined && <EventDialog row={open} onClose={() => set({ event: '' })} />}
    </>
  );
}

/** The range may be from before Conclave watched. */
function NoneInRange() {
  const { t } = useTranslation();
  const since = useTrend('cluster', '', 'minutes')?.since;
  const { period } = useShownPeriod();
  const isRecorded = since !== undefined && period !== undefined && period.from >= since;
  return (
    <EmptyState title={t(isRecorded ? 'activity:noneInRange' : 'activity:beforeRecording')}>
      {since !== undefined && t('trends:since', { time: formatMoment(since) })}
    </EmptyState>
  );
}
