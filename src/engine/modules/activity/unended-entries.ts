import type { ActivityRow } from '#domain/actions/audit/activity.ts';

const begins: readonly ActivityRow['kind'][] = ['silence', 'streamUnavailable'];
const ends: readonly ActivityRow['kind'][] = ['return', 'serverRemoved', 'streamAvailable', 'streamDeleted'];

/** The entries that a server or a stream is down, which none has followed that it is back. By its name or key. */
export function unendedEntries(oldestFirst: Iterable<ActivityRow>): ReadonlyMap<string, ActivityRow> {
  const open = new Map<string, ActivityRow>();
  for (const row of oldestFirst) {
    const key = row.place?.kind === 'stream' ? row.place.stream : row.subject;
    if (begins.includes(row.kind)) open.set(key, row);
    else if (ends.includes(row.kind)) open.delete(key);
  }
  return open;
}
