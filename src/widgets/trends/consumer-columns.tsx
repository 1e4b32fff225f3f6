import { clsx } from 'clsx';
import { approximate, compare, type Count } from '#domain/base/count.ts';
import { consumerStates, type ConsumerRow, type Drain } from '#domain/cluster/trends/consumer-row.ts';
import { isStuck } from '#domain/cluster/trends/consumers-behind.ts';
import { compareNames } from '#lib/compare-names.ts';
import { formatCount, formatTallyParts, unknownText } from '#text/format.ts';
import { Bar } from '#ui/bar.tsx';
import type { Column, RowData, RowTone } from '#ui/data-table/column.ts';
import type { NameReaders } from '#ui/names/name-scope.tsx';
import type { Shade } from '#ui/time-chart/chart.ts';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { AccountPrefix } from '#widgets/account-prefix.tsx';
import { Age } from '#widgets/age.tsx';
import { exportedTime } from '#widgets/exported.ts';
import { Name } from '#widgets/name.tsx';
import { provenanceLabel } from '#widgets/provenance.ts';
import { Quantity } from '#widgets/quantity.tsx';
import { BehindCell, behindRank } from './behind.tsx';
import { ConsumerMark } from './consumer-mark.tsx';
import { formatEstimate } from './forecast-text.ts';
import { rateColumn, sparkColumn } from './trend-columns.tsx';

type ConsumerColumn = Column<ConsumerRow>;

export function consumerTone(row: ConsumerRow): RowTone {
  return isStuck(row) ? 'warn' : row.unprocessed === null ? 'silent' : 'normal';
}

export function consumerRowData(row: ConsumerRow): RowData {
  return {
    'data-testid': 'consumer-row',
    'data-consumer': row.name,
    'data-stream': row.streamName,
    'data-state': row.mark,
    'data-leader': row.leader ?? '',
    'data-pending': row.unprocessed === null ? '' : String(row.unprocessed),
    'data-drain': row.drain.kind,
    'data-as-of': row.asOf,
  };
}

/** By account, stream and name. */
export function compareConsumers(a: ConsumerRow, b: ConsumerRow): number {
  const byStream = a.stream === b.stream ? 0 : compareStreamsOf(a, b);
  return byStream || compareNames(a.name, b.name);
}

function compareStreamsOf(a: ConsumerRow, b: ConsumerRow): number {
  return compareNames(a.accountName, b.accountName) || compareNames(a.streamName, b.streamName);
}

const trendOf = ({ trend }: ConsumerRow) => trend;

function shadeOf(row: ConsumerRow): Shade {
  return isStuck(row) ? 'warn' : row.unprocessed === null ? 'muted' : 'quantity';
}

/** The columns of `nats consumer report`, with where each consumer is heading. */
export function consumerColumns(t: Translate): readonly ConsumerColumn[] {
  const count = (id: string, header: string, read: (row: ConsumerRow) => Count | null): ConsumerColumn => ({
    id,
    header,
    width: '6.75rem',
    align: 'end',
    priority: 3,
    first: 'descending',
    compare: (a, b) => compare(read(a) ?? -1, read(b) ?? -1),
    value: read,
    cell: (row) => <Reported row={row} count={read(row)} />,
  });
  return [
    nameColumn(t),
    streamColumn(t),
    behindColumn(t),
    { ...count('unprocessed', t('streams:consumer.pending'), (row) => row.unprocessed), priority: 2, width: '7.75rem' },
    {
      ...sparkColumn(t, trendOf, { shadeOf }),
      width: 'minmax(7rem, 1.4fr)',
      isOptional: true,
      compare: (a, b) => (a.trend.growth ?? 0) - (b.trend.growth ?? 0),
      value: { unprocessed_change_per_second: ({ trend }) => trend.growth },
    },
    drainColumn(t),
    { ...rateColumn(t('trends:column.deliveredRate'), trendOf), width: '7rem', priority: 4, isOptional: true },
    {
      ...count('outstanding_acks', t('streams:consumer.ackPending'), ({ outstanding }) => outstanding),
      width: 'minmax(10.5rem, 1.5fr)',
      align: 'start',
      value: { outstanding_acks: (row) => row.outstanding, max_ack_pending: (row) => row.maxOutstanding },
      cell: (row) => <Outstanding row={row} />,
    },
    lastDeliveryColumn(t),
    { ...count('redelivered', t('streams:consumer.redelivered'), (row) => row.redelivered), isOptional: true },
    {
      ...count('waiting_pulls', t('streams:consumer.waiting'), (row) => row.waiting),
      width: '7.75rem',
      isOptional: true,
    },
    { ...count('delivered', t('trends:consumers.delivered'), (row) => row.delivered), isHidden: true },
    { ...count('ack_floor', t('streams:consumer.ackFloor'), (row) => row.ackFloor), isHidden: true },
    {
      ...textColumn('mode', t('streams:consumer.kind'), ({ mode }) => mode),
      width: '7.5rem',
      value: { mode: ({ mode }) => mode, durable: ({ mode, isDurable }) => (mode === null ? null : isDurable) },
      cell: ({ mode, isDurable }) =>
        mode === null ? unknownText : t(`streams:consumer.${isDurable ? 'durable' : 'ephemeral'}.${mode}`),
    },
    textColumn('leader', t('trends:consumers.leader'), ({ leader }) => leader),
  ];
}

export const consumerNames: NameReaders<ConsumerRow> = { consumer: ({ name }) => name };

function nameColumn(t: Translate): ConsumerColumn {
  return {
    id: 'consumer',
    header: t('streams:consumer.name'),
    width: 'minmax(8rem, 2fr)',
    compare: (a, b) => compareNames(a.name, b.name),
    value: { consumer: (row) => row.name, state: (row) => row.state, as_of: (row) => exportedTime(row.asOf) },
    names: consumerNames,
    cell: (row) => (
      <span className="flex min-w-0 items-center gap-2">
        <ConsumerMark row={row} />
        <Name text={row.name} among="consumer" className="type-strong" />
      </span>
    ),
  };
}

function streamColumn(t: Translate): ConsumerColumn {
  return {
    id: 'stream',
    header: t('streams:stream'),
    width: 'minmax(9rem, 2.6fr)',
    priority: 2,
    compare: compareStreamsOf,
    value: { account: (row) => row.accountName, stream: (row) => row.streamName },
    names: { stream: (row) => row.streamName },
    cell: (row) => (
      <span className="flex">
        <AccountPrefix name={row.accountName} isShort />
        <Name text={row.streamName} among="stream" className="text-text" />
      </span>
    ),
  };
}

/** Where it is unknown or negligible, the backlog decides the order. */
function behindColumn(t: Translate): ConsumerColumn {
  const seconds = (ms: number | null = null) => (ms === null ? null : ms / 1000);
  return {
    id: 'behind',
    header: t('trends:lane.behind'),
    width: '6.75rem',
    align: 'end',
    priority: 2,
    first: 'descending',
    compare: (a, b) => behindRank(a) - behindRank(b) || compare(a.unprocessed ?? -1, b.unprocessed ?? -1),
    value: {
      behind_seconds: ({ behind }) => seconds(behind?.least),
      behind_seconds_at_most: ({ behind }) => seconds(behind?.most),
    },
    cell: (row) => <BehindCell row={row} />,
  };
}

function textColumn(id: string, header: string, read: (row: ConsumerRow) => string | null): ConsumerColumn {
  return {
    id,
    header,
    width: '6rem',
    isHidden: true,
    compare: (a, b) => compareNames(read(a) ?? '', read(b) ?? ''),
    value: read,
    cell: (row) => <Name text={read(row) ?? unknownText} among="server" className="text-text-2" />,
  };
}

/** Soonest first. */
const drainOrder: readonly Drain['kind'][] = [
  'unknown',
  'leftOver',
  'asleep',
  'empty',
  'keepingUp',
  'unacknowledged',
  'draining',
  'steady',
  'idle',
  'growing',
  'skipping',
];

const drainSeconds = ({ drain }: ConsumerRow) => (drain.kind === 'draining' ? Math.round(drain.in / 1000) : null);

function drainColumn(t: Translate): ConsumerColumn {
  const trouble = ({ state }: ConsumerRow) =>
    state === 'underReplicated' || state === 'unknown' ? 0 : consumerStates.length - 1 - consumerStates.indexOf(state);
  return {
    id: 'drain',
    header: t('trends:column.drain'),
    width: '7rem',
    align: 'end',
    first: 'descending',
    compare: (a, b) =>
      trouble(a) - trouble(b) ||
      drainOrder.indexOf(a.drain.kind) - drainOrder.indexOf(b.drain.kind) ||
      (drainSeconds(a) ?? 0) - (drainSeconds(b) ?? 0),
    value: { drain: ({ drain }) => drain.kind, drained_in_seconds: drainSeconds },
    cell: (row) => {
      const { state, drain } = row;
      if (trouble(row) > 0) {
        const ink = state === 'unavailable' ? 'text-crit-ink' : isStuck(row) ? 'text-warn-ink' : 'text-text-2';
        return <span className={clsx('type-strong', ink)}>{t(`trends:consumers.state.${state}`)}</span>;
      }
      if (drain.kind === 'draining') return formatEstimate(t, drain.in);
      if (drain.kind === 'unknown') return <span className="text-text-3">{unknownText}</span>;
      const word = t(`trends:drain.${drain.kind}`);
      return <span className={drain.kind === 'empty' || drain.kind === 'keepingUp' ? 'text-text-3' : ''}>{word}</span>;
    },
  };
}

function lastDeliveryColumn(t: Translate): ConsumerColumn {
  return {
    id: 'last_delivery',
    header: t('trends:consumers.lastDelivery'),
    width: '7.75rem',
    align: 'end',
    priority: 3,
    isOptional: true,
    compare: (a, b) => (a.lastDelivery ?? 0) - (b.lastDelivery ?? 0),
    value: ({ lastDelivery }) => exportedTime(lastDelivery),
    cell: (row) =>
      row.lastDelivery === null ? (
        <span className="text-text-3" title={t('trends:consumers.noDelivery')}>
          {unknownText}
        </span>
      ) : (
        <span className={isStuck(row) ? 'type-strong text-warn-ink' : 'text-text-2'}>
          <Age at={row.lastDelivery} ago />
        </span>
      ),
  };
}

/** Zeros recede. */
function Reported({ row, count }: { readonly row: ConsumerRow; readonly count: Count | null }) {
  const { t } = useTranslation();
  const provenance = provenanceLabel(t, { by: row.leader ?? '', at: row.leader === null ? null : row.asOf });
  return (
    <span className={count && row.leader !== null ? undefined : 'text-text-3'}>
      <Quantity reading={formatTallyParts(count)} provenance={provenance} />
    </span>
  );
}

function Outstanding({ row }: { readonly row: ConsumerRow }) {
  const { t } = useTranslation();
  const { outstanding, maxOutstanding, state } = row;
  const limit = maxOutstanding === null || maxOutstanding === 'unlimited' || !maxOutstanding ? null : maxOutstanding;
  const ofLimit = limit === null ? '' : t('trends:consumers.ofLimit', { limit: formatCount(limit) });
  return (
    <span className="flex items-center gap-3">
      <span aria-hidden className="hidden w-12 shrink-0 @2xl:block">
        {limit !== null && (
          <Bar
            label=""
            used={approximate(outstanding)}
            limit={approximate(limit)}
            tone={state === 'stalled' ? 'warn' : null}
          />
        )}
      </span>
      <span className="truncate text-text-3">
        <span className="text-text">
          <Reported row={row} count={outstanding} />
        </span>{' '}
        {ofLimit}
      </span>
    </span>
  );
}
