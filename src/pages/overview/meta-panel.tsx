import type { LeaderSpan } from '../../domain/cluster/meta/leader-history';
import type { MetaGroup, ServerModel } from '../../domain/cluster/model/cluster-model';
import { useLeaderships } from '../../state/cluster/use-periods';
import { useCluster } from '../../state/cluster/use-rows';
import { useClusterKey } from '../../state/use-page-search';
import { formatDuration } from '../../text/format';
import { fullName } from '../../text/name-label';
import { paths } from '../../text/paths';
import { Panel } from '../../ui/panel';
import { useTranslation } from '../../ui/translate';
import { useNow } from '../../ui/use-now';
import { formatWhen } from '../../widgets/days';
import { MetaLeader } from '../../widgets/meta/leader';
import { MetaDiagram } from '../../widgets/meta/meta-diagram';
import { MetaTimeline } from '../../widgets/meta/timeline';
import { Name } from '../../widgets/name';

interface MetaPanelProps {
  readonly meta: MetaGroup;
  readonly servers: readonly ServerModel[];
}

const noMetas = [] as const;
const noSpans = [] as const;

/** Shows the meta group diagram and its recent leaders. */
export function MetaPanel({ meta, servers }: MetaPanelProps) {
  const { t } = useTranslation();
  const key = useClusterKey();
  const metas = useCluster()?.metas ?? noMetas;
  const lines = useLeaderships();
  const spans = lines.rows.find(({ domain }) => domain === meta.domain)?.spans ?? noSpans;
  return (
    <Panel
      title={<a href={paths.meta(key)}>{t('meta:title')}</a>}
      meta={meta.domain === '' ? undefined : <Name text={meta.domain} />}
      right={<MetaLeader meta={meta} />}
      padding="none"
    >
      <div className="flex flex-1 flex-col justify-center p-3">
        <MetaDiagram
          compact
          meta={meta}
          metas={metas}
          servers={servers}
          hrefOf={(server) => paths.server(key, server)}
        />
      </div>
      <div className="border-t border-line px-3 py-2">
        <h3 className="mb-1 flex flex-wrap justify-between gap-x-4">
          <span className="type-label text-text-3">{t('meta:elections')}</span>
          <bdi className="type-small text-text-2">
            <LatestChange spans={spans} />
          </bdi>
        </h3>
        <MetaTimeline spans={spans} />
      </div>
    </Panel>
  );
}

/** Describes the last leader change that Conclave saw: `n3 → n1, 4.4 s without a leader`. */
function LatestChange({ spans }: { readonly spans: readonly LeaderSpan[] }) {
  const { t } = useTranslation();
  const now = useNow();
  if (spans.at(-1)?.kind === 'unseen') return t('meta:line.unseen');
  const terms = spans.filter((span) => span.kind === 'reign');
  const [from, to] = [terms.at(-2), terms.at(-1)];
  const noChangeSince = (span?: LeaderSpan) => span && t('meta:line.noChange', { time: formatWhen(span.from, now) });
  if (from === undefined || to === undefined) return noChangeSince(spans[0]);
  // Finding the same leader after a time without monitoring is not a change.
  const wasFound = to.begin === 'seen' && spans[spans.indexOf(to) - 1]?.kind === 'unseen';
  if (wasFound && from.leader.server === to.leader.server) return noChangeSince(to);
  const gap = spans.findLast((span) => span.kind === 'gap' && span.to === to.from);
  const names = { from: nameOf(from), to: nameOf(to) };
  return gap === undefined
    ? t('meta:line.latest', names)
    : t('meta:line.latestAfterGap', { ...names, length: formatDuration(to.from - gap.from) });
}

function nameOf({ leader: { server, peer } }: Extract<LeaderSpan, { kind: 'reign' }>): string {
  return fullName(server ?? peer ?? '?');
}
