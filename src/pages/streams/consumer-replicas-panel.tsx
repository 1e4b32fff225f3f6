import { useMemo } from 'react';
import type { ServerMs } from '#domain/base/time.ts';
import type { ConsumerModel, ReplicaModel } from '#domain/cluster/model/cluster-model.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import type { Column } from '#ui/data-table/column.ts';
import { DataTable } from '#ui/data-table/data-table.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { replicaAttributes } from '#widgets/data-attributes.ts';
import { exportedContact, exportedLogLag, exportedTime, peerFields } from '#widgets/exported.ts';
import { Name } from '#widgets/name.tsx';
import { QuorumText } from '#widgets/quorum.tsx';
import { ContactIndicator, RaftLogIndicator } from '#widgets/replica-status.tsx';
import { replicaHref, ReplicaName } from './replica-cells.tsx';

/**
 * Lists the consumer's replicas. They hold only positions, so there is no stream data status. All rows come from the
 * leader's report, whose age is shown under the page's title.
 */
export function ConsumerReplicasPanel({ consumer }: { readonly consumer: ConsumerModel }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const { leadership, name, quorum } = consumer.group;
  const since = leadership.kind === 'led' ? leadership.since : null;
  const columns = useMemo(() => replicaColumns(t, since), [t, since]);
  return (
    <Panel
      title={t('consumer:replicas')}
      meta={name === null ? undefined : <Name text={name} />}
      right={<QuorumText quorum={quorum} />}
      padding="none"
    >
      <DataTable
        name="consumer-replicas"
        label={t('consumer:replicas')}
        rows={consumer.replicas}
        columns={columns}
        rowKey={(replica) => replica.server ?? replica.peer ?? ''}
        rowHref={(replica) => replicaHref(cluster, replica)}
        rowTone={(replica) => (replica.presence.kind === 'answering' ? 'normal' : 'silent')}
        rowData={(replica) => ({ 'data-testid': 'copy-row', ...replicaAttributes(replica) })}
      />
    </Panel>
  );
}

function replicaColumns(t: Translate, since: ServerMs | null): readonly Column<ReplicaModel>[] {
  return [
    {
      id: 'server',
      header: t('streams:server'),
      width: 'minmax(13rem, 2fr)',
      value: { ...peerFields, as_of: ({ asOf }) => exportedTime(asOf) },
      names: { server: ({ server }) => server },
      cell: (replica) => <ReplicaName replica={replica} since={since} />,
    },
    {
      id: 'contact',
      header: t('streams:contact'),
      width: 'minmax(7rem, 2fr)',
      value: { seen_ms_ago: ({ contact }) => exportedContact(contact) },
      cell: (replica) => <ContactIndicator status={replica.contact} presence={replica.presence} />,
    },
    {
      id: 'log',
      header: t('streams:log'),
      width: 'minmax(7rem, 2fr)',
      priority: 2,
      value: { entries_behind: ({ log }) => exportedLogLag(log) },
      cell: (replica) => <RaftLogIndicator status={replica.log} />,
    },
  ];
}
