import type { Clock } from '#domain/base/clock.ts';
import type { AccountId, DomainName, StreamName } from '#domain/base/ids.ts';
import type { ListedAccount } from '#domain/replies/listed.ts';
import type { AccountAccess } from '#domain/replies/observation.ts';
import { prefixAmong, type NamedAccount } from '#domain/session/access/account-prefix.ts';
import { accountConnectionPrefix, type AccessProbe } from '#domain/session/access/account-route.ts';
import { isToken, subject } from '#transport/subject.ts';
import type { Transport, TransportError } from '#transport/transport.ts';
import { streamNamesBody } from '#wire/requests.ts';
import { apiInfoReply, streamNamesPage } from '#wire/stream-names.ts';
import { trafficOf, type ApiTraffic } from '#collect/api/api-cost.ts';
import { expectedEcho, type EchoGuard } from '#collect/api/echo-guard.ts';
import type { Ingest } from '#collect/intake/ingest.ts';
import { accountPrefix } from '#collect/rounds/requests.ts';

type Requester = Pick<Transport, 'request'>;

export interface AccessDeps {
  readonly transport: Requester;
  readonly clock: Clock;
  readonly take: Ingest;
  readonly signal: AbortSignal;
  readonly echo: Pick<EchoGuard, 'admit' | 'totalOf'>;
  /** For example `{account}.$JS.API`. */
  readonly pattern: string;
  /** Returns the account's streams for which no server has reported more than the name. */
  readonly unreported: (account: AccountId, names: readonly StreamName[]) => readonly StreamName[];
}

/**
 * Maximum pages per account, at 1,024 names each. Guards against a server that never stops paging.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L453
 */
const maxPages = 200;
const deadlineMs = 2000;
/**
 * Maximum streams per account to query individually. With a server down there may be many, none with an offline reason.
 */
const maxInfoRequests = 50;
const infoTraffic: ApiTraffic = { requests: 1, bytes: 1200 };

/** The connection and prefix on which an account's API responded. */
export interface ApiRoute {
  readonly transport: Requester;
  readonly prefix: readonly string[];
  readonly over: AccessProbe['over'];
}

/** Determines how to reach each account's API, and lists the stream names of the accessible accounts. */
export class AccountAccessProbe {
  readonly #deps: AccessDeps;
  readonly #own = new Map<AccountId, Requester>();
  readonly #reaches = new Map<AccountId, ApiRoute>();
  readonly #domains = new Map<AccountId, DomainName>();
  readonly #known = new Map<AccountId, AccountAccess>();
  readonly #probes = new Map<AccountId, readonly AccessProbe[]>();
  /** Accounts reached under a prefix because their own connection was slow to respond. */
  readonly #makeshift = new Set<AccountId>();
  /** The echo of each account's latest list of names. */
  readonly #echoes = new Map<AccountId, number>();
  #prefixOf = prefixAmong([]);

  constructor(deps: AccessDeps) {
    this.#deps = deps;
  }

  /** The way to an account's API. Under an import prefix, only the domain that responded is reachable. */
  route(account: AccountId, domain: DomainName): ApiRoute | null {
    const reach = this.#reaches.get(account);
    const home = this.#domains.get(account);
    if (!reach || home === undefined) return null;
    if (home === domain) return reach;
    if (reach.over === 'prefix') return null;
    const prefix = accountConnectionPrefix(home, domain);
    return prefix && { ...reach, prefix };
  }

  /** Set if the account is reached through an import. */
  importPrefix(account: AccountId): readonly string[] | null {
    const reach = this.#reaches.get(account);
    return reach?.over === 'prefix' ? reach.prefix : null;
  }

  /** The probes made for an account, and the domain of the API that responded. */
  tried(account: AccountId): { readonly probes: readonly AccessProbe[]; readonly domain: DomainName | null } {
    return { probes: this.#probes.get(account) ?? [], domain: this.#domains.get(account) ?? null };
  }

  /** Whether some account's access or domain is still unknown, for example while there is no meta leader. */
  get isOpen(): boolean {
    const isUnknown = this.#makeshift.size > 0 || [...this.#known.values()].includes('unknown');
    return isUnknown || [...this.#reaches.keys()].some((account) => !this.#domains.has(account));
  }

  /** Attaches or detaches (`null`) an account's own connection. An attached connection is tried first. */
  async attach(account: NamedAccount, transport: Requester | null): Promise<void> {
    if (transport === null) this.#own.delete(account.id);
    else this.#own.set(account.id, transport);
    await this.#find(account);
  }

  /** Sets a route that is known to work. */
  grant({ id, domain }: ListedAccount, route: ApiRoute): void {
    this.#reaches.set(id, route);
    this.#domains.set(id, domain);
    this.#probes.set(id, [{ over: route.over, subject: `${route.prefix.join('.')}.STREAM.LIST`, answer: 'answered' }]);
    this.#deps.take({ kind: 'access', at: this.#deps.clock.now(), account: id, access: route.over }, false);
  }

  /** Requests `<prefix>.INFO` for accounts with unknown access. With `again`, also for those that had no access. */
  async probe(accounts: readonly NamedAccount[], again: boolean): Promise<void> {
    this.#dropAmbiguous(accounts);
    for (const account of accounts) {
      const known = this.#known.get(account.id);
      if (this.#deps.signal.aborted) return;
      const isReached = this.#reaches.has(account.id) && !this.#makeshift.has(account.id);
      if (isReached || (known === 'none' && !again)) continue;
      await this.#find(account);
    }
  }

  /** Lists all stream names of every accessible account. */
  async names(): Promise<ApiTraffic> {
    const { echo } = this.#deps;
    const pages: Uint8Array[] = [];
    for (const [account, reach] of this.#reaches) {
      if (this.#deps.signal.aborted) break;
      if (!echo.admit(account, { kind: 'list', bytes: this.#echoes.get(account) ?? 0 })) continue;
      const before = echo.totalOf(account);
      // The domain is unknown if the account was found while there was no meta leader.
      if (!this.#domains.has(account)) await this.#readDomain(account, reach);
      const domain = this.#domains.get(account);
      const list = await this.#pages(reach);
      if (!list) continue;
      pages.push(...list.pages);
      const domainField = domain === undefined ? {} : { domain };
      this.#deps.take({ kind: 'names', at: this.#deps.clock.now(), account, ...domainField, pages: list.pages }, false);
      this.#echoes.set(account, echo.totalOf(account) - before);
      await this.#askUntold(account, reach, this.#deps.unreported(account, list.names));
    }
    return trafficOf(pages);
  }

  /** A server that is too old to run a stream only reports the reason when that stream is queried individually. */
  async #askUntold(account: AccountId, reach: ApiRoute, streams: readonly StreamName[]): Promise<void> {
    const hasRoom = () => this.#deps.echo.admit(account, { kind: 'sweep', bytes: expectedEcho(infoTraffic) });
    const asked = streams.filter(isToken).slice(0, maxInfoRequests).filter(hasRoom);
    if (asked.length === 0) return;
    const at = this.#deps.clock.now();
    const infos = await Promise.all(
      asked.map(async (stream) => {
        const answer = await this.#ask(reach, `STREAM.INFO.${stream}`, '');
        return answer.ok ? [{ stream, payload: answer.value.payload }] : [];
      }),
    );
    this.#deps.take({ kind: 'untold', at, account, infos: infos.flat() }, false);
  }

  async #find(account: NamedAccount): Promise<void> {
    const own = this.#own.get(account.id);
    const access = await this.#accessOf(account, own);
    // A connection was attached or detached in the meantime, so the account is being probed again.
    if (this.#own.get(account.id) !== own || this.#known.get(account.id) === access) return;
    this.#known.set(account.id, access);
    this.#deps.take({ kind: 'access', at: this.#deps.clock.now(), account: account.id, access }, false);
  }

  async #accessOf(account: NamedAccount, own: Requester | undefined): Promise<AccountAccess> {
    const probes: AccessProbe[] = [];
    // Access under a prefix stays valid until a probe shows otherwise.
    if (this.#reaches.get(account.id)?.over === 'connection') this.#forget(account.id);
    this.#probes.set(account.id, probes);
    for (const reach of this.#waysTo(account, own)) {
      const answer = await this.#ask(reach, 'INFO', '');
      if (this.#own.get(account.id) !== own) return 'unknown';
      const subject = [...reach.prefix, 'INFO'].join('.');
      probes.push({ over: reach.over, subject, answer: answer.ok ? 'answered' : answerOf(answer.error) });
      // Any reply, even an error, comes from the account's API. Without a meta leader it is 503/10008.
      if (!answer.ok) continue;
      this.#forget(account.id);
      if (probes.some((probe) => probe.over === 'connection' && probe.answer === 'silent'))
        this.#makeshift.add(account.id);
      this.#reaches.set(account.id, reach);
      this.#noteDomain(account.id, answer.value.payload);
      return reach.over;
    }
    this.#forget(account.id);
    return probes.some(({ answer }) => answer === 'silent') ? 'unknown' : 'none';
  }

  #forget(account: AccountId): void {
    this.#reaches.delete(account);
    this.#domains.delete(account);
    this.#makeshift.delete(account);
  }

  #dropAmbiguous(accounts: readonly NamedAccount[]): void {
    const before = this.#prefixOf;
    this.#prefixOf = prefixAmong(accounts);
    for (const account of accounts) {
      const hasLostName = before(account) !== account.id && this.#prefixOf(account) === account.id;
      if (hasLostName && this.#reaches.get(account.id)?.over === 'prefix') this.#forget(account.id);
    }
  }

  /** In operator mode the prefix contains either the friendly name or the public key. */
  #waysTo(account: NamedAccount, own: Requester | undefined): readonly ApiRoute[] {
    const { pattern, transport } = this.#deps;
    const ways: ApiRoute[] = own ? [{ transport: own, prefix: ['$JS', 'API'], over: 'connection' }] : [];
    // A tenant's main connection is its account's own.
    if (own === transport) return ways;
    for (const text of new Set([this.#prefixOf(account), account.id])) {
      const prefix = accountPrefix(pattern, text);
      if (prefix) ways.push({ transport, prefix, over: 'prefix' });
    }
    return ways;
  }

  async #readDomain(account: AccountId, reach: ApiRoute): Promise<void> {
    const answer = await this.#ask(reach, 'INFO', '');
    if (answer.ok) this.#noteDomain(account, answer.value.payload);
  }

  /** Two domains may have the same account. The list of names belongs to the domain that responds. */
  #noteDomain(account: AccountId, payload: Uint8Array): void {
    const info = apiInfoReply.read(payload);
    if (info.ok) this.#domains.set(account, info.value.domain);
  }

  async #pages(
    reach: ApiRoute,
  ): Promise<{ readonly pages: readonly Uint8Array[]; readonly names: readonly StreamName[] } | null> {
    const pages: Uint8Array[] = [];
    const names: StreamName[] = [];
    for (let offset = 0; pages.length < maxPages;) {
      const answer = await this.#ask(reach, 'STREAM.NAMES', streamNamesBody(offset));
      if (!answer.ok) return null;
      const page = streamNamesPage.read(answer.value.payload);
      if (!page.ok) return null;
      pages.push(answer.value.payload);
      names.push(...page.value.names);
      offset += page.value.names.length;
      if (page.value.names.length === 0 || offset >= page.value.total) return { pages, names };
    }
    return null;
  }

  #ask({ transport, prefix }: ApiRoute, what: string, body: string) {
    const { signal } = this.#deps;
    return transport.request(subject(...prefix, ...what.split('.')), body, { deadlineMs, signal });
  }
}

function answerOf({ code }: TransportError): AccessProbe['answer'] {
  return code === 'noResponders' || code === 'denied' ? code : 'silent';
}
