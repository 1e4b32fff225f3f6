import { approximate, type Count, type Limit } from '#domain/base/count.ts';
import type { AccountId, DomainName } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { AccountTraffic } from '#domain/replies/accounts.ts';
import type { PollFailure, ServerPoll } from './server-poll.ts';

/** An amount and its limit. `null`: unknown. */
export interface Gauge {
  readonly used: Count | null;
  readonly limit: Limit | null;
}

/** One set of JetStream limits and what counts against it. An account has one for each domain and tier. */
export interface Quota {
  readonly domain: DomainName;
  /** `R3`: for streams with three replicas. `null`: for all streams. */
  readonly tier: string | null;
  /** Bytes of all replicas. The limit is the one that the servers enforce: see `factor`. */
  readonly storage: Gauge;
  readonly memory: Gauge;
  /** The servers multiply a tier's configured storage and memory limits by its number of replicas. */
  readonly factor: number;
  /** By the streams' `max_bytes`, counted like the usage. */
  readonly reservedStorage: Count | null;
  readonly reservedMemory: Count | null;
  readonly streams: Gauge;
  /** The limit applies to each stream, so this counts the consumers of the stream that has the most. */
  readonly consumers: Gauge;
  /** When the account's API last reported these limits. `null`: it did not. */
  readonly infoAt: LocalMs | null;
}

export type Resource = 'storage' | 'memory' | 'streams' | 'consumers';

/** Sums over all domains and tiers. `null`: unknown. */
export interface JetStreamUsage extends Readonly<Record<Resource, Count | null>> {
  readonly apiRequests: Count | null;
  readonly apiErrors: Count | null;
  readonly quotas: readonly Quota[];
}

export interface AccountUsage {
  readonly id: AccountId;
  readonly name: string;
  /** Sums over the responding servers. `null`: see `AccountList.trafficFailure`. */
  readonly traffic: AccountTraffic | null;
  /** `null`: unknown. Servers report these two only as part of a JWT. */
  readonly maxConnections: Limit | null;
  readonly maxLeafNodes: Limit | null;
  /** Of its JWT. `null`: it has none, or it is unknown. */
  readonly expires: LocalMs | 'never' | null;
  /** `null`: no responding server has JetStream enabled for the account, and it has no known streams. */
  readonly jetStream: JetStreamUsage | null;
}

export interface AccountList extends ServerPoll {
  readonly accounts: readonly AccountUsage[];
  /** Why connections and traffic are unknown. Accounts without JetStream are then missing. */
  readonly trafficFailure: PollFailure | null;
}

/** From 0 to 1 and beyond. `null`: unknown, unlimited, or not allowed and not used. */
export function shareOf({ used, limit }: Gauge): number | null {
  if (used === null || limit === null || limit === 'unlimited') return null;
  if (limit === 0) return used === 0 ? null : 1;
  return approximate(used) / approximate(limit);
}

/** What the streams reserve of a limit. No further stream fits once that is all. */
export function reservedGauge(quota: Quota, resource: 'storage' | 'memory'): Gauge {
  return { used: resource === 'storage' ? quota.reservedStorage : quota.reservedMemory, limit: quota[resource].limit };
}

export function fullnessOf(share: number | null): 'warn' | 'crit' | null {
  return share === null || share < 0.75 ? null : share < 0.9 ? 'warn' : 'crit';
}

/** The quota that is closest to its limit for a resource. `null`: none has a known share. */
export function fullestQuota(quotas: readonly Quota[], resource: Resource): Quota | null {
  const limited = quotas.filter((quota) => shareOf(quota[resource]) !== null);
  return limited.toSorted((a, b) => (shareOf(b[resource]) ?? 0) - (shareOf(a[resource]) ?? 0))[0] ?? null;
}

export function connectionGauge({ traffic, maxConnections }: AccountUsage): Gauge {
  return { used: traffic?.connections ?? null, limit: maxConnections };
}

export function leafNodeGauge({ traffic, maxLeafNodes }: AccountUsage): Gauge {
  return { used: traffic?.leafNodes ?? null, limit: maxLeafNodes };
}

/** The largest share of any of the account's limits that is in use. `null`: no share is known. */
export function fullestShare(account: AccountUsage): number | null {
  const quotas = account.jetStream?.quotas ?? [];
  const gauges = quotas.flatMap(({ storage, memory, streams, consumers }) => [storage, memory, streams, consumers]);
  const shares = [...gauges, connectionGauge(account), leafNodeGauge(account)].flatMap((one) => shareOf(one) ?? []);
  return shares.length === 0 ? null : Math.max(...shares);
}
