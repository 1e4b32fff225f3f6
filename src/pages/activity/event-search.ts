import * as v from 'valibot';
import { activityGroups, groupOf, type ActivityRow } from '../../domain/actions/audit/activity';
import { accountOfEntry, isAbout } from '../../domain/actions/audit/activity-filter';
import {
  accountId,
  consumerKey,
  consumerName,
  domainName,
  serverName,
  streamKey,
  streamName,
} from '../../domain/base/ids';
import type { ClusterPart } from '../../domain/cluster/model/cluster-part';
import { searchChoice, searchText } from '../../state/use-page-search';

/** Names can be longer than the text of a filter. */
const searchName = v.fallback(v.string(), '');

export const eventSearch = v.object({
  filter: searchText(''),
  kind: searchChoice(['', ...activityGroups]),
  routine: searchChoice(['', 'shown']),
  account: searchName,
  domain: searchName,
  stream: searchName,
  consumer: searchName,
  server: searchName,
  /** The id of the entry whose details are open. */
  event: searchText(''),
});

export type EventSearch = v.InferOutput<typeof eventSearch>;

export const noThing = { domain: '', stream: '', consumer: '', server: '' } as const;
export const noFilter = { ...noThing, filter: '', kind: '', account: '' } as const;

export function isFiltered({ filter, kind, account, stream, server }: EventSearch): boolean {
  return [filter, kind, account, stream, server].some((value) => value !== '');
}

/** The stream, consumer or server to which the list is narrowed. */
export function thingOf({ account, domain, stream, consumer, server }: EventSearch) {
  if (server !== '') return { kind: 'server', server: serverName(server), name: server } as const;
  if (stream === '') return null;
  const key = streamKey(domainName(domain), accountId(account), streamName(stream));
  if (consumer === '') return { kind: 'stream', stream: key, name: stream } as const;
  return { kind: 'consumer', consumer: consumerKey(key, consumerName(consumer)), name: consumer } as const;
}

/** By all filters but the text, newest first. Gaps in the timeline are part of every selection that they affect. */
export function selectEvents(rows: readonly ActivityRow[], search: EventSearch): readonly ActivityRow[] {
  const thing: ClusterPart | null = thingOf(search);
  const { kind, account } = search;
  return rows
    .filter((row) => {
      if (row.kind === 'notRunning' || row.kind === 'link') return true;
      if (row.kind === 'flood') return account === '' || account === row.account;
      if (kind !== '' && groupOf(row) !== kind) return false;
      return (account === '' || accountOfEntry(row) === account) && (thing === null || isAbout(row, thing));
    })
    .sort((a, b) => b.at - a.at || Number(b.id) - Number(a.id));
}
