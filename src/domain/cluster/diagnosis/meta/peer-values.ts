import type { MetaPeer } from '#domain/cluster/model/cluster-model.ts';

/** Peers as values of a finding: `servers` has their names, and `peerIds` those whose name is unknown. */
export function peerValues(peers: readonly MetaPeer[]): Readonly<Record<'servers' | 'peerIds', readonly string[]>> {
  return {
    servers: peers.flatMap(({ server }) => server ?? []),
    peerIds: peers.flatMap(({ server, peer }) => (server === null ? (peer ?? []) : [])),
  };
}
