import { compare, max, subtract, type Count } from '#domain/base/count.ts';
import { clusterName, type ClusterName, type DomainName, type ServerName } from '#domain/base/ids.ts';
import { hasFeature } from '#domain/base/version.ts';
import type { ReportedStreamConfig, ServerLimits } from '#domain/replies/jsz.ts';
import type { ServerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { isInLameDuck } from '#domain/cluster/model/presence.ts';

/*
 * Where a replica may be placed, following the meta leader's rules (2.15.1, `selectPeerGroup`; older versions are
 * similar): one cluster, the `placement` tags, room for `max_bytes`, the HA asset limit, and distinct unique tags. The
 * leader has its own data, from other times and possibly other servers, so its choice may differ.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_cluster.go#L7810
 */

/** What prevents a server from holding a stream's replica. */
export type PlacementObstacle =
  | { readonly kind: 'otherDomain' }
  | { readonly kind: 'otherCluster'; readonly wanted: ClusterName; readonly actual: ClusterName | null }
  | { readonly kind: 'noJetStream' }
  | { readonly kind: 'notMember' }
  | { readonly kind: 'silent' }
  /** In lame duck mode: the meta leader places nothing there. */
  | { readonly kind: 'leaving' }
  | { readonly kind: 'notKnown' }
  /**
   * The tag `!jetstream`: the server takes no new replicas.
   * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_cluster.go#L7966
   */
  | { readonly kind: 'excluded' }
  | { readonly kind: 'missingTag'; readonly tag: string }
  | { readonly kind: 'forbiddenTag'; readonly tag: string }
  | { readonly kind: 'noRoom'; readonly free: Count; readonly needed: Count }
  | { readonly kind: 'assetLimit'; readonly assets: number; readonly limit: number }
  | { readonly kind: 'noUniqueTag'; readonly prefix: string }
  | { readonly kind: 'uniqueTaken'; readonly tag: string; readonly by: readonly ServerName[] };

/** A stream's requirements for its servers. */
export interface PlacementConstraints {
  /** Its current or requested cluster. */
  readonly cluster: ClusterName | null;
  /** `placement.cluster` is set; otherwise the cluster is that of the client that created the stream. */
  readonly clusterAsked: boolean;
  readonly tags: readonly string[];
  readonly forbidden: readonly string[];
  /**
   * The prefix of the tag in which its servers must differ. A tag with that prefix in `tags` disables the rule.
   * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_cluster.go#L7852
   */
  readonly uniqueTag: string | null;
  readonly storage: ReportedStreamConfig['storage'];
  /** A new replica is an HA asset, because the stream is replicated. */
  readonly isHaAsset: boolean;
  /** Bytes that each replica reserves. */
  readonly maxBytes: Count | null;
  /** False if the configuration was not read, so tags, storage and `maxBytes` are unknown. */
  readonly known: boolean;
}

/** A meta leader's placement options. */
interface MetaOptions {
  readonly uniqueTag: string | null;
  readonly maxHaAssets: number | null;
  /** A server at that limit takes no replicas at all; from 2.15 on it only refuses HA assets. */
  readonly limitsAll: boolean;
  readonly limits: ServerLimits | null;
}

/** The server data that placement depends on, computed once for many cells. */
export interface PlacementContext {
  readonly servers: ReadonlyMap<ServerName, ServerModel>;
  /** The options of each domain's meta leader, which makes the decision. */
  readonly options: ReadonlyMap<DomainName, MetaOptions>;
}

export function placementContext(servers: readonly ServerModel[]): PlacementContext {
  const options = new Map<DomainName, MetaOptions>();
  for (const { domain, metaRole, totals, version } of servers)
    if (totals !== null && (metaRole === 'leader' || !options.has(domain)))
      options.set(domain, {
        uniqueTag: totals.uniqueTag,
        maxHaAssets: totals.maxHaAssets,
        limitsAll: !hasFeature(version, 'haLimitExemptsR1'),
        limits: totals.limits,
      });
  return { servers: new Map(servers.map((server) => [server.name, server])), options };
}

export function constraintsOf(
  { config, cluster, domain, configuredReplicas, replicas }: StreamModel,
  { options }: PlacementContext,
): PlacementConstraints {
  const all = config?.placementTags ?? [];
  const tags = all.filter((tag) => !tag.startsWith('!'));
  const prefix = options.get(domain)?.uniqueTag ?? null;
  const lifted = prefix !== null && all.some((tag) => startsWith(tag.replace(/^!/, ''), prefix));
  const requestedCluster = config?.placementCluster ?? null;
  return {
    cluster: requestedCluster === null || requestedCluster === '' ? cluster : clusterName(requestedCluster),
    clusterAsked: requestedCluster !== null && requestedCluster !== '',
    tags,
    forbidden: all.filter((tag) => tag.startsWith('!')).map((tag) => tag.slice(1)),
    uniqueTag: lifted ? null : prefix,
    storage: config?.storage ?? null,
    isHaAsset: (configuredReplicas ?? replicas.length) > 1,
    maxBytes: config === null || config.maxBytes === 'unlimited' ? null : config.maxBytes,
    known: config !== null,
  };
}

/**
 * What prevents `server` from holding a replica alongside those on `others`; empty if nothing is known to. `placed`: it
 * already has one, so capacity and limits, which apply only to new replicas, are skipped.
 */
export function obstacles(
  stream: Pick<StreamModel, 'domain'>,
  constraints: PlacementConstraints,
  server: ServerModel,
  others: readonly ServerName[],
  context: PlacementContext,
  placed = false,
): readonly PlacementObstacle[] {
  if (server.domain !== stream.domain) return [{ kind: 'otherDomain' }];
  const found: PlacementObstacle[] = [];
  if (constraints.cluster !== null && server.cluster !== constraints.cluster)
    found.push({ kind: 'otherCluster', wanted: constraints.cluster, actual: server.cluster });
  if (!placed) found.push(...notReady(server));
  if (server.isByLeaders) return found;
  if (!placed && has(server, '!jetstream')) found.push({ kind: 'excluded' });
  for (const tag of constraints.tags) if (!has(server, tag)) found.push({ kind: 'missingTag', tag });
  for (const tag of constraints.forbidden) if (has(server, tag)) found.push({ kind: 'forbiddenTag', tag });
  if (!placed) found.push(...noRoom(server, constraints), ...overLimit(server, constraints, context));
  if (constraints.uniqueTag !== null) found.push(...notUnique(server, constraints.uniqueTag, others, context));
  return found;
}

function notReady({ jetstream, isDisabled, presence, metaRole }: ServerModel): readonly PlacementObstacle[] {
  if (jetstream === false || isDisabled) return [{ kind: 'noJetStream' }];
  if (presence.kind === 'silent' || presence.kind === 'neverHeard') return [{ kind: 'silent' }];
  if (presence.kind === 'unknown') return [{ kind: 'notKnown' }];
  if (isInLameDuck(presence)) return [{ kind: 'leaving' }];
  return metaRole === 'notMember' ? [{ kind: 'notMember' }] : [];
}

/**
 * The server checks free space only for streams with `max_bytes`.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_cluster.go#L8019
 */
function noRoom(server: ServerModel, { maxBytes, storage }: PlacementConstraints): readonly PlacementObstacle[] {
  const free = freeBytes(server, storage);
  if (maxBytes === null || free === null || free === 'unlimited' || compare(maxBytes, free) <= 0) return [];
  return [{ kind: 'noRoom', free, needed: maxBytes }];
}

/**
 * The limit minus the larger of used and reserved storage; `null` if unknown.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_cluster.go#L7996
 */
export function freeBytes(
  { totals }: ServerModel,
  storage: PlacementConstraints['storage'],
): Count | 'unlimited' | null {
  if (totals === null) return null;
  const memory = storage === 'memory';
  const limit = memory ? totals.maxMemory : totals.maxStorage;
  const reserved = memory ? totals.reservedMemory : totals.reservedStorage;
  if (limit === 'unlimited') return 'unlimited';
  if (reserved === 'unlimited') return 0;
  return max(subtract(limit, max(reserved, memory ? totals.memory : totals.storage)), 0);
}

/**
 * A server's Raft group count includes the meta group, so at the limit it is one more than its HA assets.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_cluster.go#L8026
 */
function overLimit(
  { totals, domain }: ServerModel,
  { isHaAsset }: PlacementConstraints,
  { options }: PlacementContext,
): readonly PlacementObstacle[] {
  const { maxHaAssets: limit = null, limitsAll = false } = options.get(domain) ?? {};
  if (limit === null || totals === null || totals.haAssets <= limit || !(isHaAsset || limitsAll)) return [];
  return [{ kind: 'assetLimit', assets: totals.haAssets, limit }];
}

function notUnique(
  server: ServerModel,
  prefix: string,
  others: readonly ServerName[],
  { servers }: PlacementContext,
): readonly PlacementObstacle[] {
  const tag = tagOf(server, prefix);
  if (tag === null) return [{ kind: 'noUniqueTag', prefix }];
  const by = others.filter((name) => {
    const other = servers.get(name);
    return name !== server.name && other !== undefined && tagOf(other, prefix)?.toLowerCase() === tag.toLowerCase();
  });
  return by.length === 0 ? [] : [{ kind: 'uniqueTaken', tag, by }];
}

/** The server's first tag with the prefix. */
export function tagOf({ tags }: Pick<ServerModel, 'tags'>, prefix: string): string | null {
  return tags.find((tag) => startsWith(tag, prefix)) ?? null;
}

/** Servers store tags in lower case. */
function has({ tags }: ServerModel, tag: string): boolean {
  return tags.some((own) => own.toLowerCase() === tag.toLowerCase());
}

function startsWith(tag: string, prefix: string): boolean {
  return tag.toLowerCase().startsWith(prefix.toLowerCase());
}
