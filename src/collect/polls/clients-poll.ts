import type { ServerId, ServerName } from '#domain/base/ids.ts';
import { localMs, type LocalMs } from '#domain/base/time.ts';
import { isSubjectFilter, type Client, type ClientList, type ClientQuery } from '#domain/cluster/model/client-list.ts';
import { isResponding } from '#domain/cluster/model/presence.ts';
import type { PollFailure } from '#domain/cluster/model/server-poll.ts';
import type { ConnzReply } from '#domain/replies/servers.ts';
import { mayPublish } from '#domain/session/access/rights.ts';
import { compareNames } from '#lib/compare-names.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { subject as subjectOf } from '#transport/subject.ts';
import type { Reply } from '#transport/transport.ts';
import { connzReply } from '#wire/connz.ts';
import { connzBody, maxConnzPage, type ConnzPage } from '#wire/connz-request.ts';
import { askServer, deadlineOf, failureOf, type ScreenPollDeps } from './screen-poll.ts';

export interface ClientsPollDeps extends ScreenPollDeps {
  /** Whether this is a connection that was added for an account. */
  readonly isAccountConnection: (server: ServerId, cid: number) => boolean;
}

/** Connections per poll, shared equally among the servers. */
const maxConnections = { open: 5 * maxConnzPage, closed: 1000 };
/** Of a server with more open connections than are read, this many with the most pending bytes are read as well. */
const maxSlowest = 100;
/** A subject is looked up in one account at a time, and in this many for each server. */
const maxAccountsSearched = 20;

/** What one server reported. */
interface Share {
  readonly replies: readonly ConnzReply[];
  readonly total: number | null;
  readonly isCut: boolean;
}

type AskPage = (page: Omit<ConnzPage, 'offset'>) => Promise<Result<ConnzReply, PollFailure>>;

/**
 * Asks each server by its ID. In any account but the system account, `PING.CONNZ` would succeed and list only that
 * account's own connections.
 */
export async function pollClients(deps: ClientsPollDeps, query: ClientQuery): Promise<Result<ClientList, PollFailure>> {
  const names: readonly ServerName[] = query.server === null ? [...deps.model().servers.keys()] : [query.server];
  const limit = Math.min(maxConnzPage, Math.ceil(maxConnections[query.state] / names.length));
  const results = await Promise.all(
    names.map(async (name) => {
      const ask: AskPage = (page) =>
        deps.tenant === undefined
          ? askServer(deps, name, connzReply, connzBody({ ...page, offset: 0 }))
          : askForTenant(deps, name, page);
      return { name, share: await readShare(ask, query, limit), at: deps.clock.now() };
    }),
  );
  const shares = results.flatMap(({ share, at }) => (share.ok ? [{ ...share.value, at }] : []));
  if (shares.length === 0) {
    return err(
      results.some(({ share }) => !share.ok && share.error === 'notPermitted') ? 'notPermitted' : 'noResponse',
    );
  }
  return ok({
    at: deps.clock.now(),
    unresponsive: results.flatMap(({ name, share }) => (share.ok ? [] : [name])),
    clients: shares.flatMap(({ replies, at }) => clientsOf(deps, replies, at, query)).sort(byName),
    isCut: shares.some(({ isCut }) => isCut),
    total: shares.reduce<number | null>((sum, { total }) => (sum === null || total === null ? null : sum + total), 0),
  });
}

/** Every account imports this request for its own connections. Before 2.12, servers with a longer name respond too. */
async function askForTenant(
  deps: ClientsPollDeps,
  server: ServerName,
  page: Omit<ConnzPage, 'offset'>,
): ReturnType<AskPage> {
  const tokens = ['$SYS', 'REQ', 'ACCOUNT', 'PING', 'CONNZ'];
  if (!mayPublish(deps.rights().permissions, tokens)) return err('notPermitted');
  const presence = deps.model().servers.get(server)?.presence;
  if (presence === undefined || !isResponding(presence)) return err('noResponse');
  const own: ConnzReply[] = [];
  const expect = ({ payload }: Reply) => {
    const reply = connzReply.read(payload);
    if (reply.ok && reply.value.server.name === server) own.push(reply.value);
    return own.length > 0;
  };
  const body = connzBody({ ...page, offset: 0, server });
  const gathered = await deps.transport.gather(subjectOf(...tokens), body, {
    deadlineMs: deadlineOf(deps),
    gzip: true,
    expect,
  });
  if (!gathered.ok) return err(failureOf(deps, gathered.error));
  return own[0] === undefined ? err('noResponse') : ok(own[0]);
}

/** Sorted here, because thousands of names take the page too long. Equal names keep the order of server and `cid`. */
function byName(a: Client, b: Client): number {
  return Number(a.name === null) - Number(b.name === null) || compareNames(a.name ?? '', b.name ?? '');
}

async function readShare(ask: AskPage, query: ClientQuery, limit: number): Promise<Result<Share, PollFailure>> {
  const { state, account, subject } = query;
  if (state === 'open' && subject !== null) return readSubscribers(ask, query, subject, limit);
  const scope = { state, ...(account === null ? {} : { account }) };
  // By `cid`, so that the same connections are read each time. Those with equal pending bytes come in random order.
  const first = await ask({ ...scope, limit, ...(state === 'closed' ? { sort: 'stop' } : {}) });
  if (!first.ok) return first;
  const { total, connections } = first.value;
  const isCut = connections.length === limit && total > limit;
  if (!isCut || state === 'closed')
    return ok({ replies: [first.value], total: isCut ? total : connections.length, isCut });
  const slowest = await ask({ ...scope, limit: maxSlowest, sort: 'pending' });
  if (!slowest.ok) return slowest;
  const waiting = slowest.value.connections.filter(({ pendingBytes }) => pendingBytes !== 0);
  return ok({ replies: [first.value, { ...slowest.value, connections: waiting }], total, isCut });
}

/** Older servers do not apply the subject to their `total`, so only a full page shows that there may be more. */
async function readSubscribers(
  ask: AskPage,
  { account, withGroups }: ClientQuery,
  subject: string,
  limit: number,
): Promise<Result<Share, PollFailure>> {
  if (!isSubjectFilter(subject)) return ok({ replies: [], total: 0, isCut: false });
  const connected = account === null ? await ask({ limit: maxConnzPage }) : null;
  if (connected?.ok === false) return connected;
  const seen = connected?.value.connections ?? [{ account }];
  const accounts = [...new Set(seen.flatMap((one) => one.account ?? []))];
  const replies: ConnzReply[] = [];
  let room = limit;
  for (const one of accounts.slice(0, maxAccountsSearched)) {
    if (room <= 0) break;
    const reply = await ask({ account: one, subject, limit: room, ...(withGroups && { withSubscriptions: true }) });
    if (!reply.ok) return reply;
    replies.push(reply.value);
    room -= reply.value.connections.length;
  }
  const isCut = room <= 0 || accounts.length > maxAccountsSearched || (connected?.value.total ?? 0) > maxConnzPage;
  return ok({ replies, total: isCut ? null : limit - room, isCut });
}

function clientsOf(
  { transport, isAccountConnection }: ClientsPollDeps,
  replies: readonly ConnzReply[],
  at: LocalMs,
  { subject }: ClientQuery,
): readonly Client[] {
  const clients = new Map<number, Client>();
  for (const { server, connections } of replies) {
    for (const { subscribed, ...connection } of connections) {
      const { cid, started, lastActive, stopped } = connection;
      const until = stopped ?? server.time;
      const isMain = transport.server?.id === server.id && transport.server.clientId === cid;
      clients.set(cid, {
        ...connection,
        ...(subscribed && {
          queueGroups: subscribed.filter((one) => one.subject === subject).map(({ group }) => group ?? ''),
        }),
        server: server.name,
        isOwn: stopped === null && (isMain || isAccountConnection(server.id, cid)),
        idle: lastActive === null ? null : Math.max(until - lastActive, 0),
        uptime: Math.max(until - started, 0),
        closedAt: stopped === null ? null : localMs(at - (server.time - stopped)),
      });
    }
  }
  return [...clients.values()];
}
