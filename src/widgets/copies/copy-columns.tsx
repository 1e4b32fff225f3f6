import { compare } from '#domain/base/count.ts';
import { copyMark, type CopyBalance, type CopyState } from '#domain/cluster/balance/copies/copy-balance.ts';
import { backlogOf, compareCopies } from '#domain/cluster/balance/copies/site-pairs.ts';
import { formatCount, formatLastSeen, formatRateParts, joinValueAndUnit } from '#text/format.ts';
import type { Column } from '#ui/data-table/column.ts';
import type { Translate } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';
import { Status } from '#widgets/status.tsx';
import { backlogText, copyStateText, skippedText, timeLeftText } from './copy-text.ts';

const exportedStates: Readonly<Record<CopyState, string>> = {
  even: 'in_sync',
  // The name that exports have always had for a link without a reported lag.
  unverified: 'in_sync',
  behind: 'behind',
  stalled: 'stalled',
  silent: 'not_seen',
  failing: 'failing',
  unknown: 'unknown',
};

const bounded = (count: number) => (count === Infinity ? null : count);
const figure = { width: '7rem', align: 'end', first: 'descending' } as const;

/** The state and the figures of a mirror or source. The table adds the columns that name it. */
export function copyColumns<Row extends CopyBalance>(t: Translate): readonly Column<Row>[] {
  return [
    {
      id: 'state',
      header: t('streams:state'),
      width: 'minmax(11rem, 2fr)',
      compare: compareCopies,
      value: ({ state }) => exportedStates[state],
      cell: (row) => <Status mark={copyMark[row.state]} word={copyStateText(t, row)} />,
    },
    {
      id: 'waiting',
      header: t('copies:waiting'),
      ...figure,
      priority: 2,
      compare: (a, b) => (backlogOf(a)?.count ?? -1) - (backlogOf(b)?.count ?? -1),
      value: {
        waiting_least: ({ waiting }) => waiting.least,
        waiting_most: ({ waiting }) => bounded(waiting.most),
        waiting_estimate: ({ forecast }) => forecast?.waiting ?? null,
      },
      cell: (row) => backlogText(t, backlogOf(row)),
    },
    {
      id: 'left',
      header: t('copies:timeLeft'),
      width: '9rem',
      align: 'end',
      priority: 2,
      value: {
        loss_in_ms: ({ forecast }) => (forecast?.loss ? Math.round(forecast.loss.left) : null),
        loss_by: ({ forecast }) => forecast?.loss?.setting ?? null,
      },
      cell: (row) => (
        <span
          title={row.forecast?.loss?.setting}
          className={row.forecast?.loss ? 'font-medium text-warn-ink' : undefined}
        >
          {timeLeftText(t, row)}
        </span>
      ),
    },
    {
      id: 'skipped',
      header: t('copies:skipped'),
      ...figure,
      priority: 2,
      compare: (a, b) => a.skipped.least - b.skipped.least,
      value: { skipped_least: ({ skipped }) => skipped.least, skipped_most: ({ skipped }) => bounded(skipped.most) },
      cell: ({ skipped }) => (
        <span className={skipped.least > 0 ? 'font-medium text-crit-ink' : undefined}>{skippedText(t, skipped)}</span>
      ),
    },
    {
      id: 'copied',
      header: t('copies:copied'),
      ...figure,
      priority: 3,
      isOptional: true,
      compare: (a, b) => a.copied.least - b.copied.least,
      value: { copied_least: ({ copied }) => copied.least, copied_most: ({ copied }) => bounded(copied.most) },
      cell: ({ copied: { least, most } }) =>
        least === 0 && most > 0
          ? t('copies:unknown')
          : backlogText(t, { count: least, kind: least === most ? 'counted' : 'atLeast' }),
    },
    {
      id: 'twice',
      header: t('copies:twice'),
      ...figure,
      priority: 4,
      isOptional: true,
      value: { twice_most: ({ twice }) => twice.most },
      cell: ({ twice }) => t(twice.most === 0 ? 'copies:noneFound' : 'copies:upTo', { amount: twice.most }),
    },
    {
      id: 'rate',
      header: t('copies:rate'),
      ...figure,
      priority: 4,
      isOptional: true,
      compare: (a, b) => (a.rate ?? -1) - (b.rate ?? -1),
      value: { upstream_messages_per_second: ({ rate }) => rate },
      cell: ({ rate }) => joinValueAndUnit(formatRateParts(rate)),
    },
    {
      id: 'lag',
      header: t('copies:lag'),
      ...figure,
      priority: 3,
      compare: (a, b) => compare(a.lag ?? -1, b.lag ?? -1),
      value: ({ lag, active, state }) => (active === null || state === 'unknown' ? null : lag),
      cell: ({ lag }) => formatCount(lag),
    },
    {
      id: 'heard',
      header: t('copies:lastSeen'),
      width: '6rem',
      align: 'end',
      priority: 3,
      value: { seen_ms_ago: ({ active }) => active },
      cell: ({ active }) => (active === null ? t('copies:never') : formatLastSeen(active)),
    },
    {
      id: 'error',
      header: t('copies:error'),
      width: 'minmax(6rem, 2fr)',
      priority: 3,
      value: ({ error }) => error,
      cell: ({ error }) => error !== null && <Name text={error} className="text-crit-ink" />,
    },
  ];
}
