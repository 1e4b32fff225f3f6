import type { Count } from '#domain/base/count.ts';
import type { Presence, ReplicaModel } from '#domain/cluster/model/cluster-model.ts';
import type { FaultTolerance } from '#domain/cluster/placement/row.ts';
import type { ContactStatus, LogStatus } from '#domain/cluster/raft/replica-status.ts';
import type { StoreStatus } from '#domain/cluster/raft/store-status.ts';

/* Values for the exports of tables. They are a format: the same in every language and every release. */

/** ISO 8601 in UTC. Takes milliseconds since 1970. */
export function exportedTime(ms: number | null | undefined): string | null {
  // `toJSON` returns null for a time that a date cannot hold.
  return ms === null || ms === undefined ? null : new Date(ms).toJSON();
}

const presences: Readonly<Record<Presence['kind'], string>> = {
  answering: 'responding',
  silent: 'not_responding',
  neverHeard: 'never_seen',
  unknown: 'unknown',
};

export function exportedPresence(presence: Presence): string {
  return presence.kind === 'answering' && presence.leaving ? 'lame_duck' : presences[presence.kind];
}

/** Milliseconds since the leader saw a peer. */
export function exportedContact(contact: ContactStatus): number | null {
  if (contact.kind === 'unknown') return null;
  return contact.kind === 'self' ? 0 : Math.round(contact.age);
}

export function exportedLogLag(log: LogStatus): Count | null {
  if (log.kind === 'unknown') return null;
  return log.kind === 'behind' ? log.entries : 0;
}

/** An upper bound is not a lag, so it has a field of its own. */
export const storeLagFields = {
  messages_behind: ({ store }: { readonly store: StoreStatus }) =>
    store.kind === 'behind' ? store.messages : store.kind === 'leader' || store.kind === 'complete' ? 0 : null,
  messages_behind_at_most: ({ store }: { readonly store: StoreStatus }) =>
    store.kind === 'atMost' ? store.messages : null,
};

/** Who a Raft peer is, and whether its server responds. */
export const peerFields = {
  server: ({ server }: Peer) => server,
  peer_id: ({ peer }: Peer) => peer,
  role: ({ role, presence }: Peer) => (presence.kind === 'unknown' ? 'unknown' : role),
  state: ({ presence }: Peer) => exportedPresence(presence),
};

type Peer = Pick<ReplicaModel, 'server' | 'peer' | 'role' | 'presence'>;

/** A number of servers, or why the stream has none to lose, spelled as in the CSV of the placement matrix. */
export function exportedTolerance(tolerance: FaultTolerance): number | string | null {
  if (tolerance.kind === 'unknown') return null;
  return tolerance.kind === 'losses' ? tolerance.more : tolerance.kind;
}
