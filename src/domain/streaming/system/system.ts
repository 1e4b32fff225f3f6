import type { AccountId } from '#domain/base/ids.ts';
import type { LocalMs, ServerMs } from '#domain/base/time.ts';
import type { ConnectionState } from '#domain/replies/observation.ts';
import type { Credentials } from '#domain/session/access/credentials.ts';
import type { ConnectProblem } from '#domain/session/access/errors.ts';
import type { StreamingAddress } from '#domain/session/installation/streaming-address.ts';
import type { ChannelLimits, StreamingChannel } from './channel.ts';

/** As an ordinary user of the account that the streaming servers are in. */
export interface StreamingSignIn extends StreamingAddress {
  readonly credentials: Credentials;
  readonly inboxPrefix: string | null;
}

/** A system whose servers are clients of the cluster that Conclave is signed in to. */
export interface FoundSystem {
  readonly clusterId: string;
  readonly account: AccountId | null;
}

/** What is known about one NATS Streaming system: the servers of one cluster id. */
export interface StreamingSystem {
  readonly address: StreamingAddress;
  /** When this picture was assembled. */
  readonly at: LocalMs;
  readonly link: ConnectionState;
  readonly problem: ConnectProblem | null;
  /** Whether the connection has ever been open, which proves the address and the listener. */
  readonly hasConnected: boolean;
  /** The address's, or else the only one found. `null`: none or several were found. */
  readonly clusterId: string | null;
  /** All that were seen at this address, to correct a wrong one with. */
  readonly seenClusterIds: readonly string[];
  readonly service: StreamingService;
  readonly members: readonly StreamingMember[];
  /** Empty unless the channels are divided among servers. */
  readonly partitions: readonly ChannelPartition[];
  readonly monitors: readonly MonitorStatus[];
  /** `null`: no monitoring port of an active server has responded yet. */
  readonly channels: ChannelList | null;
}

/** Whether clients are served, and since when Conclave has seen it so. */
export type StreamingService = { readonly since: LocalMs } & (
  | { readonly kind: 'unknown' }
  | { readonly kind: 'served' }
  /** Several servers of one fault-tolerant group are active, and may damage their store. */
  | { readonly kind: 'twoActive'; readonly members: readonly string[] }
  | { readonly kind: 'unserved'; readonly reason: UnservedReason }
);

export type UnservedReason =
  /** The active server is still connected but does not respond. It keeps the store's lock from the standbys. */
  | 'activeFrozen'
  /** Only standbys are running: one is taking over, or none gets the store's lock. */
  | 'onlyStandbys'
  /** No streaming server is running or reachable. */
  | 'noServers'
  /** Streaming servers are there, with other cluster ids. */
  | 'wrongClusterId';

export interface StreamingMember {
  /** Unique in the system, and stable while the process runs. */
  readonly key: string;
  /** The embedded NATS server's name, or else where it runs. */
  readonly name: string;
  /** `active` includes a standalone server and a Raft leader, `standby` a follower. */
  readonly role: 'active' | 'standby' | 'frozen' | 'gone' | 'unknown';
  /** Its fault-tolerant group. */
  readonly group: string | null;
  /** From its heartbeats. */
  readonly activeSince: ServerMs | null;
  readonly lastSeenAt: LocalMs | null;
  /** These come from its monitoring port. */
  readonly monitor: string | null;
  readonly version: string | null;
  readonly clients: number | null;
  readonly store: StreamingStore | null;
}

export interface StreamingStore {
  /** `FILE`, `SQL`, `MEMORY`, or one of these after `RAFT_`. */
  readonly type: string;
  readonly maxChannels: number;
  readonly limits: ChannelLimits;
  readonly channelLimits: readonly { readonly pattern: string; readonly limits: ChannelLimits }[];
}

/** The channel patterns of one server or group. */
export interface ChannelPartition {
  /** The name of the member that serves them, or last did. */
  readonly member: string;
  readonly patterns: readonly string[];
  readonly isServed: boolean;
}

export interface MonitorStatus {
  readonly url: string;
  readonly failure: MonitorFailure | null;
  readonly respondedAt: LocalMs | null;
}

export type MonitorFailure =
  /** In a browser also a missing CORS header, which a page cannot tell from a closed port. */
  | 'unreachable'
  | 'silent'
  /** The page's security policy, or plain HTTP from a page on HTTPS. */
  | 'blocked'
  /** Something else responds there. */
  | 'notStreaming'
  | 'otherClusterId';

export interface ChannelList {
  /** Of the oldest response in it. */
  readonly at: LocalMs;
  /** False unless every active server has just listed all its channels. */
  readonly isComplete: boolean;
  readonly channels: readonly StreamingChannel[];
}
