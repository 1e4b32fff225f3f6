import type { ClusterName } from '#domain/base/ids.ts';
import type { MetaGroup, MetaPeer, ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { isZoneTag } from '#domain/cluster/model/zones.ts';
import { peerKey } from './arrange.ts';
import { byName, grouped } from './grouping.ts';

/** A server, or a peer of a meta group of which only the id is known. `peer` is `null` outside the meta group. */
export type PlacedServer =
  | { readonly key: string; readonly server: ServerModel; readonly peer: MetaPeer | null }
  | { readonly key: string; readonly server: null; readonly peer: MetaPeer };

export interface PlacedZone {
  /** `null`: its servers have no cluster, or have never reported it. */
  readonly cluster: ClusterName | null;
  /** For example `az:a`. Empty for servers without a zone tag. */
  readonly tag: string;
  readonly servers: readonly PlacedServer[];
}

/** The servers in the domain of one meta group. `meta` is `null` for those of all other domains. */
export interface PlacedGroup {
  readonly meta: MetaGroup | null;
  /** By cluster, then by tag. */
  readonly zones: readonly PlacedZone[];
}

/** Every server in its meta group, cluster and zone. The order follows only names, so nothing moves in a failure. */
export function placeServers(servers: readonly ServerModel[], metas: readonly MetaGroup[]): readonly PlacedGroup[] {
  const rows = new Map(servers.map((server) => [server.name, server]));
  const peers = new Set(metas.flatMap((meta) => meta.peers.map(({ server }) => server)));
  const others = servers
    .filter(({ name }) => !peers.has(name))
    .map((server) => ({ key: server.name, server, peer: null }));
  const groups = metas.map((meta) => {
    const members = meta.peers.map((peer): PlacedServer => {
      const server = peer.server === null ? undefined : rows.get(peer.server);
      return server ? { key: server.name, server, peer } : { key: peerKey(peer), server: null, peer };
    });
    const beside = others.filter(({ server }) => server.domain === meta.domain);
    return { meta, zones: zonesOf([...members, ...beside], ({ server }) => server?.cluster ?? null) };
  });
  const apart = others.filter(({ server }) => !metas.some(({ domain }) => domain === server.domain));
  // Each leaf node is a cluster of its own, which says no more than its name.
  const clusterOf = ({ server }: PlacedServer) => (metas.length > 0 ? null : (server?.cluster ?? null));
  return apart.length === 0 ? groups : [...groups, { meta: null, zones: zonesOf(apart, clusterOf) }];
}

function zonesOf(
  servers: readonly PlacedServer[],
  clusterOf: (one: PlacedServer) => ClusterName | null,
): readonly PlacedZone[] {
  const sorted = servers.toSorted((a, b) => byName(a.key, b.key));
  return grouped(sorted, clusterOf).flatMap(([cluster, own]) =>
    grouped(own, ({ server }) => server?.tags.find(isZoneTag) ?? '').map(([tag, inZone]) => ({
      cluster,
      tag,
      servers: inZone,
    })),
  );
}
