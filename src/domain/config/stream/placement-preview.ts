import { clusterName, type ClusterName, type ServerName } from '#domain/base/ids.ts';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import {
  obstacles,
  tagOf,
  type PlacementConstraints,
  type PlacementObstacle,
} from '#domain/cluster/placement/constraints.ts';
import type { PlacementScope } from './context.ts';
import type { StreamConfig } from './fields.ts';

/** One server, and what prevents it from taking a replica. */
export interface PlacementCandidate {
  readonly server: ServerName;
  readonly obstacles: readonly PlacementObstacle[];
}

/** Where the replicas of a new or moved stream could be placed. */
export interface PlacementForecast {
  /** The cluster that could hold the most replicas; `null` if no server is known. */
  readonly cluster: ClusterName | null;
  /** Every server of that cluster. */
  readonly candidates: readonly PlacementCandidate[];
  /** Replicas that fit on responding servers. */
  readonly sure: number;
  /** Further replicas that fit on unresponsive servers, which the meta leader still considers for a few minutes. */
  readonly unresponsive: number;
  /** Further replicas that may fit on servers of unknown state. */
  readonly unknown: number;
}

/**
 * Picks the best cluster as the meta leader would: the requested one, or else any, starting with the requester's.
 * `currentHolders` already have a replica and keep it.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_cluster.go#L8142
 */
export function previewPlacement(
  config: StreamConfig,
  room: PlacementScope,
  currentHolders: readonly ServerName[] = [],
): PlacementForecast {
  const constraints = constraintsFor(config, room);
  const inDomain = [...room.fit.servers.values()].filter(({ domain }) => domain === room.domain);
  const asked = constraints.cluster;
  const clusters = asked === null ? [...new Set(inDomain.map(({ cluster }) => cluster))] : [asked];
  const options = clusters
    .sort((a, b) => Number(b === room.cluster) - Number(a === room.cluster))
    .map((cluster) => previewInCluster(cluster, inDomain, { ...constraints, cluster }, room, currentHolders));
  return options.reduce((best, one) => (total(one) > total(best) ? one : best), options[0] ?? emptyPreview);
}

const emptyPreview: PlacementForecast = { cluster: null, candidates: [], sure: 0, unresponsive: 0, unknown: 0 };
const total = ({ sure, unresponsive: notResponding, unknown }: PlacementForecast) => sure + notResponding + unknown;

function constraintsFor(
  { placement, storage, maxBytes, replicas }: StreamConfig,
  { fit, domain }: PlacementScope,
): PlacementConstraints {
  const all = placement?.tags ?? [];
  const prefix = fit.options.get(domain)?.uniqueTag ?? null;
  const lifted = all.some((tag) => prefix !== null && tag.replace(/^!/, '').startsWith(prefix));
  const cluster = placement?.cluster ?? '';
  return {
    cluster: cluster === '' ? null : clusterName(cluster),
    clusterAsked: cluster !== '',
    tags: all.filter((tag) => !tag.startsWith('!')),
    forbidden: all.filter((tag) => tag.startsWith('!')).map((tag) => tag.slice(1)),
    uniqueTag: lifted ? null : prefix,
    storage,
    isHaAsset: replicas > 1,
    maxBytes: maxBytes === 'unlimited' || maxBytes <= 0 ? null : maxBytes,
    known: true,
  };
}

function previewInCluster(
  cluster: ClusterName | null,
  servers: readonly ServerModel[],
  constraints: PlacementConstraints,
  room: PlacementScope,
  currentHolders: readonly ServerName[],
): PlacementForecast {
  const { domain, fit } = room;
  const candidates = servers
    .filter((server) => server.cluster === cluster && !currentHolders.includes(server.name))
    .map((server) => ({ server, obstacles: obstacles({ domain }, constraints, server, currentHolders, fit) }));
  const only = (kind: PlacementObstacle['kind']) =>
    candidates.filter(({ obstacles: found }) => found.length > 0 && found.every((one) => one.kind === kind));
  const free = candidates.filter(({ obstacles: found }) => found.length === 0);
  return {
    cluster,
    candidates: candidates.map(({ server, obstacles: found }) => ({ server: server.name, obstacles: found })),
    sure: differing(free, constraints.uniqueTag),
    unresponsive:
      differing([...free, ...only('silent')], constraints.uniqueTag) - differing(free, constraints.uniqueTag),
    unknown: only('notKnown').length,
  };
}

/** The number of distinct unique tags among the candidates, or of candidates if there is no unique tag. */
function differing(candidates: readonly { readonly server: ServerModel }[], prefix: string | null): number {
  if (prefix === null) return candidates.length;
  return new Set(candidates.map(({ server }) => tagOf(server, prefix)?.toLowerCase())).size;
}
