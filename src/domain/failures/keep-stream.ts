import { fingerprint } from '#lib/fingerprint.ts';
import type { Outcome } from '#domain/actions/commands/command.ts';
import type { Count } from '#domain/base/count.ts';
import { consumerPlace, streamKey, streamName, streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { maxNameBytes, utf8Bytes } from '#domain/base/subjects.ts';
import type { DurationNs } from '#domain/base/time.ts';
import { hasFault } from '#domain/base/version.ts';
import type { ClusterModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { streamConfig, type StreamConfig } from '#domain/config/stream/fields.ts';
import type { StreamMessage } from '#domain/messages/reading/messages.ts';
import type { HeaderLines } from '#domain/publishing/publish.ts';
import { carriedHeaders, headerValue, keptMeaning } from './copy-headers.ts';
import type { FailedMessage, TrackedMessage } from './tracked-message.ts';

/** The bounds of the stream that keeps copies. At either of them, its oldest copies go. */
export interface KeepLimits {
  readonly maxAge: DurationNs;
  readonly maxBytes: number;
}

/** How the request to keep a stream's failed messages, or to stop that, has ended. */
export type KeepOutcome =
  /** `nameTaken`: a stream that is not for the copies has their stream's name. */
  { readonly kind: 'done' | 'nameTaken' | 'notSaved' } | { readonly kind: 'notCreated'; readonly outcome: Outcome };

/** The stream of the same account that keeps copies of this stream's failed messages. */
export function keepStreamOf(stream: StreamKey): StreamKey {
  const { domain, account, name } = streamPlace(stream);
  const whole = `FAILED_${name}`;
  return streamKey(
    domain,
    account,
    streamName(utf8Bytes(whole) > maxNameBytes ? `FAILED_${fingerprint(name)}` : whole),
  );
}

/** Subjects cross leaf node connections, so the domain keeps streams of the same name apart. */
export function keepPrefixOf(stream: StreamKey): string {
  const { domain, name } = streamPlace(stream);
  return `${domain === '' ? 'conclave' : `conclave-${domain}`}.failed.${name}`;
}

/** It takes the prefix off again, so that each copy is stored, and delivered, under the subject of its original. */
export function keepStreamConfig(source: StreamModel, limits: KeepLimits): StreamConfig {
  const subject = `${keepPrefixOf(source.key)}.>`;
  const tags = source.config?.placementTags ?? [];
  const cluster = source.config?.placementCluster ?? '';
  return streamConfig({
    ...limits,
    name: streamPlace(keepStreamOf(source.key)).name,
    description: `Copies of the failed messages of ${source.name}, made by Conclave`,
    subjects: [subject],
    subjectTransform: { source: subject, destination: '>' },
    replicas: source.configuredReplicas ?? 1,
    // Rules about where an account's data may be stored apply to its copies too.
    ...((tags.length > 0 || cluster !== '') && { placement: { cluster, tags, preferred: '' } }),
  });
}

/** Whether a stream of that name is set up to take the copies, or is somebody else's. */
export function isKeepStreamFor(source: StreamKey, { config }: StreamModel): boolean {
  return config?.subjects.includes(`${keepPrefixOf(source)}.>`) === true;
}

const sequenceHeader = 'Conclave-Sequence';

export function keptHeaders(failure: FailedMessage, original: Omit<StreamMessage, 'opened'>): HeaderLines {
  const { stream, consumer, sequence, event, deliveries, why } = failure;
  return [
    ...carriedHeaders(original),
    ...keptMeaning(original),
    ['Conclave-Stream', streamPlace(stream).name],
    ['Conclave-Consumer', consumerPlace(consumer).name],
    [sequenceHeader, String(sequence)],
    ['Conclave-Stored', original.timeText],
    ['Conclave-Failure', event === 'maxDeliveries' ? 'max_deliver' : 'terminated'],
    ...(deliveries === null ? [] : [['Conclave-Deliveries', String(deliveries)] as const]),
    ...(why === null ? [] : [['Conclave-Reason', why.replace(/[\r\n]+/g, ' ')] as const]),
  ];
}

/** A stream of copies that was created again has other messages under the same sequences. */
export function isKeptCopyOf({ sequence, earlier }: TrackedMessage, copy: Pick<StreamMessage, 'headers'>): boolean {
  const stated = headerValue(copy, sequenceHeader);
  return [sequence, ...earlier].some((one) => String(one) === stated);
}

/** Where a message can be read. Its kept copy comes first, because the original may go at any time. */
export function placeOfContents(message: TrackedMessage): { readonly stream: StreamKey; readonly seq: Count } {
  const { stream, sequence, kept } = message;
  return kept === null ? { stream, seq: sequence } : { stream: keepStreamOf(stream), seq: kept };
}

/** Whether the servers remove this stream's messages soon after they reach `max_deliver`. */
export function losesFailedMessages({ config, replicas }: StreamModel, servers: ClusterModel['servers']): boolean {
  if (config === null || config.replicas < 2 || config.retention === 'limits') return false;
  const isFaulty = ({ server }: StreamModel['replicas'][number]) =>
    hasFault(server && servers.get(server)?.version, 'queueDropsFailed');
  return config.retention === 'interest' || replicas.some(isFaulty);
}
