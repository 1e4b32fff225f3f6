import { useCallback, useMemo } from 'react';
import { compare } from '#domain/base/count.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { ConsumerRow } from '#domain/cluster/trends/consumer-row.ts';
import { isStuck } from '#domain/cluster/trends/consumers-behind.ts';
import { firstInSteps, itemsPerStep } from '#lib/steps.ts';
import { useConsumerList } from '#state/cluster/use-trends.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { paths } from '#text/paths.ts';
import { TableSkeleton } from '#ui/data-table/table-skeleton.tsx';
import { NameScope } from '#ui/names/name-scope.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useSteps } from '#ui/use-steps.ts';
import {
  compareConsumers,
  consumerColumns,
  consumerNames,
  consumerRowData,
} from '#widgets/trends/consumer-columns.tsx';
import { NewConsumerLink, NoConsumers } from './consumers-panel.tsx';

const maxSummarized = 5;

/** Stuck ones first, then unknown ones, then by what they have left to do. */
function byUrgency(a: ConsumerRow, b: ConsumerRow): number {
  return (
    Number(isStuck(b)) - Number(isStuck(a)) ||
    Number(b.unprocessed === null) - Number(a.unprocessed === null) ||
    compare(b.unprocessed ?? 0, a.unprocessed ?? 0) ||
    compareConsumers(a, b)
  );
}

/** The consumers of a stream that most need attention. */
export function ConsumersSummary({ stream }: { readonly stream: StreamModel }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const { rows, loaded } = useConsumerList(stream.key);
  const choose = useCallback(() => firstInSteps(rows, maxSummarized, byUrgency), [rows]);
  const first = useSteps(choose, rows.length > itemsPerStep) ?? [];
  const columns = useMemo(() => new Map(consumerColumns(t).map((column) => [column.id, column])), [t]);
  return (
    <Panel
      title={t('streams:consumers')}
      right={
        <>
          <NewConsumerLink stream={stream} />
          {rows.length > 0 && (
            <a href={paths.streamTab(cluster, stream, 'consumers')} className="py-0.5 text-accent hover:underline">
              {t('streams:allConsumers', { total: rows.length })}
            </a>
          )}
        </>
      }
      padding="none"
    >
      {!loaded && <TableSkeleton label={t('model:loading')} />}
      {loaded && rows.length === 0 && <NoConsumers stream={stream} />}
      <NameScope rows={rows} names={consumerNames}>
        <ul className="empty:hidden">
          {first.map((row) => (
            <li
              key={row.key}
              {...consumerRowData(row)}
              className="grid min-h-8 grid-cols-2 items-center gap-x-3 border-line px-3 py-1 *:min-w-0 not-first:border-t @lg:grid-cols-[1fr_auto_5rem_8rem]"
            >
              <a href={paths.consumer(cluster, stream, row.name)} className="flex min-h-6 items-center hover:underline">
                {columns.get('consumer')?.cell(row)}
              </a>
              <span className="text-right">
                {columns.get('unprocessed')?.cell(row)}{' '}
                <span className="type-small text-text-3">{t('streams:unprocessed')}</span>
              </span>
              <span>{columns.get('trend')?.cell(row)}</span>
              <span className="truncate text-right">{columns.get('drain')?.cell(row)}</span>
            </li>
          ))}
        </ul>
      </NameScope>
    </Panel>
  );
}
