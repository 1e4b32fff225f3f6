import type { BucketKind } from '#domain/base/bucket-names.ts';
import type { Count } from '#domain/base/count.ts';
import type { AccountId, DomainName, PeerId, ServerName } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { HealthMark } from './cluster-model.ts';
import type { Resilience } from './resilience.ts';

/** The data for the overview's first sentence: what is wrong, and what the next failure would cost. */
export interface Summary {
  readonly mark: HealthMark;
  /** Servers that are not responding, longest first. */
  readonly unresponsive: readonly { readonly server: ServerName; readonly since: LocalMs | null }[];
  /** Servers in lame duck mode that still respond. */
  readonly leaving: readonly ServerName[];
  /** Meta group peers of unknown name, which are not responding either. */
  readonly unnamedPeers: readonly PeerId[];
  /** Servers whose presence is unknown. */
  readonly unknownServers: readonly ServerName[];
  readonly servers: number;
  /** Client connections of the responding servers. `null`: none has reported its load. */
  readonly connections: Count | null;
  /** Standalone JetStream servers, which are in no meta group. */
  readonly alone: readonly ServerName[];
  readonly streams: number;
  /** Streams that are buckets. */
  readonly buckets: Readonly<Record<BucketKind, number>>;
  /** Replicated streams that keep quorum if any one server fails. */
  readonly surviveOne: number;
  /** Streams with more than one replica. */
  readonly replicated: number;
  /** Replicated streams whose fault tolerance is unknown, including unavailable ones. */
  readonly uncertain: number;
  /** R1 streams per responding server, most first. */
  readonly single: readonly { readonly server: ServerName; readonly streams: number }[];
  /** Streams without a replica on a responding server. */
  readonly unreachable: number;
  /** Unavailable streams whose known replicas are all on servers in `unresponsive`. */
  readonly stranded: number;
  /** Streams whose state is unknown. */
  readonly unknown: number;
  /** Streams with responding replicas, but too few for quorum. */
  readonly noQuorum: number;
  readonly electing: number;
  /** Streams that have enough replicas but no leader, for longer than an election takes. */
  readonly leaderless: number;
  /** Available streams that lack a replica. */
  readonly underReplicated: number;
  /** Streams with a replica that lacks messages. Omitted if there are none. */
  readonly damaged?: number;
  /** The streams that receive nothing from an upstream, with the first of their names. Omitted if there are none. */
  readonly stalled?: { readonly count: number; readonly first: string };
  readonly consumers: number;
  /** Per responding server, the replicated streams that would lose quorum if it failed too. Most first; omits zeros. */
  readonly nextLoss: readonly { readonly server: ServerName; readonly stops: number }[];
  /** Responding servers whose failure would cost the meta group its quorum. */
  readonly metaNextLoss: readonly ServerName[];
  /** The further failures that the cluster tolerates. */
  readonly resilience: Resilience;
  /** Progress in loading the accounts; `null` when done. */
  readonly reading: LoadProgress | null;
  /** Progress in loading the known streams' consumers; `null` when done. */
  readonly readingConsumers: LoadProgress<number> | null;
  /** At least this many are not polled, because their account has too many for one reply. */
  readonly omittedConsumers?: number;
  /** Accounts whose streams on unresponsive servers cannot be known. */
  readonly unseenAccounts: readonly AccountId[];
  /** Set if the streams are known only through their account's API, and so as their leaders see them. */
  readonly listing?: ApiListing;
}

export interface ApiListing {
  readonly domain: DomainName;
  /** All streams have been listed on this connection. */
  readonly isListed: boolean;
  /** Why the latest list failed, and since when all have. */
  readonly failure: { readonly since: LocalMs; readonly reason: string } | null;
  /** Otherwise only the connected server and those with a replica are known. */
  readonly hasAllServers: boolean;
  /** Consumers that are counted, but that no server has answered for or that the user may not list. */
  readonly silentConsumers: number;
}

/** How much has been loaded of what the servers count. */
export interface LoadProgress<Total = number | null> {
  readonly read: number;
  /** From the servers' own totals. `null`: there are none, as for a tenant. */
  readonly of: Total;
}

/** Streams that cannot be written to. An ordinary election does not count. */
export function unavailableStreams({ unreachable, noQuorum, leaderless }: Summary): number {
  return unreachable + noQuorum + leaderless;
}

/** Streams that are known to have a leader. */
export function availableStreams(summary: Summary): number {
  return summary.streams - unavailableStreams(summary) - summary.unknown - summary.electing;
}
