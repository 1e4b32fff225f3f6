import { useMemo } from 'react';
import type { ClusterRow } from '../../contract/features/cluster';
import type { MetaGroup, ServerModel } from '../../domain/cluster/model/cluster-model';
import type { TimeRange } from '../../domain/cluster/trends/trend';
import { useRowTrends } from '../../state/cluster/use-trends';
import type { TopicListing } from '../../state/engine/row-store';
import { useClusterKey } from '../../state/use-page-search';
import { literal } from '../../text/literal';
import { joinFacts } from '../../text/locale';
import { paths } from '../../text/paths';
import { TableSkeleton } from '../../ui/data-table/table-skeleton';
import { EmptyState } from '../../ui/empty-state';
import { Panel } from '../../ui/panel';
import { useTranslation } from '../../ui/translate';
import { MetaLeader } from '../../widgets/meta/leader';
import { PartialChip } from '../../widgets/partial-chip';
import { serverTrendColumns } from '../../widgets/server-columns/trend';
import { ServerTable, useServerColumns } from '../../widgets/server-table';

interface ServersPanelProps {
  readonly cluster: ClusterRow;
  readonly servers: TopicListing<ServerModel>;
  /** The meta groups that have no panel of their own. */
  readonly metas: readonly MetaGroup[];
  readonly range: TimeRange;
}

/** The columns that show unless the user chooses otherwise. */
const shown = ['server', 'cluster', 'tags', 'leads', 'copies', 'storage', 'cpu'];

/** Each server's share of the work. */
export function ServersPanel({ cluster, servers, metas, range }: ServersPanelProps) {
  const { t } = useTranslation();
  const key = useClusterKey();
  const isTenant = cluster.tenant !== undefined;
  const all = useServerColumns(servers.rows, isTenant ? 'tenant' : 'health');
  const trends = useRowTrends(isTenant ? null : 'server', range);
  const columns = useMemo(
    () =>
      [
        ...all.map((column) =>
          isTenant || shown.includes(column.id)
            ? { ...column, ...(column.id === 'tags' && { priority: 3 as const }) }
            : { ...column, isHidden: true },
        ),
        ...(isTenant ? [] : serverTrendColumns(t, trends, range)),
        // The tiles have the totals.
      ].map(({ total: _, ...column }) => column),
    [t, all, isTenant, trends, range],
  );
  return (
    <Panel
      title={<a href={paths.servers(key)}>{t('servers:title')}</a>}
      right={
        <>
          <PartialChip cluster={cluster} of={['statsz', 'placement']} />
          {metas.map((meta) => (
            <a key={meta.domain} href={paths.meta(key)} className="flex items-center gap-2 text-text-2 hover:underline">
              {joinFacts([t('meta:title'), literal(meta.domain)])}
              <MetaLeader meta={meta} />
            </a>
          ))}
        </>
      }
      padding="none"
    >
      {servers.loaded ? (
        <ServerTable
          name="overview-servers"
          columns={columns}
          servers={servers.rows}
          hrefOf={(server) => paths.server(key, server.name)}
          empty={<EmptyState title={t('servers:none')} />}
        />
      ) : (
        <TableSkeleton label={t('model:loading')} lines={5} />
      )}
    </Panel>
  );
}
