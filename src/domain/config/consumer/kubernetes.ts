import type { KubernetesExport } from '#domain/config/schema/export.ts';
import { exportFields, goDurationJson, type ExportFieldNames } from '#domain/config/schema/export-values.ts';
import { kubernetesResource } from '#domain/config/schema/resources.ts';
import { consumerFields, nameOfConsumer, type ConsumerConfig, type ConsumerField } from './fields.ts';

/*
 * NACK's `Consumer` resource (jetstream.nats.io/v1beta2, deploy/crds.yml of 2026-04-29). It supports only durable
 * consumers.
 */

const names: ExportFieldNames<typeof consumerFields> = {
  description: 'description',
  filterSubject: 'filterSubject',
  filterSubjects: 'filterSubjects',
  optStartSeq: 'optStartSeq',
  optStartTime: 'optStartTime',
  replayPolicy: 'replayPolicy',
  headersOnly: 'headersOnly',
  ackWait: 'ackWait',
  maxDeliver: 'maxDeliver',
  backoff: 'backoff',
  maxAckPending: 'maxAckPending',
  sampleFrequency: 'sampleFreq',
  maxWaiting: 'maxWaiting',
  maxRequestBatch: 'maxRequestBatch',
  maxRequestExpires: 'maxRequestExpires',
  maxRequestMaxBytes: 'maxRequestMaxBytes',
  deliverSubject: 'deliverSubject',
  deliverGroup: 'deliverGroup',
  rateLimit: 'rateLimitBps',
  flowControl: 'flowControl',
  heartbeat: 'heartbeatInterval',
  replicas: 'replicas',
  memoryStorage: 'memStorage',
  priorityPolicy: 'priorityPolicy',
  priorityGroups: 'priorityGroups',
  priorityTimeout: 'pinnedTtl',
  inactiveThreshold: 'inactiveThreshold',
  pauseUntil: 'pauseUntil',
  metadata: 'metadata',
  direct: null,
  sourcing: null,
};

const policies = {
  all: 'all',
  last: 'last',
  new: 'new',
  by_start_sequence: 'byStartSequence',
  by_start_time: 'byStartTime',
  last_per_subject: 'lastPerSubject',
} as const;

/** A resource from which the JetStream controller creates the consumer. */
export function kubernetesConsumer(stream: string, config: ConsumerConfig): KubernetesExport<ConsumerField> {
  const { written, missing } = exportFields(consumerFields, config, names, goDurationJson);
  const { ackPolicy, durableName, priorityPolicy, priorityTimeout, maxAckPending } = config;
  const name = nameOfConsumer(config);
  const spec = Object.fromEntries([
    ['streamName', stream],
    ['durableName', name],
    ['deliverPolicy', policies[config.deliverPolicy]],
    ...(ackPolicy === 'flow_control' ? [] : [['ackPolicy', ackPolicy] as const]),
    // The resource defaults to one nanosecond if this is omitted.
    ...(config.ackWait === 0 ? [['ackWait', ''] as const] : []),
    // Without an explicit TTL the controller drops the groups.
    ...(priorityPolicy === 'pinned_client' && priorityTimeout === 0 ? [['pinnedTtl', '2m'] as const] : []),
    ...written,
  ]);
  const lost: ConsumerField[] = [...missing];
  if (durableName === '') lost.push('durableName');
  if (ackPolicy === 'flow_control') lost.push('ackPolicy');
  // The controller's field is unsigned.
  if (maxAckPending === 'unlimited') lost.push('maxAckPending');
  return { ...kubernetesResource('Consumer', `${stream}-${name}`, spec), missing: lost };
}
