import { clusterName, type ClusterName, type ServerName } from '../../base/ids';
import type { ServerModel } from '../../cluster/model/cluster-model';
import {
  obstacles,
  tagOf,
  type PlacementConstraints,
  type PlacementObstacle,
} from '../../cluster/placement/constraints';
import type { PlacementScope } from './context';
import type { StreamConfig } from './fields';

/** One server, and what keeps it from a copy. */
export interface PlacementCandidate {
  readonly server: ServerName;
  readonly obstacles: readonly PlacementObstacle[];
}

/** Where the copies of a stream that is to be made, or moved, could go. */
export interface PlacementForecast {
  /** The cluster that could hold the most of them; `null`: no server is known. */
  readonly cluster: ClusterName | null;
  /** Every server of that cluster. */
  readonly candidates: readonly PlacementCandidate[];
  /** Copies that could be placed on servers that answer. */
  readonly sure: number;
  /** Further ones on servers that do not answer, which the meta leader counts for some minutes yet. */
  readonly silent: number;
  /** Further ones on servers of which too little is known. */
  readonly unknown: number;
}

/**
 * The best cluster for a stream as the meta leader would look for one: the cluster that is asked for, or else any, that of
 * whoever asks first. `held` are servers that have a copy and keep it.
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

const emptyPreview: PlacementForecast = { cluster: null, candidates: [], sure: 0, silent: 0, unknown: 0 };
const total = ({ sure, silent: notResponding, unknown }: PlacementForecast) => sure + notResponding + unknown;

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
    silent: differing([...free, ...only('silent')], constraints.uniqueTag) - differing(free, constraints.uniqueTag),
    unknown: only('notKnown').length,
  };
}

/** How many of them differ in the unique tag; all of them where there is none. */
function differing(candidates: readonly { readonly server: ServerModel }[], prefix: string | null): number {
  if (prefix === null) return candidates.length;
  return new Set(candidates.map(({ server }) => tagOf(server, prefix)?.toLowerCase())).size;
}
