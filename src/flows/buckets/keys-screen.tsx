import { useMemo } from 'react';
import * as v from 'valibot';
import { isKeyFilter } from '#domain/buckets/buckets.ts';
import { bucketOf } from '#domain/base/bucket-names.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { isLiteral } from '#domain/base/subjects.ts';
import { unescaped } from '#lib/typed-text.ts';
import { useOwnConnection } from '#state/account/use-access.ts';
import { useKeys } from '#state/buckets/use-keys.ts';
import { failureOf } from '#state/actions/follow-job.ts';
import { useStream } from '#state/cluster/use-streams.ts';
import { useMay } from '#state/sign-in/use-person.ts';
import { useKeptState } from '#state/stored/kept-input.ts';
import { searchChoice, searchText, useClusterKey, usePageSearch } from '#state/use-page-search.ts';
import { literal } from '#text/literal.ts';
import { paths } from '#text/paths.ts';
import { Button } from '#ui/button.tsx';
import { sortOf, sortText } from '#ui/data-table/column.ts';
import { DataTable } from '#ui/data-table/data-table.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { LinkTabs } from '#ui/link-tabs.tsx';
import { Mark } from '#ui/mark.tsx';
import { Page } from '#ui/page.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';
import { StreamGone, useIncarnation } from '#flows/stream-gone.tsx';
import { ConnectionNotice } from '#flows/account/connection-notice.tsx';
import { describeQueryFailure } from '#flows/account/failure-text.ts';
import { SearchBox } from '#flows/messages/search-box.tsx';
import { ListPane, SplitView } from '#flows/messages/split-view.tsx';
import { keyColumns } from './key-columns.tsx';
import { KeyPanel } from './key-panel.tsx';
import { KeyWriteDialog } from './key-write-dialog.tsx';
import { useBucketLimits, useHeldKeys, useRecount } from './use-held-keys.ts';
import { useWriteRefusal } from './use-write-refusal.ts';

/** `key`: the selected key. `watch`: the pattern of watched keys. */
const search = v.object({
  key: searchText(''),
  filter: searchText(''),
  watch: searchText('>'),
  sort: searchText('key'),
  deleted: searchChoice(['yes', 'no']),
});

const keyOf = ({ key }: { readonly key: string }) => key;

/** Shows a key-value bucket: its live list of keys with their values, and the selected key with its history. */
export function KeysScreen({ stream }: { readonly stream: StreamKey }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const place = streamPlace(stream);
  const { own, name: accountName } = useOwnConnection(place.account);
  const [at, set] = usePageSearch(search);
  const [isNew, setNew] = useKeptState(`new key\n${stream}`, v.boolean(), () => false);
  const mayWrite = useMay('query:keyWrite');
  const noWrites = useWriteRefusal(stream);
  const keys = useKeys(stream, at.watch, own === 'live', useIncarnation(stream));
  const limits = useBucketLimits(stream);
  const rows = useHeldKeys(keys.rows, limits);
  const isWhole = at.watch === '>' && keys.complete && !keys.cut && own === 'live';
  useRecount(useStream(stream)?.state, isWhole ? rows : null, keys.again);
  const { maxAge, hasKeyTtls, clockShift } = limits;
  const columns = useMemo(
    () => keyColumns(t, stream, { maxAge, hasKeyTtls, clockShift, firstSeq: 0 }),
    [t, stream, maxAge, hasKeyTtls, clockShift],
  );
  const existing = useMemo(() => rows.filter(({ operation }) => operation === 'put'), [rows]);
  const origin = useMemo(() => rows.find(({ storedAs }) => storedAs !== undefined)?.storedAs, [rows]);
  const deleted = rows.length - existing.length;
  const chosen = rows.find(({ key }) => key === at.key);
  const bucket = bucketOf(place.name)?.name ?? place.name;
  const href = (key: string) => paths.bucket(cluster, 'keyValue', place, { ...at, key });
  const { view } = keys;
  const failure = failureOf(view);
  const isKnown = keys.complete || keys.rows.length > 0;
  const isOver = view.state === 'ended' || view.state === 'lost';
  const watchState = isOver || own !== 'live' ? 'ended' : keys.complete ? 'watching' : 'loading';
  const typed = unescaped(at.filter.trim());
  // A key that a cut list leaves out can still be watched by its name.
  const isPattern = isKeyFilter(typed) && (!isLiteral(typed) || keys.cut);
  const emptiness = isPattern
    ? 'enterPattern'
    : !isKnown
      ? 'unknown'
      : rows.length === 0 && at.watch === '>'
        ? 'none'
        : 'noneFiltered';
  const pattern = {
    label: t('buckets:keys.pattern'),
    value: literal(at.watch),
    onEdit: () => set({ filter: literal(at.watch) }),
    onRemove: () => set({ watch: '>' }),
  };
  const tabs = [
    { id: 'keys', label: t('buckets:keys.list'), href: href(at.key) },
    { id: 'stream', label: t('streams:stream'), href: paths.stream(cluster, place) },
    ...(['replicas', 'configuration'] as const).map((id) => ({
      id,
      label: t(`streams:tabs.${id}`),
      href: paths.streamTab(cluster, place, id),
    })),
    { id: 'activity', label: t('activity:link'), href: paths.activityOf(cluster, { kind: 'stream', stream }) },
  ];
  const bar = (
    <>
      <div className="flex">
        <SearchBox
          role="searchbox"
          aria-label={t('buckets:keys.filter')}
          placeholder={t('buckets:keys.filterHint')}
          chips={at.watch === '>' ? [] : [pattern]}
          value={at.filter}
          onValue={(filter) => set({ filter })}
          onKeyDown={(event) => {
            if (event.key !== 'Enter' || !isPattern) return;
            event.preventDefault();
            set({ watch: typed, filter: '' });
          }}
        />
      </div>
      {failure !== null && (
        <p role="alert" className="text-warn-ink">
          {describeQueryFailure(t, failure)}
        </p>
      )}
      {keys.cut && <p className="text-warn-ink">{t('buckets:keys.cut', { max: keys.rows.length })}</p>}
    </>
  );
  const footer = (
    <div className="type-small flex min-h-7 flex-wrap items-center gap-x-3 text-text-3">
      <span
        data-testid="keys-state"
        data-complete={String(keys.complete)}
        data-count={existing.length}
        className="type-strong text-text"
      >
        {isKnown && t('buckets:keys.count', { count: existing.length })}
      </span>
      {deleted > 0 && (
        <Button size="small" look="quiet" onClick={() => set({ deleted: at.deleted === 'yes' ? 'no' : 'yes' })}>
          {t(at.deleted === 'yes' ? 'buckets:keys.hideDeleted' : 'buckets:keys.showDeleted', { count: deleted })}
        </Button>
      )}
      {(own === 'live' || isKnown) && (
        <span className="ml-auto flex items-center gap-1.5">
          {watchState !== 'loading' && <Mark tone={watchState === 'watching' ? 'ok' : 'warn'} size={10} />}
          {t(`buckets:keys.${watchState}`)}
        </span>
      )}
      {isOver && (
        <Button size="small" onClick={keys.again}>
          {t('buckets:keys.again')}
        </Button>
      )}
    </div>
  );
  return (
    <Page
      fill
      title={<Name text={bucket} />}
      tabs={<LinkTabs label={t('buckets:keys.tabs')} current="keys" tabs={tabs} />}
      lead={noWrites ?? (origin && t('buckets:keys.storedAs', { origin: literal(origin) }))}
      actions={
        mayWrite && (
          <Button refused={own === 'live' ? noWrites : t('client:connection.refused')} onClick={() => setNew(true)}>
            {t('buckets:keys.new')}
          </Button>
        )
      }
    >
      <StreamGone stream={stream} />
      <ConnectionNotice account={place.account} name={accountName} own={own} />
      <SplitView bar={bar}>
        <ListPane footer={footer}>
          <div className="flex min-h-0 flex-1 bleed flex-col">
            <DataTable
              name="keys"
              fill
              isPartial={!keys.complete || keys.cut}
              isStale={isOver || own !== 'live'}
              label={t('buckets:keys.list')}
              rows={at.deleted === 'yes' ? rows : existing}
              columns={columns}
              rowKey={keyOf}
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
              filterText={keyOf}
              empty={<EmptyState title={t(`buckets:keys.${emptiness}`)} />}
            />
          </div>
        </ListPane>
        {at.key !== '' && (
          <KeyPanel
            key={at.key}
            stream={stream}
            name={at.key}
            revision={chosen?.revision ?? null}
            isConnected={own === 'live'}
            onClose={() => set({ key: '' })}
          />
        )}
      </SplitView>
      {isNew && mayWrite && <KeyWriteDialog stream={stream} name="" current={null} onClose={() => setNew(false)} />}
    </Page>
  );
}
