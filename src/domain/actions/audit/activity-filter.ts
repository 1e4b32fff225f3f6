import { oncePer } from '#lib/once-per.ts';
import { overlaps } from '#lib/period.ts';
import { consumerPlace, streamPlace, type AccountId } from '#domain/base/ids.ts';
import { streamOfPart, type ClusterPart } from '#domain/cluster/model/cluster-part.ts';
import type { HistoryQuery } from '#domain/cluster/model/history-query.ts';
import { betweenServers, type ActivityRow } from './activity.ts';

/** What decides whether an entry is selected. */
export type EntryOutline = Pick<ActivityRow, 'kind' | 'subject' | 'place' | 'from' | 'to' | 'since' | 'at'> & {
  readonly account?: AccountId | undefined;
};

/** The archive has few places in very many entries. */
const ownerOf = oncePer((place: ClusterPart) => {
  const stream = streamOfPart(place);
  return { account: stream && streamPlace(stream).account };
});

export function accountOfEntry({ place, account }: EntryOutline): AccountId | null {
  return (place && ownerOf(place).account) ?? account ?? null;
}

/** Whether an entry says that the timeline lacks something. */
export function isGap({ kind }: EntryOutline): boolean {
  return kind === 'notRunning' || kind === 'link' || kind === 'flood' || kind === 'dropped';
}

/** Gaps in the timeline are part of every selection that they affect. */
export function isSelected(row: EntryOutline, { part, account, period, event }: HistoryQuery): boolean {
  if (event !== undefined) return Math.trunc(row.since) === parseInt(event);
  if (!overlaps({ from: row.kind === 'dropped' ? 0 : row.since, to: row.at }, period)) return false;
  if (isGap(row)) return row.kind !== 'flood' || account === undefined || account === row.account;
  return (part === undefined || isAbout(row, part)) && (account === undefined || accountOfEntry(row) === account);
}

const feltByConsumers: readonly ActivityRow['kind'][] = [
  'streamPurged',
  'streamDeleted',
  'streamMoved',
  'streamUnavailable',
  'streamAvailable',
];

/**
 * Whether an entry belongs to the history of a thing. A stream's includes its consumers, a consumer's what it feels
 * of its stream, and a server's the leaderships and replicas that it won and lost.
 */
export function isAbout(row: EntryOutline, thing: ClusterPart): boolean {
  const { kind, place } = row;
  switch (thing.kind) {
    case 'stream':
      return streamOfPart(place) === thing.stream;
    case 'consumer':
      if (feltByConsumers.includes(kind)) return streamOfPart(place) === consumerPlace(thing.consumer).stream;
      return place?.kind === 'consumer' && place.consumer === thing.consumer;
    case 'server':
      if (kind === 'streamMoved')
        return [row.from, row.to].some((names) => names?.split(betweenServers).includes(thing.server));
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
