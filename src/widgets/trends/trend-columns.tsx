import { memo } from 'react';
import { decodeSpark, riseOf } from '#domain/cluster/trends/spark.ts';
import type { RowTrend, TimeRange } from '#domain/cluster/trends/trend.ts';
import { formatBytesParts, formatRateParts } from '#text/format.ts';
import type { Column } from '#ui/data-table/column.ts';
import type { Shade } from '#ui/time-chart/chart.ts';
import { Sparkline } from '#ui/time-chart/sparkline.tsx';
import type { Translate } from '#ui/translate.ts';
import { Quantity } from '#widgets/quantity.tsx';

type TrendOf<Row> = (row: Row) => Omit<RowTrend, 'id'> | undefined;

/** Unknown sorts below everything. */
const byNumber =
  <Row,>(read: (row: Row) => number | null) =>
  (a: Row, b: Row) =>
    (read(a) ?? -Number.MAX_SAFE_INTEGER) - (read(b) ?? -Number.MAX_SAFE_INTEGER);

/** Messages per second. */
export function rateColumn<Row>(header: string, trendOf: TrendOf<Row>): Column<Row> {
  const read = (row: Row) => trendOf(row)?.rate ?? null;
  return {
    id: 'messageRate',
    header,
    width: '5.5rem',
    align: 'end',
    priority: 2,
    first: 'descending',
    compare: byNumber(read),
    value: { messages_per_second: read },
    cell: (row) => (
      <span data-testid="rate" data-value={read(row)} className={read(row) ? undefined : 'text-text-3'}>
        <Quantity reading={formatRateParts(read(row), '')} />
      </span>
    ),
  };
}

/** By how much the stored bytes change in an hour, at the pace of the last ten minutes. */
export function growthColumn<Row>(t: Translate, trendOf: TrendOf<Row>): Column<Row> {
  const read = (row: Row) => {
    const growth = trendOf(row)?.growth ?? null;
    return growth === null ? null : Math.round(growth * 3600);
  };
  return {
    id: 'growth',
    header: t('trends:column.growth'),
    width: '6.25rem',
    align: 'end',
    priority: 4,
    isOptional: true,
    first: 'descending',
    compare: byNumber(read),
    value: { growth_bytes_per_hour: read },
    cell: (row) => (
      <span className={read(row) ? undefined : 'text-text-3'}>
        <Quantity reading={formatBytesParts(read(row))} />
      </span>
    ),
  };
}

/** The shape of a row's history. It sorts by how much that has risen, relative to its peak. */
export function sparkColumn<Row>(
  t: Translate,
  trendOf: TrendOf<Row>,
  { range = 'minutes', shadeOf }: { readonly range?: TimeRange; readonly shadeOf?: (row: Row) => Shade } = {},
): Column<Row> {
  return {
    id: 'trend',
    header: t(`trends:last.${typeof range === 'string' ? range : 'period'}`),
    width: 'minmax(7rem, 2fr)',
    priority: 3,
    first: 'descending',
    compare: byNumber((row) => riseOf(trendOf(row)?.spark ?? '')),
    value: null,
    cell: (row) => {
      const spark = trendOf(row)?.spark;
      return spark !== undefined && <Spark spark={spark} shade={shadeOf?.(row) ?? 'quantity'} />;
    },
  };
}

const Spark = memo(function Spark({ spark, shade }: { readonly spark: string; readonly shade: Shade }) {
  return <Sparkline values={decodeSpark(spark)} shade={shade} className="h-4.5 w-full" />;
});
