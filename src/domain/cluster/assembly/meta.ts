import { keepIdentity } from '../../base/equality';
import type { DomainName, PeerId, ServerName } from '../../base/ids';
import type { LocalMs } from '../../base/time';
import type { MetaFacts, PeerFacts } from '../../replies/raft';
import { contactOf, logFollowerMark } from '../model/marks';
import type { Mark, MetaGroup, MetaPeer } from '../model/model';
import { isLeaving, withoutLeaving } from '../model/presence';
import { lastingLogLamp, logLamp } from '../raft/lamps';
import { leadershipOf, strongestClaim, type Claim } from '../raft/leadership';
import { quorumOf, type Quorum } from '../raft/quorum';
import { lastWordOf, presenceIn, type Context, type Station } from './context';
import { nameOf, type PeerNames } from './peer-names';

/** What one server says of its meta group. */
export interface MetaRecord extends Claim {
  readonly station: Station;
  readonly meta: MetaFacts;
}

/** The records of one domain: leaf nodes with a domain of their own have a meta group of their own. */
export function metaRecords(context: Context): ReadonlyMap<DomainName, readonly MetaRecord[]> {
  const byDomain = new Map<DomainName, MetaRecord[]>();
  for (const station of context.stations.values()) {
    const record = station.facts?.meta;
    if (!record?.value) continue;
    const records = byDomain.get(station.domain) ?? [];
    records.push({ server: station.name, since: null, at: record.stamp.at, station, meta: record.value });
    byDomain.set(station.domain, records);
  }
  return byDomain;
}

/** The record of the latest leader known, whether it still answers or not: the best list of members there is. */
export function membership(records: readonly MetaRecord[]): MetaRecord | null {
  return strongestClaim(records.filter(claimsItself));
}

/** Names of the members, as far as anybody named them. */
export function memberNames(records: readonly MetaRecord[], peerNames: PeerNames): ReadonlySet<ServerName> {
  const leader = membership(records);
  const names = new Set<ServerName>();
  for (const { server, meta } of listing(records)) {
    names.add(server);
    if (meta.leader !== null && !leader) names.add(meta.leader);
    for (const row of meta.replicas ?? []) {
      const name = nameOf(row, peerNames);
      if (name !== null) names.add(name);
    }
  }
  if (!leader || !leader.station.answering) for (const { server } of records.filter(answers)) names.add(server);
  return names;
}

/** Is there a vote of a server that nobody can name? It may hold anything, and does not answer. */
export function hasStranger(records: readonly MetaRecord[], peerNames: PeerNames): boolean {
  return listing(records).some(({ meta }) => meta.replicas?.some((row) => nameOf(row, peerNames) === null));
}

/** Whose list of members counts: the latest leader's, or without one that of everybody. */
function listing(records: readonly MetaRecord[]): readonly MetaRecord[] {
  const leader = membership(records);
  return leader ? [leader] : records.filter(({ meta }) => meta.replicas !== null || meta.leader !== null);
}

export function assembleMeta(
  context: Context,
  domain: DomainName,
  records: readonly MetaRecord[],
  peerNames: PeerNames,
  previous: MetaGroup | undefined,
): MetaGroup {
  const claim = strongestClaim(records.filter((record) => answers(record) && claimsItself(record)));
  const source = claim ?? latest(records.filter(answers)) ?? membership(records) ?? latest(records);
  const names = memberNames(records, peerNames);
  const votes = quorumFor(context, source, names, records);
  const leadership = leadershipOf({
    claim,
    known: context.live && records.some(answers),
    quorum: votes,
    told: membership(records)?.server ?? source?.meta.leader ?? null,
    lostAt: (last) => lostAt(context, last, source?.at ?? context.now),
    previous: previous?.leadership,
  });
  const extra = source?.station.facts?.jszMeta?.value ?? null;
  // Without a quorum a server may go on naming itself leader for 10 to 20 s: nobody leads by that.
  const peers = peersOf(context, leadership.kind === 'led' ? claim : null, names, peerNames, previous);
  const quorum = withoutLeaving(votes, peers);
  const fresh: MetaGroup = {
    domain,
    leadership,
    quorum,
    mark: metaMark(leadership.kind, quorum),
    peers,
    pendingRequests: source?.meta.pendingRequests ?? extra?.pendingRequests ?? null,
    snapshot: source?.meta.snapshot ?? extra?.snapshot ?? null,
    rescue: source?.meta.rescue === true || extra?.rescue === true,
    asOf: claim?.at ?? membership(records)?.at ?? null,
  };
  return keepIdentity(previous, fresh);
}

function quorumFor(
  context: Context,
  source: MetaRecord | null,
  names: ReadonlySet<ServerName>,
  records: readonly MetaRecord[],
): Quorum {
  const of = source && source.meta.size > 0 ? source.meta.size : names.size;
  // 2.15 says it, in JSZ only; 0 would be no vote count.
  const told = source?.meta.quorumNeeded ?? source?.station.facts?.jszMeta?.value?.quorumNeeded ?? 0;
  const need = told > 0 ? told : quorumOf(of);
  const have = records.filter((record) => answers(record) && names.has(record.server)).length;
  // After a new connection members are heard one after the other: till then too few say nothing.
  const isPartial = have < need && [...names].some((name) => presenceIn(context, name).kind === 'unknown');
  return { have: context.live && records.some(answers) && !isPartial ? have : null, need, of };
}

function peersOf(
  context: Context,
  claim: MetaRecord | null,
  names: ReadonlySet<ServerName>,
  peerNames: PeerNames,
  previous: MetaGroup | undefined,
): readonly MetaPeer[] {
  const rows = claim?.meta.replicas ?? [];
  const named = new Map(rows.flatMap((row) => entryOf(row, peerNames)));
  const ids = new Map([...peerNames].map(([peer, name]) => [name, peer]));
  const known = [...names].sort().map((name) => {
    if (name === claim?.server) return leaderPeer(context, name, ids.get(name) ?? null);
    return followerPeer(context, name, named.get(name) ?? null, ids.get(name) ?? null, claim, previous);
  });
  const nameless = rows.filter((row) => nameOf(row, peerNames) === null);
  return [...known, ...nameless.map((row) => followerPeer(context, null, row, row.peer, claim))];
}

function leaderPeer(context: Context, server: ServerName, peer: PeerId | null): MetaPeer {
  const presence = presenceIn(context, server);
  const common = { server, peer, presence, ghost: false };
  return { ...common, role: 'leader', contact: { kind: 'self' }, log: { kind: 'leader' }, mark: 'ok' };
}

function followerPeer(
  context: Context,
  server: ServerName | null,
  row: PeerFacts | null,
  peer: PeerId | null,
  leader: MetaRecord | null,
  previous?: MetaGroup,
): MetaPeer {
  const presence = presenceIn(context, server);
  const at = leader?.at ?? null;
  const contact = contactOf(presence, row, at);
  const known = previous?.peers.find((one) => one.server === server);
  const log = lastingLogLamp(
    { log: logLamp(context.live ? row : null, presence.kind === 'answering'), asOf: at },
    known && previous && { log: known.log, asOf: previous.asOf },
  );
  const ghost = presence.kind === 'neverHeard';
  const own = logFollowerMark(presence, contact, log, row);
  const mark = own === 'ok' && isLeaving(presence) ? 'busy' : own;
  const common = { server, peer, role: 'follower', presence, contact, log, mark, ghost } as const;
  return row !== null && row.name === null ? { ...common, byId: true } : common;
}

/**
 * When the group lost its leader; at the earliest when the link came back, since somebody may have led unseen. A rescue rests
 * on it.
 */
function lostAt(context: Context, last: ServerName | null, fallback: LocalMs): LocalMs {
  const lost = lastWordOf(context, last) ?? fallback;
  const { at } = context.facts.link;
  return lost > at ? lost : at;
}

function metaMark(leadership: MetaGroup['leadership']['kind'], { have, of }: Quorum): Mark {
  if (leadership === 'unknown' || have === null) return 'unknown';
  if (leadership === 'noQuorum') return 'crit';
  if (leadership === 'electing') return 'busy';
  return have < of ? 'warn' : 'ok';
}

function entryOf(row: PeerFacts, peerNames: PeerNames): [ServerName, PeerFacts][] {
  const name = nameOf(row, peerNames);
  return name === null ? [] : [[name, row]];
}

function claimsItself({ server, meta }: MetaRecord): boolean {
  return meta.leader === server;
}

function answers({ station }: MetaRecord): boolean {
  return station.answering;
}

function latest(records: readonly MetaRecord[]): MetaRecord | null {
  return strongestClaim(records);
}
