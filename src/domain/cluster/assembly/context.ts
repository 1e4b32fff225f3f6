import type { DomainName, ServerName } from '../../base/ids';
import type { LocalMs } from '../../base/time';
import type { Round } from '../../replies/observation';
import { domainOf, lastHeard, type Facts, type ServerFacts } from '../facts/facts';
import { peerWords } from '../model/leaving';
import type { Presence } from '../model/model';
import { isAnswering, isGone, neverHeard, presenceClass, presenceOf, usableRounds } from '../model/presence';
import { peerIdOf } from '../raft/peer-id';
import type { Quorum } from '../raft/quorum';
import type { PeerNames } from './peer-names';

/** A server as the assembly sees it. */
export interface Station {
  readonly name: ServerName;
  readonly domain: DomainName;
  /** `null`: only named by others. */
  readonly facts: ServerFacts | null;
  readonly presence: Presence;
  readonly answering: boolean;
  readonly lastHeard: LocalMs | null;
  /** Same text: same meaning for every row that shows this server. */
  readonly signature: string;
}

/** What all parts of one assembly share. */
export interface Context {
  readonly facts: Facts;
  readonly now: LocalMs;
  readonly live: boolean;
  readonly rounds: readonly Round[];
  /** Known servers, by name, in the order of their names. */
  readonly stations: ReadonlyMap<ServerName, Station>;
  readonly peerNames: PeerNames;
  /** Domains whose meta group keeps the vote of a server that nobody can name: it does not answer, and may hold anything. */
  readonly strangers: ReadonlySet<DomainName>;
  /** Silent here, while the meta leader hears them: they run, and may lead and store what nobody else reports. */
  readonly unseen: ReadonlySet<ServerName>;
}

export function heardStations(facts: Facts, now: LocalMs): Context {
  const rounds = usableRounds(facts);
  const sight = { facts, rounds, peerWords: peerWords(facts), now };
  const stations = new Map<ServerName, Station>();
  for (const name of [...facts.servers.keys()].sort()) {
    const server = facts.servers.get(name);
    if (server) stations.set(name, station(server, presenceOf(server, sight)));
  }
  const live = facts.link.state === 'live';
  return { facts, now, live, rounds, stations, peerNames: new Map(), strangers: new Set(), unseen: new Set() };
}

/** What the meta groups tell of servers. */
export interface Membership {
  /** Members, whoever named them. */
  readonly named: ReadonlyMap<ServerName, DomainName>;
  /** Those that left the cluster for good. */
  readonly removed: ReadonlySet<ServerName>;
  readonly strangers: ReadonlySet<DomainName>;
}

/** Adds servers that only others name, and drops those that left. */
export function withMembers(context: Context, { named, removed, strangers }: Membership): Context {
  const absent = [...named].filter(([name]) => !context.stations.has(name));
  const all = [
    ...[...context.stations.values()].filter(({ name }) => !removed.has(name)),
    ...absent.map(([name, domain]) => unheard(name, domain, context)),
  ];
  const sorted = all.sort((a, b) => (a.name < b.name ? -1 : 1));
  return {
    ...context,
    stations: new Map(sorted.map((entry) => [entry.name, entry])),
    peerNames: new Map(sorted.map(({ name }) => [peerIdOf(name), name])),
    strangers,
  };
}

/** Is it known that nobody can use what this server has? */
export function isLost({ unseen }: Context, name: ServerName | null, presence: Presence): boolean {
  return isGone(presence) && (name === null || !unseen.has(name));
}

/** Is there a member that runs, but whose own word does not come through? It may lead. */
export function isPartlyUnseen({ unseen }: Context, members: readonly (ServerName | null)[]): boolean {
  return unseen.size > 0 && members.some((name) => name !== null && unseen.has(name));
}

/** Too few votes are no lost quorum while one of those members may have another. */
export function withUnseen(quorum: Quorum, context: Context, members: readonly (ServerName | null)[]): Quorum {
  const isLacking = quorum.have !== null && quorum.have < quorum.need;
  return isLacking && isPartlyUnseen(context, members) ? { ...quorum, have: null } : quorum;
}

export function presenceIn(context: Context, name: ServerName | null): Presence {
  const known = name === null ? undefined : context.stations.get(name)?.presence;
  return known ?? neverHeardIn(context);
}

/** When a server was last heard that does not answer any more. */
export function lastWordOf({ stations }: Context, name: ServerName | null): LocalMs | null {
  const station = name === null ? undefined : stations.get(name);
  return station && isGone(station.presence) ? station.lastHeard : null;
}

function neverHeardIn(context: Context): Presence {
  return context.live ? neverHeard(context.rounds, context.now) : { kind: 'unknown' };
}

function unheard(name: ServerName, domain: DomainName, context: Context): Station {
  const presence = neverHeardIn(context);
  return { name, domain, facts: null, presence, answering: false, lastHeard: null, signature: presence.kind };
}

function station(server: ServerFacts, presence: Presence): Station {
  return {
    name: server.name,
    domain: domainOf(server),
    facts: server,
    presence,
    answering: isAnswering(presence),
    lastHeard: lastHeard(server),
    signature: presenceClass(presence),
  };
}
