import { useMemo, useState } from 'react';
import * as v from 'valibot';
import { isKeyFilter, type KeyRow } from '#domain/buckets/buckets.ts';
import { bucketOf } from '#domain/base/bucket-names.ts';
import { compare } from '#domain/base/count.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { unescaped } from '#lib/typed-text.ts';
import { useOwnConnection } from '#state/account/use-access.ts';
import { useKeys } from '#state/buckets/use-keys.ts';
import { failureOf } from '#state/actions/follow-job.ts';
import { useMay } from '#state/sign-in/use-person.ts';
import { useKeptState } from '#state/stored/kept-input.ts';
import { searchChoice, searchText, useClusterKey, usePageSearch } from '#state/use-page-search.ts';
import { formatBytes, formatCount } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { formatExact, formatMoment } from '#text/locale.ts';
import { paths } from '#text/paths.ts';
import { Button, ButtonLink } from '#ui/button.tsx';
import { sortOf, sortText, type Column } from '#ui/data-table/column.ts';
import { DataTable } from '#ui/data-table/data-table.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { TextField } from '#ui/field.tsx';
import { FilterField } from '#ui/filter-field.tsx';
import { Page } from '#ui/page.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { exportedTime } from '#widgets/exported.ts';
import { Name } from '#widgets/name.tsx';
import { nameInWidth } from '#widgets/text-width.ts';
import { StreamGone, useIncarnation } from '#flows/stream-gone.tsx';
import { ConnectionNotice } from '#flows/account/connection-notice.tsx';
import { describeQueryFailure } from '#flows/account/failure-text.ts';
import { KeyPanel } from './key-panel.tsx';
import { KeyWriteDialog } from './key-write-dialog.tsx';
import { useMirrorRefusal } from './use-mirror-refusal.ts';

/** `key`: the selected key. `watch`: the pattern of watched keys. */
const search = v.object({
  key: searchText(''),
  filter: searchText(''),
  watch: searchText('>'),
  sort: searchText('key'),
  deleted: searchChoice(['no', 'yes']),
});

/** Shows a key-value bucket: its live list of keys and the selected key's value. */
export function KeysScreen({ stream }: { readonly stream: StreamKey }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const place = streamPlace(stream);
  const { own, name: accountName } = useOwnConnection(place.account);
  const [at, set] = usePageSearch(search);
  const [pattern, setPattern] = useState(literal(at.watch));
  const watch = unescaped(pattern);
  const [isNew, setNew] = useKeptState(`new key\n${stream}`, v.boolean(), () => false);
  const mayWrite = useMay('query:keyWrite');
  const asMirror = useMirrorRefusal(stream);
  const keys = useKeys(stream, at.watch, own === 'live', useIncarnation(stream));
  const columns = useMemo(() => keyColumns(t), [t]);
  const shown = useMemo(
    () => (at.deleted === 'yes' ? keys.rows : keys.rows.filter(({ operation }) => operation === 'put')),
    [keys.rows, at.deleted],
  );
  const chosen = keys.rows.find(({ key }) => key === at.key);
  const bucket = bucketOf(place.name)?.name ?? place.name;
  const href = (key: string) => paths.bucket(cluster, 'keyValue', place, { ...at, key });
  const { view } = keys;
  const failure = failureOf(view);
  const isKnown = keys.complete || keys.rows.length > 0;
  const isOver = view.state === 'ended' || view.state === 'lost';
  return (
    <Page
      title={t('buckets:keys.title', { bucket: literal(bucket) })}
      lead={asMirror ?? t('buckets:keys.lead', { stream: literal(place.name) })}
      actions={
        <>
          {mayWrite && (
            <Button
              look="primary"
              refused={own === 'live' ? asMirror : t('client:connection.refused')}
              onClick={() => setNew(true)}
            >
              {t('buckets:keys.new')}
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
      <div className="grid items-start gap-4 @4xl:grid-cols-[minmax(0,1fr)_minmax(0,1.1fr)]">
        <Panel
          title={t('buckets:keys.list')}
          meta={
            <span data-testid="keys-state" data-complete={String(keys.complete)} data-count={shown.length}>
              {formatCount(isKnown ? shown.length : null)}
            </span>
          }
          right={
            <span className="type-small text-text-3">
              {(own === 'live' || isKnown) && t(`buckets:keys.${watchStateKey(own === 'live', isOver, keys.complete)}`)}
            </span>
          }
          padding="none"
        >
          <div className="flex flex-wrap items-end gap-3 border-b border-line p-3">
            <form
              noValidate
              className="w-44"
              onSubmit={(event) => {
                event.preventDefault();
                if (isKeyFilter(watch)) set({ watch });
              }}
            >
              <TextField
                label={t('buckets:keys.pattern')}
                mono
                value={pattern}
                title={t('buckets:keys.patternHint')}
                error={isKeyFilter(watch) ? undefined : t('buckets:keys.patternInvalid')}
                onChange={(event) => setPattern(event.target.value)}
                onBlur={() => {
                  if (isKeyFilter(watch)) set({ watch });
                }}
              />
            </form>
            <FilterField label={t('buckets:keys.filter')} value={at.filter} onValue={(filter) => set({ filter })} />
            <label className="flex items-center gap-2 text-text-2">
              <input
                type="checkbox"
                checked={at.deleted === 'yes'}
                onChange={(event) => set({ deleted: event.target.checked ? 'yes' : 'no' })}
              />
              {t('buckets:keys.showDeleted')}
            </label>
            {isOver && (
              <Button size="small" onClick={keys.again}>
                {t('buckets:keys.again')}
              </Button>
            )}
          </div>
          {failure !== null && (
            <p role="alert" className="px-3 py-2 text-warn-ink">
              {describeQueryFailure(t, failure)}
            </p>
          )}
          {keys.cut && <p className="px-3 py-2 text-warn-ink">{t('buckets:keys.cut', { max: keys.rows.length })}</p>}
          <DataTable
            name="keys"
            isPartial={!keys.complete || keys.cut}
            isStale={isOver || own !== 'live'}
            label={t('buckets:keys.list')}
            rows={shown}
            columns={columns}
            rowKey={({ key }) => key}
            rowHref={({ key }) => href(key)}
            rowTone={({ key }) => (key === at.key ? 'selected' : 'normal')}
            rowData={({ key, revision, operation }) => ({
              'data-testid': 'key-row',
              'data-key': key,
              'data-revision': String(revision),
              'data-operation': operation,
            })}
            sort={sortOf(at.sort)}
            onSort={(sort) => set({ sort: sortText(sort) })}
            filter={at.filter}
            filterText={({ key }) => key}
            empty={<EmptyState title={t(`buckets:keys.${emptyStateKey(isKnown, keys.rows.length)}`)} />}
          />
        </Panel>
        {at.key === '' ? (
          <Panel title={t('buckets:keys.value')} padding="none">
            <EmptyState title={t('buckets:keys.choose')} />
          </Panel>
        ) : (
          // A new revision refetches the value.
          <KeyPanel
            key={at.key}
            stream={stream}
            name={at.key}
            revision={chosen?.revision ?? null}
            isConnected={own === 'live'}
          />
        )}
      </div>
      {isNew && mayWrite && (
        <KeyWriteDialog stream={stream} name="" current={null} revision={0} onClose={() => setNew(false)} />
      )}
    </Page>
  );
}

function watchStateKey(isLive: boolean, isOver: boolean, isComplete: boolean) {
  if (isOver || !isLive) return 'ended';
  return isComplete ? 'watching' : 'loading';
}

/** Reports "no keys" only after the bucket has been read completely. */
function emptyStateKey(isKnown: boolean, known: number) {
  if (!isKnown) return 'unknown';
  return known === 0 ? 'none' : 'noneFiltered';
}

function keyColumns(t: Translate): readonly Column<KeyRow>[] {
  return [
    {
      id: 'key',
      header: t('buckets:keys.key'),
      width: 'minmax(8rem, 2fr)',
      compare: (a, b) => (a.key < b.key ? -1 : Number(a.key > b.key)),
      value: { key: ({ key }) => key, operation: ({ operation }) => operation },
      names: { subject: ({ key }) => key },
      cell: ({ key, operation }) => (
        <span className="flex min-w-0 items-center gap-2">
          <Name text={key} among="subject" className={operation === 'put' ? 'type-mono' : 'type-mono text-text-3'} />
          {operation !== 'put' && (
            <span className="type-small shrink-0 text-warn-ink">{t(`buckets:keys.operation.${operation}`)}</span>
          )}
        </span>
      ),
    },
    {
      id: 'revision',
      header: t('buckets:keys.revision'),
      width: '6rem',
      align: 'end',
      priority: 2,
      first: 'descending',
      compare: (a, b) => compare(a.revision, b.revision),
      value: ({ revision }) => revision,
      cell: ({ revision }) => formatCount(revision),
    },
    {
      id: 'size',
      header: t('buckets:keys.size'),
      width: '6rem',
      align: 'end',
      priority: 2,
      first: 'descending',
      compare: (a, b) => (a.size ?? -1) - (b.size ?? -1),
      value: { bytes: ({ size }) => size },
      cell: ({ size }) => formatBytes(size),
    },
    {
      id: 'changed',
      header: t('buckets:keys.changed'),
      width: '10rem',
      priority: 3,
      first: 'descending',
      compare: (a, b) => a.at - b.at,
      value: ({ at }) => exportedTime(at),
      cell: ({ at }) => (
        <span className="text-text-2" title={formatExact(at)}>
          {formatMoment(at)}
        </span>
      ),
    },
  ];
}
