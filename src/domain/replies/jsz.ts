import type { Count, Limit } from '#domain/base/count.ts';
import type { AccountId, ConsumerName, StreamName } from '#domain/base/ids.ts';
import type { DurationMs, DurationNs, ServerMs } from '#domain/base/time.ts';
import type { GroupFacts, MetaFacts } from './raft.ts';
import type { ServerInfo } from './server.ts';

/** `$SYS.REQ.SERVER.*.JSZ`. `accounts` is empty unless details were requested. */
export interface JszReply {
  readonly server: ServerInfo;
  readonly totals: JszTotals;
  /** `null` where JetStream is disabled (also right after the server was removed) or not clustered. */
  readonly meta: MetaFacts | null;
  readonly accounts: readonly AccountDetail[];
}

/** One server's totals. Streams, messages and bytes count local replicas: an R3 stream counts on three servers. */
export interface JszTotals {
  readonly disabled: boolean;
  /** Bytes. */
  readonly maxMemory: Limit;
  readonly maxStorage: Limit;
  readonly memory: Count;
  readonly storage: Count;
  readonly reservedMemory: Limit;
  readonly reservedStorage: Limit;
  readonly haAssets: number;
  readonly apiTotal: Count;
  readonly apiErrors: Count;
  readonly streams: number;
  readonly consumers: number;
  readonly messages: Count;
  readonly bytes: Count;
  /**
   * `jetstream { unique_tag }`: a stream's replicas go to servers that differ in the tag with this prefix.
   * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_cluster.go#L7849
   */
  readonly uniqueTag: string | null;
  /** `jetstream { limits { max_ha_assets } }`, reported from 2.11 on. `null`: no limit, or not reported. */
  readonly maxHaAssets: number | null;
  /** `null` if not reported, as up to 2.10. */
  readonly limits: ServerLimits | null;
}

/** The `jetstream { limits }` for each stream and consumer; 0: no limit. */
export interface ServerLimits {
  readonly duplicateWindow: DurationNs;
  readonly maxAckPending: Count;
  /** Messages per pull request. */
  readonly maxRequestBatch: Count;
  /** Consumers per stream if neither the stream nor its account has a limit. Default: 1,000 from 2.15 on. */
  readonly maxConsumers: Limit;
}

/**
 * One account on one server, with only the streams that have a replica there. The whole body of
 * `$SYS.REQ.ACCOUNT.<acc>.JSZ`.
 */
export interface AccountDetail {
  readonly id: AccountId;
  /** Friendly name; equals `id` in configuration mode. */
  readonly name: string;
  readonly memory: Count;
  readonly storage: Count;
  readonly reservedMemory: Limit;
  readonly reservedStorage: Limit;
  readonly streams: readonly ReportedStream[];
}

/** A stream as reported by one server with a replica. */
export interface ReportedStream {
  readonly name: StreamName;
  readonly created: ServerMs | null;
  /** `null` for a server without clustering. */
  readonly group: GroupFacts | null;
  /** `null` unless the configuration was requested. */
  readonly config: ReportedStreamConfig | null;
  /** The state of the responder's own replica. */
  readonly state: StreamState;
  /** `null` unless consumers were requested. */
  readonly consumers: readonly ReportedConsumer[] | null;
  readonly mirror: SourceFacts | null;
  readonly sources: readonly SourceFacts[];
}

export interface StreamState {
  readonly messages: Count;
  readonly bytes: Count;
  readonly firstSeq: Count;
  readonly firstTime: ServerMs | null;
  readonly lastSeq: Count;
  readonly lastTime: ServerMs | null;
  readonly subjects: number;
  /** Messages deleted between the first and the last. */
  readonly deleted: number;
  /** Messages that a server could not read back from its disk. */
  readonly lost: number;
  readonly consumers: number;
}

type Retention = 'limits' | 'interest' | 'workqueue';
type Storage = 'file' | 'memory';

/** The fields that the interface uses are typed; all others are kept verbatim in `other`. */
export interface ReportedStreamConfig {
  readonly subjects: readonly string[];
  readonly description: string;
  /** `null`: a value that Conclave does not know. */
  readonly retention: Retention | null;
  readonly storage: Storage | null;
  readonly replicas: number;
  readonly maxMessages: Limit;
  readonly maxBytes: Limit;
  /** 0 is "no limit" in the protocol and `unlimited` here. Nanoseconds become ms. */
  readonly maxAge: DurationMs | 'unlimited';
  readonly maxMessagesPerSubject: Limit;
  /** Bytes. */
  readonly maxMessageSize: Limit;
  readonly maxConsumers: Limit;
  /** Each consumer's limits on outstanding acks and inactivity. */
  readonly consumerMaxAckPending: Limit;
  readonly consumerMaxIdle: DurationMs | 'unlimited';
  readonly discard: 'old' | 'new' | null;
  readonly placementCluster: string | null;
  readonly placementTags: readonly string[];
  readonly mirrorOf: string | null;
  readonly sourcesOf: readonly string[];
  readonly sealed: boolean;
  readonly other: Readonly<Record<string, unknown>>;
}

export interface SourceFacts {
  readonly name: string;
  /** Messages. */
  readonly lag: Count;
  /** `null`: never seen. */
  readonly active: DurationMs | null;
  readonly error: string | null;
  /** The API prefix of the upstream's account or domain; omitted if it is local. */
  readonly external?: string;
  /** The upstream's sequence of the last message that a source has stored. Reported from 2.15 on. */
  readonly sequence?: Count;
}

export interface ReportedConsumer {
  readonly name: ConsumerName;
  readonly created: ServerMs | null;
  readonly group: GroupFacts | null;
  readonly config: ReportedConsumerConfig | null;
  readonly delivered: ConsumerPosition;
  readonly ackFloor: ConsumerPosition;
  readonly ackPending: Count;
  readonly redelivered: Count;
  readonly waiting: Count;
  /** Unprocessed messages. Only the leader knows the count; followers report 0. */
  readonly pending: Count;
  readonly pushBound: boolean;
  readonly paused: boolean;
  /** Priority groups with a pinned client. Omitted if it has no groups. */
  readonly pinnedGroups?: number;
}

export interface ConsumerPosition {
  readonly consumerSeq: Count;
  readonly streamSeq: Count;
  readonly lastActive: ServerMs | null;
}

export interface ReportedConsumerConfig {
  readonly durable: boolean;
  readonly description: string;
  /** Set for push consumers. */
  readonly deliverSubject: string | null;
  readonly ackPolicy: string;
  readonly deliverPolicy: string;
  readonly filterSubjects: readonly string[];
  /** 0: the server decides, from the stream. */
  readonly replicas: number;
  readonly memory: boolean;
  readonly maxAckPending: Limit;
  readonly ackWait: DurationMs | null;
  readonly maxDeliver: Limit;
  readonly other: Readonly<Record<string, unknown>>;
}
