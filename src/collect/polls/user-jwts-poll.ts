import type { ServerName } from '#domain/base/ids.ts';
import { localMs, type DurationMs } from '#domain/base/time.ts';
import type { ExpiringJwt } from '#domain/cluster/diagnosis/accounts/sources.ts';
import { isResponding } from '#domain/cluster/model/presence.ts';
import { isShortLived } from '#domain/session/access/user-keys.ts';
import { connzBody } from '#wire/connz-request.ts';
import { connectedUsersReply, type ConnectedUser } from '#wire/sign-ins.ts';
import { askServer, type ScreenPollDeps } from './screen-poll.ts';

/** Connections of one server in one poll. With its JWT, each takes about 1.5 kB. */
const pageSize = 200;
/** Of each server, the users that expire first. */
const maxUsers = 200;

export interface UserJwtsFilter {
  readonly shortLived: DurationMs;
  /** Leaves out Conclave's own connection. */
  readonly withoutOwn: boolean;
}

/** The reading of all connections of one server, which may take many polls. */
interface Sweep {
  readonly offset: number;
  readonly found: readonly ExpiringJwt[];
  /** By the last complete sweep. */
  readonly before: readonly ExpiringJwt[];
}

/** Finds out when the JWTs of the connected users expire, one page of each server's connections at a time. */
export class UserJwtsPoll {
  #sweeps = new Map<ServerName, Sweep>();

  constructor(private readonly deps: ScreenPollDeps) {}

  /** `null`: no server responded. */
  async poll(filter: UserJwtsFilter): Promise<readonly ExpiringJwt[] | null> {
    const servers = [...this.deps.model().servers.values()].filter(({ presence }) => isResponding(presence));
    const sweeps = new Map<ServerName, Sweep>();
    let hasResponse = false;
    for (const { name, id } of servers) {
      const sweep = this.#sweeps.get(name) ?? { offset: 0, found: [], before: [] };
      const request = connzBody({ offset: sweep.offset, limit: pageSize });
      const reply = await askServer(this.deps, name, connectedUsersReply, request);
      sweeps.set(name, sweep);
      if (!reply.ok) continue;
      hasResponse = true;
      const own = this.deps.transport.server;
      const users = reply.value.users.filter(
        ({ cid }) => !(filter.withoutOwn && own?.id === id && own.clientId === cid),
      );
      const found = soonest([...sweep.found, ...users.flatMap((user) => expiringJwt(user, filter))]);
      const offset = sweep.offset + pageSize;
      sweeps.set(
        name,
        offset < reply.value.total ? { ...sweep, offset, found } : { offset: 0, found: [], before: found },
      );
    }
    if (!hasResponse) return null;
    this.#sweeps = sweeps;
    return [...sweeps.values()].flatMap(({ found, before }) => [...found, ...before]);
  }
}

function expiringJwt({ account, claims }: ConnectedUser, { shortLived }: UserJwtsFilter): readonly ExpiringJwt[] {
  if (account === null || claims === null) return [];
  // A user that needs no warning is listed too, because that shows that an expired JWT was replaced.
  const expires = localMs(
    claims.expires === null || isShortLived(claims, shortLived) ? Infinity : claims.expires * 1000,
  );
  return [{ account, user: claims.user.slice(0, 128), expires }];
}

/** Each user once, with its earliest expiry. */
function soonest(jwts: readonly ExpiringJwt[]): readonly ExpiringJwt[] {
  const byUser = new Map<string, ExpiringJwt>();
  for (const jwt of jwts.toSorted((a, b) => (a.expires < b.expires ? -1 : Number(a.expires > b.expires)))) {
    const key = `${jwt.account}\n${jwt.user}`;
    if (byUser.size < maxUsers && !byUser.has(key)) byUser.set(key, jwt);
  }
  return [...byUser.values()];
}
