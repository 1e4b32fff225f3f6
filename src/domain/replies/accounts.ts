import type { Count, Limit } from '#domain/base/count.ts';
import type { AccountId, DomainName } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { ServerInfo } from './server.ts';

/** One server's response with an entry for each account. */
export interface PerAccountReply<Entry, Server = Pick<ServerInfo, 'name' | 'domain' | 'version'>> {
  readonly server: Server;
  readonly accounts: readonly Entry[];
}

/** STATZ. Messages, bytes and slow consumers are counted since the server started; "in" is what it received. */
export interface AccountTraffic {
  readonly connections: number;
  readonly leafNodes: number;
  /** Includes those of imports, of JetStream and of other servers. `null`: not reported (2.9). */
  readonly subscriptions: number | null;
  readonly slowConsumers: Count;
  readonly inMessages: Count;
  readonly outMessages: Count;
  readonly inBytes: Count;
  readonly outBytes: Count;
}

export interface AccountStatz extends AccountTraffic {
  readonly id: AccountId;
  readonly name: string | null;
}

/** An account in JSZ. Every server reports the figures of its whole domain, so they are never added up. */
export interface AccountJetStream {
  readonly id: AccountId;
  readonly name: string;
  readonly storage: Count;
  readonly memory: Count;
  /** `null`: the limits are tiered. */
  readonly maxStorage: Limit | null;
  readonly maxMemory: Limit | null;
  readonly apiRequests: Count;
  readonly apiErrors: Count;
}

/** The JetStream limits of an account, or of one of its tiers. */
export interface TierLimits {
  /** `R3`: applies to streams with three replicas. `null`: to all streams. */
  readonly tier: string | null;
  readonly maxStorage: Limit;
  readonly maxMemory: Limit;
  readonly maxStreams: Limit;
  /** For each stream. */
  readonly maxConsumers: Limit;
}

export interface TierInfo extends TierLimits {
  readonly storage: Count;
  readonly memory: Count;
  /** The sum of the streams' `max_bytes`. `null`: not reported (2.9). */
  readonly reservedStorage: Count | null;
  readonly reservedMemory: Count | null;
  readonly streams: number;
}

/** `$JS.API.INFO` */
export interface AccountInfoReply {
  readonly domain: DomainName;
  readonly tiers: readonly TierInfo[];
}

/** What an account's JWT allows, in operator mode. */
export interface AccountClaims {
  readonly name: string | null;
  readonly expires: LocalMs | 'never';
  readonly maxConnections: Limit;
  readonly maxLeafNodes: Limit;
  readonly tiers: readonly TierLimits[];
}

/** An account's subject mapping. With several destinations, chance or the publisher's cluster decides. */
export interface SubjectMapping {
  readonly source: string;
  readonly destinations: readonly string[];
}

/** An account without an entry could not be read. */
export type AccountMappings = readonly { readonly account: AccountId; readonly mappings: readonly SubjectMapping[] }[];

/** A service that an account imports from another. */
export interface ServiceImport {
  /** The exporting account. */
  readonly account: AccountId;
  /** In the exporting account. */
  readonly subject: string;
  /** In the importing account. */
  readonly local: string;
}
