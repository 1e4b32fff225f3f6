import type { ServerName } from '#domain/base/ids.ts';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import {
  freeBytes,
  tagOf,
  type PlacementContext,
  type PlacementObstacle,
} from '#domain/cluster/placement/constraints.ts';
import type { PlacementExplanation } from '#domain/cluster/placement/explain.ts';
import { formatBytes, formatCount } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { formatList, joinFacts, withLabel } from '#text/locale.ts';
import type { Translate } from '#ui/translate.ts';

/** Maximum names that fit in a sentence. */
const maxNamesShown = 4;

/** Explains why there is or is not a replica on a server, one sentence per entry. */
export function describePlacementCell(
  t: Translate,
  explanation: PlacementExplanation,
  context: PlacementContext,
): readonly string[] {
  const { cell, obstacles, wishes } = explanation;
  const known = wishes.known ? [] : [t('placement:why.noConfig')];
  if (obstacles === null) return [t('placement:why.unknownServer', { server: literal(explanation.server) })];
  return cell === null
    ? [...whyNot(t, explanation, obstacles, context), ...known]
    : [...whyHere(t, explanation, obstacles, context), ...known];
}

function whyHere(
  t: Translate,
  { wishes, server, cell, candidates }: PlacementExplanation,
  obstacles: readonly PlacementObstacle[],
  context: PlacementContext,
): readonly string[] {
  const asked = [
    ...(wishes.clusterAsked && wishes.cluster !== null
      ? [t('placement:why.inCluster', { cluster: literal(wishes.cluster) })]
      : []),
    ...(wishes.tags.length > 0
      ? [t('placement:why.hasTags', { count: wishes.tags.length, tags: listed(wishes.tags) })]
      : []),
    ...(wishes.forbidden.length > 0
      ? [t('placement:why.lacksTags', { count: wishes.forbidden.length, tags: listed(wishes.forbidden) })]
      : []),
  ];
  const cluster = literal(wishes.cluster ?? '');
  const model = context.servers.get(server);
  const own = wishes.uniqueTag === null || model === undefined ? null : tagOf(model, wishes.uniqueTag);
  return [
    ...(obstacles.length > 0
      ? [withLabel(t('placement:why.hereAnyway'), obstacleFacts(t, obstacles))]
      : asked.length > 0
        ? [withLabel(t('placement:why.here'), joinFacts(asked))]
        : wishes.known
          ? [t('placement:why.anywhere', { cluster })]
          : []),
    ...(own !== null && obstacles.length === 0 ? [t('placement:why.unique', { tag: literal(own) })] : []),
    ...(cell?.leaving === true ? [t('placement:why.leaving')] : []),
    candidates.length === 0 ? t('placement:why.noOther') : otherCandidates(t, candidates),
  ];
}

function whyNot(
  t: Translate,
  { wishes, server, candidates, row }: PlacementExplanation,
  obstacles: readonly PlacementObstacle[],
  context: PlacementContext,
): readonly string[] {
  const name = literal(server);
  if (obstacles.length > 0) {
    return [
      withLabel(t('placement:why.not', { server: name }), obstacleFacts(t, obstacles)),
      candidates.length === 0 ? t('placement:why.noneEligible') : otherCandidates(t, candidates),
    ];
  }
  const model = context.servers.get(server);
  const free = model === undefined ? null : freeBytes(model, wishes.storage);
  const full = row.stream.configuredReplicas !== null && row.cells.length >= row.stream.configuredReplicas;
  const rank = candidates.indexOf(server);
  const [first] = candidates;
  return [
    free === null || free === 'unlimited'
      ? t('placement:why.eligible', { server: name })
      : t('placement:why.eligibleWithRoom', { server: name, free: formatBytes(free) }),
    ...(full ? [t('placement:why.full', { count: row.stream.configuredReplicas })] : []),
    model?.totals == null
      ? t('placement:why.roomUnknown')
      : rank <= 0 || first === undefined
        ? t('placement:why.firstChoice')
        : orderReason(t, first, context, model, row.cells.length > 1),
  ];
}

/**
 * Explains why one server ranks before another in nats-server's placement order.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_cluster.go#L8066
 */
function orderReason(
  t: Translate,
  first: ServerName,
  context: PlacementContext,
  later: ServerModel | undefined,
  replicated: boolean,
): string {
  const [firstAssets, laterAssets] = [context.servers.get(first)?.totals?.haAssets, later?.totals?.haAssets];
  if (replicated && firstAssets !== undefined && laterAssets !== undefined && firstAssets < laterAssets)
    return t('placement:why.fewerAssets', { first: literal(first), few: firstAssets, many: laterAssets });
  return t('placement:why.moreRoom', { first: literal(first) });
}

/** Why a server is not eligible for a replica, as a short statement that stands alone. */
export function describeObstacle(t: Translate, obstacle: PlacementObstacle): string {
  switch (obstacle.kind) {
    case 'otherCluster':
      return t('placement:obstacle.otherCluster', {
        wanted: literal(obstacle.wanted),
        actual: literal(obstacle.actual ?? '?'),
      });
    case 'missingTag':
    case 'forbiddenTag':
      return t(`placement:obstacle.${obstacle.kind}`, { tag: literal(obstacle.tag) });
    case 'noRoom':
      return t('placement:obstacle.noRoom', {
        free: formatBytes(obstacle.free),
        needed: formatBytes(obstacle.needed),
      });
    case 'assetLimit':
      return t('placement:obstacle.assetLimit', {
        assets: formatCount(obstacle.assets),
        limit: formatCount(obstacle.limit),
      });
    case 'noUniqueTag':
      return t('placement:obstacle.noUniqueTag', { prefix: literal(obstacle.prefix) });
    case 'uniqueTaken':
      return t(obstacle.by.length === 1 ? 'placement:obstacle.uniqueTaken' : 'placement:obstacle.uniqueTakenMany', {
        tag: literal(obstacle.tag),
        servers: listed(obstacle.by),
      });
    case 'otherDomain':
    case 'noJetStream':
    case 'notMember':
    case 'silent':
    case 'leaving':
    case 'notKnown':
    case 'excluded':
      return t(`placement:obstacle.${obstacle.kind}`);
  }
}

function obstacleFacts(t: Translate, obstacles: readonly PlacementObstacle[]): string {
  return joinFacts(obstacles.map((obstacle) => describeObstacle(t, obstacle)));
}

const listed = (texts: readonly string[]) => formatList(texts.map(literal));

function otherCandidates(t: Translate, servers: readonly ServerName[]): string {
  const more = servers.length - maxNamesShown;
  return more > 0
    ? t('placement:why.othersMore', {
        servers: formatList(servers.slice(0, maxNamesShown).map(literal), 'comma'),
        more,
      })
    : t('placement:why.others', { count: servers.length, servers: listed(servers) });
}
