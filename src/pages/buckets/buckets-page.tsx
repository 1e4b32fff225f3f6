import { useMemo } from 'react';
import * as v from 'valibot';
import { bucketOf, type BucketKind } from '../../domain/base/bucket-names';
import type { StreamModel } from '../../domain/cluster/model/cluster-model';
import { compareStreams } from '../../domain/cluster/model/stream-order';
import { useLateMarks } from '../../state/cluster/use-late-marks';
import { useCluster } from '../../state/cluster/use-rows';
import { useStreams } from '../../state/cluster/use-streams';
import { useFlows } from '../../state/flows';
import { searchText, useClusterKey, usePageSearch } from '../../state/use-page-search';
import { literal } from '../../text/literal';
import { formatList } from '../../text/locale';
import { paths } from '../../text/paths';
import { Button, ButtonLink } from '../../ui/button';
import { sortOf, sortText } from '../../ui/data-table/column';
import { DataTable } from '../../ui/data-table/data-table';
import { TableSkeleton } from '../../ui/data-table/table-skeleton';
import { EmptyState } from '../../ui/empty-state';
import { FilterField } from '../../ui/filter-field';
import { Notice } from '../../ui/notice';
import { Page } from '../../ui/page';
import { useTranslation } from '../../ui/translate';
import { AccountFilter } from '../../widgets/account-filter';
import { streamAttributes } from '../../widgets/data-attributes';
import { MoreLoading } from '../../widgets/more-loading';
import { PartialChip } from '../../widgets/partial-chip';
import { streamTone } from '../../widgets/stream-columns';
import { bucketColumns, bucketName } from './bucket-columns';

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
      <div className="flex min-h-0 flex-1 flex-col rounded-panel border border-line bg-panel">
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
