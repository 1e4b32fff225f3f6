import type { PeerId, ServerName } from '#domain/base/ids.ts';
import type { GroupFacts, PeerFacts } from '#domain/replies/raft.ts';
import type { RememberedStream } from '#domain/cluster/inventory/inventory.ts';

/** The peers of a Raft group. */
export interface GroupPeers {
  /** Sorted; includes pending peers. */
  readonly names: readonly ServerName[];
  /** The rows of the leader's record; empty without a leader. */
  readonly rows: readonly PeerFacts[];
  /** The rows of peers whose name is unknown. */
  readonly nameless: readonly PeerFacts[];
  /** The number of voting peers. */
  readonly of: number;
}

export interface GroupRecord {
  readonly server: ServerName;
  readonly responding: boolean;
  readonly group: GroupFacts | null;
}

/**
 * Uses the leader's record. Without a leader, uses the configured replica count and every peer named by a responding
 * server (ignoring flags: followers' rows are noise). For an unreported stream, uses the inventory. More names than
 * configured replicas mean a peer change that lost its leader (up to 2.10); all of them vote.
 */
export function groupPeersOf(
  records: readonly GroupRecord[],
  leader: GroupRecord | null,
  configured: number | null,
  remembered: RememberedStream | null,
): GroupPeers {
  return leader
    ? byLeader(leader, records)
    : byOthers(records, configured ?? remembered?.replicas ?? null, remembered?.holders ?? []);
}

function byLeader(leader: GroupRecord, records: readonly GroupRecord[]): GroupPeers {
  const rows: PeerFacts[] = [];
  const nameless: PeerFacts[] = [];
  const names = [leader.server];
  let voters = 0;
  for (const row of leader.group?.replicas ?? []) {
    if (row.name !== null && names.includes(row.name)) continue;
    if (row.name !== null) names.push(row.name);
    (row.name === null ? nameless : rows).push(row);
    if (!row.pending) voters += 1;
  }
  for (const { server, responding } of records) if (responding && !names.includes(server)) names.push(server);
  return { names: names.sort(), rows, nameless, of: voters + 1 };
}

function byOthers(
  records: readonly GroupRecord[],
  configured: number | null,
  remembered: readonly ServerName[],
): GroupPeers {
  const responding = records.filter((record) => record.responding);
  const believed = responding.length > 0 ? responding : records;
  const rows = believed.flatMap(({ group }) => group?.replicas ?? []);
  const listed = new Set([...believed.map(({ server }) => server), ...rows.flatMap(({ name }) => name ?? [])]);
  const nameless = [...new Set(rows.flatMap(({ name, peer }) => (name === null ? [peer] : [])))].map(unnamedPeerRow);
  const least = listed.size + nameless.length;
  // Their former leader may have left the group since.
  const names = new Set([...listed, ...believed.flatMap(({ group }) => group?.leader ?? [])]);
  if (names.size + nameless.length < (configured ?? 1)) for (const name of remembered) names.add(name);
  const of = Math.max(1, configured ?? names.size + nameless.length, least);
  return { names: [...names].sort(), rows: [], nameless, of };
}

function unnamedPeerRow(peer: PeerId): PeerFacts {
  return { name: null, peer, current: false, offline: false, active: null, lag: 0, pending: false };
}

/** The leader's row for a server. */
export function rowOf({ rows }: GroupPeers, server: ServerName | null): PeerFacts | null {
  return rows.find(({ name }) => name === server) ?? null;
}
