import type { ZoneResilience } from '#domain/cluster/model/resilience.ts';
import type { Summary } from '#domain/cluster/model/summary.ts';
import { literal } from '#text/literal.ts';
import { formatList } from '#text/locale.ts';
import type { Translate } from '#ui/translate.ts';

type FaultToleranceInput = Pick<
  Summary,
  'resilience' | 'servers' | 'replicated' | 'uncertain' | 'nextLoss' | 'metaNextLoss'
>;

/** Maximum names listed; the rest become an ellipsis. */
const maxNamesShown = 4;

/** The cluster's fault tolerance as separate statements: servers, the meta group, each kind of zone, and what is unknown. */
export function describeFaultTolerance(t: Translate, summary: FaultToleranceInput): readonly string[] {
  const { responding, survives, single, metas, zones, metasNotKnown } = summary.resilience;
  if (responding === 0) return [];
  // Any promise would exclude every stream that there is.
  const isUnreplicated = summary.replicated === 0 && single > 0;
  if (survives >= responding) return [t(isUnreplicated ? 'what-if:survive.unreplicated' : 'what-if:survive.nothing')];
  const tolerated = isUnreplicated ? 0 : survives;
  // Mention the meta group only if there is just one and it tolerates more than the cluster as a whole.
  const meta = metas.length === 1 && metas[0] !== undefined && metas[0].survives > tolerated ? [metas[0]] : [];
  return [
    isUnreplicated ? t('what-if:survive.unreplicated') : describeServerTolerance(t, summary),
    ...meta.map((group) => t('what-if:survive.meta', { peers: group.survives, of: group.of })),
    ...zones
      .filter(({ stopping }) => !isUnreplicated || stopping.length > 0)
      .map((zone) => describeZoneTolerance(t, zone)),
    ...(summary.uncertain + metasNotKnown > 0 ? [t('what-if:survive.uncertain')] : []),
  ];
}

function describeServerTolerance(
  t: Translate,
  { resilience, servers, nextLoss, metaNextLoss }: FaultToleranceInput,
): string {
  const { responding: of, survives, single } = resilience;
  if (survives === 0) {
    const fatal = [...new Set([...nextLoss.map(({ server }) => server), ...metaNextLoss])];
    return t('what-if:survive.critical', { count: fatal.length, servers: listed(fatal) });
  }
  const all = of === servers;
  const values = { servers: survives, of };
  if (single === 0) return t(all ? 'what-if:survive.any' : 'what-if:survive.anyMore', values);
  return t(all ? 'what-if:survive.anyExcept' : 'what-if:survive.anyMoreExcept', { ...values, count: single });
}

function describeZoneTolerance(t: Translate, { kind, stopping }: ZoneResilience): string {
  const isCluster = kind === 'cluster';
  if (stopping.length === 0) return isCluster ? t('what-if:survive.cluster') : t('what-if:survive.zone', { kind });
  const values = { count: stopping.length, zones: listed(stopping.map(({ name }) => name)) };
  return t(isCluster ? 'what-if:survive.clusterNot' : 'what-if:survive.zoneNot', values);
}

function listed(names: readonly string[]): string {
  return formatList(
    [...names.slice(0, maxNamesShown).map(literal), ...(names.length > maxNamesShown ? ['…'] : [])],
    'comma',
  );
}
