import type { ActivityRow } from '../domain/actions/audit/activity';
import type { StreamKey } from '../domain/base/ids';

/** The streams whose deletion has a known requester. A server also announces the deletions that it decides by itself. */
export function requestedDeletions(activity: Iterable<ActivityRow>): ReadonlySet<StreamKey> {
  const streams = new Set<StreamKey>();
  for (const row of activity) {
    const isByClient = row.kind === 'streamDeleted' && row.client !== undefined;
    const isByConclave = row.kind === 'action' && row.action === 'streamDelete';
    if ((isByClient || isByConclave) && row.place?.kind === 'stream') streams.add(row.place.stream);
  }
  return streams;
}
