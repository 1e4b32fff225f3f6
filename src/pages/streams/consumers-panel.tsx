import { useMemo } from 'react';
import { compare, type Count } from '../../domain/base/count';
import type { ConsumerModel, StreamModel } from '../../domain/cluster/model/cluster-model';
import { unloadedConsumerCount } from '../../domain/cluster/model/tally';
import { useFlows, type Flows } from '../../state/flows';
import { paths } from '../../state/paths';
import { useClusterKey } from '../../state/use-page-search';
import { useConsumers } from '../../state/use-rows';
import { ButtonLink } from '../../ui/button';
import type { Column } from '../../ui/data-table/column';
import { DataTable } from '../../ui/data-table/data-table';
import { TableSkeleton } from '../../ui/data-table/table-skeleton';
import { EmptyState } from '../../ui/empty-state';
import { Mark } from '../../ui/mark';
import { Panel } from '../../ui/panel';
import { useTranslation, type Translate } from '../../ui/translate';
import { consumerAttributes, leaderOf } from '../../widgets/data-attributes';
import { exportedTime } from '../../widgets/exported';
import { formatCount, unknownText } from '../../widgets/format';
import { Name } from '../../widgets/name';
import { ReplicaSummary } from '../../widgets/replica-summary';

/** Lists a stream's consumers with the columns of `nats consumer report`. */
export function ConsumersPanel({ stream }: { readonly stream: StreamModel }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const consumers = useConsumers(stream.key);
  const unread = unloadedConsumerCount(stream);
  const isCounted = stream.consumers !== null && (stream.config !== null || stream.consumers.count === 0);
  const { ConsumerActions, CreateConsumer } = useFlows();
  const columns = useMemo(() => [...consumerColumns(t), ...actionColumn(t, ConsumerActions)], [t, ConsumerActions]);
  return (
    <Panel
      title={t('streams:consumers')}
      meta={consumers.loaded && isCounted ? formatCount(consumers.rows.length) : undefined}
      right={
        CreateConsumer === undefined ? undefined : (
          <ButtonLink size="small" href={paths.createConsumer(cluster, stream)}>
            {t('streams:createConsumer')}
          </ButtonLink>
        )
      }
      padding="none"
    >
      {consumers.loaded ? (
        <DataTable
          name="stream-consumers"
          isPartial={unread > 0 || !isCounted}
          label={t('streams:consumers')}
          rows={consumers.rows}
          columns={columns}
          rowKey={(consumer) => consumer.key}
          rowHref={({ name }) => paths.consumer(cluster, stream, name)}
          rowData={(consumer) => ({ 'data-testid': 'consumer-row', ...consumerAttributes(consumer) })}
          empty={
            unread > 0 ? (
              <EmptyState title={t('model:reading.consumers', { read: 0, of: unread })} />
            ) : isCounted ? (
              <EmptyState title={t('streams:consumer.none')}>{t('streams:consumer.noneBody')}</EmptyState>
            ) : (
              <EmptyState title={t('streams:consumer.unknown')}>{t('streams:consumer.unknownBody')}</EmptyState>
            )
          }
        />
      ) : (
        <TableSkeleton label={t('model:loading')} />
      )}
    </Panel>
  );
}

function consumerColumns(t: Translate): readonly Column<ConsumerModel>[] {
  const number = (
    id: string,
    header: string,
    read: (consumer: ConsumerModel) => Count | null,
    priority: 2 | 3 = 3,
  ): Column<ConsumerModel> => ({
    id,
    header,
    width: '6.75rem',
    align: 'end',
    priority,
    compare: (a, b) => compare(read(a) ?? -1, read(b) ?? -1),
    value: read,
    cell: (consumer) => formatCount(read(consumer)),
  });
  return [
    {
      id: 'name',
      header: t('streams:consumer.name'),
      width: 'minmax(8rem, 2fr)',
      value: {
        consumer: ({ name }) => name,
        state: ({ mark }) => mark,
        paused: ({ paused }) => paused,
        as_of: ({ asOf }) => exportedTime(asOf),
      },
      cell: (consumer) => (
        <span className="flex min-w-0 items-center gap-2">
          <Mark tone={consumer.mark} label={t(`model:mark.${consumer.mark}`)} />
          <Name text={consumer.name} className="type-strong min-w-0 truncate" />
          {consumer.paused && <span className="shrink-0 text-warn-ink">{t('streams:consumer.paused')}</span>}
        </span>
      ),
    },
    {
      id: 'kind',
      header: t('streams:consumer.kind'),
      width: '7.5rem',
      priority: 3,
      value: {
        durable: ({ config }) => config?.durable ?? null,
        mode: ({ config }) => config && (config.deliverSubject === null ? 'pull' : 'push'),
      },
      cell: ({ config }) => {
        if (config === null) return unknownText;
        const lifetime = config.durable ? 'durable' : 'ephemeral';
        const kind = config.deliverSubject === null ? 'pull' : 'push';
        return <span className="text-text-2">{t(`streams:consumer.${lifetime}.${kind}`)}</span>;
      },
    },
    number('pending', t('streams:consumer.pending'), (consumer) => consumer.pending, 2),
    {
      ...number('ackPending', t('streams:consumer.ackPending'), (consumer) => consumer.ackPending, 2),
      width: '9.25rem',
    },
    number('redelivered', t('streams:consumer.redelivered'), (consumer) => consumer.redelivered),
    {
      ...number('waiting', t('streams:consumer.waiting'), (consumer) => consumer.waiting),
      width: '8.75rem',
      isOptional: true,
    },
    {
      ...number('ackFloor', t('streams:consumer.ackFloor'), (consumer) => consumer.ackFloor.streamSeq),
      isOptional: true,
    },
    {
      id: 'copies',
      header: t('streams:replicas'),
      width: 'minmax(7rem, 4fr)',
      priority: 3,
      value: {
        leader: (consumer) => leaderOf(consumer) || null,
        servers: ({ replicas }) => replicas.flatMap(({ server }) => server ?? []).join(' ') || null,
      },
      cell: (consumer) => <ReplicaSummary copies={consumer.replicas} />,
    },
  ];
}

/** Read-only documents have no actions column. */
function actionColumn(t: Translate, Actions: Flows['ConsumerActions']): readonly Column<ConsumerModel>[] {
  if (Actions === undefined) return [];
  return [
    {
      id: 'actions',
      header: t('streams:actions'),
      width: '11rem',
      align: 'end',
      value: null,
      cell: (consumer) => <Actions consumer={consumer} />,
    },
  ];
}
