import type { PeerId, ServerName } from '#domain/base/ids.ts';
import type { ClusterModel, HealthMark, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { StreamRows } from '#domain/cluster/model/failure-groups.ts';
import { isMetaHidden } from '#domain/cluster/model/hidden-meta.ts';
import { worstMark } from '#domain/cluster/model/marks.ts';
import { isInLameDuck, isNotResponding, isOutOfService } from '#domain/cluster/model/presence.ts';
import { resilience } from '#domain/cluster/model/resilience.ts';
import { sumOverServers } from '#domain/cluster/model/server-sum.ts';
import { standaloneServers } from '#domain/cluster/model/standalone-servers.ts';
import type { Summary } from '#domain/cluster/model/summary.ts';
import type { ServerTally, StreamTally } from '#domain/cluster/model/tally.ts';
import { countUnnamedServers } from '#domain/cluster/model/unnamed-servers.ts';
import { criticalVoters } from '#domain/cluster/model/usable-votes.ts';
import { metaVote } from '#domain/cluster/model/votes.ts';

type SummaryInput = Pick<ClusterModel, 'link' | 'servers' | 'metas' | 'accounts'> &
  Pick<Summary, 'reading' | 'listing'>;

/** The counts for the overview's summary sentence. Each can be checked by counting rows. */
export function summarise(parts: SummaryInput, tally: StreamTally, rows: readonly StreamRows[]): Summary {
  const { streams, replicated, surviveOne, uncertain, unknown, noQuorum, electing, leaderless, unreachable } = tally;
  const { consumers, unreadConsumers, omittedConsumers } = tally;
  return {
    mark: markOf(parts, tally),
    unresponsive: notRespondingServers(parts),
    unnamedPeers: unnamedPeersIn(parts),
    leaving: [...parts.servers.values()].flatMap(({ name, presence }) => (isInLameDuck(presence) ? [name] : [])),
    unknownServers: [...parts.servers.values()].flatMap(({ name, presence }) =>
      presence.kind === 'unknown' ? [name] : [],
    ),
    servers: parts.servers.size,
    connections: sumOverServers([...parts.servers.values()], ({ load }) => load?.connections ?? null).value,
    alone: standaloneServers(parts),
    streams,
    buckets: tally.buckets,
    surviveOne,
    replicated,
    uncertain,
    single: rankServers(tally, ({ single }) => single).map(([server, count]) => ({ server, streams: count })),
    unreachable: unreachable.length,
    stranded: unreachable.filter((stream) => isStranded(stream, parts)).length,
    unknown,
    noQuorum,
    electing,
    leaderless,
    underReplicated: tally.underReplicated,
    ...(tally.damaged > 0 && { damaged: tally.damaged }),
    ...stalledAmong(tally),
    consumers,
    nextLoss: rankServers(tally, ({ stops }) => stops).map(([server, stops]) => ({ server, stops })),
    metaNextLoss: metaNextLoss(parts),
    resilience: resilience({
      servers: [...parts.servers.values()],
      metas: [...parts.metas.values()],
      streams: rows,
    }),
    reading: parts.reading,
    ...(parts.listing && { listing: parts.listing }),
    readingConsumers: unreadConsumers === 0 ? null : { read: consumers - unreadConsumers, of: consumers },
    ...(omittedConsumers > 0 && { omittedConsumers }),
    unseenAccounts: [...parts.accounts.values()].filter(({ streams: seen }) => seen === 'unknown').map(({ id }) => id),
  };
}

/**
 * A stream known only by name is unavailable only while a server that may hold it is not responding. An unnamed or hidden peer
 * may hold it too.
 */
function isStranded({ replicas, domain }: StreamModel, parts: SummaryInput): boolean {
  if (replicas.length === 0) return countUnnamedServers(parts) === 0 && !isMetaHidden(parts, domain);
  return replicas.every(({ server }) => server !== null && parts.servers.has(server));
}

function unnamedPeersIn({ metas, link }: SummaryInput): readonly PeerId[] {
  if (link !== 'live') return [];
  return [...metas.values()].flatMap(({ peers }) =>
    peers.flatMap(({ server, peer }) => (server === null && peer) || []),
  );
}

function notRespondingServers({ servers }: SummaryInput): Summary['unresponsive'] {
  return [...servers.values()]
    .filter(({ presence }) => isNotResponding(presence))
    .map(({ name, presence }) => ({ server: name, since: presence.kind === 'silent' ? presence.since : null }))
    .sort((a, b) => (a.since ?? Number.NEGATIVE_INFINITY) - (b.since ?? Number.NEGATIVE_INFINITY) || byName(a, b));
}

function metaNextLoss({ metas, servers }: SummaryInput): readonly ServerName[] {
  return [...metas.values()]
    .map((meta) => metaVote(meta, servers))
    .flatMap((vote) => (vote !== null && vote.have >= vote.need ? criticalVoters(vote) : []));
}

function markOf({ link, servers, metas, accounts, listing }: SummaryInput, tally: StreamTally): HealthMark {
  if (link !== 'live' || servers.size === 0) return 'unknown';
  const marks = new Set<HealthMark>(tally.marks);
  for (const { mark } of metas.values()) marks.add(mark);
  for (const { presence } of servers.values()) {
    if (isOutOfService(presence)) marks.add('warn');
    if (presence.kind === 'unknown') marks.add('unknown');
  }
  for (const { streams: seen, isUnreported } of accounts.values())
    if (seen !== 'complete' || isUnreported) marks.add('unknown');
  if (listing?.silentConsumers || tally.omittedConsumers > 0) marks.add('unknown');
  return worstMark(marks, 'ok');
}

function rankServers(
  { servers }: StreamTally,
  of: (own: ServerTally) => number,
): readonly (readonly [ServerName, number])[] {
  return [...servers]
    .map(([server, own]) => [server, of(own)] as const)
    .filter(([, count]) => count > 0)
    .sort(([a, x], [b, y]) => y - x || (a < b ? -1 : 1));
}

function byName(a: { readonly server: ServerName }, b: { readonly server: ServerName }): number {
  return a.server < b.server ? -1 : 1;
}

function stalledAmong({ stalled }: StreamTally): Pick<Summary, 'stalled'> {
  const [first] = stalled.map(({ accountName, name }) => `${accountName} / ${name}`).sort();
  return first === undefined ? {} : { stalled: { count: stalled.length, first } };
}
