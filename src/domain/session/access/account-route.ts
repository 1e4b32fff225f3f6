import { defaultAccount, type AccountId, type DomainName } from '../../base/ids';
import { isToken } from '../../base/token';
import type { ConnectionState } from '../../replies/observation';
import type { UserPermissions } from '../../replies/servers';

/** One try to reach the API of an account. */
export interface AccessProbe {
  /** `connection`: over the account's own. */
  readonly over: 'prefix' | 'connection';
  readonly subject: string;
  readonly answer: 'answered' | 'noResponders' | 'denied' | 'silent';
}

/** A connection of the account itself, added by the operator. Never what it logs in with. */
export interface AccountConnectionInfo {
  readonly account: AccountId;
  /** Friendly names in operator mode, as far as they are told. */
  readonly name: string;
  readonly state: ConnectionState;
  readonly user: string;
  /** It logged in with nothing: whoever reaches the servers may do the same. */
  readonly anonymous: boolean;
  readonly server: string | null;
  /** As USER.INFO tells them; `null`: everything. */
  readonly permissions: UserPermissions | null;
}

/** How one account was tried, as the engine tells it. */
export interface AccountReachability {
  readonly id: AccountId;
  readonly name: string;
  /** The tries of the last round; none: it was not its turn yet. */
  readonly probes: readonly AccessProbe[];
  /** Of the API that answered, as its INFO tells it; `null`: not known. */
  readonly domain: DomainName | null;
  readonly own: AccountConnectionInfo | null;
}

/** Every account, and under which prefix this installation looks for its API: `{account}.$JS.API`. */
export interface AccessReport {
  readonly pattern: string;
  readonly accounts: readonly AccountReachability[];
}

/** The way that requests of an account take. */
export type AccountRoute =
  /** Imported by the account of the login, under a prefix. */
  | { readonly kind: 'prefix' }
  | { readonly kind: 'connection' }
  | { readonly kind: 'none'; readonly reason: NoRouteReason };

type NoRouteReason =
  | 'notAsked'
  /** Nobody listens under the prefix: the account of the login does not import the API. */
  | 'notImported'
  /** The account that is only the default one, which nobody can import. */
  | 'notImportable'
  /** No prefix can hold its name. */
  | 'nameless'
  /** The login may not publish there. */
  | 'notPermitted'
  | 'silent'
  /** There is a connection, and it is down. */
  | 'connectionDown';

/** Answers to `<account>.$JS.API.INFO` in the order in which they decide. */
export function routeOf({ id, probes, own }: AccountReachability): AccountRoute {
  if (own !== null && own.state !== 'live') return { kind: 'none', reason: 'connectionDown' };
  const answered = probes.find(({ answer }) => answer === 'answered');
  if (answered) return { kind: answered.over };
  return { kind: 'none', reason: noRouteReason(id, probes) };
}

function noRouteReason(id: AccountId, probes: readonly AccessProbe[]): NoRouteReason {
  if (probes.length === 0) return isToken(id) ? 'notAsked' : 'nameless';
  if (probes.some(({ answer }) => answer === 'silent')) return 'silent';
  if (probes.some(({ answer }) => answer === 'denied')) return 'notPermitted';
  return isDefaultAccount(id) ? 'notImportable' : 'notImported';
}

/** Accounts of operator mode are named by their keys. */
export function isPublicKey(account: string): boolean {
  return /^A[A-Z2-7]{55}$/.test(account);
}

/** Servers refuse to import it: "Reserved Account". */
export function isDefaultAccount(id: AccountId): boolean {
  return id === defaultAccount;
}

/**
 * Is this a request to the API of one account, as the account itself sends it? What the meta leader alone answers
 * (`META`, `SERVER`, `ACCOUNT`) goes over the connection of the system account.
 */
export function isAccountApi([mark, ...rest]: readonly string[]): boolean {
  const [what] = rest[0] === 'API' ? rest.slice(1) : rest[1] === 'API' ? rest.slice(2) : [];
  return mark === '$JS' && ['INFO', 'STREAM', 'CONSUMER', 'DIRECT'].includes(what ?? '');
}

/**
 * The API of an account as its own connection sends to it. Streams of another domain than the one that answers are
 * reached by the name of theirs, through the leaf node; the nameless domain is not.
 */
export function accountConnectionPrefix(home: DomainName, domain: DomainName): readonly string[] | null {
  if (domain === home) return ['$JS', 'API'];
  return domain === '' ? null : ['$JS', domain, 'API'];
}
