import { defaultAccount, type AccountId, type DomainName } from '#domain/base/ids.ts';
import { isToken } from '#domain/base/token.ts';
import type { ConnectionState } from '#domain/replies/observation.ts';
import type { UserPermissions } from '#domain/replies/servers.ts';

/** One attempt to reach an account's API. */
export interface AccessProbe {
  /** `connection`: over the account's own connection. */
  readonly over: 'prefix' | 'connection';
  readonly subject: string;
  readonly answer: 'answered' | 'noResponders' | 'denied' | 'silent';
}

/** An account connection added by the operator. Never includes its credentials. */
export interface AccountConnectionInfo {
  readonly account: AccountId;
  /** In operator mode, the friendly name if the server reports it. */
  readonly name: string;
  readonly state: ConnectionState;
  readonly user: string;
  /** Connected without credentials, as anyone who can reach the servers could. */
  readonly anonymous: boolean;
  readonly server: string | null;
  /** From USER.INFO; `null`: unrestricted. */
  readonly permissions: UserPermissions | null;
}

/** The results of probing one account, as the engine reports them. */
export interface AccountReachability {
  readonly id: AccountId;
  readonly name: string;
  /** The latest round of probes; empty if the account has not been probed yet. */
  readonly probes: readonly AccessProbe[];
  /** The domain of the API that responded, from its INFO; `null` if unknown. */
  readonly domain: DomainName | null;
  readonly own: AccountConnectionInfo | null;
}

/** All accounts, and the prefix pattern under which this installation expects their API: `{account}.$JS.API`. */
export interface AccessReport {
  readonly pattern: string;
  readonly accounts: readonly AccountReachability[];
}

/** How requests reach an account. */
export type AccountRoute =
  /** Imported under a prefix by the signed-in user's account. */
  | { readonly kind: 'prefix' }
  | { readonly kind: 'connection' }
  | { readonly kind: 'none'; readonly reason: NoRouteReason };

type NoRouteReason =
  | 'notAsked'
  /** No responders under the prefix: the user's account does not import the API. */
  | 'notImported'
  /** The default account, which cannot be imported. */
  | 'notImportable'
  /** The account name is not a valid subject token. */
  | 'nameless'
  /** The user may not publish to the prefix. */
  | 'notPermitted'
  | 'silent'
  /** The account connection exists but is down. */
  | 'connectionDown';

/** Picks the route from the responses to `<account>.$JS.API.INFO`, in order of precedence. */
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

/** In operator mode, accounts are identified by their public keys, or with ML-DSA by a hash of them (nkeys 0.5.1). */
export function isPublicKey(account: string): boolean {
  return /^A(?:[A-Z2-7]{55}|PQ2[A-Z2-7]{56}|PQ3[A-Z2-7]{81}|PQ5[A-Z2-7]{107})$/.test(account);
}

/**
 * Servers reject importing the default account: "Reserved Account".
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/opts.go#L3687
 */
export function isDefaultAccount(id: AccountId): boolean {
  return id === defaultAccount;
}

/**
 * Whether the subject is an account API request, as the account itself would send it. Requests that only the meta
 * leader handles (`META`, `SERVER`, `ACCOUNT`) use the system account's connection.
 */
export function isAccountApi([mark, ...rest]: readonly string[]): boolean {
  const [what] = rest[0] === 'API' ? rest.slice(1) : rest[1] === 'API' ? rest.slice(2) : [];
  return mark === '$JS' && ['INFO', 'STREAM', 'CONSUMER', 'DIRECT'].includes(what ?? '');
}

/**
 * The API prefix to use on an account's own connection. Other domains are addressed by name, through the leaf node; the
 * unnamed domain cannot be reached that way.
 */
export function accountConnectionPrefix(home: DomainName, domain: DomainName): readonly string[] | null {
  if (domain === home) return ['$JS', 'API'];
  return domain === '' ? null : ['$JS', domain, 'API'];
}
