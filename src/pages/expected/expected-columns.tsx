import { expectedStates, type ExpectedAsset } from '#domain/actions/expected/rows.ts';
import { streamPlace } from '#domain/base/ids.ts';
import { compareNames } from '#lib/compare-names.ts';
import { ButtonLink } from '#ui/button.tsx';
import type { Column } from '#ui/data-table/column.ts';
import type { Translate } from '#ui/translate.ts';
import { nameCell } from '#widgets/name-cell.tsx';
import { Status } from '#widgets/status.tsx';
import { detailText, kindOf, nameOf, stateMarks } from './expected-text.ts';

const byState = (a: ExpectedAsset, b: ExpectedAsset) =>
  expectedStates.indexOf(a.state) - expectedStates.indexOf(b.state);

/** Most urgent first, and each stream before its consumers. */
export const compareAssets = (a: ExpectedAsset, b: ExpectedAsset) => byState(a, b) || (a.key < b.key ? -1 : 1);

interface ColumnOptions {
  readonly isStale: boolean;
  /** Where an asset can be created again; `null` for a read-only user. */
  readonly createHref: ((row: ExpectedAsset) => string) | null;
}

export function expectedColumns(
  t: Translate,
  { isStale, createHref }: ColumnOptions,
): readonly Column<ExpectedAsset>[] {
  const columns: Column<ExpectedAsset>[] = [
    {
      id: 'name',
      header: t('expected:column.name'),
      width: 'minmax(9rem, 2fr)',
      priority: 1,
      value: { stream: ({ stream }) => streamPlace(stream).name, consumer: ({ consumer }) => consumer },
      compare: (a, b) => compareNames(nameOf(a), nameOf(b)),
      ...nameCell('other', nameOf, 'type-strong'),
    },
    {
      id: 'state',
      header: t('streams:state'),
      width: '10.5rem',
      priority: 1,
      value: ({ state }) => state,
      compare: byState,
      cell: ({ state }) => (
        <Status mark={isStale ? 'unknown' : stateMarks[state]} word={t(`expected:state.${state}`)} />
      ),
    },
    {
      id: 'kind',
      header: t('expected:column.kind'),
      width: '7rem',
      priority: 2,
      value: kindOf,
      compare: (a, b) => compareNames(kindOf(a), kindOf(b)),
      cell: (row) => t(`expected:kind.${kindOf(row)}`),
    },
    {
      id: 'account',
      header: t('expected:column.account'),
      width: 'minmax(6rem, 1fr)',
      priority: 2,
      value: ({ accountName }) => accountName,
      compare: (a, b) => compareNames(a.accountName, b.accountName),
      ...nameCell('account', ({ accountName }) => accountName),
    },
    {
      id: 'details',
      header: t('expected:column.details'),
      width: 'minmax(12rem, 4fr)',
      priority: 3,
      value: {
        gone_at: ({ gone }) => gone && new Date(gone.at).toISOString(),
        deleted_by_client: ({ gone }) => gone?.client?.name ?? null,
        deleted_by_user: ({ gone }) => gone?.client?.user ?? null,
        differing_fields: ({ changes }) => changes.map(({ field }) => field).join(' '),
      },
      cell: (row) => <span className="truncate text-text-2">{detailText(t, row)}</span>,
    },
  ];
  if (createHref === null) return columns;
  const action: Column<ExpectedAsset> = {
    id: 'action',
    header: t('expected:column.action'),
    width: '8rem',
    priority: 3,
    align: 'end',
    value: null,
    cell: (row) =>
      row.saved !== null &&
      (row.saved.kind === 'stream' || row.saved.start.kind !== 'streamMissing') && (
        <ButtonLink size="small" href={createHref(row)}>
          {t('expected:again.start')}
        </ButtonLink>
      ),
  };
  return [...columns, action];
}
