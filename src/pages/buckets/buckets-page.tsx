import { useMemo } from 'react';
import * as v from 'valibot';
import { bucketOf, type BucketKind } from '#domain/base/bucket-names.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { compareStreams } from '#domain/cluster/model/stream-order.ts';
import { useLateMarks } from '#state/cluster/use-late-marks.ts';
import { useCluster } from '#state/cluster/use-rows.ts';
import { useStreams } from '#state/cluster/use-streams.ts';
import { useFlows } from '#state/flows.tsx';
import { searchText, useClusterKey, usePageSearch } from '#state/use-page-search.ts';
import { literal } from '#text/literal.ts';
import { formatList } from '#text/locale.ts';
import { paths } from '#text/paths.ts';
import { Button, ButtonLink } from '#ui/button.tsx';
import { sortOf, sortText } from '#ui/data-table/column.ts';
import { DataTable } from '#ui/data-table/data-table.tsx';
import { TableSkeleton } from '#ui/data-table/table-skeleton.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { FilterField } from '#ui/filter-field.tsx';
import { Notice } from '#ui/notice.tsx';
import { Page } from '#ui/page.tsx';
import { useTranslation } from '#ui/translate.ts';
import { AccountFilter } from '#widgets/account-filter.tsx';
import { streamAttributes } from '#widgets/data-attributes.ts';
import { MoreLoading } from '#widgets/more-loading.tsx';
import { PartialChip } from '#widgets/partial-chip.tsx';
import { streamTone } from '#widgets/stream-columns.tsx';
import { bucketColumns, bucketName } from './bucket-columns.tsx';

const search = v.object({ filter: searchText(''), sort: searchText(''), account: searchText('') });

const tableNames: Readonly<Record<BucketKind, string>> = { keyValue: 'kv-buckets', objects: 'object-stores' };

const filterText = (stream: StreamModel) =>
  `${stream.accountName} ${bucketName(stream)} ${stream.domain} ${stream.config?.description ?? ''}`;

/** Lists the KV buckets or the object stores of all accounts. */
export function BucketsPage({ kind }: { readonly kind: BucketKind }) {
  const { t } = useTranslation();
  const key = useClusterKey();
  const cluster = useCluster();
  const { CreateBucket, KeyValueBucket, ObjectStore } = useFlows();
  const canOpen = (kind === 'keyValue' ? KeyValueBucket : ObjectStore) !== undefined;
  const streams = useLateMarks(useStreams());
  const [{ filter, sort, account }, set] = usePageSearch(search);
  const columns = useMemo(() => bucketColumns(t, kind), [t, kind]);
  const buckets = useMemo(
    () => streams.rows.filter(({ name }) => bucketOf(name)?.kind === kind).sort(compareStreams),
    [streams.rows, kind],
  );
  const rows = useMemo(
    () => buckets.filter((bucket) => account === '' || bucket.account === account),
    [buckets, account],
  );
  const unseen = cluster?.summary.unseenAccounts ?? [];
  const { isReading } = useStreams();
  return (
    <Page
      fill
      title={t(`bucket-list:${kind}.title`)}
      lead={
        <>
          <span>
            {buckets.length > 0 || !isReading
              ? t(`bucket-list:${kind}.count`, { count: buckets.length })
              : t('model:loading')}
          </span>
          {buckets.length > 0 && isReading && <MoreLoading />} <PartialChip cluster={cluster} of={['placement']} />
        </>
      }
      actions={
        <>
          <FilterField label={t('bucket-list:filter')} value={filter} onValue={(text) => set({ filter: text })} />
          <AccountFilter cluster={cluster} value={account} onValue={(value) => set({ account: value })} />
          {CreateBucket !== undefined && (
            <ButtonLink look="primary" href={paths.createBucket(key, kind, { account })}>
              {t(`bucket-list:${kind}.create`)}
            </ButtonLink>
          )}
        </>
      }
    >
      {unseen.length > 0 && (
        <Notice tone="unknown" title={t('bucket-list:unseen', { accounts: formatList(unseen.map(literal)) })} />
      )}
      <div className="flex min-h-0 flex-1 flex-col bleed">
        {streams.loaded ? (
          <DataTable
            fill
            name={tableNames[kind]}
            label={t(`bucket-list:${kind}.title`)}
            rows={rows}
            columns={columns}
            rowKey={(bucket) => bucket.key}
            rowHref={(bucket) => (canOpen ? paths.bucket(key, kind, bucket) : paths.stream(key, bucket))}
            rowTone={streamTone}
            rowData={rowData}
            sort={sortOf(sort)}
            onSort={(next) => set({ sort: sortText(next) })}
            filter={filter}
            filterText={filterText}
            isPartial={isReading || unseen.length > 0}
            empty={
              isReading ? (
                <EmptyState title={t('model:reading.none')} />
              ) : buckets.length > 0 ? (
                <EmptyState
                  title={t('bucket-list:noneFiltered')}
                  action={<Button onClick={() => set({ filter: '', account: '' })}>{t('streams:clear')}</Button>}
                />
              ) : (
                <EmptyState title={t(`bucket-list:${kind}.none`)}>{t(`bucket-list:${kind}.noneBody`)}</EmptyState>
              )
            }
          />
        ) : (
          <TableSkeleton label={t('model:loading')} lines={6} />
        )}
      </div>
      {buckets.length > 0 && <p className="type-small -mt-2 text-text-3">{t(`bucket-list:${kind}.note`)}</p>}
    </Page>
  );
}

const rowData = (bucket: StreamModel) => ({ 'data-testid': 'bucket-row', ...streamAttributes(bucket) });
