import { useDeferredValue, useMemo } from 'react';
import { isRoutine, maxEntries, type ActivityRow } from '../../domain/actions/audit/activity';
import { useAccessHref } from '../../state/account/use-access-href';
import { useAccountNames } from '../../state/account/use-account-names';
import { useShortPath } from '../../state/account/use-only-account';
import { useAdvisoryCoverage } from '../../state/cluster/use-activity';
import { useStatus } from '../../state/engine/use-engine-state';
import { useRows } from '../../state/engine/use-topic';
import { useClusterKey, usePageSearch } from '../../state/use-page-search';
import { formatNumber, joinSentences } from '../../text/locale';
import { paths } from '../../text/paths';
import { Button } from '../../ui/button';
import { filterRows } from '../../ui/data-table/column';
import { DataTable } from '../../ui/data-table/data-table';
import { EmptyState } from '../../ui/empty-state';
import { Panel } from '../../ui/panel';
import { Skeleton } from '../../ui/skeleton';
import { useTranslation } from '../../ui/translate';
import { searchableText } from '../../widgets/activity/activity-text';
import { CoverageNotice } from '../../widgets/activity/coverage-notice';
import { eventColumns } from './event-columns';
import { EventDialog } from './event-dialog';
import { eventSearch, isFiltered, noFilter, selectEvents } from './event-search';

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
  const { rows, loaded } = useRows('activity');
  const nameOf = useAccountNames();
  const isObserver = useStatus()?.identity?.role === 'observer';
  const coverage = useAdvisoryCoverage().filter(({ account }) => search.account === '' || account === search.account);
  const missing = coverage.filter(({ state }) => state === 'missing');
  const shortPath = useShortPath();
  const columns = useMemo(() => eventColumns(t, shortPath), [t, shortPath]);
  const { shown, routine } = useMemo(() => {
    const selected = filterRows(selectEvents(rows, search), searchableText(t), search.filter);
    return {
      shown: search.routine === 'shown' ? selected : selected.filter((row) => !isRoutine(row)),
      routine: selected.reduce((sum, row) => sum + (isRoutine(row) ? row.times : 0), 0),
    };
  }, [rows, search, t]);
  const open = typed.event === '' ? undefined : rows.find(({ id }) => id === typed.event);
  return (
    <>
      {missing.length > 0 && (
        <CoverageNotice
          accounts={missing.map(({ account }) => ({ name: nameOf(account), href: accessHref(account) }))}
        />
      )}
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
            rowHref={({ id }) => paths.activity(cluster, { ...search, event: id })}
            isPartial={coverage.some(({ state }) => state !== 'received')}
            empty={
              routine > 0 ? (
                <EmptyState title={t('activity:onlyRoutine')} />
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
          {joinSentences([t('activity:bound', { max: maxEntries }), isObserver ? t('activity:coverage.observer') : ''])}
        </p>
      </Panel>
      {open !== undefined && <EventDialog row={open} onClose={() => set({ event: '' })} />}
    </>
  );
}
