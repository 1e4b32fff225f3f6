import type { AccountId } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { AccountDetail, JszReply } from '#domain/replies/jsz.ts';
import type { Departure, PollRound } from '#domain/replies/observation.ts';
import type { ServerInfo } from '#domain/replies/server.ts';
import type { HealthzReply } from '#domain/replies/servers.ts';
import type { StatszReply } from '#domain/replies/statsz.ts';
import type { ServerFacts } from './facts.ts';
import { insertListing, keepDetails, type AccountListing, type ConfigPool } from './listing.ts';
import { isNewer, newestTwo, stampOf } from './stamp.ts';

/** Folds in a STATSZ reply or broadcast. */
export function foldStatsz(server: ServerFacts, reply: StatszReply, at: LocalMs): ServerFacts {
  const stamp = stampOf(reply.server, at);
  const meta = reply.meta !== null && isNewer(stamp, server.meta?.stamp) ? { stamp, value: reply.meta } : server.meta;
  const statsz = newestTwo(server.statsz, { stamp, started: reply.load.started, load: reply.load });
  return {
    ...markSeen(server, reply.server, at),
    statsz,
    meta,
    ledMeta: lastLed(server, { stamp, value: reply.meta }),
  };
}

/** Folds in a JSZ reply. `full`: the request covered every account with its streams. */
export function foldJsz(
  server: ServerFacts,
  reply: JszReply,
  at: LocalMs,
  full: boolean,
  pool: ConfigPool,
): ServerFacts {
  const stamp = stampOf(reply.server, at);
  const meta = { stamp, value: reply.meta };
  const totals = { totals: { stamp, value: reply.totals }, disabled: reply.totals.disabled ? stamp : null };
  return {
    ...foldAccounts(server, reply, at, full, pool),
    ...(isNewer(stamp, server.totals?.stamp) && totals),
    meta: isNewer(stamp, server.meta?.stamp) ? meta : server.meta,
    jszMeta: isNewer(stamp, server.jszMeta?.stamp) ? meta : server.jszMeta,
    ledMeta: lastLed(server, meta),
  };
}

function lastLed({ name, ledMeta }: ServerFacts, report: NonNullable<ServerFacts['meta']>): ServerFacts['meta'] {
  return report.value?.leader === name && isNewer(report.stamp, ledMeta?.stamp) ? report : ledMeta;
}

/** Folds in the accounts of a reply that covers all of them. `full`: with their streams. */
export function foldAccounts(
  server: ServerFacts,
  reply: Pick<JszReply, 'server' | 'accounts'>,
  at: LocalMs,
  full: boolean,
  pool: ConfigPool,
): ServerFacts {
  const stamp = stampOf(reply.server, at);
  const next: ServerFacts = {
    ...markSeen(server, reply.server, at),
    // Other replies may lack accounts just because they were not requested.
    listed:
      (full || reply.accounts.length > 0) && isNewer(stamp, server.listed?.stamp)
        ? { stamp, accounts: new Map(reply.accounts.map(({ id, name }) => [id, name])) }
        : server.listed,
  };
  if (!full) return next;
  const accounts = new Map(server.accounts);
  for (const detail of reply.accounts)
    accounts.set(detail.id, insertListing(accounts.get(detail.id), stamp, detail, pool));
  const newest = newestTwo(server.full, { stamp });
  return { ...next, full: newest, accounts: withoutVanished(accounts, newest) };
}

/** Folds in a `$SYS.REQ.ACCOUNT.<acc>.JSZ` reply. */
export function foldAccountPlacement(
  server: ServerFacts,
  info: ServerInfo,
  detail: AccountDetail,
  at: LocalMs,
  pool: ConfigPool,
): ServerFacts {
  const listing = insertListing(server.accounts.get(detail.id), stampOf(info, at), detail, pool);
  const accounts = new Map(server.accounts).set(detail.id, listing);
  return { ...markSeen(server, info, at), accounts: withoutVanished(accounts, server.full) };
}

/** Folds in only the configurations and consumers of such a reply. */
export function foldAccountDetails(
  server: ServerFacts,
  info: ServerInfo,
  detail: AccountDetail,
  at: LocalMs,
  pool: ConfigPool,
): ServerFacts {
  const known = server.accounts.get(detail.id);
  if (known === undefined) return foldAccountPlacement(server, info, detail, at, pool);
  const listing = { ...known, kept: keepDetails(known.kept, stampOf(info, at), detail, pool) };
  return { ...markSeen(server, info, at), accounts: new Map(server.accounts).set(detail.id, listing) };
}

/** Folds in a HEALTHZ reply; the newest wins. */
export function foldHealth(server: ServerFacts, reply: HealthzReply, at: LocalMs): ServerFacts {
  const stamp = stampOf(reply.server, at);
  const health = isNewer(stamp, server.health?.stamp) ? { stamp, value: reply } : server.health;
  return { ...markSeen(server, reply.server, at), health };
}

/** Folds in any other reply, which shows that the server is alive and identifies it. */
export function foldReply(server: ServerFacts, info: ServerInfo, at: LocalMs): ServerFacts {
  return markSeen(server, info, at);
}

/** Folds in a SHUTDOWN or LAMEDUCK event. The event is not a sign of life, but later messages are. */
export function foldDeparture(server: ServerFacts, info: ServerInfo, how: Departure, at: LocalMs): ServerFacts {
  const stamp = stampOf(info, at);
  const departure = isNewer(stamp, server.departure?.stamp) ? { at, how, stamp } : server.departure;
  return { ...withInfo(server, info, at), departure };
}

export function foldAnswered(server: ServerFacts, round: PollRound): ServerFacts {
  if (server.answeredAt !== null && server.answeredAt >= round.startedAt) return server;
  return { ...server, answeredAt: round.startedAt };
}

export function foldSignOfLife(server: ServerFacts, at: LocalMs): ServerFacts {
  return server.receivedAt !== null && server.receivedAt >= at ? server : { ...server, receivedAt: at };
}

function markSeen(server: ServerFacts, info: ServerInfo, at: LocalMs): ServerFacts {
  return foldSignOfLife(withInfo(server, info, at), at);
}

/** Keeps the server's latest details. A new id with a later time means a restart. */
function withInfo(server: ServerFacts, info: ServerInfo, at: LocalMs): ServerFacts {
  const stamp = stampOf(info, at);
  return isNewer(stamp, server.infoStamp) ? { ...server, info, infoStamp: stamp } : server;
}

/** Drops accounts that the two latest full replies omit. */
function withoutVanished(
  accounts: Map<AccountId, AccountListing>,
  full: ServerFacts['full'],
): Map<AccountId, AccountListing> {
  const limit = full[1];
  if (!limit) return accounts;
  for (const [id, listing] of accounts) if (isNewer(limit.stamp, listing.latest.stamp)) accounts.delete(id);
  return accounts;
}
