import type { ClusterRow } from '../../engine/protocol';
import { useFlows } from '../../state/flows';
import { paths } from '../../state/paths';
import { useClusterKey } from '../../state/use-page-search';
import { useCluster, useServers } from '../../state/use-rows';
import { EmptyState } from '../../ui/empty-state';
import { formatNumber } from '../../ui/locale';
import { Page } from '../../ui/page';
import { Panel } from '../../ui/panel';
import { Skeleton } from '../../ui/skeleton';
import { useTranslation } from '../../ui/translate';
import { FaultToleranceLine } from '../../widgets/failure-impact/fault-tolerance-line';
import { NoMeta } from '../../widgets/meta/no-meta';
import { PartialChip } from '../../widgets/partial-chip';
import { ServerTable, useServerColumns } from '../../widgets/server-table';
import { ActivityPanel } from './activity-panel';
import { Headline } from './headline';
import { MetaPanel } from './meta-panel';
import { ProblemsPanel } from './problems-panel';

/** Shows whether anything is wrong and what can fail next without loss. */
export function OverviewPage() {
  const { t } = useTranslation();
  const cluster = useCluster();
  if (cluster === null) {
    return (
      <Page title={t('overview:title')}>
        <Skeleton label={t('model:loading')} lines={8} />
      </Page>
    );
  }
  return <Overview cluster={cluster} />;
}

function Overview({ cluster }: { readonly cluster: ClusterRow }) {
  const { t } = useTranslation();
  const key = useClusterKey();
  const servers = useServers();
  const columns = useServerColumns(servers.rows, 'health');
  const { UnfinishedRestores } = useFlows();
  return (
    <Page title={<Headline cluster={cluster} />}>
      {UnfinishedRestores !== undefined && <UnfinishedRestores />}
      <FaultToleranceLine summary={cluster.summary} known={cluster.link === 'live'} href={paths.whatIf(key)} />
      <div className="grid gap-4 @4xl:grid-cols-[minmax(0,3fr)_minmax(0,5fr)]">
        {cluster.metas.map((meta) => (
          <MetaPanel key={meta.domain} meta={meta} servers={servers.rows} />
        ))}
        {cluster.metas.length === 0 && (
          <Panel title={t('meta:title')} padding="none">
            <NoMeta alone={cluster.summary.alone} />
          </Panel>
        )}
        <div className="flex min-w-0 flex-col gap-4">
          <ProblemsPanel cluster={cluster} />
          <ActivityPanel />
        </div>
      </div>
      <Panel
        title={<a href={paths.servers(key)}>{t('servers:title')}</a>}
        meta={servers.loaded ? formatNumber(servers.rows.length) : undefined}
        right={<PartialChip cluster={cluster} of={['statsz', 'placement']} />}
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
          <Skeleton label={t('model:loading')} lines={5} />
        )}
      </Panel>
    </Page>
  );
}
