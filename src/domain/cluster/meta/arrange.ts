import { compareNames } from '#lib/compare-names.ts';
import type { ClusterName, ServerName } from '#domain/base/ids.ts';
import type { MetaGroup, MetaPeer, ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { isInService } from '#domain/cluster/model/presence.ts';
import { isZoneTag } from '#domain/cluster/model/zones.ts';
import { byName, grouped } from './grouping.ts';

/** A meta group's peers by location. */
export interface MetaArrangement {
  readonly leader: MetaPeer | null;
  /** Sorted by name; peers of unknown location come last. */
  readonly clusters: readonly MetaCluster[];
  readonly outsiders: readonly NonPeerServer[];
}

export interface MetaCluster {
  /** `null`: these peers have never reported their cluster. */
  readonly name: ClusterName | null;
  readonly zones: readonly MetaZone[];
  /** All its named peers. */
  readonly servers: readonly ServerName[];
}

export interface MetaZone {
  /** The zone tag, for example `az:a`; empty if there is none. */
  readonly tag: string;
  readonly peers: readonly MetaPeer[];
  /** All its named peers. */
  readonly servers: readonly ServerName[];
}

/** A JetStream server that is not a peer of this group. */
export interface NonPeerServer {
  readonly server: ServerModel;
  /** `alone`: in its own domain, without a meta group. `notMember`: in this domain, but not listed by the leader. */
  readonly why: 'alone' | 'notMember';
}

/** Identifies a peer, even if only its id is known. */
export function peerKey({ server, peer }: MetaPeer): string {
  return server ?? `peer ${peer ?? '?'}`;
}

/** `metas`: all groups, so that the peers of other groups are not listed as non-peers. */
export function arrangeMetaGroup(
  meta: MetaGroup,
  metas: readonly MetaGroup[],
  servers: readonly ServerModel[],
): MetaArrangement {
  const rows = new Map(servers.map((server) => [server.name, server]));
  const placed = meta.peers.map((peer) => {
    const row = peer.server === null ? undefined : rows.get(peer.server);
    return { peer, cluster: row?.cluster ?? null, tag: row?.tags.find(isZoneTag) ?? '' };
  });
  const clusters = grouped(placed, ({ cluster }) => cluster).map(([name, peers]) => ({
    name,
    zones: grouped(peers, ({ tag }) => tag).map(([tag, own]) =>
      zoneOf(
        tag,
        own.map(({ peer }) => peer),
      ),
    ),
    servers: namesOf(peers.map(({ peer }) => peer)),
  }));
  return {
    leader: meta.peers.find(({ role }) => role === 'leader') ?? null,
    clusters: clusters.toSorted((a, b) => byName(a.name, b.name)),
    outsiders: nonPeersOf(meta, metas, servers),
  };
}

function zoneOf(tag: string, peers: readonly MetaPeer[]): MetaZone {
  return {
    tag,
    peers: peers.toSorted((a, b) => byName(a.server, b.server) || compareNames(peerKey(a), peerKey(b))),
    servers: namesOf(peers),
  };
}

function nonPeersOf(
  meta: MetaGroup,
  metas: readonly MetaGroup[],
  servers: readonly ServerModel[],
): readonly NonPeerServer[] {
  const withGroup = new Set(metas.map(({ domain }) => domain));
  const isFirst = metas[0]?.domain === meta.domain;
  return servers
    .flatMap((server): readonly NonPeerServer[] => {
      if (server.jetstream !== true) return [];
      if (server.domain === meta.domain) return server.metaRole === 'notMember' ? [{ server, why: 'notMember' }] : [];
      return isFirst && !withGroup.has(server.domain) ? [{ server, why: 'alone' }] : [];
    })
    .toSorted((a, b) => compareNames(a.server.name, b.server.name));
}

/** Counts a zone's peers that are in service. `null`: that is unknown for one of them. */
export function respondingIn({ peers }: MetaZone): { readonly have: number | null; readonly of: number } {
  const have = peers.filter(({ presence }) => isInService(presence)).length;
  const isKnown = peers.every(({ presence }) => presence.kind !== 'unknown');
  return { have: isKnown ? have : null, of: peers.length };
}

function namesOf(peers: readonly MetaPeer[]): readonly ServerName[] {
  return peers.flatMap(({ server }) => server ?? []).toSorted((a, b) => compareNames(a, b));
}
