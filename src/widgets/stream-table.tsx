import { useMemo, type ReactNode } from 'react';
import type { Count } from '#domain/base/count.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { compareStreams } from '#domain/cluster/model/stream-order.ts';
import type { RowTrend } from '#domain/cluster/trends/trend.ts';
import { isRecord } from '#lib/is-record.ts';
import { formatBytesParts, unknownText } from '#text/format.ts';
import type { Sort } from '#ui/data-table/column.ts';
import { DataTable } from '#ui/data-table/data-table.tsx';
import type { RowChoice } from '#ui/data-table/use-row-choice.ts';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { leaderOf, streamAttributes } from './data-attributes.ts';
import {
  commonColumns,
  consumersOf,
  countColumn,
  messageTimeColumn,
  nameColumn,
  ReportedValue,
  streamTone,
  textColumn,
  type StreamColumn,
} from './stream-columns.tsx';
import { growthColumn, rateColumn, sparkColumn } from './trends/trend-columns.tsx';

export interface StreamTableProps {
  readonly streams: readonly StreamModel[];
  /** By stream key. */
  readonly trends: ReadonlyMap<string, RowTrend>;
  readonly hrefOf: (stream: StreamModel) => string;
  readonly sort?: Sort | null;
  readonly onSort?: (sort: Sort) => void;
  readonly filter?: string;
  readonly fill?: boolean;
  /** Streams may be missing. */
  readonly isPartial?: boolean;
  readonly choice?: RowChoice | undefined;
  readonly empty: ReactNode;
}

/** Lists streams with their state and replica locations. */
export function StreamTable({
  streams,
  trends,
  hrefOf,
  sort = null,
  onSort,
  filter = '',
  fill = false,
  isPartial = false,
  choice,
  empty,
}: StreamTableProps) {
  const { t } = useTranslation();
  const columns = useMemo(() => streamColumns(t, trends), [t, trends]);
  return (
    <DataTable
      name="streams"
      label={t('streams:title')}
      rows={streams}
      order={compareStreams}
      columns={columns}
      rowKey={keyOf}
      rowHref={hrefOf}
      rowTone={streamTone}
      rowData={(stream) => ({ 'data-testid': 'stream-row', ...streamAttributes(stream) })}
      sort={sort}
      {...(onSort === undefined ? {} : { onSort })}
      filter={filter}
      filterText={streamFilterText}
      fill={fill}
      // As a page of its own, it can be the first view.
      isUrgent={fill}
      isPartial={isPartial}
      choice={choice}
      empty={empty}
    />
  );
}

const keyOf = ({ key }: StreamModel) => key;

export const streamFilterText = (stream: StreamModel) =>
  `${stream.accountName} ${stream.name} ${stream.domain} ${leaderOf(stream)} ${stream.config?.subjects.join(' ') ?? ''}`;

/** The API level that a server needs to run the stream. Servers report it from 2.11 on. */
function apiLevelOf({ config }: StreamModel): number | null {
  const metadata = config?.other['metadata'];
  const level = isRecord(metadata) ? metadata['_nats.req.level'] : null;
  return typeof level === 'string' && /^\d{1,9}$/u.test(level) ? Number(level) : null;
}

function placementOf({ config }: StreamModel): string | null {
  return config === null ? null : [config.placementCluster ?? [], config.placementTags].flat().join(' ');
}

/** The columns of `nats stream ls` and `nats stream report`. */
function streamColumns(t: Translate, trends: StreamTableProps['trends']): readonly StreamColumn[] {
  const common = commonColumns(t);
  const trendOf = ({ key }: StreamModel) => trends.get(key);
  return [
    { ...nameColumn('stream', t('streams:stream'), ({ name }) => name), width: 'minmax(8.5rem, 3fr)' },
    common.account,
    common.state,
    { ...common.replicaCount, priority: 4, isOptional: true },
    // Room for the five short names of an R5 stream.
    { ...common.replicas, width: 'minmax(12.25rem, 4.4fr)' },
    { ...countColumn('messages', t('streams:messages'), ({ state }) => state?.messages ?? null), priority: 2 },
    {
      ...countColumn('bytes', t('streams:bytes'), ({ state }) => state?.bytes ?? null, formatBytesParts),
      width: '5.5rem',
    },
    growthColumn(t, trendOf),
    { ...rateColumn(t('trends:column.rate'), trendOf), priority: 3 },
    { ...sparkColumn(t, trendOf), isOptional: true },
    { ...messageTimeColumn('firstMessage', t('streams:firstMessage'), 'first'), width: '8.5rem', isHidden: true },
    { ...messageTimeColumn('lastMessage', t('streams:lastMessage'), 'last'), isOptional: true },
    sequenceColumn('first', t('streams:first'), ({ state }) => state?.firstSeq ?? null, { isHidden: true }),
    sequenceColumn('last', t('streams:last'), ({ state }) => state?.lastSeq ?? null, { priority: 4, isOptional: true }),
    { ...countColumn('deleted', t('streams:deleted'), ({ state }) => state?.deleted ?? null), isHidden: true },
    {
      ...countColumn('consumers', t('streams:consumers'), ({ consumers }) => consumers?.count ?? null),
      width: '5.75rem',
      value: {
        consumers: ({ consumers }) => consumers?.count ?? null,
        consumersComplete: ({ consumers }) => consumers?.complete ?? null,
      },
      cell: (stream) => <ReportedValue stream={stream} reading={consumersOf(stream)} />,
    },
    textColumn('subjects', t('streams:subjects'), ({ config }) => config?.subjects.join(' ') ?? null),
    {
      ...countColumn('subjectCount', t('streams:subjectCount'), ({ state }) => state?.subjects ?? null),
      width: '9.5rem',
      isHidden: true,
    },
    common.storage,
    {
      ...textColumn('retention', t('streams:retention'), ({ config }) => config?.retention ?? null),
      width: '7rem',
      cell: ({ config }) => (
        <span className="text-text-2">
          {config?.retention == null ? unknownText : t(`streams:retentions.${config.retention}`)}
        </span>
      ),
    },
    common.cluster,
    textColumn('placement', t('streams:placement'), placementOf),
    { ...countColumn('apiLevel', t('streams:apiLevel'), apiLevelOf), width: '7rem', isHidden: true },
    common.created,
    common.description,
  ];
}

/** `?sort=first` is a released address, so only the exported field says that this is a sequence. */
function sequenceColumn(
  id: string,
  header: string,
  read: (stream: StreamModel) => Count | null,
  rest: Partial<StreamColumn>,
): StreamColumn {
  return { ...countColumn(id, header, read), width: '6.75rem', value: { [`${id}Seq`]: read }, ...rest };
}
