import * as v from 'valibot';
import { activityGroups, groupOf, type ActivityRow } from '#domain/actions/audit/activity.ts';
import { isGap, isSelected } from '#domain/actions/audit/activity-filter.ts';
import {
  accountId,
  consumerKey,
  consumerName,
  domainName,
  serverName,
  streamKey,
  streamName,
} from '#domain/base/ids.ts';
import type { HistoryQuery } from '#domain/cluster/model/history-query.ts';
import type { TimeRange } from '#domain/cluster/trends/trend.ts';
import type { Period } from '#lib/period.ts';
import { searchChoice, searchText } from '#state/use-page-search.ts';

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

/** What the engine selects by. A range up to now needs no period, because it sends the latest anyway. */
export function queryOf(search: EventSearch, range: TimeRange | null): HistoryQuery {
  const part = thingOf(search);
  return {
    ...(part && { part }),
    ...(search.account !== '' && { account: accountId(search.account) }),
    ...(range !== null && typeof range !== 'string' && { period: range }),
  };
}

/** By all filters but the text, newest first. */
export function selectEvents(
  rows: readonly ActivityRow[],
  search: EventSearch,
  period?: Period,
): readonly ActivityRow[] {
  const query = queryOf(search, period ?? null);
  // Those of the meta group are kept with the servers' events, where many elections of streams cannot displace them.
  const isOfKind = (row: ActivityRow) =>
    groupOf(row) === search.kind || (search.kind === 'elections' && ['metaElection', 'metaRescue'].includes(row.kind));
  return rows
    .filter((row) => isSelected(row, query) && (search.kind === '' || isGap(row) || isOfKind(row)))
    .reverse()
    .sort((a, b) => b.at - a.at);
}
