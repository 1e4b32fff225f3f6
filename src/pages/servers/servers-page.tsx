import { useMemo } from 'react';
import * as v from 'valibot';
import { compareNames } from '#lib/compare-names.ts';
import { useCluster, useServers } from '#state/cluster/use-rows.ts';
import { useRowTrends } from '#state/cluster/use-trends.ts';
import { useFlows } from '#state/flows.tsx';
import { useTenant } from '#state/sign-in/use-tenant.ts';
import { searchChoice, searchText, useClusterKey, usePageSearch } from '#state/use-page-search.ts';
import { paths } from '#text/paths.ts';
import { sortOf, sortRows, sortText } from '#ui/data-table/column.ts';
import { TableSkeleton } from '#ui/data-table/table-skeleton.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { Page } from '#ui/page.tsx';
import { Segmented } from '#ui/segmented.tsx';
import { useTranslation } from '#ui/translate.ts';
import { PartialChip } from '#widgets/partial-chip.tsx';
import { serverTrendColumns } from '#widgets/server-columns/trend.ts';
import { ServerTable, useServerColumns } from '#widgets/server-table.tsx';
import { ComparisonPanel } from './comparison-panel.tsx';
import { NarrowMutes, useMuteColumn } from './mutes.tsx';

const search = v.object({ sort: searchText(''), view: searchChoice(['health', 'report'] as const) });

export function ServersPage() {
  const { t } = useTranslation();
  const isTenant = useTenant() !== null;
  const key = useClusterKey();
  const cluster = useCluster();
  const servers = useServers();
  const { FleetActions } = useFlows();
  const [{ sort, view }, set] = usePageSearch(search);
  const reported = useMuteColumn(useServerColumns(servers.rows, isTenant ? 'tenant' : view));
  const trends = useRowTrends(isTenant ? null : 'server');
  const columns = useMemo(
    () => (isTenant ? reported : [...reported, ...serverTrendColumns(t, trends, 'minutes')]),
    [t, isTenant, reported, trends],
  );
  const sorted = useMemo(() => {
    const named = servers.rows.toSorted((a, b) => compareNames(a.name, b.name));
    return sortRows(named, columns, sortOf(sort));
  }, [servers.rows, columns, sort]);
  return (
    <Page
      title={t('servers:title')}
      lead={
        <span className="inline-flex flex-wrap items-center gap-x-2">
          <span>{servers.loaded ? t('servers:known', { count: servers.rows.length }) : t('model:loading')}</span>
          <PartialChip cluster={cluster} of={['statsz', 'placement']} />
        </span>
      }
      actions={
        !isTenant && (
          <>
            <Segmented
              label={t('servers:view')}
              current={view}
              options={[
                { id: 'health', label: t('servers:views.health') },
                { id: 'report', label: t('servers:views.report') },
              ]}
              onChoose={(next) => set({ view: next })}
            />
            {FleetActions !== undefined && <FleetActions />}
          </>
        )
      }
    >
      <NarrowMutes />
      <div className="bleed">
        {!servers.loaded ? (
          <TableSkeleton label={t('model:loading')} />
        ) : (
          <ServerTable
            name={view === 'report' ? 'servers-jetstream' : 'servers'}
            servers={servers.rows}
            hrefOf={(server) => paths.server(key, server.name)}
            columns={columns}
            sort={sortOf(sort)}
            onSort={(next) => set({ sort: sortText(next) })}
            empty={<EmptyState title={t('servers:none')} />}
          />
        )}
      </div>
      {!isTenant && sorted.length > 0 && <ComparisonPanel servers={sorted} />}
    </Page>
  );
}
