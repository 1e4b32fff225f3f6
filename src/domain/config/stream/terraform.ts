import { wholeSeconds } from '#domain/config/schema/duration.ts';
import type { ExportedConfig } from '#domain/config/schema/export.ts';
import { exportFields, type ExportFieldNames } from '#domain/config/schema/export-values.ts';
import type { HclBlock } from '#domain/config/schema/hcl.ts';
import { terraformResource } from '#domain/config/schema/resources.ts';
import type { Json } from '#domain/config/schema/write.ts';
import { normalizeForTools } from './effective.ts';
import { streamFields, type StreamConfig, type StreamField } from './fields.ts';
import type { StreamSourceConfig, Transform } from './source-fields.ts';

/*
 * The `jetstream_stream` resource of the Terraform provider `nats-io/jetstream` (main of 2026-07-03). Its durations are
 * whole seconds.
 */

const names: ExportFieldNames<typeof streamFields> = {
  name: 'name',
  description: 'description',
  subjects: 'subjects',
  retention: 'retention',
  storage: 'storage',
  replicas: 'replicas',
  maxAge: 'max_age',
  maxBytes: 'max_bytes',
  maxMsgs: 'max_msgs',
  maxMsgsPerSubject: 'max_msgs_per_subject',
  maxMsgSize: 'max_msg_size',
  discard: 'discard',
  discardNewPerSubject: 'discard_new_per_subject',
  maxConsumers: 'max_consumers',
  denyDelete: 'deny_delete',
  denyPurge: 'deny_purge',
  sealed: null,
  allowRollup: 'allow_rollup_hdrs',
  allowMsgTtl: 'allow_msg_ttl',
  subjectDeleteMarkerTtl: 'subject_delete_marker_ttl',
  allowMsgCounter: 'allow_msg_counter',
  allowAtomicPublish: 'allow_atomic',
  allowBatchPublish: 'allow_batched',
  allowMsgSchedules: 'allow_msg_schedules',
  mirrorDirect: 'mirror_direct',
  compression: 'compression',
  firstSeq: 'first_seq',
  persistMode: 'persist_mode',
  metadata: 'metadata',
};

/** A resource from which Terraform creates the stream. */
export function terraformStream(given: StreamConfig): ExportedConfig<StreamField> {
  const config = normalizeForTools(given);
  const { written, missing } = exportFields(streamFields, config, names, wholeSeconds);
  const parts = partsOf(config);
  const body = { attributes: [...written, ...parts.attributes], blocks: parts.blocks };
  return { text: terraformResource('jetstream_stream', config.name, body), missing: [...missing, ...parts.missing] };
}

function partsOf(config: StreamConfig) {
  const { placement, mirror, sources, subjectTransform, republish, consumerLimits, duplicateWindow } = config;
  // Set explicitly, or the provider would apply its own defaults: a two-minute window, and direct gets enabled.
  const window = duplicateWindow !== 0 || mirror !== null || sources.length > 0 ? wholeSeconds(duplicateWindow) : 120;
  const attributes: (readonly [string, Json])[] = [['allow_direct', config.allowDirect]];
  const missing: StreamField[] = [];
  const blocks: HclBlock[] = [];
  if (window === null) missing.push('duplicateWindow');
  else attributes.push(['duplicate_window', shorter(window, config)]);
  if (config.noAck) attributes.push(['ack', false]);
  if (consumerLimits) {
    const idle = wholeSeconds(consumerLimits.inactiveThreshold);
    if (idle === null) missing.push('consumerLimits');
    else if (idle !== 0) attributes.push(['inactive_threshold', idle]);
    if (consumerLimits.maxAckPending !== 0) attributes.push(['max_ack_pending', consumerLimits.maxAckPending]);
  }
  if (placement) {
    if (placement.cluster !== '') attributes.push(['placement_cluster', placement.cluster]);
    if (placement.tags.length > 0) attributes.push(['placement_tags', placement.tags]);
    if (placement.preferred !== '') attributes.push(['placement_preferred', placement.preferred]);
    // The provider ignores the other placement settings unless a cluster is set.
    if (placement.cluster === '') missing.push('placement');
  }
  if (republish) {
    attributes.push(['republish_source', republish.source], ['republish_destination', republish.destination]);
    if (republish.headersOnly) attributes.push(['republish_headers_only', true]);
  }
  if (subjectTransform) blocks.push(transformBlock(subjectTransform));
  if (mirror) blocks.push(sourceBlock('mirror', mirror));
  blocks.push(...sources.map((source) => sourceBlock('source', source)));
  return { attributes, blocks, missing };
}

/** Two minutes stands in for an omitted window, which is capped at the maximum age. */
function shorter(window: Json, { duplicateWindow, maxAge }: StreamConfig): Json {
  const age = maxAge === 0 ? null : wholeSeconds(maxAge);
  return duplicateWindow === 0 && age !== null && typeof window === 'number' && age < window ? age : window;
}

const transformBlock = ({ source, destination }: Transform): HclBlock => ({
  head: ['subject_transform'],
  attributes: [
    ['source', source],
    ['destination', destination],
  ],
  blocks: [],
});

function sourceBlock(kind: 'mirror' | 'source', source: StreamSourceConfig): HclBlock {
  const { name, optStartSeq, optStartTime, filterSubject, external, consumer, subjectTransforms } = source;
  const attributes: (readonly [string, Json])[] = [['name', name]];
  if (optStartSeq !== 0) attributes.push(['start_seq', optStartSeq]);
  if (optStartTime !== null) attributes.push(['start_time', optStartTime]);
  if (filterSubject !== '') attributes.push(['filter_subject', filterSubject]);
  const blocks: HclBlock[] = subjectTransforms.map(transformBlock);
  if (external) blocks.push(plainBlock('external', { api: external.api, deliver: external.deliver }));
  if (consumer) blocks.push(plainBlock('consumer', { name: consumer.name, deliver_subject: consumer.deliverSubject }));
  return { head: [kind], attributes, blocks };
}

const plainBlock = (kind: string, values: Readonly<Record<string, string>>): HclBlock => ({
  head: [kind],
  attributes: Object.entries(values).filter(([, value]) => value !== ''),
  blocks: [],
});
