import { consumerPlace, streamPlace, type AccountId, type StreamKey } from '../../base/ids';
import type { ClusterPart } from '../../cluster/model/cluster-part';
import type { ActivityRow } from './activity';

/** The stream that an entry is about, or to which its consumer belongs. */
export function streamOfEntry({ place }: ActivityRow): StreamKey | null {
  if (place?.kind === 'consumer') return consumerPlace(place.consumer).stream;
  return place?.kind === 'stream' ? place.stream : null;
}

export function accountOfEntry(row: ActivityRow): AccountId | null {
  const stream = streamOfEntry(row);
  return stream === null ? (row.account ?? null) : streamPlace(stream).account;
}

/**
 * Whether an entry belongs to the history of a thing. A stream's includes its consumers, a consumer's the purges and
 * the end of its stream, and a server's the leaderships that it won and lost.
 */
export function isAbout(row: ActivityRow, thing: ClusterPart): boolean {
  const { kind, place } = row;
  switch (thing.kind) {
    case 'stream':
      return streamOfEntry(row) === thing.stream;
    case 'consumer':
      if (kind === 'streamPurged' || kind === 'streamDeleted')
        return streamOfEntry(row) === consumerPlace(thing.consumer).stream;
      return place?.kind === 'consumer' && place.consumer === thing.consumer;
    case 'server':
      if (kind.endsWith('Election')) return row.from === thing.server || row.to === thing.server;
      return place?.kind === 'server'
        ? place.server === thing.server
        : kind === 'serverRemoved' && row.subject === thing.server;
    case 'meta':
      return place?.kind === 'meta' && place.domain === thing.domain;
  }
}

/** The entry that tells how a stream or consumer was deleted; `null` if there is none, or it was created again. */
export function deletionOf(rows: readonly ActivityRow[], thing: ClusterPart): ActivityRow | null {
  const kinds: readonly ActivityRow['kind'][] =
    thing.kind === 'consumer'
      ? ['consumerCreated', 'consumerDeleted', 'streamDeleted']
      : ['streamCreated', 'streamDeleted'];
  const own = rows.filter((row) => kinds.includes(row.kind) && isAbout(row, thing)).sort((a, b) => a.at - b.at);
  const deletions = own.slice(own.findLastIndex(({ kind }) => kind.endsWith('Created')) + 1);
  // A consumer that went with its stream has an entry of its own, which names no client.
  const first = deletions.find(({ isRoutine }) => isRoutine !== true) ?? deletions[0];
  // If it was deleted twice, the creation in between was missed.
  return deletions.findLast(({ kind, isRoutine }) => kind === first?.kind && isRoutine === first.isRoutine) ?? null;
}
