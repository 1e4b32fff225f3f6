import type { AccountId, ServerName } from '#domain/base/ids.ts';
import { invariant } from '#lib/invariant.ts';
import { fields } from './decode.ts';

/**
 * Bodies of read requests. Since 2.12, servers reject unknown fields, while older ones ignore them, so each option
 * states the version that introduced it. Unset options are omitted from the body.
 */

/** Selects the servers that respond. The others send nothing. */
export interface ServerFilter {
  /** Before 2.12 a substring also matches, so check which server responded. */
  readonly server?: ServerName;
  readonly cluster?: string;
}

/**
 * JSZ options. Never page through accounts, because servers before 2.10.29 list them in random order. Request one
 * account at a time instead.
 */
export interface JszRequestOptions extends ServerFilter {
  readonly accounts?: boolean;
  /** Implies `accounts`. */
  readonly streams?: boolean;
  /** Implies `streams`. */
  readonly consumers?: boolean;
  /** Configuration of streams and consumers. */
  readonly config?: boolean;
  /** 2.9 returns every account if it has none with this name, so check the id. */
  readonly account?: AccountId;
}

export function jszBody(options: JszRequestOptions = {}): string {
  const { accounts, streams, consumers, config, account } = options;
  const isList = account === undefined && [accounts, streams, consumers].includes(true);
  const limit = isList ? maxAccounts : undefined;
  return body({ accounts, streams, consumer: consumers, config, account, limit, ...filter(options) });
}

/**
 * Servers list only 1,024 accounts by default.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/monitor.go#L3268
 */
const maxAccounts = 100_000;

/** Options of `$SYS.REQ.ACCOUNT.<acc>.JSZ`: the account is in the subject. */
export function accountJszBody(options: Pick<JszRequestOptions, 'streams' | 'consumers' | 'config'> = {}): string {
  const { streams, consumers, config } = options;
  return body({ streams, consumer: consumers, config });
}

/** The same request for one server. Before 2.12, those whose names contain this one respond too. */
export function forServer(request: string, server: ServerName): string {
  return body({ ...fields(JSON.parse(request)), server_name: server, exact_match: true });
}

/** Requests all HEALTHZ errors instead of only the first (2.10+). */
export function healthzBody(): string {
  return body({ details: true });
}

/** Without an account, returns the system account's groups, that is, the meta group. 2.10.26+. */
export function raftzBody(
  options: ServerFilter & { readonly account?: AccountId; readonly group?: string } = {},
): string {
  return body({ account: options.account, group: options.group, ...filter(options) });
}

/**
 * The page of `STREAM.NAMES` that starts after `offset` names. Pages hold 1,024.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L453
 */
export function streamNamesBody(offset: number): string {
  invariant(Number.isSafeInteger(offset) && offset >= 0, 'an offset is not negative');
  return body({ offset });
}

export function filter(options: ServerFilter) {
  return { server_name: options.server, cluster: options.cluster };
}

/** Sends an empty body rather than `{}`, which every version reads as "all servers, no options". */
export function body(options: Record<string, unknown>): string {
  const set = Object.entries(options).filter(([, value]) => value !== undefined && value !== false);
  return set.length === 0 ? '' : JSON.stringify(Object.fromEntries(set));
}
