import { useCallback, useMemo } from 'react';
import * as v from 'valibot';
import type { Signature } from '#domain/actions/expected/expected-list.ts';
import { expectedStates, type ExpectedAsset, type ExpectedState } from '#domain/actions/expected/rows.ts';
import { useExpectedAssets } from '#state/cluster/use-expected.ts';
import { useRow } from '#state/engine/use-topic.ts';
import { useFlows } from '#state/flows.tsx';
import { useMissingRole } from '#state/sign-in/use-person.ts';
import { searchChoice, searchText, useClusterKey, usePageSearch } from '#state/use-page-search.ts';
import { formatCount } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { formatMoment, joinSentences, withLabel } from '#text/locale.ts';
import { paths } from '#text/paths.ts';
import { Button } from '#ui/button.tsx';
import { sortOf, sortText, type RowTone } from '#ui/data-table/column.ts';
import { DataTable } from '#ui/data-table/data-table.tsx';
import { TableSkeleton } from '#ui/data-table/table-skeleton.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { FilterField } from '#ui/filter-field.tsx';
import { Notice } from '#ui/notice.tsx';
import { Page } from '#ui/page.tsx';
import { Segmented } from '#ui/segmented.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { AssetDialog } from './asset-dialog.tsx';
import { compareAssets, expectedColumns } from './expected-columns.tsx';

const search = v.object({
  filter: searchText(''),
  sort: searchText(''),
  state: searchChoice(['', ...expectedStates]),
  asset: searchText(''),
});

const filterText = ({ key, accountName }: ExpectedAsset) => `${key} ${accountName}`;
const rowData = ({ state }: ExpectedAsset) => ({ 'data-testid': 'expected-row', 'data-state': state });
const rowTone = ({ state }: ExpectedAsset): RowTone =>
  state === 'missing' ? 'crit' : state === 'changed' ? 'warn' : 'normal';

/** Compares the streams, buckets and durable consumers that should exist with those that do. */
export function ExpectedPage() {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const status = useRow('expectedStatus');
  const { rows: all, loaded, isStale } = useExpectedAssets();
  const { SaveExpected } = useFlows();
  const role = useMissingRole('editExpected');
  const readOnly = role === null ? t('expected:readOnly') : t(`shell:needsRole.${role}`);
  const [{ filter, sort, state, asset }, set] = usePageSearch(search);
  const hrefOf = useCallback(
    ({ key }: ExpectedAsset) => paths.expected(cluster, { filter, sort, state, asset: key }),
    [cluster, filter, sort, state],
  );
  const createHref = SaveExpected === undefined ? null : hrefOf;
  const columns = useMemo(() => expectedColumns(t, { isStale, createHref }), [t, isStale, createHref]);
  const rows = useMemo(() => (state === '' ? all : all.filter((row) => row.state === state)), [all, state]);
  const counts = useMemo(() => countStates(all), [all]);
  const opened = asset === '' ? undefined : all.find(({ key }) => key === asset);

  if (status !== null && status.kind !== 'saved')
    return (
      <Page title={t('expected:title')} lead={t('expected:lead')}>
        <div data-testid="expected-none" className="bleed">
          <EmptyState
            title={t(`expected:${status.kind}.title`)}
            action={SaveExpected === undefined ? readOnly : <SaveExpected replaces={null} />}
          >
            <p className="max-w-prose">{t(`expected:${status.kind}.body`)}</p>
          </EmptyState>
        </div>
      </Page>
    );

  const isLoaded = status !== null && loaded;
  const replaces = { gone: counts.missing + counts.retired, changed: counts.changed, added: counts.new };
  return (
    <Page
      fill
      title={t('expected:title')}
      lead={
        <span data-testid="expected-saved">
          {status === null ? t('model:loading') : signatureText(t, status.saved, status.edited)}
        </span>
      }
      actions={
        <>
          <FilterField label={t('expected:filter')} value={filter} onValue={(text) => set({ filter: text })} />
          {isLoaded && SaveExpected !== undefined && <SaveExpected replaces={replaces} />}
        </>
      }
    >
      {isStale && <Notice tone="unknown" title={t('expected:stale')} />}
      {isLoaded && (
        <Segmented
          label={t('streams:state')}
          current={state}
          options={[
            { id: '' as const, label: withLabel(t('expected:all'), formatCount(all.length)) },
            ...expectedStates
              .filter((id) => counts[id] > 0 || id === state)
              .map((id) => ({ id, label: withLabel(t(`expected:state.${id}`), formatCount(counts[id])) })),
          ]}
          onChoose={(id) => set({ state: id })}
        />
      )}
      <div className="flex min-h-0 flex-1 flex-col bleed">
        {isLoaded ? (
          <DataTable
            fill
            name="expected-assets"
            label={t('expected:title')}
            rows={rows}
            columns={columns}
            rowKey={(row) => row.key}
            rowHref={hrefOf}
            rowTone={(row) => (isStale ? 'silent' : rowTone(row))}
            rowData={rowData}
            order={compareAssets}
            sort={sortOf(sort)}
            onSort={(next) => set({ sort: sortText(next) })}
            filter={filter}
            filterText={filterText}
            isStale={isStale}
            empty={
              all.length === 0 ? (
                <EmptyState title={t('expected:empty')} />
              ) : (
                <EmptyState
                  title={t('expected:noneFiltered')}
                  action={<Button onClick={() => set({ filter: '', state: '' })}>{t('streams:clear')}</Button>}
                />
              )
            }
          />
        ) : (
          <TableSkeleton label={t('model:loading')} lines={12} />
        )}
      </div>
      {opened !== undefined && <AssetDialog asset={opened} isStale={isStale} onClose={() => set({ asset: '' })} />}
    </Page>
  );
}

function countStates(rows: readonly ExpectedAsset[]): Readonly<Record<ExpectedState, number>> {
  const counts = { missing: 0, changed: 0, retired: 0, unknown: 0, new: 0, matching: 0 };
  for (const { state } of rows) counts[state] += 1;
  return counts;
}

function signatureText(t: Translate, saved: Signature, edited: Signature | null): string {
  const text = (what: 'saved' | 'edited', { at, by }: Signature) =>
    by === null
      ? t(`expected:${what}.anonymously`, { time: formatMoment(at) })
      : t(`expected:${what}.by`, { time: formatMoment(at), user: literal(by) });
  return joinSentences([text('saved', saved), ...(edited ? [text('edited', edited)] : [])]);
}
