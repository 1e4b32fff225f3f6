import { clsx } from 'clsx';
import * as v from 'valibot';
import { isKnownWhenDisconnected, isDegraded, type Incident } from '../../domain/cluster/diagnosis/incident';
import type { ClusterRow } from '../../engine/protocol';
import { useStaleness } from '../../state/use-engine-state';
import { useFlows } from '../../state/flows';
import { useIncidents } from '../../state/use-incidents';
import { usePageSearch } from '../../state/use-page-search';
import { useMay } from '../../state/use-person';
import { useCluster, useServers } from '../../state/use-rows';
import { defaultRange, useTrendCharts } from '../../state/use-trend-charts';
import { Page } from '../../ui/page';
import { Skeleton } from '../../ui/skeleton';
import { useTranslation } from '../../ui/translate';
import { RangeSwitch } from '../../widgets/trends/range-switch';
import { RecordingNote } from '../../widgets/trends/trend-chart';
import { Reasons, Verdict } from './headline';
import { HistoryPanel } from './history-panel';
import { IncidentGuide } from './incidents/incident-guide';
import { ProblemList, QuietLists } from './incidents/incident-lists';
import type { IncidentRowsProps } from './incidents/incident-rows';
import { MetaPanel } from './meta-panel';
import { ServersPanel } from './servers-panel';
import { Tiles } from './tiles';
import { WebhookLine, WebhookWarning } from './webhook-state';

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
  return <WithGuide cluster={cluster} />;
}

const search = v.object({ incident: v.fallback(v.string(), '') });

/** The guide stands beside the page, or takes its place where there is no room for both. */
function WithGuide({ cluster }: { readonly cluster: ClusterRow }) {
  const [{ incident: selected }, set] = usePageSearch(search);
  const { rows, loaded } = useIncidents();
  const isEngineLost = useStaleness() === 'engine';
  const isCurrent = (one: Incident) => cluster.link === 'live' || (!isEngineLost && isKnownWhenDisconnected(one));
  const incident = rows.find(({ id }) => id === selected);
  const isOpen = selected !== '' && loaded;
  return (
    <div className={clsx('@container', isOpen && 'flex h-full')}>
      <div className={clsx(isOpen && 'hidden min-w-0 flex-1 overflow-y-auto @5xl:block')}>
        <Overview cluster={cluster} incidents={rows} selected={selected} isCurrent={isCurrent} />
      </div>
      {isOpen && (
        <IncidentGuide
          incident={incident}
          isLive={incident !== undefined && isCurrent(incident)}
          onClose={() => {
            // The link is hidden until the page has been rendered without the guide.
            const link = document.querySelector<HTMLElement>('a[aria-current="true"][href*="incident="]');
            set({ incident: '' });
            requestAnimationFrame(() => link?.focus());
          }}
        />
      )}
    </div>
  );
}

interface OverviewProps extends Pick<IncidentRowsProps, 'incidents' | 'selected' | 'isCurrent'> {
  readonly cluster: ClusterRow;
}

function Overview({ cluster, ...props }: OverviewProps) {
  const { tenant, accounts } = cluster;
  const servers = useServers();
  const { onRange, ...chart } = useTrendCharts(tenant === undefined ? 'cluster' : 'account', tenant ?? '');
  const { trend, range } = chart;
  const { UnfinishedRestores } = useFlows();
  const listed = { ...props, range: range === defaultRange ? '' : range };
  const hasWebhook = useMay('webhookStatus');
  // A tenant learns of a meta group's trouble from the verdict.
  const metas = tenant === undefined ? cluster.metas : [];
  // Any other meta group is one line above the servers.
  const troubledMetas = metas.filter(({ mark }) => mark === 'crit');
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
      {!isDegraded(cluster.problems) && <Tiles cluster={cluster} servers={servers.rows} trend={trend} />}
      <ProblemList {...listed} problems={cluster.problems} />
      {hasWebhook && <WebhookWarning />}
      {troubledMetas.map((meta) => (
        <MetaPanel key={meta.domain} meta={meta} servers={servers.rows} />
      ))}
      <HistoryPanel {...chart} path={accounts.find(({ id }) => id === tenant)?.name ?? ''} />
      <ServersPanel
        cluster={cluster}
        servers={servers}
        metas={metas.filter((meta) => !troubledMetas.includes(meta))}
        range={range}
      />
      <QuietLists {...listed} />
      {hasWebhook && <WebhookLine />}
    </Page>
  );
}
