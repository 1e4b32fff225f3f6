import type { Brand } from '#lib/brand.ts';

/** Identifies a server in every Raft group. Stable across restarts, unlike {@link ServerId}. */
export type ServerName = Brand<string, 'ServerName'>;
/** Public key of one run of a server; new after each restart. */
export type ServerId = Brand<string, 'ServerId'>;
/**
 * An eight-character hash of the server name, stable across versions and restarts.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/events.go#L1157
 */
export type PeerId = Brand<string, 'PeerId'>;
export type ClusterName = Brand<string, 'ClusterName'>;
/** JetStream domain; the empty string where none is configured. */
export type DomainName = Brand<string, 'DomainName'>;
/** Account name in configuration mode, public key in operator (JWT) mode. */
export type AccountId = Brand<string, 'AccountId'>;
export type StreamName = Brand<string, 'StreamName'>;
export type ConsumerName = Brand<string, 'ConsumerName'>;
/** Identifies a stream across all domains and accounts. Opaque: built only by {@link streamKey}. */
export type StreamKey = Brand<string, 'StreamKey'>;
/** Identifies a consumer. Opaque: built only by {@link consumerKey}. */
export type ConsumerKey = Brand<string, 'ConsumerKey'>;

export const serverName = (text: string) => text as ServerName;
export const serverId = (text: string) => text as ServerId;
export const peerId = (text: string) => text as PeerId;
export const clusterName = (text: string) => text as ClusterName;
export const domainName = (text: string) => text as DomainName;
export const accountId = (text: string) => text as AccountId;
/**
 * The account for users who are not assigned one.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/const.go#L247
 */
export const defaultAccount = accountId('$G');
export const streamName = (text: string) => text as StreamName;
export const consumerName = (text: string) => text as ConsumerName;

/** No NATS name can contain this: stream names allow neither whitespace nor `/`, and account names no line feed. */
const separator = '\n';

export function streamKey(domain: DomainName, account: AccountId, name: StreamName): StreamKey {
  return [domain, account, name].join(separator) as StreamKey;
}

/** The parts that identify a stream in a page address. */
export interface StreamAddress {
  readonly domain: DomainName;
  readonly account: AccountId;
  readonly name: StreamName;
}

/** The inverse of {@link streamKey}. */
export function streamPlace(key: StreamKey): StreamAddress {
  const [domain = '', account = '', name = ''] = key.split(separator);
  return { domain: domainName(domain), account: accountId(account), name: streamName(name) };
}

/** Of a stream's or a consumer's key. */
export function accountInKey(key: string): AccountId {
  return accountId(key.split(separator)[1] ?? '');
}

/** The inverse of {@link consumerKey}. */
export function consumerPlace(key: ConsumerKey): { readonly stream: StreamKey; readonly name: ConsumerName } {
  const end = key.lastIndexOf(separator);
  return { stream: key.slice(0, end) as StreamKey, name: consumerName(key.slice(end + 1)) };
}

export function consumerKey(stream: StreamKey, name: ConsumerName): ConsumerKey {
  return [stream, name].join(separator) as ConsumerKey;
}
