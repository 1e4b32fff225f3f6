import type { ClusterRow } from '../../engine/protocol';
import { useFlows } from '../../state/flows';
import { useCluster, useServers } from '../../state/use-rows';
import { useTrendCharts } from '../../state/use-trend-charts';
import { Page } from '../../ui/page';
import { Skeleton } from '../../ui/skeleton';
import { useTranslation } from '../../ui/translate';
import { RangeSwitch } from '../../widgets/trends/range-switch';
import { RecordingNote } from '../../widgets/trends/trend-chart';
import { Reasons, Verdict } from './headline';
import { HistoryPanel } from './history-panel';
import { MetaPanel } from './meta-panel';
import { ProblemList } from './problem-list';
import { ServersPanel } from './servers-panel';
import { Tiles } from './tiles';

/** One word, then four figures or what is wrong, then time. */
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
  const servers = useServers();
  const { onRange, ...chart } = useTrendCharts('cluster', '');
  const { trend, range } = chart;
  const { UnfinishedRestores } = useFlows();
  const hasProblems = (cluster.problems?.count ?? 0) > 0;
  // Any other meta group is one line above the servers.
  const troubledMetas = cluster.metas.filter(({ mark }) => mark === 'crit');
  return (
    <Page
      title={<Verdict cluster={cluster} />}
      lead={<Reasons cluster={cluster} />}
      actions={
        <div className="flex flex-row-reverse flex-wrap items-center justify-end gap-x-3 gap-y-1 @3xl:max-w-60 @3xl:flex-col-reverse @3xl:items-end @3xl:text-right @3xl:text-balance">
          <RecordingNote trend={trend} range={range} />
          <RangeSwitch range={range} onRange={onRange} />
        </div>
      }
    >
      {UnfinishedRestores !== undefined && <UnfinishedRestores />}
      {!hasProblems && <Tiles cluster={cluster} servers={servers.rows} trend={trend} />}
      <ProblemList cluster={cluster} />
      {troubledMetas.map((meta) => (
        <MetaPanel key={meta.domain} meta={meta} servers={servers.rows} />
      ))}
      <HistoryPanel {...chart} />
      <ServersPanel
        cluster={cluster}
        servers={servers}
        metas={cluster.metas.filter((meta) => !troubledMetas.includes(meta))}
        range={range}
      />
    </Page>
  );
}
