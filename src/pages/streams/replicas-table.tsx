import { useMemo, useRef } from 'react';
import type { ServerMs } from '#domain/base/time.ts';
import type { ReplicaModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import type { Column } from '#ui/data-table/column.ts';
import { DataTable } from '#ui/data-table/data-table.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { useWidth } from '#ui/use-width.ts';
import { replicaAttributes } from '#widgets/data-attributes.ts';
import { exportedContact, exportedLogLag, exportedTime, peerFields, storeLagFields } from '#widgets/exported.ts';
import { ContactIndicator, RaftLogIndicator, StreamDataIndicator } from '#widgets/replica-status.tsx';
import { leaderSince, ReplicaAge, replicaHref, ReplicaName } from './replica-cells.tsx';
import { ReplicasList } from './replicas-list.tsx';

interface ReplicasTableProps {
  readonly stream: StreamModel;
  /** The lanes below show the lag, so it is left out here. */
  readonly hasLanes: boolean;
}

/** Lists each replica with its three statuses. Any one can be healthy while the others are not. */
export function ReplicasTable({ stream, hasLanes }: ReplicasTableProps) {
  const { t } = useTranslation();
  const frame = useRef<HTMLDivElement>(null);
  const width = useWidth(frame);
  const narrow = width > 0 && width < 600;
  if (stream.replicas.length === 0) return <EmptyState title={t('streams:lead.named')} />;
  return (
    <div ref={frame}>
      {narrow ? <ReplicasList stream={stream} hasLanes={hasLanes} /> : <Wide stream={stream} hasLanes={hasLanes} />}
    </div>
  );
}

function Wide({ stream, hasLanes }: ReplicasTableProps) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const since = leaderSince(stream);
  const columns = useMemo(() => replicaColumns(t, since, hasLanes), [t, since, hasLanes]);
  return (
    <DataTable
      name="stream-replicas"
      label={t('streams:replicas')}
      rows={stream.replicas}
      columns={columns}
      rowKey={(replica) => replica.server ?? replica.peer ?? ''}
      rowHref={(replica) => replicaHref(cluster, replica)}
      rowTone={(replica) => (replica.presence.kind === 'answering' ? 'normal' : 'silent')}
      rowData={(replica) => ({ 'data-testid': 'copy-row', ...replicaAttributes(replica) })}
    />
  );
}

function replicaColumns(t: Translate, since: ServerMs | null, hasLanes: boolean): readonly Column<ReplicaModel>[] {
  return [
    {
      id: 'server',
      header: t('streams:server'),
      width: 'minmax(9rem, 2fr)',
      value: peerFields,
      names: { server: ({ server }) => server },
      cell: (replica) => <ReplicaName replica={replica} since={since} />,
    },
    {
      id: 'contact',
      header: t('streams:contact'),
      width: 'minmax(9rem, 2fr)',
      value: { seen_ms_ago: ({ contact }) => exportedContact(contact) },
      cell: (replica) => <ContactIndicator status={replica.contact} presence={replica.presence} />,
    },
    {
      id: 'log',
      header: t('streams:log'),
      width: 'minmax(8rem, 2fr)',
      isHidden: hasLanes,
      value: { entries_behind: ({ log }) => exportedLogLag(log) },
      cell: (replica) => <RaftLogIndicator status={replica.log} />,
    },
    {
      id: 'store',
      header: t('streams:store'),
      width: 'minmax(11rem, 3fr)',
      isHidden: hasLanes,
      value: storeLagFields,
      cell: (replica) => <StreamDataIndicator replica={replica} />,
    },
    {
      id: 'asOf',
      header: t('streams:asOf'),
      width: '6rem',
      align: 'end',
      value: ({ asOf }) => exportedTime(asOf),
      cell: (replica) => <ReplicaAge replica={replica} />,
    },
  ];
}
