import { wholeSeconds } from '#domain/config/schema/duration.ts';
import type { ExportedConfig } from '#domain/config/schema/export.ts';
import { exportFields, type ExportFieldNames } from '#domain/config/schema/export-values.ts';
import { terraformResource } from '#domain/config/schema/resources.ts';
import type { Json } from '#domain/config/schema/write.ts';
import { consumerFields, isPush, nameOfConsumer, type ConsumerConfig, type ConsumerField } from './fields.ts';

/*
 * The `jetstream_consumer` resource of the Terraform provider `nats-io/jetstream` (main of 2026-07-03). It supports
 * only durable consumers, and durations in whole seconds.
 */

const names: ExportFieldNames<typeof consumerFields> = {
  description: 'description',
  filterSubject: 'filter_subject',
  filterSubjects: 'filter_subjects',
  optStartSeq: 'stream_sequence',
  optStartTime: 'start_time',
  replayPolicy: 'replay_policy',
  headersOnly: 'headers_only',
  ackPolicy: 'ack_policy',
  maxDeliver: 'max_delivery',
  backoff: 'backoff',
  maxWaiting: 'max_waiting',
  maxRequestBatch: 'max_batch',
  maxRequestExpires: 'max_expires',
  maxRequestMaxBytes: 'max_bytes',
  deliverSubject: 'delivery_subject',
  deliverGroup: 'delivery_group',
  rateLimit: 'ratelimit',
  flowControl: 'flow_control',
  heartbeat: 'heartbeat',
  replicas: 'replicas',
  memoryStorage: 'memory',
  priorityPolicy: 'priority_policy',
  priorityGroups: 'priority_groups',
  priorityTimeout: 'priority_timeout',
  inactiveThreshold: 'inactive_threshold',
  metadata: 'metadata',
  pauseUntil: null,
  direct: null,
  sourcing: null,
};

const starts = {
  all: 'deliver_all',
  last: 'deliver_last',
  new: 'deliver_new',
  last_per_subject: 'deliver_last_per_subject',
} as const;

/** A resource from which Terraform creates the consumer. */
export function terraformConsumer(stream: string, config: ConsumerConfig): ExportedConfig<ConsumerField> {
  const refused = refusedBy(config);
  const { written, missing } = exportFields(consumerFields, { ...config, ...refused }, names, wholeSeconds);
  const { deliverPolicy: policy, maxAckPending, sampleFrequency } = config;
  const name = nameOfConsumer(config);
  const own: [string, Json][] = [
    ['stream_id', stream],
    ['durable_name', name],
  ];
  if (policy !== 'by_start_sequence' && policy !== 'by_start_time') own.push([starts[policy], true]);
  // Set explicitly, or the provider would apply its own defaults of 30 s and 20,000.
  const wait = wholeSeconds(config.ackWait);
  own.push(['ack_wait', wait ?? 30], ['max_ack_pending', maxAckPending === 'unlimited' ? -1 : maxAckPending]);
  const lost: ConsumerField[] = [...missing];
  if (refused.maxWaiting !== undefined) lost.push('maxWaiting');
  if (refused.priorityTimeout !== undefined) lost.push('priorityTimeout');
  if (wait === null) lost.push('ackWait');
  if (config.durableName === '') lost.push('durableName');
  const [, percent] = /^(\d{1,3})%?$/.exec(sampleFrequency) ?? [];
  if (percent !== undefined && Number(percent) <= 100) own.push(['sample_freq', Number(percent)]);
  else if (sampleFrequency !== '') lost.push('sampleFrequency');
  const body = { attributes: [...own, ...written], blocks: [] };
  return { text: terraformResource('jetstream_consumer', `${stream}_${name}`, body), missing: lost };
}

/** Resets the fields that the provider rejects in combination with others. */
function refusedBy(config: ConsumerConfig): Partial<Pick<ConsumerConfig, 'maxWaiting' | 'priorityTimeout'>> {
  return {
    ...(isPush(config) && config.maxWaiting !== 0 ? { maxWaiting: 0 } : {}),
    ...(config.priorityPolicy !== 'pinned_client' && config.priorityTimeout !== 0 ? { priorityTimeout: 0 } : {}),
  };
}
