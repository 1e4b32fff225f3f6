import type { AccountQueryError } from '#domain/account/queries.ts';
import type { Outcome } from '#domain/actions/commands/command.ts';
import type { AccountId, DomainName } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { ChannelLimits } from '#domain/streaming/system/channel.ts';

/** What the operator chooses. A channel that an earlier run has begun keeps its stream. */
export interface MoveChoices {
  /** The name of the NATS Streaming system. */
  readonly system: string;
  /** Needs its own connection. */
  readonly account: AccountId;
  readonly domain: DomainName;
  readonly replicas: number;
  /** Put before each stream's name. */
  readonly prefix: string;
  /** Channels that stay behind. */
  readonly skipped: readonly string[];
}

export type MoveRequest =
  /** Starts the copy, or continues an earlier one. It follows the channels until it is paused or switched. */
  | { readonly kind: 'copy'; readonly choices: MoveChoices }
  | { readonly kind: 'pause' }
  /** Catches up, proves the copy, moves the durables and opens the streams to applications. Only while copying. */
  | { readonly kind: 'switch' };

export interface MovePlan {
  readonly choices: MoveChoices;
  readonly clusterId: string;
  readonly madeAt: LocalMs;
  readonly channels: readonly ChannelPlan[];
  /** What does not map, as far as it applies to the channels that are moved. */
  readonly caveats: readonly MoveCaveat[];
  /** Once every channel that is not skipped has been switched, also by another page or an earlier run. */
  readonly report: MoveReport | null;
}

export interface ChannelPlan {
  readonly channel: string;
  readonly stream: string;
  readonly isSkipped: boolean;
  readonly messages: number;
  readonly bytes: number;
  readonly firstSeq: number;
  readonly lastSeq: number;
  /** The channel's. */
  readonly limits: ChannelLimits;
  /** The stream's byte limit, which allows for the headers that JetStream also counts. 0: none. */
  readonly maxBytes: number;
  readonly allowance: StreamAllowance;
  /** The messages in its stream. `null`: there is no stream. */
  readonly stored: number | null;
  readonly consumers: readonly ConsumerPlan[];
  readonly progress:
    | { readonly kind: 'new' }
    | { readonly kind: 'begun'; readonly through: number }
    /** `late`: messages that the channel has received since. They are not in the stream. `null`: unknown. */
    | { readonly kind: 'switched'; readonly through: number; readonly late: number | null };
  /** In nanoseconds, of the last message that its switch has moved. `null`: none is on record. */
  readonly lastMovedAt: string | null;
  /** No switch begins until it is removed or the channel is skipped, and no copy if `stopsCopy` says so. */
  readonly obstacle: ChannelObstacle | null;
}

/** What the account and the servers allow a channel's stream. 0: no limit. */
export interface StreamAllowance {
  readonly maxConsumers: number;
  readonly maxAckPending: number;
  readonly maxBytes: number;
  readonly needsMaxBytes: boolean;
  /** For temporary consumers: 1, unless the account has no tier for that. */
  readonly minReplicas: number;
}

/** A durable subscription or durable queue group, and the pull consumer that it becomes. */
export interface ConsumerPlan {
  readonly consumer: string;
  readonly durable: string;
  /** `null` for a queue group. */
  readonly clientId: string | null;
  readonly queue: string | null;
  readonly isOnline: boolean;
  readonly lastSent: number;
  readonly pending: number;
  readonly maxAckPending: number;
  readonly ackWait: DurationMs;
}

export type ChannelObstacle =
  /** A stream of that name exists and is no copy of this channel. */
  | { readonly kind: 'streamExists' }
  /** Another stream listens on the channel's name. */
  | { readonly kind: 'subjectTaken'; readonly stream: string }
  /** Overlapping partitions each have the channel, with sequences of their own. */
  | { readonly kind: 'servedTwice' }
  /** Its name is not allowed as a stream's subject. */
  | { readonly kind: 'badSubject' }
  /** The stream has later sequences than the channel, which has started over or was set back. */
  | { readonly kind: 'streamAhead' }
  /** The same, once the channel has another message at the stream's last sequence. */
  | { readonly kind: 'channelReplaced' }
  /** Somebody has edited this field of the copy, so that it could lose or refuse messages. */
  | { readonly kind: 'streamEdited'; readonly field: string }
  /** The account's user may not publish to this subject. */
  | { readonly kind: 'notPermitted'; readonly subject: string }
  /** The account has no limits for that many replicas, or too few servers can take one. */
  | { readonly kind: 'noTier' | 'tooFewServers' }
  /** The account requires a byte limit, and neither the channel nor the account gives one. */
  | { readonly kind: 'needsMaxBytes' }
  /** Too little storage, beside that of the channels before it. */
  | { readonly kind: 'accountStorage' | 'serverStorage' }
  /** The account's `max_streams` and its bytes for one stream, the servers' `max_ha_assets`, the channel's `max_subs`. */
  | { readonly kind: 'streamLimit' | 'byteLimit' | 'assetLimit' | 'subscriptionLimit'; readonly limit: number }
  | { readonly kind: 'consumerLimit'; readonly limit: number; readonly needed: number }
  /** Its durable has more unacknowledged messages than a consumer can hold while it is placed. */
  | { readonly kind: 'pendingLimit'; readonly consumer: string; readonly limit: number }
  /** No move has made the consumer that has a durable's name. */
  | { readonly kind: 'consumerExists'; readonly consumer: string }
  /** Its durable is offline, but cannot be taken up while the client is connected. */
  | { readonly kind: 'clientConnected'; readonly client: string };

export type MoveCaveat =
  /** Always: applications need a JetStream client. */
  | { readonly kind: 'applications' }
  /** Always: JetStream stamps each message anew. The original time is in a header. */
  | { readonly kind: 'timestamps' }
  /** Always: nothing keeps a second client with the same id out. */
  | { readonly kind: 'clientIds' }
  /** `count`: of the channels whose `max_age` starts again. */
  | { readonly kind: 'maxAge'; readonly count: number }
  /** `count`: of the channels with a byte limit. JetStream reserves those `bytes` for each replica. */
  | { readonly kind: 'byteLimits'; readonly count: number; readonly bytes: number }
  /** `count`: of the channels that would delete themselves, which streams do not. */
  | { readonly kind: 'maxInactivity'; readonly count: number }
  /** `count`: of the subscriptions that are not durable, and so have no position to keep. */
  | { readonly kind: 'notDurable'; readonly count: number }
  /** `count`: of the durables with unacknowledged messages, whose redelivery counts start again. */
  | { readonly kind: 'redeliveries'; readonly count: number }
  /** `count`: of the durable queue groups, whose limit per member becomes one for the whole consumer. */
  | { readonly kind: 'queueLimit'; readonly count: number }
  /** `count`: of the consumers whose `max_ack_pending` is the most that is allowed, and of such streams' `max_bytes`. */
  | { readonly kind: 'ackPendingCapped' | 'bytesCapped'; readonly count: number }
  /** `count`: of the channels whose byte limit the account has no room to reserve. */
  | { readonly kind: 'bytesDropped'; readonly count: number }
  /** They have a durable that moves and read a channel that does not, and must disconnect for the switch. */
  | { readonly kind: 'sharedClients'; readonly clients: readonly string[] }
  /** Always: publishing no longer creates a channel, so `max_channels` has no equivalent. */
  | { readonly kind: 'newChannels' };

export type MoveRefusal =
  /** No system of that name is connected, or nobody serves it. */
  | { readonly kind: 'notServed' }
  | { readonly kind: 'twoActive' }
  /** The monitoring port responds, but no client can connect at `subject` and close again. */
  | { readonly kind: 'cannotConnect'; readonly subject: string; readonly detail: string | null }
  /** The channels cannot be listed in full without the monitoring port of every active server. */
  | { readonly kind: 'noChannelList' }
  /** A stream can begin at any sequence only from 2.10. */
  | { readonly kind: 'targetTooOld'; readonly server: string; readonly version: string }
  /** The account's streams cannot be listed, or it has no connection of its own. */
  | { readonly kind: 'target'; readonly failure: AccountQueryError }
  | { readonly kind: 'badPrefix' }
  | { readonly kind: 'obstacles' }
  | { readonly kind: 'nothingToMove' }
  | { readonly kind: 'alreadyRunning' }
  | { readonly kind: 'notCopying' };

/** This engine's current or most recent move. */
export interface MoveRun {
  readonly choices: MoveChoices;
  readonly startedAt: LocalMs;
  readonly at: LocalMs;
  /** `following`: caught up and proven, and copying what arrives. `failed`: every channel left has failed. */
  readonly phase: 'copying' | 'following' | 'switching' | 'paused' | 'switched' | 'failed';
  readonly channels: readonly ChannelProgress[];
  /** Messages a second, over the last seconds. `null` until it is known. */
  readonly rate: number | null;
  /** Until the copy has caught up. `null`: unknown, or it is not gaining on the publishers. */
  readonly timeLeft: DurationMs | null;
  /** What would call a switch off, by a plan of the last seconds. `null`: none could be made. */
  readonly obstacles: readonly BlockedChannel[] | null;
  /** Why the latest switch was called off. The copy goes on. */
  readonly hindrances: readonly SwitchError[];
  readonly report: MoveReport | null;
}

export interface BlockedChannel {
  readonly channel: string;
  readonly obstacle: ChannelObstacle;
}

export interface ChannelProgress {
  readonly channel: string;
  readonly stream: string;
  readonly step: 'queued' | 'copying' | 'proving' | 'caughtUp' | 'movingDurables' | 'switched';
  /** The last sequences of the stream, of the channel, and of the part that was read back from both and compared. */
  readonly through: number;
  readonly lastSeq: number;
  readonly provenThrough: number;
  /** By this run. */
  readonly copied: number;
  readonly left: number;
  /** Sequences that the channel's limits removed before this run reached them. */
  readonly expired: number;
  /** Sequences that are missing inside the channel. The stream skips them too. */
  readonly gaps: number;
  /** `null`: none. */
  readonly trouble: MoveError | null;
}

/** Those that `isPassing` names are tried again for as long as they last. The others end the channel's copy. */
export type MoveError =
  /** NATS Streaming does not respond, as during a failover. `detail`: its error, if it sent one. */
  | { readonly kind: 'sourceSilent'; readonly detail: string | null }
  | { readonly kind: 'monitorSilent' }
  /** A subscription could reach either server, and their messages may differ. */
  | { readonly kind: 'twoActive' }
  /** The stream or the account's connection does not respond, as during an election. */
  | { readonly kind: 'targetSilent' }
  | { readonly kind: 'targetRefused'; readonly failure: AccountQueryError }
  /** Creating or updating the stream or one of its consumers did not succeed. */
  | { readonly kind: 'actionFailed'; readonly asset: string; readonly outcome: Outcome }
  | { readonly kind: 'channelGone' }
  | { readonly kind: 'obstacle'; readonly obstacle: ChannelObstacle }
  /** Reading both back gave different messages. */
  | { readonly kind: 'differs' };

export type SwitchError =
  | { readonly kind: 'stillPublishing'; readonly channel: string }
  /** The channel or its stream is no longer as it was when the switch compared them. */
  | { readonly kind: 'changed'; readonly channel: string }
  /** Its client is connected, so its position can still change. */
  | { readonly kind: 'durableOnline'; readonly channel: string; readonly consumer: string }
  | { readonly kind: 'trouble'; readonly channel: string; readonly trouble: MoveError };

/** Read from the metadata of the streams and consumers, so it can be had again at any time. */
export interface MoveReport {
  readonly clusterId: string;
  readonly account: AccountId;
  readonly channels: readonly MovedChannel[];
  readonly skipped: readonly string[];
  /** Channels that no longer exist, and whose copies were never switched. */
  readonly gone?: readonly string[];
}

export interface MovedChannel {
  readonly channel: string;
  readonly stream: string;
  /** RFC 3339. */
  readonly switchedAt: string;
  /** Of the messages that were compared. Without any, `firstSeq` is `lastSeq + 1`. */
  readonly firstSeq: number;
  readonly lastSeq: number;
  readonly messages: number;
  /** SHA-256 in hex, of each message's sequence, time and body. Each was computed from a read of its own. */
  readonly channelDigest: string;
  readonly streamDigest: string;
  /** Of the last message that was compared, in nanoseconds. Missing without one, and in the marks of early versions. */
  readonly lastTimestamp?: string | undefined;
  /** JetStream had no room to reserve for the channel's byte limit, so the stream has none. */
  readonly isByteLimitDropped?: true | undefined;
  readonly consumers: readonly MovedDurable[];
}

export interface MovedDurable {
  readonly consumer: string;
  readonly durable: string;
  readonly clientId: string | null;
  readonly queue: string | null;
  readonly lastSent: number;
  readonly pending: number;
  /** The unacknowledged sequences, such as `3, 50, 101-107`. Ends with `…` after 50 ranges. */
  readonly pendingRanges: string;
}
