import { useMemo } from 'react';
import * as v from 'valibot';
import { mayStart } from '#contract/job-rights.ts';
import type { ListedObject } from '#domain/buckets/buckets.ts';
import { bucketOf } from '#domain/base/bucket-names.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { useOwnConnection } from '#state/account/use-access.ts';
import { useAccountQuery, useAccountQueryWithLast } from '#state/account/use-account-query.ts';
import { useJob } from '#state/actions/use-job.ts';
import { useRights } from '#state/sign-in/use-person.ts';
import { useKeptState } from '#state/stored/kept-input.ts';
import { searchText, useClusterKey, usePageSearch } from '#state/use-page-search.ts';
import { formatBytes, formatCount } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { joinSentences } from '#text/locale.ts';
import { formatMoment } from '#text/locale.ts';
import { paths } from '#text/paths.ts';
import { Button, ButtonLink } from '#ui/button.tsx';
import { sortOf, sortText, type Column } from '#ui/data-table/column.ts';
import { DataTable } from '#ui/data-table/data-table.tsx';
import { TableSkeleton } from '#ui/data-table/table-skeleton.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { FilterField } from '#ui/filter-field.tsx';
import { Page } from '#ui/page.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { Age } from '#widgets/age.tsx';
import { exportedTime } from '#widgets/exported.ts';
import { Name } from '#widgets/name.tsx';
import { nameInWidth } from '#widgets/text-width.ts';
import { StreamGone } from '#flows/stream-gone.tsx';
import { ConnectionNotice } from '#flows/account/connection-notice.tsx';
import { describeQueryFailure } from '#flows/account/failure-text.ts';
import { ObjectPanel } from './object-panel.tsx';
import { OrphanedChunksNotice } from './orphaned-chunks.tsx';
import { Transfers } from './transfers.tsx';
import { UploadDialog } from './upload-dialog.tsx';
import { useWriteRefusal } from './use-write-refusal.ts';

/** `object`: the selected object. */
const search = v.object({ object: searchText(''), filter: searchText(''), sort: searchText('name') });

/** Shows an object store: its objects, uploads and downloads. */
export function ObjectsScreen({ stream }: { readonly stream: StreamKey }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const place = streamPlace(stream);
  const { own, name: accountName } = useOwnConnection(place.account);
  const [at, set] = usePageSearch(search);
  const [isUploading, setUploading] = useKeptState(`upload\n${stream}`, v.boolean(), () => false);
  const rights = useRights();
  const mayUpload = rights !== null && mayStart(rights, 'upload');
  const isLive = own === 'live';
  const { answer: list, told: lastResult } = useAccountQueryWithLast(
    'objectList',
    { stream },
    { enabled: isLive, every: 5000 },
  );
  const upload = useJob('upload', stream).view.state;
  const isBusy = upload === 'starting' || upload === 'running';
  const noWrites = useWriteRefusal(stream);
  const refused = isBusy ? t('buckets:objects.oneAtATime') : noWrites;
  const columns = useMemo(() => objectColumns(t), [t]);
  const found = lastResult?.value ?? null;
  const rows = found?.objects ?? [];
  const chosen = rows.find(({ entry }) => entry === at.object);
  const bucket = bucketOf(place.name)?.name ?? place.name;
  return (
    <Page
      title={t('buckets:objects.title', { bucket: literal(bucket) })}
      lead={noWrites ?? t('buckets:objects.lead', { stream: literal(place.name) })}
      actions={
        <>
          {mayUpload && (
            <Button
              look="primary"
              refused={isLive ? refused : t('client:connection.refused')}
              onClick={() => setUploading(true)}
            >
              {t('buckets:objects.upload')}
            </Button>
          )}
          <ButtonLink href={paths.stream(cluster, place)}>
            {t('client:back', { name: nameInWidth(place.name, 24) })}
          </ButtonLink>
        </>
      }
    >
      <StreamGone stream={stream} />
      <ConnectionNotice account={place.account} name={accountName} own={own} />
      <Transfers stream={stream} />
      {isLive && <OrphanedChunksNotice stream={stream} />}
      <div className="grid items-start gap-4 @4xl:grid-cols-[minmax(0,1.2fr)_minmax(0,1fr)]">
        <Panel
          title={t('buckets:objects.list')}
          meta={formatCount(found === null ? null : rows.length)}
          right={
            <>
              {lastResult !== null && (
                <span className="type-small text-text-3">
                  <Age at={lastResult.at} ago />
                </span>
              )}
              <FilterField
                label={t('buckets:objects.filter')}
                value={at.filter}
                onValue={(filter) => set({ filter })}
              />
            </>
          }
          padding="none"
        >
          {list?.ok === false && (
            <p role="alert" className="px-3 py-2 text-warn-ink">
              {describeQueryFailure(t, list.error)}
            </p>
          )}
          {found !== null && (found.unreadable > 0 || found.cut) && (
            <p className="px-3 py-2 text-warn-ink" data-testid="objects-unreadable" data-count={found.unreadable}>
              {joinSentences([
                found.unreadable > 0 ? t('buckets:objects.unreadable', { count: found.unreadable }) : '',
                found.cut ? t('buckets:objects.cut', { count: rows.length }) : '',
              ])}
            </p>
          )}
          {isLive && list === null ? (
            <TableSkeleton label={t('model:loading')} />
          ) : (
            <DataTable
              name="objects"
              isPartial={found === null || found.cut || found.unreadable > 0}
              isStale={!isLive || list?.ok !== true}
              label={t('buckets:objects.list')}
              rows={rows}
              columns={columns}
              rowKey={({ entry }) => entry}
              rowHref={({ entry }) => paths.bucket(cluster, 'objects', place, { ...at, object: entry })}
              rowTone={({ entry }) => (entry === at.object ? 'selected' : 'normal')}
              rowData={({ name, size }) => ({ 'data-testid': 'object-row', 'data-object': name, 'data-size': size })}
              sort={sortOf(at.sort)}
              onSort={(sort) => set({ sort: sortText(sort) })}
              filter={at.filter}
              filterText={({ name, description }) => `${name} ${description}`}
              empty={
                found?.objects.length === 0 ? (
                  <NoObjects stream={stream} bucket={bucket} />
                ) : (
                  <EmptyState title={t(`buckets:objects.${found === null ? 'unknown' : 'noneFiltered'}`)} />
                )
              }
            />
          )}
        </Panel>
        {chosen === undefined ? (
          <Panel title={t('buckets:objects.details')} padding="none">
            <EmptyState
              title={t(`buckets:objects.${at.object === '' || lastResult === null ? 'choose' : 'noneChosen'}`)}
            />
          </Panel>
        ) : (
          <ObjectPanel key={chosen.entry} stream={stream} object={chosen} canChange={isLive} />
        )}
      </div>
      {isUploading && mayUpload && <UploadDialog stream={stream} known={rows} onClose={() => setUploading(false)} />}
    </Page>
  );
}

/** A mirror, or a store that was restored under another name, may keep its objects under the subjects of its origin. */
function NoObjects({ stream, bucket }: { readonly stream: StreamKey; readonly bucket: string }) {
  const { t } = useTranslation();
  const first = useAccountQuery(
    'message',
    { stream, at: { kind: 'next', subject: '$O.*.M.>', seq: 1 } },
    { keep: false },
  );
  const origin = (first?.ok === true ? first.value?.subject.split('.')[1] : undefined) ?? bucket;
  return (
    <EmptyState
      title={origin === bucket ? t('buckets:objects.none') : t('buckets:objects.storedAs', { origin: literal(origin) })}
    />
  );
}

function objectColumns(t: Translate): readonly Column<ListedObject>[] {
  return [
    {
      id: 'name',
      header: t('buckets:objects.name'),
      width: 'minmax(9rem, 2fr)',
      compare: (a, b) => (a.name < b.name ? -1 : Number(a.name > b.name)),
      value: {
        name: ({ name }) => name,
        description: ({ description }) => description,
        link: ({ link }) => link && `${link.bucket}/${link.name}`,
      },
      names: { other: ({ name }) => name },
      cell: ({ name, link, misnamed }) => (
        <span className="flex min-w-0 items-center gap-2">
          <Name text={name} among="other" className="type-strong" />
          {link !== null && (
            <span className="type-small max-w-1/2 shrink-0 truncate text-text-3">
              {t('buckets:objects.link', { target: nameInWidth(`${link.bucket}/${link.name}`, 32) })}
            </span>
          )}
          {misnamed && <span className="type-small shrink-0 text-warn-ink">{t('buckets:objects.misnamed')}</span>}
        </span>
      ),
    },
    {
      id: 'size',
      header: t('buckets:objects.size'),
      width: '7rem',
      align: 'end',
      priority: 2,
      first: 'descending',
      compare: (a, b) => a.size - b.size,
      value: { bytes: ({ size }) => size, chunks: ({ chunks }) => chunks, digest: ({ digest }) => digest },
      cell: ({ size }) => formatBytes(size),
    },
    {
      id: 'modified',
      header: t('buckets:objects.modified'),
      width: '11rem',
      priority: 3,
      first: 'descending',
      compare: (a, b) => a.at - b.at,
      value: ({ at }) => exportedTime(at),
      cell: ({ at }) => <span className="text-text-2">{formatMoment(at)}</span>,
    },
  ];
}
