import * as v from 'valibot';
import { useMemo, type ReactNode } from 'react';
import type { ServerName } from '#domain/base/ids.ts';
import { selectionOf, selectionText } from '#domain/cluster/failure-impact/selection.ts';
import type { MetaGroup } from '#domain/cluster/model/cluster-model.ts';
import { useLeaderships } from '#state/cluster/use-periods.ts';
import { useCluster, useServers } from '#state/cluster/use-rows.ts';
import { useFailureImpactRows } from '#state/cluster/use-streams.ts';
import { useFlows } from '#state/flows.tsx';
import { useClusterKey, usePageSearch } from '#state/use-page-search.ts';
import { formatNumber } from '#text/locale.ts';
import { paths } from '#text/paths.ts';
import { Page } from '#ui/page.tsx';
import { Panel } from '#ui/panel.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { FailureImpactBar } from '#widgets/failure-impact/failure-impact-bar.tsx';
import { MetaLeader } from '#widgets/meta/leader.tsx';
import { MetaLeaderHistory } from '#widgets/meta/leader-history.tsx';
import { MetaDiagram } from '#widgets/meta/meta-diagram.tsx';
import { NoMeta } from '#widgets/meta/no-meta.tsx';
import { MetaTimeline } from '#widgets/meta/timeline.tsx';
import { Name } from '#widgets/name.tsx';
import { PartialChip } from '#widgets/partial-chip.tsx';
import { zoneOf } from '#widgets/zone.ts';
import { LeaderSince, MetaFacts } from './meta-facts.tsx';
import { PeersTable } from './peers-table.tsx';

const search = v.object({
  // Allows longer text than other parameters because it may name every server.
  servers: v.fallback(v.pipe(v.string(), v.maxLength(8_000)), ''),
});

const noMetas = [] as const;
const noSpans = [] as const;
/** Maximum leader terms listed. */
const maxTermsShown = 50;

/** Shows the meta group, the Raft group of all JetStream servers, for each domain that the user can see. */
export function MetaPage() {
  const { t } = useTranslation();
  const cluster = useCluster();
  const [{ servers: text }, set] = usePageSearch(search);
  const chosen = useMemo(() => selectionOf(text), [text]);
  const choose = (servers: readonly ServerName[]) => set({ servers: selectionText(servers) });
  const { MetaActions } = useFlows();
  const actionsOf = (meta: MetaGroup) => MetaActions && <MetaActions meta={meta} />;
  // With several groups, each has its own actions.
  const only = cluster?.metas.length === 1 ? cluster.metas[0] : undefined;
  return (
    <Page title={t('meta:title')} lead={t('meta:lead')} actions={only && actionsOf(only)}>
      {cluster === null && <Skeleton label={t('model:loading')} lines={8} />}
      {cluster?.metas.length === 0 && <NoMeta alone={cluster.summary.alone} />}
      {cluster?.metas.map((meta) => (
        <Group key={meta.domain} meta={meta} actions={!only && actionsOf(meta)} chosen={chosen} onChoose={choose} />
      ))}
    </Page>
  );
}

interface GroupProps {
  readonly meta: MetaGroup;
  readonly actions: ReactNode;
  readonly chosen: readonly ServerName[];
  readonly onChoose: (servers: readonly ServerName[]) => void;
}

function Group({ meta, actions, chosen, onChoose }: GroupProps) {
  const { t } = useTranslation();
  const key = useClusterKey();
  const cluster = useCluster();
  const servers = useServers();
  const lines = useLeaderships();
  const spans = lines.rows.find(({ domain }) => domain === meta.domain)?.spans ?? noSpans;
  const metas = cluster?.metas ?? noMetas;
  const hrefOf = (server: ServerName) => paths.server(key, server);
  const tagOf = useMemo(() => zoneOf(servers.rows), [servers.rows]);
  return (
    <>
      <Panel
        title={t('meta:group')}
        meta={meta.domain === '' ? undefined : <Name text={meta.domain} />}
        right={
          <>
            <span className="hidden @lg:inline">
              <PartialChip cluster={cluster} of={['summary', 'placement']} />
            </span>
            <MetaLeader meta={meta} isDrawn />
            {actions}
          </>
        }
        padding="none"
      >
        <div className="p-3">
          <MetaDiagram
            meta={meta}
            metas={metas}
            servers={servers.rows}
            pick={{ chosen: new Set(chosen), onChoose }}
            hrefOf={hrefOf}
            leads={<LeaderSince spans={spans} />}
          />
        </div>
        {chosen.length === 0 ? (
          <p className="border-t border-line px-3 py-2 text-text-3">{t('meta:pickHint')}</p>
        ) : (
          <Chosen chosen={chosen} onClear={() => onChoose([])} />
        )}
      </Panel>
      <div className="grid gap-x-8 gap-y-4 @4xl:grid-cols-[minmax(0,5fr)_minmax(0,3fr)]">
        <Panel title={t('meta:elections')}>
          <div className="flex flex-col gap-2">
            <MetaTimeline spans={spans} />
            <div className="max-h-[16rem] overflow-y-auto" tabIndex={0} role="group" aria-label={t('meta:elections')}>
              {lines.loaded && <MetaLeaderHistory spans={spans} maxRows={maxTermsShown} />}
            </div>
          </div>
        </Panel>
        <Panel title={t('meta:facts')}>
          <MetaFacts meta={meta} servers={servers.rows} />
        </Panel>
      </div>
      <Panel title={t('meta:peers')} meta={formatNumber(meta.peers.length)} padding="none">
        <PeersTable meta={meta} servers={servers.rows} tagOf={tagOf} />
      </Panel>
    </>
  );
}

/** A separate component, so that streams are requested only while servers are selected. */
function Chosen({ chosen, onClear }: { readonly chosen: readonly ServerName[]; readonly onClear: () => void }) {
  const key = useClusterKey();
  return (
    <FailureImpactBar {...useFailureImpactRows()} chosen={chosen} href={paths.whatIf(key, chosen)} onClear={onClear} />
  );
}
