import type { Limit } from '#domain/base/count.ts';
import {
  isLimit,
  limitsFor,
  type ExistingStream,
  type Limits,
  type PlacementScope,
} from '#domain/config/stream/context.ts';
import type { StreamConfig } from '#domain/config/stream/fields.ts';
import type { ServerLimits } from '#domain/replies/jsz.ts';
import { readStreamMark, type ConsumerMark, type StreamMark } from './marks.ts';
import type { StreamAllowance } from './move.ts';

/** The account that channels move to, and its servers. */
export interface TargetAccount {
  readonly streams: readonly TargetStream[];
  /** Of the copies, by stream and name. `null`: no move has made that consumer. */
  readonly consumers: ReadonlyMap<string, ReadonlyMap<string, ConsumerMark | null>>;
  /** The servers that have a replica, by stream. */
  readonly holders: ReadonlyMap<string, readonly string[]>;
  readonly limits: Limits;
  readonly serverLimits: Pick<ServerLimits, 'maxAckPending' | 'maxConsumers'>;
  readonly room: PlacementScope;
  /** Such as `$JS.API`. */
  readonly apiPrefix: string;
  readonly mayPublish: (subject: string) => boolean;
}

/** A stream of the account that channels move to. */
export interface TargetStream extends ExistingStream {
  /** As reported. Tells it from an earlier stream of its name. */
  readonly created: string;
  readonly firstSeq: number;
  readonly lastSeq: number;
  readonly messages: number;
  readonly bytes: number;
  readonly consumers: number;
}

/** The sequences between the first and the last of a channel or stream that have no message. */
export function gapsIn({
  firstSeq,
  lastSeq,
  messages,
}: Pick<TargetStream, 'firstSeq' | 'lastSeq' | 'messages'>): number {
  return messages === 0 ? 0 : lastSeq + 1 - firstSeq - messages;
}

export interface ChannelCopy {
  readonly stream: TargetStream;
  readonly mark: StreamMark;
}

/** The streams that are copies of this cluster's channels, by channel. */
export function copiesAmong(streams: readonly TargetStream[], clusterId: string): ReadonlyMap<string, ChannelCopy> {
  return new Map(
    streams.flatMap((stream) => {
      const mark = readStreamMark(stream.config.metadata);
      return mark?.clusterId === clusterId ? [[mark.channel, { stream, mark }] as const] : [];
    }),
  );
}

/** 0: none of them is a limit. */
export function lowestLimit(...limits: readonly (Limit | undefined)[]): number {
  const set = limits.flatMap((limit) => (limit !== undefined && isLimit(limit) ? [Number(limit)] : []));
  return set.length === 0 ? 0 : Math.min(...set);
}

/** `copy`: the stream's configuration, if it exists. */
export function allowanceIn(
  { limits, serverLimits }: TargetAccount,
  replicas: number,
  copy: StreamConfig | undefined,
): StreamAllowance {
  const own = limitsFor(limits, replicas);
  return {
    maxConsumers: lowestLimit(own?.maxConsumers),
    maxAckPending: lowestLimit(own?.maxAckPending, serverLimits.maxAckPending, copy?.consumerLimits?.maxAckPending),
    maxBytes: lowestLimit(own?.storageMaxStreamBytes),
    needsMaxBytes: own?.maxBytesRequired ?? false,
    minReplicas: limitsFor(limits, 1) === null ? replicas : 1,
  };
}
