import { compare, type Count, type Limit } from '#domain/base/count.ts';
import type { ClusterName, ConsumerName, DomainName, ServerName, StreamName } from '#domain/base/ids.ts';
import type { DurationNs } from '#domain/base/time.ts';
import type { Version } from '#domain/base/version.ts';
import type { PlacementContext } from '#domain/cluster/placement/constraints.ts';
import type { ServerLimits } from '#domain/replies/jsz.ts';
import type { StreamConfig } from './fields.ts';
import type { StoredData } from './stored-data.ts';

/** One of the account's streams, as far as its configuration was read. */
export interface ExistingStream {
  readonly name: StreamName;
  readonly config: StreamConfig;
}

/** An account's limits for one replica count, from `$JS.API.INFO`. */
export interface AccountLimits {
  /** Bytes. */
  readonly maxMemory: Limit;
  readonly maxStorage: Limit;
  readonly maxStreams: Limit;
  readonly maxConsumers: Limit;
  readonly maxAckPending: Limit;
  /** Bytes per stream; 0 or less means no limit. */
  readonly memoryMaxStreamBytes: Limit;
  readonly storageMaxStreamBytes: Limit;
  readonly maxBytesRequired: boolean;
}

/**
 * One set of limits, or one tier per replica count (`R1`, `R3`, ...). With tiers, a stream that has no tier cannot be
 * created.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream.go#L2369
 */
export type Limits =
  | { readonly kind: 'flat'; readonly limits: AccountLimits }
  | { readonly kind: 'tiered'; readonly tiers: ReadonlyMap<number, AccountLimits> };

/** The servers that a stream may be placed on. */
export interface PlacementScope {
  readonly fit: PlacementContext;
  readonly domain: DomainName;
  /** The cluster that the requester is connected to, which is tried first; `null` if unknown. */
  readonly cluster: ClusterName | null;
}

/** The stream being updated. */
export interface EditedStream {
  readonly config: StreamConfig;
  /** The servers that have a replica. */
  readonly members: readonly ServerName[];
  readonly consumers: readonly {
    readonly name: ConsumerName;
    readonly inactiveThreshold: DurationNs;
    readonly maxAckPending: Limit;
  }[];
  /** Omitted if unknown. */
  readonly stored?: StoredData;
}

/** The context for creating or updating a stream. Rules are skipped for anything unknown (`null`). */
export interface StreamContext {
  /** The lowest version in the cluster: see `lowestVersion`. */
  readonly version: Version | null;
  /** All streams of the account. */
  readonly streams: readonly ExistingStream[];
  readonly limits: Limits | null;
  readonly room: PlacementScope | null;
  /** `null` when creating a stream. */
  readonly edited: EditedStream | null;
}

/** The server-wide limits as reported by the meta leader, which enforces them; `null` if unknown. */
export function serverLimits({ fit, domain }: Pick<PlacementScope, 'fit' | 'domain'>): ServerLimits | null {
  return fit.options.get(domain)?.limits ?? null;
}

/** 0 or less means no limit. */
export function isLimit(limit: Limit): limit is Count {
  return limit !== 'unlimited' && limit > 0;
}

export function exceeds(value: Limit, limit: Limit): boolean {
  return value !== 'unlimited' && isLimit(limit) && compare(value, limit) > 0;
}

/** Caps a default at the given limits. */
export function cappedBy(defaultValue: Count, ...limits: readonly Limit[]): Count {
  return limits.reduce<Count>((least, one) => (isLimit(one) && exceeds(least, one) ? one : least), defaultValue);
}

export function streamFinder({ streams }: Pick<StreamContext, 'streams'>) {
  return (name: string): StreamConfig | null => streams.find((stream) => stream.name === name)?.config ?? null;
}

/**
 * The limits for a replica count; `null` if the account has no tier for it.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream.go#L2369
 */
export function limitsFor(limits: Limits, replicas: number): AccountLimits | null {
  return limits.kind === 'flat' ? limits.limits : (limits.tiers.get(Math.max(1, replicas)) ?? null);
}
