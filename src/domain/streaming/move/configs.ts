import { count, type Limit } from '#domain/base/count.ts';
import type { DurationMs, DurationNs } from '#domain/base/time.ts';
import { consumerConfig } from '#domain/config/consumer/fields.ts';
import { consumerSettings } from '#domain/config/consumer/wire.ts';
import type { ConfigText } from '#domain/config/schema/compare-config.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import { streamConfig, type StreamConfig } from '#domain/config/stream/fields.ts';
import { streamRequest } from '#domain/config/stream/wire.ts';
import { consumerMetadata, withStreamMark, type ChannelProof, type ConsumerMark } from './marks.ts';
import type { ChannelPlan, ConsumerPlan } from './move.ts';
import { copySubject, gapSubject } from './names.ts';
import { lowestLimit, type ChannelCopy } from './target.ts';

/** Servers refuse a shorter `max_age` (ms). */
const minAge: DurationMs = 100;

const limit = (value: number): Limit => (value === 0 ? 'unlimited' : value);
const nanoseconds = (ms: DurationMs): DurationNs => count(BigInt(Math.round(ms)) * 1_000_000n);
const text = (config: StreamConfig): ConfigText => jsonText(streamRequest(config));
const inFlightOf = ({ consumers }: ChannelPlan) => new Map(consumers.map((one) => [one.consumer, one.maxAckPending]));

/** Of a new stream; most versions cannot change it later. Reading the copy back takes consumers too. 0: none. */
export function maxConsumersOf({ limits, consumers, allowance }: ChannelPlan): number {
  if (limits.maxSubscriptions === 0) return 0;
  return lowestLimit(Math.max(limits.maxSubscriptions, consumers.length + 4), allowance.maxConsumers);
}

/**
 * Until the switch, the stream discards nothing by itself: it counts bytes and ages differently from the channel. Where
 * the account requires a byte limit, a full stream refuses messages instead.
 */
export function copyingStream(
  plan: ChannelPlan,
  target: { readonly clusterId: string; readonly replicas: number },
): ConfigText {
  const { channel, stream, firstSeq, allowance } = plan;
  return text(
    streamConfig({
      name: stream,
      subjects: [copySubject(stream), gapSubject(stream)],
      subjectTransform: { source: copySubject(stream), destination: channel },
      replicas: target.replicas,
      firstSeq: firstSeq > 1 ? firstSeq : 0,
      maxConsumers: limit(maxConsumersOf(plan)),
      ...(allowance.needsMaxBytes ? { maxBytes: limit(plan.maxBytes), discard: 'new' } : {}),
      metadata: withStreamMark({}, { clusterId: target.clusterId, channel, inFlight: inFlightOf(plan), proof: null }),
    }),
  );
}

/** `null`: the stream has the limits of all consumers on record already. */
export function streamWithInFlight(plan: ChannelPlan, { stream: { config }, mark }: ChannelCopy): ConfigText | null {
  const inFlight = inFlightOf(plan);
  if ([...inFlight].every(([consumer, value]) => mark.inFlight.get(consumer) === value)) return null;
  return text({ ...config, metadata: withStreamMark(config.metadata, { ...mark, inFlight }) });
}

/** Open to applications, with the channel's limits. None of them removes a message now. */
export function switchedStream(plan: ChannelPlan, { stream, mark }: ChannelCopy, proof: ChannelProof): ConfigText {
  const { config } = stream;
  const maxAge = nanoseconds(plan.limits.maxAge === 0 ? 0 : Math.max(plan.limits.maxAge, minAge));
  const atLeast = (wanted: number, stored: number) => limit(wanted === 0 ? 0 : Math.max(wanted, stored));
  return text({
    ...config,
    subjects: [plan.channel],
    subjectTransform: null,
    discard: 'old',
    maxMsgs: atLeast(plan.limits.maxMessages, stream.messages),
    maxBytes: plan.maxBytes === 0 ? config.maxBytes : atLeast(plan.maxBytes, stream.bytes),
    maxAge,
    duplicateWindow: maxAge > 0 && maxAge < config.duplicateWindow ? maxAge : config.duplicateWindow,
    metadata: withStreamMark(config.metadata, { ...mark, inFlight: new Map(), proof }),
  });
}

export function movedConsumer(
  { consumer, maxAckPending, ackWait }: Pick<ConsumerPlan, 'consumer' | 'maxAckPending' | 'ackWait'>,
  start: number,
  mark: ConsumerMark,
): ConfigText {
  return jsonText(
    consumerSettings(
      consumerConfig({
        ...{ name: consumer, durableName: consumer, deliverPolicy: 'by_start_sequence', optStartSeq: start },
        ...{ ackPolicy: 'explicit', ackWait: nanoseconds(ackWait), maxAckPending, metadata: consumerMetadata(mark) },
      }),
    ),
  );
}
