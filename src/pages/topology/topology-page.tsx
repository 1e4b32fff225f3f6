import { useMemo } from 'react';
import * as v from 'valibot';
import type { ServerName } from '#domain/base/ids.ts';
import { selectionOf, selectionText } from '#domain/cluster/failure-impact/selection.ts';
import type { TopologyLink, TopologyModel } from '#domain/cluster/topology/topology-model.ts';
import { useCluster, useServers } from '#state/cluster/use-rows.ts';
import { useFailureImpactRows } from '#state/cluster/use-streams.ts';
import { useTopology } from '#state/cluster/use-topology.ts';
import { searchChoice, searchText, useClusterKey, usePageSearch } from '#state/use-page-search.ts';
import { paths } from '#text/paths.ts';
import { Deferred } from '#ui/deferred.tsx';
import { Notice } from '#ui/notice.tsx';
import { Page } from '#ui/page.tsx';
import { Panel } from '#ui/panel.tsx';
import { Segmented } from '#ui/segmented.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { FailureImpactBar } from '#widgets/failure-impact/failure-impact-bar.tsx';
import { ZonePicks } from '#widgets/failure-impact/zone-picks.tsx';
import { TopologyGraph } from '#widgets/topology/graph.tsx';
import { encodeLinkParam } from '#widgets/topology/link-text.ts';
import { TopologyMatrix } from '#widgets/topology/matrix.tsx';
import { FlowsView } from './flows-view.tsx';
import { LinkList } from './link-list.tsx';
import { SidePanel } from './side-panel.tsx';
import { TopologyStats } from './topology-stats.tsx';

const long = v.fallback(v.pipe(v.string(), v.maxLength(8_000)), '');
const views = ['graph', 'matrix', 'flows'] as const;

/**
 * `servers`: the selected servers, in the failure impact page's format. `link`: the link whose details are shown.
 * `sites`: the pair of sites whose flows are listed.
 */
export const search = v.object({
  servers: long,
  link: long,
  sites: long,
  view: searchChoice(views),
  filter: searchText(''),
  kind: searchChoice(['', 'route', 'gateway', 'leaf']),
  show: searchChoice(['', 'odd']),
  sort: searchText(''),
});

export type TopologySearch = v.InferOutput<typeof search>;

/** Shows how the servers are connected, or how streams copy from each other. */
export function TopologyPage() {
  const { t } = useTranslation();
  const [values, set] = usePageSearch(search);
  const isFlows = values.view === 'flows';
  return (
    <Page title={t('topology:title')} lead={t(isFlows ? 'copies:lead' : 'topology:lead')}>
      <div>
        <Segmented
          label={t('topology:subject')}
          current={isFlows ? 'flows' : 'graph'}
          options={[
            { id: 'graph', label: t('topology:drawing') },
            { id: 'flows', label: t('shell:nav.flows') },
          ]}
          onChoose={(view) => set({ view, filter: '', sort: '' })}
        />
      </div>
      {isFlows ? <FlowsView values={values} set={set} /> : <ServersView />}
    </Page>
  );
}

function ServersView() {
  const { t } = useTranslation();
  const topology = useTopology();
  const asked = useCluster()?.rounds.some(({ request }) => request === 'routes') ?? false;
  const hasReports = topology?.servers.some(({ asOf }) => asOf !== null) ?? false;
  if (topology === null || (!hasReports && !asked)) return <Skeleton label={t('model:loading')} lines={10} />;
  return (
    <Deferred>
      <Topology topology={topology} told={hasReports} />
    </Deferred>
  );
}

function Topology({ topology, told: hasReports }: { readonly topology: TopologyModel; readonly told: boolean }) {
  const { t } = useTranslation();
  const [values, set] = usePageSearch(search);
  const live = useCluster()?.link === 'live';
  const servers = useServers().rows;
  const chosen = useMemo(() => selectionOf(values.servers), [values.servers]);
  const selected = useMemo(() => new Set(chosen), [chosen]);
  const link = topology.links.find((one) => encodeLinkParam(one) === values.link) ?? null;
  const choose = (servers: readonly ServerName[]) => set({ servers: selectionText(servers) });
  const show = (one: TopologyLink | null) =>
    set({ link: one === null || one.key === link?.key ? '' : encodeLinkParam(one) });
  return (
    <>
      {!hasReports && live && <Notice tone="unknown" title={t('topology:noReports')} />}
      <TopologyStats topology={topology} />
      <div className="grid items-start gap-x-8 gap-y-4 @4xl:grid-cols-[minmax(0,1fr)_20rem]">
        <Panel
          title={t('topology:drawing')}
          right={
            <Segmented
              label={t('topology:view')}
              current={values.view}
              options={[
                { id: 'graph', label: t('topology:graph') },
                { id: 'matrix', label: t('topology:matrixTab') },
              ]}
              onChoose={(view) => set({ view })}
            />
          }
          padding="none"
        >
          <ZonePicks servers={servers} chosen={selected} onChoose={choose} />
          <div className={values.view === 'graph' ? 'py-3 @md:px-3' : 'p-3'}>
            {values.view === 'graph' ? (
              <TopologyGraph topology={topology} selected={selected} link={link} onSelect={choose} onLink={show} />
            ) : (
              <TopologyMatrix topology={topology} selected={selected} link={link} onSelect={choose} onLink={show} />
            )}
          </div>
          {chosen.length > 0 && <Loss chosen={chosen} onClear={() => choose([])} />}
        </Panel>
        <SidePanel topology={topology} selected={chosen} link={link} onSelect={choose} onLink={show} />
      </div>
      <LinkList topology={topology} selected={selected} link={link} values={values} set={set} />
    </>
  );
}

/** A separate component, so that streams are requested only while servers are selected. */
function Loss({ chosen, onClear }: { readonly chosen: readonly ServerName[]; readonly onClear: () => void }) {
  const key = useClusterKey();
  return (
    <FailureImpactBar {...useFailureImpactRows()} chosen={chosen} href={paths.whatIf(key, chosen)} onClear={onClear} />
  );
}
