import type { PeerId, ServerName } from '#domain/base/ids.ts';
import type { GroupFacts, MetaFacts, PeerFacts } from '#domain/replies/raft.ts';
import { peerIdOf } from '#domain/cluster/raft/peer-id.ts';

export type PeerNames = ReadonlyMap<PeerId, ServerName>;

/**
 * Maps meta peer ids to server names. Servers started after a peer died know only its id. That is resolved by any
 * server that knows both, or by any known name that hashes to the id.
 */
export function peerNamesOf(metas: readonly MetaFacts[], known: () => Iterable<ServerName>): PeerNames {
  const names = new Map<PeerId, ServerName>();
  for (const { leader, peer, replicas } of metas) {
    if (leader !== null && peer !== null) names.set(peer, leader);
    for (const row of replicas ?? []) if (row.name !== null) names.set(row.peer, row.name);
  }
  const rows = metas.flatMap(({ replicas }) => replicas ?? []);
  if (rows.some((row) => nameOf(row, names) === null)) for (const name of known()) names.set(peerIdOf(name), name);
  return names;
}

export function nameOf({ name, peer }: PeerFacts, names: PeerNames): ServerName | null {
  return name ?? names.get(peer) ?? null;
}

/** Fills in the peer names that the reporting server does not know. */
export function withNames(group: GroupFacts | null, names: PeerNames): GroupFacts | null {
  if (!group?.replicas.some(({ name }) => name === null)) return group;
  return { ...group, replicas: group.replicas.map((row) => ({ ...row, name: nameOf(row, names) })) };
}
