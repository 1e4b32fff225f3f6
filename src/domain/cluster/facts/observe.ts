import { assertNever } from '#lib/invariant.ts';
import { streamPlace, type AccountId, type ServerName, type StreamName } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { ConsumerLookup } from '#domain/replies/listed.ts';
import type { ConnectionState, Observation, PollRound } from '#domain/replies/observation.ts';
import { foldAdvisory } from './advisories.ts';
import { foldApi } from './api-facts.ts';
import { emptyServer, type AccountFacts, type ClusterFacts, type ServerFacts } from './facts.ts';
import { foldGateways, foldLeafs, foldRoutes, type LinkReports } from './link-reports.ts';
import { foldLookup } from './lookups.ts';
import { foldRaft } from './raft-reports.ts';
import {
  foldAccountDetails,
  foldAccountPlacement,
  foldAccounts,
  foldAnswered,
  foldDeparture,
  foldHealth,
  foldJsz,
  foldReply,
  foldSignOfLife,
  foldStatsz,
} from './server.ts';

/** Polls kept per request: enough to distinguish one miss from several. */
export const maxRounds = 8;

/** Folds one observation into the facts. Order and repetition do not affect the result. */
export function observe(facts: ClusterFacts, observation: Observation): ClusterFacts {
  switch (observation.kind) {
    case 'link':
      return { ...facts, link: foldLink(facts.link, observation.link, observation.at) };
    case 'ports':
      return { ...facts, isOverPorts: true };
    case 'round':
      return withoutOldLookups(withRound(facts, observation.round), observation.round.endedAt);
    case 'lateReply':
      return withServer(facts, observation.server, (server) => foldSignOfLife(server, observation.at));
    case 'statsz':
      return withServer(facts, observation.reply.server.name, (server) =>
        foldStatsz(server, observation.reply, observation.at),
      );
    case 'summary':
    case 'placement':
      return withServer(facts, observation.reply.server.name, (server) =>
        foldJsz(server, observation.reply, observation.at, observation.kind === 'placement', poolOf(facts)),
      );
    case 'accountPlacement':
      return withServer(facts, observation.server.name, (server) =>
        foldAccountPlacement(server, observation.server, observation.account, observation.at, poolOf(facts)),
      );
    case 'accountDetails':
      return withServer(facts, observation.server.name, (server) =>
        foldAccountDetails(server, observation.server, observation.account, observation.at, poolOf(facts)),
      );
    case 'oversize':
      return withAccount(facts, observation.account, (account) =>
        isLater(observation.at, account.oversize ?? null)
          ? { ...account, oversize: { at: observation.at, value: observation.isOversize } }
          : account,
      );
    case 'lookup':
      return withLookup(facts, observation);
    case 'periods':
      return withPeriods(facts, { at: observation.at, value: observation.periods });
    case 'tenantReport':
      return withServer({ ...facts, isOfOneAccount: true }, observation.server.name, (server) =>
        foldAccounts(server, observation, observation.at, observation.full, poolOf(facts)),
      );
    case 'server':
      return withServer(facts, observation.server.name, (server) =>
        foldReply(server, observation.server, observation.at),
      );
    case 'api':
      return { ...facts, api: foldApi(facts, observation) };
    case 'health':
      return withServer(facts, observation.reply.server.name, (server) =>
        foldHealth(server, observation.reply, observation.at),
      );
    case 'routes':
      return withLinks(facts, observation, foldRoutes(facts.links, observation.reply, observation.at));
    case 'gateways':
      return withLinks(facts, observation, foldGateways(facts.links, observation.reply, observation.at));
    case 'leafs':
      return withLinks(facts, observation, foldLeafs(facts.links, observation.reply, observation.at));
    case 'raft':
      return withRaft(facts, observation);
    case 'access':
      return withAccount(facts, observation.account, (account) =>
        isLater(observation.at, account.access)
          ? { ...account, access: { at: observation.at, value: observation.access } }
          : account,
      );
    case 'names':
      return withAccount(facts, observation.account, (account) =>
        isLater(observation.at, account.names) ? { ...account, names: namesOf(observation) } : account,
      );
    case 'offline':
      return withAccount(facts, observation.account, (account) =>
        isLater(observation.at, account.offline)
          ? { ...account, offline: { at: observation.at, value: observation.reasons } }
          : account,
      );
    case 'departure':
      return withServer(facts, observation.server.name, (server) =>
        foldDeparture(server, observation.server, observation.how, observation.at),
      );
    case 'advisory':
      return foldAdvisory(facts, observation.advisory, observation.at);
    default:
      return assertNever(observation);
  }
}

function namesOf({ at, names, domain }: Extract<Observation, { kind: 'names' }>): AccountFacts['names'] {
  return { at, value: new Set(names), domain: domain ?? null };
}

function foldLink(link: ClusterFacts['link'], state: ConnectionState, at: LocalMs): ClusterFacts['link'] {
  const connected = state === 'live' || state === 'stale';
  const downAt = connected || at < link.downAt ? link.downAt : at;
  return at < link.at ? { ...link, downAt } : { state, at, downAt };
}

function withServer(facts: ClusterFacts, name: ServerName, fold: (server: ServerFacts) => ServerFacts): ClusterFacts {
  const known = facts.servers.get(name);
  const next = fold(known ?? emptyServer(name));
  return next === known ? facts : { ...facts, servers: new Map(facts.servers).set(name, next) };
}

function withLinks(
  facts: ClusterFacts,
  { at, reply }: Extract<Observation, { kind: 'routes' | 'gateways' | 'leafs' }>,
  links: LinkReports,
): ClusterFacts {
  const next = withServer(facts, reply.server.name, (server) => foldReply(server, reply.server, at));
  return links === next.links ? next : { ...next, links };
}

function withRaft(facts: ClusterFacts, { at, reply }: Extract<Observation, { kind: 'raft' }>): ClusterFacts {
  const next = withServer(facts, reply.server.name, (server) => foldReply(server, reply.server, at));
  const raft = foldRaft(facts.raft, reply, at);
  return raft === next.raft ? next : { ...next, raft };
}

function withAccount(facts: ClusterFacts, id: AccountId, fold: (account: AccountFacts) => AccountFacts): ClusterFacts {
  const known = facts.accounts.get(id);
  const next = fold(known ?? { access: null, names: null, offline: null });
  return next === known ? facts : { ...facts, accounts: new Map(facts.accounts).set(id, next) };
}

/** A lookup is kept until the polls of its account must have overtaken it. */
function withLookup(facts: ClusterFacts, lookup: ConsumerLookup): ClusterFacts {
  return withAccount(facts, streamPlace(lookup.stream).account, (account) => ({
    ...account,
    lookups: foldLookup(account.lookups, lookup, facts.servers, 3 * facts.periods.value.consumers),
  }));
}

function withPeriods(facts: ClusterFacts, periods: ClusterFacts['periods']): ClusterFacts {
  return periods.at < facts.periods.at ? facts : { ...facts, periods };
}

function withRound(facts: ClusterFacts, round: PollRound): ClusterFacts {
  const known = facts.rounds.get(round.request) ?? [];
  if (known.some(({ id, answered }) => id === round.id && answered.length >= round.answered.length)) return facts;
  const others = known.filter(({ id }) => id !== round.id);
  const newest = [...others, round].sort((a, b) => b.startedAt - a.startedAt || b.id - a.id).slice(0, maxRounds);
  const rounds = newest.includes(round) ? new Map(facts.rounds).set(round.request, newest) : facts.rounds;
  return round.answered.reduce<ClusterFacts>(
    (next, name) => withServer(next, name, (server) => foldAnswered(server, round)),
    {
      ...facts,
      rounds,
    },
  );
}

function isLater(at: LocalMs, known: { readonly at: LocalMs } | null): boolean {
  return known === null || at > known.at;
}

/** Looks up configurations reported by other servers, so that the three replicas of an R3 stream share one object. */
function poolOf(facts: ClusterFacts) {
  return (account: AccountId, stream: StreamName) => {
    for (const server of facts.servers.values()) {
      const config = server.accounts.get(account)?.kept.get(stream)?.config;
      if (config) return config.value;
    }
    return null;
  };
}

/** Longer than the default budget puts between two lists of a stream that is on screen. */
const unpolledKeptFor = 5 * 60_000;

/** No poll overtakes the lookups of an account whose consumers are left out, so they would be shown for ever. */
function withoutOldLookups(facts: ClusterFacts, now: LocalMs): ClusterFacts {
  let next = facts;
  for (const [id, account] of facts.accounts) {
    if (!account.oversize?.value || account.lookups === undefined) continue;
    const lookups = new Map([...account.lookups].filter(([, { askedAt }]) => now - askedAt < unpolledKeptFor));
    if (lookups.size < account.lookups.size) next = withAccount(next, id, () => ({ ...account, lookups }));
  }
  return next;
}
