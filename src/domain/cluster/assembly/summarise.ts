import type { PeerId, ServerName } from '../../base/ids';
import { worstMark } from '../model/marks';
import type { ClusterModel, Mark, StreamModel } from '../model/model';
import { isGone, isLeaving, isMissing } from '../model/presence';
import { resilience } from '../model/resilience';
import { singleServers } from '../model/single';
import type { StreamRows } from '../model/stop-groups';
import type { Summary } from '../model/summary';
import type { ServerTally, Tally } from '../model/tally';
import { metaVote } from '../model/votes';

type Parts = Pick<ClusterModel, 'link' | 'servers' | 'metas' | 'accounts'> & Pick<Summary, 'reading'>;

/** The one sentence of the overview, as counts. Each can be checked by counting rows. */
export function summarise(parts: Parts, tally: Tally, rows: readonly StreamRows[]): Summary {
  const { streams, replicated, surviveOne, uncertain, unknown, noQuorum, electing, leaderless, unreachable } = tally;
  const { consumers, unreadConsumers } = tally;
  return {
    mark: markOf(parts, tally),
    silent: silentServers(parts),
    strangers: strangersIn(parts),
    leaving: [...parts.servers.values()].flatMap(({ name, presence }) => (isLeaving(presence) ? [name] : [])),
    unheard: [...parts.servers.values()].flatMap(({ name, presence }) => (presence.kind === 'unknown' ? [name] : [])),
    servers: parts.servers.size,
    alone: singleServers(parts),
    streams,
    surviveOne,
    replicated,
    uncertain,
    single: mostFirst(tally, ({ single }) => single).map(([server, count]) => ({ server, streams: count })),
    unreachable: unreachable.length,
    stranded: unreachable.filter((stream) => isStranded(stream, parts)).length,
    unknown,
    noQuorum,
    electing,
    leaderless,
    nextLoss: mostFirst(tally, ({ stops }) => stops).map(([server, stops]) => ({ server, stops })),
    metaNextLoss: metaNextLoss(parts),
    resilience: resilience({
      servers: [...parts.servers.values()],
      metas: [...parts.metas.values()],
      streams: rows,
    }),
    reading: parts.reading,
    readingConsumers: unreadConsumers === 0 ? null : { read: consumers - unreadConsumers, of: consumers },
    unseenAccounts: [...parts.accounts.values()].filter(({ streams: seen }) => seen === 'unknown').map(({ id }) => id),
  };
}

/** A stream known by name alone is unreachable only while a server that may hold it is silent; one without a name may, too. */
function isStranded({ copies }: StreamModel, parts: Parts): boolean {
  if (copies.length === 0) return strangersIn(parts).length === 0;
  return copies.every(({ server }) => server !== null && parts.servers.has(server));
}

function strangersIn({ metas, link }: Parts): readonly PeerId[] {
  if (link !== 'live') return [];
  return [...metas.values()].flatMap(({ peers }) =>
    peers.flatMap(({ server, peer }) => (server === null && peer) || []),
  );
}

function silentServers({ servers }: Parts): Summary['silent'] {
  return [...servers.values()]
    .filter(({ presence }) => isGone(presence))
    .map(({ name, presence }) => ({ server: name, since: presence.kind === 'silent' ? presence.since : null }))
    .sort((a, b) => (a.since ?? Number.NEGATIVE_INFINITY) - (b.since ?? Number.NEGATIVE_INFINITY) || byName(a, b));
}

function metaNextLoss({ metas, servers }: Parts): readonly ServerName[] {
  return [...metas.values()]
    .map((meta) => metaVote(meta, servers))
    .flatMap((vote) => (vote !== null && vote.have === vote.need ? vote.voters : []));
}

function markOf({ link, servers, metas, accounts }: Parts, tally: Tally): Mark {
  if (link !== 'live' || servers.size === 0) return 'unknown';
  const marks = new Set<Mark>(tally.marks);
  for (const { mark } of metas.values()) marks.add(mark);
  for (const { presence } of servers.values()) {
    if (isMissing(presence)) marks.add('warn');
    if (presence.kind === 'unknown') marks.add('unknown');
  }
  for (const { streams: seen } of accounts.values()) if (seen !== 'complete') marks.add('unknown');
  return worstMark(marks, 'ok');
}

function mostFirst({ servers }: Tally, of: (own: ServerTally) => number): readonly (readonly [ServerName, number])[] {
  return [...servers]
    .map(([server, own]) => [server, of(own)] as const)
    .filter(([, count]) => count > 0)
    .sort(([a, x], [b, y]) => y - x || (a < b ? -1 : 1));
}

function byName(a: { readonly server: ServerName }, b: { readonly server: ServerName }): number {
  return a.server < b.server ? -1 : 1;
}
