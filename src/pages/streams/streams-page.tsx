import { useMemo, useState } from 'react';
import * as v from 'valibot';
import { accountId } from '#domain/base/ids.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { conditionOf, conditions } from '#domain/cluster/model/health.ts';
import type { SubjectRoute } from '#domain/config/stream/subject-route.ts';
import { useCluster } from '#state/cluster/use-rows.ts';
import { useStreamList } from '#state/cluster/use-streams.ts';
import { useSubjectRoute } from '#state/cluster/use-subject-route.ts';
import { useRowTrends } from '#state/cluster/use-trends.ts';
import { useFlows } from '#state/flows.tsx';
import { searchChoice, searchText, useClusterKey, usePageSearch } from '#state/use-page-search.ts';
import { literal } from '#text/literal.ts';
import { formatList } from '#text/locale.ts';
import { paths } from '#text/paths.ts';
import { Button, ButtonLink } from '#ui/button.tsx';
import { filterRows, sortOf, sortText } from '#ui/data-table/column.ts';
import { TableSkeleton } from '#ui/data-table/table-skeleton.tsx';
import { maxRowsAtOnce } from '#ui/data-table/use-shown-rows.ts';
import { EmptyState } from '#ui/empty-state.tsx';
import { Select } from '#ui/field.tsx';
import { FilterField } from '#ui/filter-field.tsx';
import { Notice } from '#ui/notice.tsx';
import { Page } from '#ui/page.tsx';
import { useTranslation } from '#ui/translate.ts';
import { AccountFilter } from '#widgets/account-filter.tsx';
import { MoreLoading } from '#widgets/more-loading.tsx';
import { PartialChip } from '#widgets/partial-chip.tsx';
import { PeriodChip } from '#widgets/poll-coverage.tsx';
import { streamFilterText, StreamTable } from '#widgets/stream-table.tsx';
import { RoutePanel } from './subject-route/route-panel.tsx';

const search = v.object({
  filter: searchText(''),
  sort: searchText(''),
  account: searchText(''),
  health: searchChoice(['', ...conditions]),
});

/** Lists the streams of all accounts. */
export function StreamsPage() {
  const { t } = useTranslation();
  const key = useClusterKey();
  const cluster = useCluster();
  const { BulkActions, CreateStream, MessageSearch, RestoreStream } = useFlows();
  const streams = useStreamList();
  // Rows that were loaded with the document are drawn with it. Otherwise they follow in short tasks.
  const [isPreloaded] = useState(streams.first !== null);
  const first = useMemo(
    () => (isPreloaded && streams.first !== null ? streams.first.slice(0, maxRowsAtOnce) : streams.first),
    [isPreloaded, streams.first],
  );
  const trends = useRowTrends(streams.loaded ? 'stream' : null);
  const [{ filter, sort, account, health }, set] = usePageSearch(search);
  const accountShown = account === '' ? null : accountId(account);
  const inAccount = useMemo(
    () => streams.rows.filter((stream) => account === '' || stream.account === account),
    [streams.rows, account],
  );
  const route = useSubjectRoute(filter, inAccount, accountShown);
  const rows = useMemo(() => {
    const found = route === null ? inAccount : streamsFor(route, inAccount);
    return found.filter((stream) => health === '' || conditionOf(stream) === health || stream.health === health);
  }, [inAccount, route, health]);
  const [keys, setKeys] = useState<ReadonlySet<string>>(new Set());
  const selected = useMemo(
    () => (keys.size === 0 ? [] : streams.rows.filter((stream) => keys.has(stream.key))),
    [streams.rows, keys],
  );
  // A deleted stream must not come back selected when another takes its name.
  if (streams.loaded && selected.length < keys.size) setKeys(new Set(selected.map((stream) => stream.key)));
  const unseen = cluster?.summary.unseenAccounts ?? [];
  const { isReading } = streams;
  const filtered = filter !== '' || account !== '' || health !== '';
  // The first screenful is only the start of the unfiltered list in its default order.
  const shown = streams.loaded ? rows : filtered || sort !== '' ? null : first;
  return (
    <Page
      fill
      title={t('streams:title')}
      lead={
        <>
          <span>{streams.loaded ? t('streams:count', { count: streams.rows.length }) : t('model:loading')}</span>
          {streams.loaded && isReading && <MoreLoading />} <PartialChip cluster={cluster} of={['placement']} />{' '}
          <PeriodChip cluster={cluster} of="streams" />
        </>
      }
      actions={
        <>
          <FilterField label={t('streams:filter')} value={filter} onValue={(text) => set({ filter: text })} />
          <AccountFilter cluster={cluster} value={account} onValue={(value) => set({ account: value })} />
          <Select
            label={t('streams:state')}
            labelHidden
            value={health}
            options={[
              { value: '' as const, label: t('streams:anyHealth') },
              ...conditions.toReversed().map((value) => ({ value, label: t(`model:health.${value}`) })),
            ]}
            onValue={(value) => set({ health: value })}
          />
          {MessageSearch !== undefined && (
            <ButtonLink href={paths.search(key, { account })}>{t('shell:nav.search')}</ButtonLink>
          )}
          {RestoreStream !== undefined && (
            <ButtonLink href={paths.restore(key, { account })}>{t('streams:restore')}</ButtonLink>
          )}
          {CreateStream !== undefined && (
            <ButtonLink look="primary" href={paths.createStream(key, { account })}>
              {t('streams:create')}
            </ButtonLink>
          )}
        </>
      }
    >
      {unseen.length > 0 && (
        <Notice
          tone="unknown"
          title={t(cluster?.summary.listing ? 'overview:sentence.unsure' : 'streams:unseen', {
            accounts: formatList(unseen.map(literal)),
          })}
        />
      )}
      {streams.loaded && route?.isReading === false && (
        <RoutePanel
          route={route}
          streams={inAccount}
          account={accountShown}
          isPartial={isReading || unseen.length > 0}
        />
      )}
      <div className="flex min-h-40 flex-1 flex-col bleed">
        {shown === null ? (
          <TableSkeleton label={t('model:loading')} lines={12} />
        ) : (
          <StreamTable
            fill
            streams={shown}
            trends={trends}
            hrefOf={(stream) => paths.stream(key, stream)}
            sort={sortOf(sort)}
            onSort={(next) => set({ sort: sortText(next) })}
            filter={route === null ? filter : ''}
            choice={BulkActions && { keys, onChange: setKeys, isLoading: !streams.loaded }}
            isPartial={!streams.loaded || isReading || unseen.length > 0}
            empty={
              isReading ? (
                <EmptyState title={t('model:reading.none')} />
              ) : filtered ? (
                <EmptyState
                  title={t('streams:noneFiltered')}
                  action={
                    <Button onClick={() => set({ filter: '', account: '', health: '' })}>{t('streams:clear')}</Button>
                  }
                />
              ) : (
                <EmptyState title={t('streams:none')}>
                  {t(cluster?.tenant === undefined ? 'streams:noneBody' : 'streams:noneInAccount')}
                </EmptyState>
              )
            }
          />
        )}
        {BulkActions !== undefined && <BulkActions streams={selected} onClear={() => setKeys(new Set())} />}
      </div>
    </Page>
  );
}

/** Those that store the subject, and those that contain it as text: it may be half typed, or be a server's name. */
function streamsFor({ subject, stores }: SubjectRoute, streams: readonly StreamModel[]): readonly StreamModel[] {
  return [...new Set([...stores.map(({ stream }) => stream), ...filterRows(streams, streamFilterText, subject)])];
}
