import { useMemo } from 'react';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import type { TimeRange } from '#domain/cluster/trends/trend.ts';
import { useRowTrends } from '#state/cluster/use-trends.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { paths } from '#text/paths.ts';
import { useTranslation } from '#ui/translate.ts';
import { serverTrendColumns } from '#widgets/server-columns/trend.ts';
import { ServerTable, useServerColumns } from '#widgets/server-table.tsx';

interface ServersTableProps {
  readonly servers: readonly ServerModel[];
  readonly isTenant: boolean;
  readonly range: TimeRange;
}

/** The columns that show unless the user chooses otherwise. */
const shown = ['server', 'cluster', 'tags', 'leads', 'copies', 'storage', 'cpu'];

/** Each server's share of the work. */
export function ServersTable({ servers, isTenant, range }: ServersTableProps) {
  const { t } = useTranslation();
  const key = useClusterKey();
  const all = useServerColumns(servers, isTenant ? 'tenant' : 'health');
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
    <ServerTable
      name="overview-servers"
      columns={columns}
      servers={servers}
      hrefOf={(server) => paths.server(key, server.name)}
      empty={null}
    />
  );
}
