import { serverName, type AccountId, type DomainName, type ServerName } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import { assembleAccountUsage } from '#domain/cluster/assembly/account-usage.ts';
import { fullestShare, fullnessOf, type AccountList } from '#domain/cluster/model/account-usage.ts';
import { isResponding } from '#domain/cluster/model/presence.ts';
import type { PollFailure } from '#domain/cluster/model/server-poll.ts';
import type { AccountClaims, AccountJetStream, PerAccountReply, TierInfo } from '#domain/replies/accounts.ts';
import { isPublicKey } from '#domain/session/access/account-route.ts';
import { mayPublish } from '#domain/session/access/rights.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { subject } from '#transport/subject.ts';
import {
  accountClaimsReply,
  accountInfoReply,
  accountTotalsReply,
  jszAccountsReply,
  jszOneAccountReply,
  statzReply,
} from '#wire/account-usage.ts';
import type { Family } from '#wire/decoded.ts';
import { body, jszBody } from '#wire/requests.ts';
import type { ApiRoute } from '#collect/access/account-access-probe.ts';
import type { AccountApiSource } from '#collect/access/tenancy.ts';
import { expectedEcho, type EchoGuard } from '#collect/api/echo-guard.ts';
import { askServer, deadlineOf, failureOf, type ScreenPollDeps } from './screen-poll.ts';

export interface AccountsPollDeps extends ScreenPollDeps {
  /** `null`: the account's API is unreachable in that domain. */
  readonly apiRoute: (account: AccountId, domain: DomainName) => ApiRoute | null;
  /** Set if this account's API is the only source. */
  readonly api?: AccountApiSource | undefined;
  readonly echo: Pick<EchoGuard, 'admit' | 'isStored'>;
}

/** Limits rarely change, and each INFO request counts among the account's own API requests. */
const limitsPeriod: DurationMs = 30_000;
/** The same while no page shows them, for accounts that are far from their limits and from the end of their JWT. */
const relaxedLimitsPeriod: DurationMs = 300_000;
const nearExpiry: DurationMs = 30 * 86_400_000;
/** A list that a page has read so recently also serves the rules. */
const recent: DurationMs = 6000;
/** How often an account is asked for its usage if a stream stores the reply. */
const storedUsagePeriod: DurationMs = 60_000;
const infoRead = { kind: 'limits', bytes: expectedEcho({ requests: 1, bytes: 800 }) } as const;
/** Accounts whose limits are read in one poll. The others follow in the next polls. */
const maxLimitReads = 25;

interface SlowRead<Value> {
  readonly account: AccountId;
  readonly read: () => Promise<Value | null>;
}

/** Values that take one request for each account. */
class SlowReads<Value> {
  #known = new Map<string, { readonly triedAt: LocalMs; readonly value: Value | null }>();

  get(key: string): Value | null {
    return this.#known.get(key)?.value ?? null;
  }

  /** Runs the reads that are due, oldest first, and forgets all other keys. A failed read keeps the last value. */
  async renew(
    reads: ReadonlyMap<string, SlowRead<Value>>,
    now: LocalMs,
    isRelaxed: (account: AccountId) => boolean,
  ): Promise<void> {
    this.#known = new Map([...this.#known].filter(([key]) => reads.has(key)));
    // In both directions, because the clock may have gone back.
    const age = (key: string) => Math.abs(now - (this.#known.get(key)?.triedAt ?? now - limitsPeriod * 1000));
    const due = [...reads].filter(
      ([key, { account }]) => age(key) >= (isRelaxed(account) ? relaxedLimitsPeriod : limitsPeriod),
    );
    const next = due.sort(([a], [b]) => age(b) - age(a)).slice(0, maxLimitReads);
    await Promise.all(
      next.map(async ([key, { read }]) => {
        const value = (await read()) ?? this.get(key);
        this.#known.set(key, { triedAt: now, value });
      }),
    );
  }
}

/** Reads what every account uses, and its limits from wherever they can be read. */
export class AccountsPoll {
  readonly #infos = new SlowReads<{ readonly at: LocalMs; readonly tiers: readonly TierInfo[] }>();
  readonly #claims = new SlowReads<AccountClaims>();
  #latest: AccountList | null = null;

  constructor(private readonly deps: AccountsPollDeps) {}

  get latest(): AccountList | null {
    return this.#latest;
  }

  /** For the rules, which repeat it without end. */
  async survey(): Promise<Result<AccountList, PollFailure>> {
    const now = this.deps.clock.now();
    if (this.#latest !== null && Math.abs(now - this.#latest.at) < recent) return ok(this.#latest);
    const relaxed = (this.#latest?.accounts ?? []).filter((account) => {
      const { expires } = account;
      return fullnessOf(fullestShare(account)) === null && (typeof expires !== 'number' || expires - now > nearExpiry);
    });
    return this.poll(new Set(relaxed.map(({ id }) => id)));
  }

  /** `relaxed`: the accounts whose limits may be older than usual. */
  async poll(relaxed: ReadonlySet<AccountId> = new Set()): Promise<Result<AccountList, PollFailure>> {
    const { tenant, api, echo, clock } = this.deps;
    if (api && this.#latest !== null && echo.isStored(api.account.id)) {
      const isRecent = Math.abs(clock.now() - this.#latest.at) < storedUsagePeriod;
      if (isRecent || !echo.admit(api.account.id, infoRead)) return ok(this.#latest);
    }
    const [jetStream, statz] = await Promise.all([
      api ? this.#askApi(api) : this.#askJsz(),
      // In any account but the system account, servers also respond to this with that one account alone.
      api?.account.hasPings === false
        ? err('notPermitted' as const)
        : this.#askAll(
            ['ACCOUNT', 'PING', 'STATZ'],
            statzReply,
            body({ include_unused: true }),
            tenant === undefined ? 2 : 0,
          ),
    ]);
    if (!jetStream.ok) return jetStream;
    const at = this.deps.clock.now();
    const traffic = statz.ok ? statz.value : [];
    await Promise.all([
      this.#infos.renew(this.#infoReads(jetStream.value), at, (id) => relaxed.has(id) || echo.isStored(id)),
      this.#claims.renew(this.#claimReads([...traffic, ...jetStream.value]), at, (id) => relaxed.has(id)),
    ]);
    const model = this.deps.model();
    const polls = [...(api ? [] : [jetStream.value]), ...(statz.ok ? [traffic] : [])];
    const hasResponded = (name: ServerName) =>
      polls.every((replies) => replies.some(({ server }) => server.name === name));
    this.#latest = {
      at,
      unresponsive: [...model.servers.keys()].filter((name) => !hasResponded(name)),
      trafficFailure: statz.ok ? null : statz.error,
      accounts: assembleAccountUsage({
        model,
        jetStream: jetStream.value,
        traffic,
        info: (account, domain) => this.#infos.get(infoKey(account, domain)),
        claims: (account) => this.#claims.get(account),
      }),
    };
    return ok(this.#latest);
  }

  #askJsz() {
    const { tenant } = this.deps;
    return tenant === undefined
      ? this.#askAll(['SERVER', 'PING', 'JSZ'], jszAccountsReply, jszBody({ accounts: true }))
      : this.#askAll(['ACCOUNT', tenant, 'JSZ'], jszOneAccountReply, '');
  }

  async #askApi({
    account,
    prefix,
  }: AccountApiSource): Promise<Result<readonly PerAccountReply<AccountJetStream>[], PollFailure>> {
    const { transport, rights } = this.deps;
    if (!mayPublish(rights().permissions, [...prefix, 'INFO'])) return err('notPermitted');
    const answer = await transport.request(subject(...prefix, 'INFO'), '', { deadlineMs: deadlineOf(this.deps) });
    if (!answer.ok) return err(failureOf(this.deps, answer.error));
    const totals = accountTotalsReply.read(answer.value.payload);
    if (!totals.ok || transport.server === null) return err('noResponse');
    const server = {
      name: serverName(transport.server.name),
      version: transport.server.version,
      domain: account.domain,
    };
    return ok([{ server, accounts: [{ ...totals.value, id: account.id, name: account.name }] }]);
  }

  /** One reply from each server that responds with at least `minAccounts` accounts. */
  async #askAll<Entry>(
    what: readonly string[],
    family: Family<PerAccountReply<Entry>>,
    request: string,
    minAccounts = 0,
  ): Promise<Result<readonly PerAccountReply<Entry>[], PollFailure>> {
    const { transport, model, rights } = this.deps;
    const tokens = ['$SYS', 'REQ', ...what];
    if (!mayPublish(rights().permissions, tokens)) return err('notPermitted');
    const awaited = [...model().servers.values()].filter(
      ({ presence, isByLeaders }) => isResponding(presence) && !isByLeaders,
    );
    const replies = new Map<ServerName, PerAccountReply<Entry>>();
    const narrowed = new Set<ServerName>();
    const gathered = await transport.gather(subject(...tokens), request, {
      deadlineMs: deadlineOf(this.deps),
      gzip: true,
      expect: ({ payload }) => {
        const reply = family.read(payload);
        if (!reply.ok) return false;
        if (reply.value.accounts.length < minAccounts) narrowed.add(reply.value.server.name);
        else replies.set(reply.value.server.name, reply.value);
        return awaited.every(({ name }) => replies.has(name));
      },
    });
    if (!gathered.ok) return err(failureOf(this.deps, gathered.error));
    if (replies.size === 0) return err(narrowed.size > 0 ? 'notPermitted' : 'noResponse');
    return ok([...replies.values()]);
  }

  #infoReads(replies: readonly PerAccountReply<{ readonly id: AccountId }>[]) {
    const { apiRoute, clock, echo } = this.deps;
    const reads = replies.flatMap(({ server: { domain }, accounts }) =>
      accounts.flatMap(({ id }) => {
        const route = apiRoute(id, domain);
        if (route === null) return [];
        const read = async () => {
          if (this.#infos.get(infoKey(id, domain)) !== null && !echo.admit(id, infoRead)) return null;
          const answer = await route.transport.request(subject(...route.prefix, 'INFO'), '', {
            deadlineMs: deadlineOf(this.deps),
          });
          const info = answer.ok ? accountInfoReply.read(answer.value.payload) : null;
          return info?.ok === true && info.value.domain === domain
            ? { at: clock.now(), tiers: info.value.tiers }
            : null;
        };
        return [[infoKey(id, domain), { account: id, read }] as const];
      }),
    );
    return new Map(reads);
  }

  /** Only a server that has loaded an account knows its JWT. */
  #claimReads(replies: readonly PerAccountReply<{ readonly id: AccountId }>[]) {
    const reads = replies.flatMap(({ server, accounts }) =>
      accounts
        .filter(({ id }) => isPublicKey(id))
        .map(({ id }) => {
          const read = async () => {
            const reply = await askServer(this.deps, server.name, accountClaimsReply, body({ account: id }));
            return reply.ok ? reply.value : null;
          };
          return [id, { account: id, read }] as const;
        }),
    );
    return new Map(reads);
  }
}

function infoKey(account: AccountId, domain: DomainName): string {
  return `${domain}\n${account}`;
}
