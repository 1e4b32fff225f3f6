import { useMemo } from 'react';
import { peerKey } from '#domain/cluster/meta/arrange.ts';
import type { MetaGroup, MetaPeer, ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { paths } from '#text/paths.ts';
import type { Column } from '#ui/data-table/column.ts';
import { DataTable } from '#ui/data-table/data-table.tsx';
import { Mark } from '#ui/mark.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { Crown } from '#widgets/crown.tsx';
import { peerAttributes } from '#widgets/data-attributes.ts';
import { exportedContact, exportedLogLag, peerFields } from '#widgets/exported.ts';
import { Name } from '#widgets/name.tsx';
import { nameCell } from '#widgets/name-cell.tsx';
import { peerMark } from '#widgets/presence.tsx';
import { ContactIndicator, RaftLogIndicator } from '#widgets/replica-status.tsx';

export interface PeersTableProps {
  readonly meta: MetaGroup;
  readonly servers: readonly ServerModel[];
  readonly tagOf: (server: string) => string;
}

/** The meta group diagram as a table. */
export function PeersTable({ meta, servers, tagOf }: PeersTableProps) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const clusterOf = useMemo(
    () => new Map<string, string>(servers.flatMap(({ name, cluster: of }) => (of === null ? [] : [[name, of]]))),
    [servers],
  );
  const hasTags = servers.some(({ name }) => tagOf(name) !== '');
  const columns = useMemo(
    () => peerColumns(t, tagOf, (server) => clusterOf.get(server) ?? '', hasTags),
    [t, tagOf, clusterOf, hasTags],
  );
  return (
    <DataTable
      name="meta-peers"
      label={t('meta:peers')}
      rows={meta.peers}
      columns={columns}
      rowKey={peerKey}
      rowHref={(peer) => (peer.server === null ? paths.meta(cluster) : paths.server(cluster, peer.server))}
      rowTone={(peer) => (peer.presence.kind === 'answering' ? 'normal' : 'silent')}
      rowData={(peer) => ({ 'data-testid': 'peer-row', ...peerAttributes(peer, meta.asOf) })}
    />
  );
}

function peerColumns(
  t: Translate,
  tagOf: PeersTableProps['tagOf'],
  clusterOf: (server: string) => string,
  hasTags: boolean,
): readonly Column<MetaPeer>[] {
  return [
    {
      id: 'server',
      header: t('meta:server'),
      width: 'minmax(9rem, 2fr)',
      value: peerFields,
      names: { server: ({ server }) => server },
      cell: (peer) => (
        <span className="flex items-center gap-2">
          <Mark tone={peerMark(peer)} label={t(`model:mark.${peerMark(peer)}`)} />
          <Name
            text={peer.server ?? t('meta:nameless', { peer: peer.peer ?? '?' })}
            among="server"
            className="type-strong"
          />
          {peer.role === 'leader' && <Crown />}
          {peer.ghost && (
            <span className="text-warn-ink" title={t('meta:ghost')}>
              {t('meta:ghostShort')}
            </span>
          )}
        </span>
      ),
    },
    {
      id: 'role',
      header: t('meta:role'),
      width: '7rem',
      priority: 3,
      value: null,
      cell: (peer) => t(`model:role.${peer.role}`),
    },
    {
      id: 'cluster',
      header: t('meta:cluster'),
      width: 'minmax(5rem, 1fr)',
      priority: 3,
      value: (peer) => clusterOf(peer.server ?? '') || null,
      ...nameCell('cluster', (peer) => clusterOf(peer.server ?? ''), 'text-text-2'),
    },
    {
      id: 'tags',
      header: t('meta:tags'),
      width: 'minmax(6rem, 1fr)',
      priority: 3,
      value: (peer) => tagOf(peer.server ?? ''),
      isHidden: !hasTags,
      ...nameCell('zone', (peer) => tagOf(peer.server ?? ''), 'type-mono text-text-3'),
    },
    {
      id: 'contact',
      header: t('meta:contact'),
      width: 'minmax(13rem, 1.5fr)',
      value: { seen_ms_ago: ({ contact }) => exportedContact(contact) },
      cell: (peer) => <ContactIndicator status={peer.contact} presence={peer.presence} />,
    },
    {
      id: 'log',
      header: t('meta:log'),
      width: 'minmax(15rem, 2fr)',
      priority: 2,
      value: { entries_behind: ({ log }) => exportedLogLag(log) },
      cell: (peer) => <RaftLogIndicator status={peer.log} />,
    },
  ];
}
