import type { LocalMs, ServerMs } from '#domain/base/time.ts';
import type { ConnectionState } from '#domain/replies/observation.ts';
import type { ConnectProblem } from '#domain/session/access/errors.ts';
import type { StreamingAddress } from '#domain/session/installation/streaming-address.ts';
import type { StreamingChannel } from './channel.ts';
import type { MonitorFailure, StreamingStore } from './system.ts';

/**
 * The latest report of each source. A response has the time of its request, so that a slow one cannot outweigh a
 * failure that came after it.
 */
export interface StreamingFacts {
  readonly address: StreamingAddress;
  /** When the polls last began. What was seen before says nothing about the present. */
  readonly watchedSince: LocalMs;
  readonly link: StreamingLinkFacts;
  /** `null`: the present connection has no result yet, or may not ping. */
  readonly ping: PingFacts | null;
  /** When a ping last began to find no responders. No server that was active before is active still. */
  readonly vacantAt: LocalMs | null;
  readonly heartbeats: readonly HeartbeatFacts[];
  /** `null`: the NATS servers have not listed their connections. */
  readonly processes: readonly ProcessFacts[] | null;
  readonly monitors: readonly MonitorFacts[];
}

export interface StreamingLinkFacts {
  readonly state: ConnectionState;
  readonly since: LocalMs;
  readonly problem: ConnectProblem | null;
  readonly hasConnected: boolean;
}

export interface PingFacts {
  readonly result: 'replied' | 'noResponders' | 'silence';
  readonly since: LocalMs;
  /** How many servers have replied to the last ping that any has. */
  readonly responders: number;
}

/** What the active server of a fault-tolerant group tells its standbys each second. */
export interface GroupHeartbeat {
  readonly clusterId: string;
  readonly group: string;
  readonly serverId: string;
  readonly activeSince: ServerMs | null;
}

export interface HeartbeatFacts extends GroupHeartbeat {
  readonly firstAt: LocalMs;
  readonly at: LocalMs;
  readonly hasCeased: boolean;
}

/** A streaming server, as its connections to a NATS server show it. */
export interface StreamingProcess {
  readonly key: string;
  readonly clusterId: string;
  readonly natsServerId: string;
  /** The NATS server seems to be part of this process, so that its response is a sign of life. */
  readonly isEmbedded: boolean;
  readonly name: string;
  readonly isActive: boolean;
  readonly group: string | null;
  /** Sorted. Empty for a standby, and unless the channels are partitioned. */
  readonly patterns: readonly string[];
  /** Its `discover_prefix`. Missing for a standby. */
  readonly discoverPrefix?: string | undefined;
}

export interface ProcessFacts extends StreamingProcess {
  readonly at: LocalMs;
  /** `closed`: its NATS server no longer lists it. `unlisted`: that server no longer responds. */
  readonly loss: { readonly kind: 'closed' | 'unlisted'; readonly since: LocalMs } | null;
}

/** From `serverz`. */
export interface StreamingServerReport {
  /** `null` on a standby. */
  readonly clusterId: string | null;
  readonly serverId: string;
  readonly version: string;
  readonly role: 'active' | 'standby' | 'unknown';
  readonly isFaultTolerant: boolean;
  readonly clients: number;
}

/** From `varz`. With an external NATS server, it describes one that was never started. */
export interface EmbeddedServer {
  readonly id: string;
  /** `null`: none is configured. */
  readonly name: string | null;
}

export interface MonitorFacts {
  readonly url: string;
  readonly failure: { readonly kind: MonitorFailure; readonly since: LocalMs } | null;
  /** The last streaming server that responded here. */
  readonly server: MonitoredServer | null;
  /** Also an earlier server's. */
  readonly listing: ChannelListing | null;
}

export interface MonitoredServer extends StreamingServerReport {
  readonly at: LocalMs;
  /** When it had first reported this role. */
  readonly firstAt: LocalMs;
  readonly store: StreamingStore | null;
  readonly embedded: EmbeddedServer | null;
}

export interface ChannelListing {
  readonly serverId: string;
  readonly at: LocalMs;
  /** False also once a later attempt has failed. */
  readonly isComplete: boolean;
  readonly channels: readonly StreamingChannel[];
}
