import { useMemo, useState } from 'react';
import type { ConsumerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { unloadedConsumerCount } from '#domain/cluster/model/tally.ts';
import type { ConsumerRow } from '#domain/cluster/trends/consumer-row.ts';
import { useOnScreen } from '#state/cluster/use-on-screen.ts';
import { useCluster } from '#state/cluster/use-rows.ts';
import { useConsumers } from '#state/cluster/use-streams.ts';
import { useConsumerList } from '#state/cluster/use-trends.ts';
import { useFlows, type Flows } from '#state/flows.tsx';
import { useClusterKey } from '#state/use-page-search.ts';
import { formatCount } from '#text/format.ts';
import { paths } from '#text/paths.ts';
import { ButtonLink } from '#ui/button.tsx';
import type { Column, Sort } from '#ui/data-table/column.ts';
import { DataTable } from '#ui/data-table/data-table.tsx';
import { TableSkeleton } from '#ui/data-table/table-skeleton.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { PeriodChip } from '#widgets/poll-coverage.tsx';
import { ReplicaSummary, replicasWidth } from '#widgets/replica-summary.tsx';
import { OnScreenContext } from '#widgets/trends/behind.tsx';
import { consumerColumns, consumerRowData, consumerTone } from '#widgets/trends/consumer-columns.tsx';

/** Lists a stream's consumers with the columns of `nats consumer report`. */
export function ConsumersPanel({ stream }: { readonly stream: StreamModel }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const row = useCluster();
  const consumers = useConsumerList(stream.key);
  const onScreen = useOnScreen();
  const models = useConsumers(stream.key).rows;
  const [sort, setSort] = useState<Sort>({ column: 'consumer', direction: 'ascending' });
  const unread = unloadedConsumerCount(stream);
  const isCounted = areConsumersCounted(stream) && consumers.rows.length >= (stream.consumers?.count ?? 0);
  const { ConsumerActions } = useFlows();
  const columns = useMemo(() => columnsOf(t, models, ConsumerActions), [t, models, ConsumerActions]);
  return (
    <Panel
      title={t('streams:consumers')}
      meta={consumers.loaded && isCounted ? formatCount(consumers.rows.length) : undefined}
      right={
        <>
          {consumers.rows.length > 0 && <PeriodChip cluster={row} of="consumers" />}
          <NewConsumerLink stream={stream} isPrimary />
        </>
      }
      padding="none"
    >
      {consumers.loaded ? (
        <OnScreenContext value={onScreen}>
          <DataTable
            name="stream-consumers"
            isPartial={unread > 0 || !isCounted}
            label={t('streams:consumers')}
            rows={consumers.rows}
            columns={columns}
            rowKey={(consumer) => consumer.key}
            rowHref={({ name }) => paths.consumer(cluster, stream, name)}
            rowTone={consumerTone}
            rowData={consumerRowData}
            sort={sort}
            onSort={setSort}
            empty={<NoConsumers stream={stream} />}
          />
        </OnScreenContext>
      ) : (
        <TableSkeleton label={t('model:loading')} />
      )}
    </Panel>
  );
}

function areConsumersCounted({ consumers, config }: StreamModel): boolean {
  return consumers !== null && !consumers.isUnread && !consumers.unknown && (config !== null || consumers.count === 0);
}

export function NewConsumerLink({
  stream,
  isPrimary = false,
}: {
  readonly stream: StreamModel;
  readonly isPrimary?: boolean;
}) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  if (useFlows().CreateConsumer === undefined) return null;
  return (
    <ButtonLink look={isPrimary ? 'primary' : 'normal'} size="small" href={paths.createConsumer(cluster, stream)}>
      {t('streams:createConsumer')}
    </ButtonLink>
  );
}

/** Says why no consumer is listed: they are loading, there are none, or that is unknown. */
export function NoConsumers({ stream }: { readonly stream: StreamModel }) {
  const { t } = useTranslation();
  if (stream.consumers?.isOmitted) {
    const title = t('model:omitted.title', { consumers: stream.consumers.count });
    return <EmptyState title={title}>{t('model:omitted.why')}</EmptyState>;
  }
  // A stream counts its first consumer before the next poll names it.
  const unread = areConsumersCounted(stream) ? (stream.consumers?.count ?? 0) : unloadedConsumerCount(stream);
  if (unread > 0) return <EmptyState title={t('model:reading.consumers', { read: 0, of: unread })} />;
  const count = stream.consumers?.unknown;
  if (count !== undefined) return <EmptyState title={t('overview:sentence.silentConsumers', { count })} />;
  return areConsumersCounted(stream) ? (
    <EmptyState title={t('streams:consumer.none')}>{t('streams:consumer.noneBody')}</EmptyState>
  ) : (
    <EmptyState title={t('streams:consumer.unknown')}>{t('streams:consumer.unknownBody')}</EmptyState>
  );
}

/** The stream is known, and on a phone the actions need the room in the first line. */
function onStreamPage(column: Column<ConsumerRow>): readonly Column<ConsumerRow>[] {
  if (column.id === 'stream') return [];
  if (column.id === 'outstanding_acks') return [{ ...column, priority: 2 }];
  return [column.id === 'drain' ? { ...column, priority: 3, isOptional: true } : column];
}

/** The list's columns, and those that need a consumer's whole model. Read-only documents have no actions. */
function columnsOf(
  t: Translate,
  models: readonly ConsumerModel[],
  Actions: Flows['ConsumerActions'],
): readonly Column<ConsumerRow>[] {
  const byKey = new Map(models.map((model) => [model.key, model]));
  const replicas: Column<ConsumerRow> = {
    id: 'servers',
    header: t('streams:replicas'),
    width: 'minmax(7rem, 2fr)',
    priority: 3,
    value: ({ key }) =>
      byKey
        .get(key)
        ?.replicas.map(({ server }) => server ?? '?')
        .join(' ') ?? null,
    namesWidth: ({ key }) => replicasWidth(byKey.get(key)?.replicas ?? []),
    cell: ({ key }) => <ReplicaSummary copies={byKey.get(key)?.replicas ?? []} />,
  };
  const columns = [...consumerColumns(t).flatMap(onStreamPage), replicas];
  if (Actions === undefined) return columns;
  const cell = ({ key }: ConsumerRow) => {
    const consumer = byKey.get(key);
    return consumer && <Actions consumer={consumer} />;
  };
  return [...columns, { id: 'actions', header: t('streams:actions'), width: '11rem', align: 'end', value: null, cell }];
}
