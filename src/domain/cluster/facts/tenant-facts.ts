import { groupedOnce } from '#lib/grouped-once.ts';
import { streamPlace, type AccountId } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { PollRound, RequestKind } from '#domain/replies/observation.ts';
import type { MetaFacts, PeerFacts } from '#domain/replies/raft.ts';
import type { ApiFacts } from './api-facts.ts';
import type { AccountFacts, ClusterFacts, ServerFacts } from './facts.ts';
import { noLinks } from './link-reports.ts';
import { noRaftReports } from './raft-reports.ts';

/*
 * An allow-list: nothing here copies an object with a spread, so a field that is added to the facts does not compile
 * until it is decided what a tenant learns of it.
 */

/** The polls that are made for all accounts alike. The others show what someone else is looking at. */
const commonPolls: readonly RequestKind[] = ['liveness', 'summary', 'placement', 'configuration'];

/** An account that no server names is still the tenant's, and whether it has streams may be unknown. */
const unreported: AccountFacts = { access: null, names: null, offline: null };

/** The facts of one account, and which servers there are. The account's own parts keep their identity. */
export function tenantFacts(facts: ClusterFacts, account: AccountId): ClusterFacts {
  const { routes, gateways, leafs } = noLinks;
  return {
    link: facts.link,
    servers: new Map([...facts.servers].map(([name, server]) => [name, tenantServer(server, account)])),
    rounds: new Map(commonPolls.map((request) => [request, facts.rounds.get(request)?.map(tenantRound) ?? []])),
    accounts: new Map([[account, facts.accounts.get(account) ?? unreported]]),
    periods: facts.periods,
    isOverPorts: facts.isOverPorts,
    isOfOneAccount: true,
    api: facts.api && tenantApi(facts.api, account, facts.link.at),
    // The model takes from these only whether a server that does not respond is still running.
    links: { routes, gateways, leafs, traffic: facts.links.traffic, names: facts.links.names },
    raft: noRaftReports,
    advisories: [],
    alarms: { outOfStorage: new Map(), apiLimitReached: new Map() },
    deletions: deletionsOf(facts.deletions, account),
  };
}

/** With an ordinary user, the service cannot list any other account. */
function tenantApi(api: ApiFacts, id: AccountId, since: LocalMs): ApiFacts {
  if (api.account.id === id) return api;
  const account = { id, name: id, domain: api.account.domain, hasPings: api.account.hasPings };
  return {
    account,
    streams: new Map(),
    sightings: new Map(),
    triedAt: null,
    listedAt: null,
    failure: { since, reason: 'denied' },
  };
}

function tenantServer(server: ServerFacts, account: AccountId): ServerFacts {
  const { listed } = server;
  return {
    name: server.name,
    info: server.info,
    infoStamp: server.infoStamp,
    receivedAt: server.receivedAt,
    answeredAt: server.answeredAt,
    departure: server.departure,
    statsz: server.statsz.map(({ stamp, started }) => ({ stamp, started, load: null })),
    totals: null,
    disabled: server.disabled,
    health: null,
    meta: tenantMeta(server.meta),
    jszMeta: tenantMeta(server.jszMeta),
    ledMeta: tenantMeta(server.ledMeta),
    listed: listed && { stamp: listed.stamp, accounts: only(listed.accounts, account) },
    full: server.full.map(({ stamp }) => ({ stamp })),
    accounts: only(server.accounts, account),
  };
}

/** The leader and the peers, without the log, which is made of all accounts' changes. */
function tenantMeta(report: ServerFacts['meta']): ServerFacts['meta'] {
  if (report === null) return null;
  const { stamp, value: meta } = report;
  const value: MetaFacts | null = meta && {
    leader: meta.leader,
    peer: meta.peer,
    size: meta.size,
    replicas: meta.replicas?.map(tenantPeer) ?? null,
    pendingRequests: null,
    quorumNeeded: meta.quorumNeeded,
    rescue: meta.rescue,
    snapshot: null,
  };
  return { stamp, value };
}

function tenantPeer({ name, peer, offline, active, pending }: PeerFacts): PeerFacts {
  return { name, peer, current: !offline, offline, active, lag: null, pending };
}

/** What could not be decoded may be another account's, and response times show a server's load. */
function tenantRound({ id, request, startedAt, endedAt, answered, interrupted }: PollRound): PollRound {
  return { id, request, startedAt, endedAt, answered, responseTimes: new Map(), undecodable: [], interrupted };
}

function only<Value>(all: ReadonlyMap<AccountId, Value>, account: AccountId): ReadonlyMap<AccountId, Value> {
  const own = all.get(account);
  return new Map(own === undefined ? [] : [[account, own]]);
}

type Deletions = ClusterFacts['deletions'];

const deletionsIn = groupedOnce(
  (all: Deletions) => all,
  ([stream]) => streamPlace(stream).account,
);
/** A new map would have all of the account's rows assembled again. */
const deletionMaps = new WeakMap<object, Deletions>();

function deletionsOf(all: Deletions, account: AccountId): Deletions {
  const own = deletionsIn(all, account);
  const map = deletionMaps.get(own) ?? new Map(own);
  deletionMaps.set(own, map);
  return map;
}
