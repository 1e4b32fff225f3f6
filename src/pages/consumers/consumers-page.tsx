import { useCallback, useMemo } from 'react';
import * as v from 'valibot';
import { streamPlace } from '#domain/base/ids.ts';
import { consumerStates, type ConsumerRow, type ConsumerState } from '#domain/cluster/trends/consumer-row.ts';
import { eachInSteps } from '#lib/steps.ts';
import { useOnScreen } from '#state/cluster/use-on-screen.ts';
import { useCluster } from '#state/cluster/use-rows.ts';
import { useConsumerList } from '#state/cluster/use-trends.ts';
import { searchChoice, searchText, useClusterKey, usePageSearch } from '#state/use-page-search.ts';
import { paths } from '#text/paths.ts';
import { Button } from '#ui/button.tsx';
import { Chip } from '#ui/chip.tsx';
import { sortOf, sortText } from '#ui/data-table/column.ts';
import { DataTable } from '#ui/data-table/data-table.tsx';
import { TableSkeleton } from '#ui/data-table/table-skeleton.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { Select } from '#ui/field.tsx';
import { FilterField } from '#ui/filter-field.tsx';
import { Page } from '#ui/page.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useSteps } from '#ui/use-steps.ts';
import { AccountFilter } from '#widgets/account-filter.tsx';
import { MoreLoading } from '#widgets/more-loading.tsx';
import { PartialChip } from '#widgets/partial-chip.tsx';
import { OmittedConsumers, PeriodChip } from '#widgets/poll-coverage.tsx';
import { OnScreenContext } from '#widgets/trends/behind.tsx';
import { compareConsumers, consumerColumns, consumerRowData, consumerTone } from '#widgets/trends/consumer-columns.tsx';

const search = v.object({
  filter: searchText(''),
  sort: searchText('-behind'),
  account: searchText(''),
  state: searchChoice(['', ...consumerStates]),
});

const filterText = ({ name, streamName, accountName }: ConsumerRow) => `${name} ${streamName} ${accountName}`;

/** Lists the consumers of all accounts, furthest behind first. */
export function ConsumersPage() {
  const { t } = useTranslation();
  const key = useClusterKey();
  const cluster = useCluster();
  const consumers = useConsumerList();
  const onScreen = useOnScreen();
  const [{ filter, sort, account, state }, set] = usePageSearch(search);
  const columns = useMemo(() => consumerColumns(t), [t]);
  const rows = useMemo(
    () =>
      account === '' && state === ''
        ? consumers.rows
        : consumers.rows.filter(
            (row) => (account === '' || row.account === account) && (state === '' || row.state === state),
          ),
    [consumers.rows, account, state],
  );
  const reading = cluster?.link === 'live' ? cluster.summary.readingConsumers : null;
  const omitted = cluster?.summary.omittedConsumers ?? 0;
  // The count arrives before the rows. Those on a server that is down may never follow.
  const areRowsDue =
    cluster?.link === 'live' &&
    cluster.summary.unresponsive.length === 0 &&
    consumers.rows.length < cluster.summary.consumers - omitted;
  const isReading = reading !== null || cluster?.summary.reading !== null || areRowsDue;
  return (
    <Page
      fill
      title={t('trends:consumers.title')}
      lead={
        <span className="inline-flex flex-wrap items-center gap-x-2">
          {consumers.rows.length > 0 || (consumers.loaded && !isReading && omitted === 0) ? (
            <Counts rows={consumers.rows} />
          ) : (
            omitted === 0 && t('model:loading')
          )}
          {reading === null && isReading && consumers.rows.length > 0 && <MoreLoading />}
          {reading !== null && (
            <Chip tone="unknown" className="normal-case">
              {t('model:reading.consumers', { read: reading.read, of: reading.of })}
            </Chip>
          )}
          <PartialChip cluster={cluster} of={['placement']} />
          <PeriodChip cluster={cluster} of="consumers" />
        </span>
      }
      actions={
        <>
          <FilterField label={t('trends:consumers.filter')} value={filter} onValue={(text) => set({ filter: text })} />
          <AccountFilter cluster={cluster} value={account} onValue={(value) => set({ account: value })} />
          <Select
            label={t('streams:state')}
            labelHidden
            value={state}
            options={[
              { value: '' as const, label: t('trends:consumers.anyState') },
              ...consumerStates.toReversed().map((value) => ({ value, label: t(`trends:consumers.state.${value}`) })),
            ]}
            onValue={(value) => set({ state: value })}
          />
        </>
      }
    >
      <OmittedConsumers cluster={cluster} />
      <div className="flex min-h-0 flex-1 flex-col bleed">
        {consumers.loaded ? (
          <OnScreenContext value={onScreen}>
            <DataTable
              fill
              name="consumers"
              label={t('trends:consumers.title')}
              rows={rows}
              columns={columns}
              rowKey={(row) => row.key}
              rowHref={(row) => paths.consumer(key, streamPlace(row.stream), row.name)}
              rowTone={consumerTone}
              rowData={consumerRowData}
              order={compareConsumers}
              sort={sortOf(sort)}
              onSort={(next) => set({ sort: sortText(next) })}
              filter={filter}
              filterText={filterText}
              isPartial={isReading || omitted > 0}
              empty={
                isReading ? (
                  <EmptyState title={t('model:loading')} />
                ) : consumers.rows.length > 0 ? (
                  <EmptyState
                    title={t('trends:consumers.noneFiltered')}
                    action={
                      <Button onClick={() => set({ filter: '', account: '', state: '' })}>{t('streams:clear')}</Button>
                    }
                  />
                ) : (
                  omitted === 0 && (
                    <EmptyState title={t('trends:consumers.none')}>{t('trends:consumers.noneBody')}</EmptyState>
                  )
                )
              }
            />
          </OnScreenContext>
        ) : (
          <TableSkeleton label={t('model:loading')} lines={12} />
        )}
      </div>
    </Page>
  );
}

const inks: Readonly<Partial<Record<ConsumerState, string>>> = {
  unavailable: 'text-crit-ink',
  stalled: 'text-warn-ink',
  unbound: 'text-warn-ink',
  underReplicated: 'text-warn-ink',
};

const maxCountedAtOnce = 10_000;

/** `41 consumers · 1 stalled`. Each state links to its consumers. */
function Counts({ rows }: { readonly rows: readonly ConsumerRow[] }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const count = useCallback(
    function* () {
      const byState = new Map<ConsumerState, number>();
      yield* eachInSteps(rows, ({ state }) => byState.set(state, (byState.get(state) ?? 0) + 1));
      return { total: rows.length, byState };
    },
    [rows],
  );
  const counted = useSteps(count, rows.length > maxCountedAtOnce);
  if (counted === null) return t('model:loading');
  const { total, byState: counts } = counted;
  return (
    <span data-testid="consumer-count" data-count={total}>
      {t('trends:consumers.count', { count: total })}
      {consumerStates
        .filter((state) => state !== 'healthy')
        .filter((state) => counts.has(state))
        .map((state) => (
          <span key={state}>
            {' · '}
            <a href={paths.consumers(cluster, { state })} className={`underline ${inks[state] ?? ''}`}>
              {t(`trends:consumers.inState.${state}`, { consumers: counts.get(state) ?? 0 })}
            </a>
          </span>
        ))}
    </span>
  );
}
