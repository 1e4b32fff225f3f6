import type { Presence } from '../domain/cluster/model/cluster-model';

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
