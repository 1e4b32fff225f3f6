import * as v from 'valibot';
import type { MovedChannel, MovedDurable } from './move.ts';

/* A move keeps all its state in the metadata of its streams and consumers. These keys and values are a format. */

type Metadata = Readonly<Record<string, string>>;

const keys = {
  cluster: 'conclave.streaming.cluster',
  channel: 'conclave.streaming.channel',
  inFlight: 'conclave.streaming.inflight',
  proof: 'conclave.streaming.proof',
  durable: 'conclave.streaming.durable',
} as const;

export type ChannelProof = Omit<MovedChannel, 'channel' | 'stream' | 'consumers'>;

/** Makes a stream the copy of a channel. */
export interface StreamMark {
  readonly clusterId: string;
  readonly channel: string;
  /**
   * The highest limit seen for each consumer. NATS Streaming forgets it when the members of a queue group leave, and
   * when a durable is taken up to read its position.
   */
  readonly inFlight: ReadonlyMap<string, number>;
  /** Set by the switch. */
  readonly proof: ChannelProof | null;
}

const whole = v.pipe(v.number(), v.safeInteger());
const inFlightList = v.array(v.tuple([v.string(), whole]));
const proofSchema = v.object({
  switchedAt: v.string(),
  firstSeq: whole,
  lastSeq: whole,
  messages: whole,
  channelDigest: v.string(),
  streamDigest: v.string(),
  lastTimestamp: v.optional(v.pipe(v.string(), v.digits())),
  isByteLimitDropped: v.optional(v.literal(true)),
});
const durableSchema = v.object({
  ...{ consumer: v.string(), durable: v.string(), clientId: v.nullable(v.string()), queue: v.nullable(v.string()) },
  ...{ lastSent: whole, pending: whole, pendingRanges: v.string() },
});

/** `null`: it is no copy, or its proof is unreadable. Either way the stream must be left alone. */
export function readStreamMark(metadata: Metadata): StreamMark | null {
  const [clusterId, channel] = [metadata[keys.cluster], metadata[keys.channel]];
  const proof = parsed(proofSchema, metadata[keys.proof]);
  if (clusterId === undefined || channel === undefined || (proof === null && keys.proof in metadata)) return null;
  return { clusterId, channel, proof, inFlight: new Map(parsed(inFlightList, metadata[keys.inFlight])) };
}

/** Keeps the entries that others have added. */
export function withStreamMark(metadata: Metadata, { clusterId, channel, inFlight, proof }: StreamMark): Metadata {
  return {
    ...Object.fromEntries(Object.entries(metadata).filter(([key]) => key !== keys.inFlight)),
    [keys.cluster]: clusterId,
    [keys.channel]: channel,
    ...(inFlight.size === 0 ? {} : { [keys.inFlight]: JSON.stringify([...inFlight]) }),
    ...(proof === null ? {} : { [keys.proof]: JSON.stringify(proof) }),
  };
}

/** `unfinished`: the consumer is not at its durable's position yet. */
export type ConsumerMark = MovedDurable | 'unfinished';

/** `null`: no move has made this consumer. */
export function readConsumerMark(metadata: Metadata): ConsumerMark | null {
  return keys.durable in metadata ? (parsed(durableSchema, metadata[keys.durable]) ?? 'unfinished') : null;
}

export function consumerMetadata(mark: ConsumerMark): Metadata {
  return { [keys.durable]: mark === 'unfinished' ? mark : JSON.stringify(mark) };
}

function parsed<Value>(schema: v.GenericSchema<unknown, Value>, text: string | undefined): Value | null {
  const read = v.safeParse(v.pipe(v.string(), v.parseJson(), schema), text);
  return read.success ? read.output : null;
}
