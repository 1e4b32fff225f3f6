import type { AccountId, ServerName } from '../domain/base/ids';
import { invariant } from '../lib/invariant';

/**
 * Bodies of reading requests. Since 2.12 servers refuse fields that they do not know, and older ones ignore them, so
 * that each option states since when it works. Unset options are left out of the body.
 */

/** Picks the servers that answer; the others send nothing. */
export interface ServerFilter {
  /** A part of the name matches, too, before 2.12: check who answered. */
  readonly server?: ServerName;
  readonly cluster?: string;
}

/**
 * Options of JSZ. It is never asked for a part of the accounts, which older servers (before 2.10.29) list in random order:
 * ask account by account instead.
 */
export interface JszRequestOptions extends ServerFilter {
  readonly accounts?: boolean;
  /** Implies `accounts`. */
  readonly streams?: boolean;
  /** Implies `streams`. */
  readonly consumers?: boolean;
  /** Configuration of streams and consumers. */
  readonly config?: boolean;
  /** Names of the Raft groups; 2.10+. */
  readonly raft?: boolean;
  /** 2.9 answers with every account when it knows none of that name: check the id. */
  readonly account?: AccountId;
}

export function jszBody(options: JszRequestOptions = {}): string {
  const { accounts, streams, consumers, config, raft, account } = options;
  const isList = account === undefined && [accounts, streams, consumers].includes(true);
  const limit = isList ? maxAccounts : undefined;
  return body({ accounts, streams, consumer: consumers, config, raft, account, limit, ...filter(options) });
}

/** Servers list 1,024 accounts unless told how many. */
const maxAccounts = 100_000;

/** Options of `$SYS.REQ.ACCOUNT.<acc>.JSZ`: the account is in the subject. */
export function accountJszBody(
  options: Pick<JszRequestOptions, 'streams' | 'consumers' | 'config' | 'raft'> = {},
): string {
  const { streams, consumers, config, raft } = options;
  return body({ streams, consumer: consumers, config, raft });
}

/** HEALTHZ with every reason, and not only the first one; 2.10+. */
export function healthzBody(): string {
  return body({ details: true });
}

/** Without an account: the groups of the system account, which is the meta group. 2.10.26+. */
export function raftzBody(
  options: ServerFilter & { readonly account?: AccountId; readonly group?: string } = {},
): string {
  return body({ account: options.account, group: options.group, ...filter(options) });
}

/** The page of `STREAM.NAMES` that begins after `offset` names; pages have 1,024. */
export function streamNamesBody(offset: number): string {
  invariant(Number.isSafeInteger(offset) && offset >= 0, 'an offset is not negative');
  return body({ offset });
}

export function filter(options: ServerFilter) {
  return { server_name: options.server, cluster: options.cluster };
}

/** Empty rather than `{}`: every version takes it as "all servers, no options". */
export function body(options: Record<string, unknown>): string {
  const set = Object.entries(options).filter(([, value]) => value !== undefined && value !== false);
  return set.length === 0 ? '' : JSON.stringify(Object.fromEntries(set));
}
