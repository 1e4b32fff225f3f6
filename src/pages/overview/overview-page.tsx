import { Fragment, useState } from 'react';
import * as v from 'valibot';
import type { ClusterRow } from '#contract/features/cluster.ts';
import { useIncidents } from '#state/cluster/use-incidents.ts';
import { useCluster, useServers } from '#state/cluster/use-rows.ts';
import { useTrendCharts } from '#state/cluster/use-trend-charts.ts';
import { useFlows } from '#state/flows.tsx';
import { useMay } from '#state/sign-in/use-person.ts';
import { usePageSearch } from '#state/use-page-search.ts';
import { Deferred } from '#ui/deferred.tsx';
import { Notice } from '#ui/notice.tsx';
import { Page } from '#ui/page.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { RangeSwitch } from '#widgets/trends/range-switch.tsx';
import { RecordingNote } from '#widgets/trends/trend-chart.tsx';
import { Reasons, Verdict } from './headline.tsx';
import { HistoryPanel } from './history-panel.tsx';
import { ProblemList, QuietLists } from './incidents/incident-lists.tsx';
import { useIsCurrent } from './incidents/use-is-current.ts';
import { ServersPanel } from './servers-panel.tsx';
import { Tiles } from './tiles.tsx';
import { WebhookLine, WebhookWarning } from './webhook-state.tsx';

/** One word, then four figures, then what is wrong, then the servers, then time. */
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

const search = v.object({ incident: v.fallback(v.string(), ''), finding: v.fallback(v.string(), '') });

function Overview({ cluster }: { readonly cluster: ClusterRow }) {
  const { t } = useTranslation();
  const [selected] = usePageSearch(search);
  const incidents = useIncidents().rows;
  const isCurrent = useIsCurrent();
  const { tenant, accounts } = cluster;
  const servers = useServers();
  const chart = useTrendCharts(tenant === undefined ? { kind: 'cluster' } : { kind: 'account', account: tenant });
  const { trend, range } = chart;
  const { UnfinishedRestores } = useFlows();
  // The first page is complete soonest in one task. Any later one would hold up a page that is in use.
  const [Later] = useState(() => (document.querySelector('#content h1') === null ? Fragment : Deferred));
  const listed = { incidents, selected, isCurrent };
  const hasWebhook = useMay('webhookStatus');
  // Beside the verdict where there is room, and otherwise below what is wrong.
  const span = (
    <>
      <RangeSwitch {...chart} />
      <RecordingNote trend={trend} range={range} />
    </>
  );
  return (
    <Page
      title={<Verdict cluster={cluster} />}
      lead={<Reasons cluster={cluster} />}
      actions={<div className="hidden max-w-80 flex-col items-end gap-1 text-right text-balance @3xl:flex">{span}</div>}
    >
      {typeof range !== 'string' && range.to < cluster.now && <Notice tone="unknown" title={t('overview:pastRange')} />}
      {UnfinishedRestores !== undefined && <UnfinishedRestores />}
      <Tiles cluster={cluster} servers={servers.rows} trend={trend} />
      <ProblemList {...listed} problems={cluster.problems} />
      {hasWebhook && <WebhookWarning />}
      <ServersPanel cluster={cluster} servers={servers} range={range} />
      <div className="flex flex-wrap items-center gap-x-3 gap-y-1 @3xl:hidden">{span}</div>
      <Later>
        <HistoryPanel {...chart} path={accounts.find(({ id }) => id === tenant)?.name ?? ''} />
      </Later>
      <Deferred>
        <QuietLists {...listed} />
        {hasWebhook && <WebhookLine />}
      </Deferred>
    </Page>
  );
}
