import type { KubernetesExport } from '#domain/config/schema/export.ts';
import { exportFields, goDurationJson, type ExportFieldNames } from '#domain/config/schema/export-values.ts';
import { kubernetesResource } from '#domain/config/schema/resources.ts';
import type { Json, JsonObject } from '#domain/config/schema/write.ts';
import { normalizeForTools } from './effective.ts';
import { streamFields, type StreamConfig, type StreamField } from './fields.ts';
import type { StreamSourceConfig } from './source-fields.ts';

/* NACK's `Stream` resource (jetstream.nats.io/v1beta2, deploy/crds.yml of 2026-04-29). */

const names: ExportFieldNames<typeof streamFields> = {
  name: 'name',
  description: 'description',
  subjects: 'subjects',
  retention: 'retention',
  storage: 'storage',
  replicas: 'replicas',
  maxAge: 'maxAge',
  maxBytes: 'maxBytes',
  maxMsgs: 'maxMsgs',
  maxMsgsPerSubject: 'maxMsgsPerSubject',
  maxMsgSize: 'maxMsgSize',
  discard: 'discard',
  discardNewPerSubject: 'discardPerSubject',
  maxConsumers: 'maxConsumers',
  denyDelete: 'denyDelete',
  denyPurge: 'denyPurge',
  sealed: 'sealed',
  duplicateWindow: 'duplicateWindow',
  noAck: 'noAck',
  allowRollup: 'allowRollup',
  allowMsgTtl: 'allowMsgTtl',
  subjectDeleteMarkerTtl: 'subjectDeleteMarkerTtl',
  allowMsgCounter: 'allowMsgCounter',
  allowAtomicPublish: 'allowAtomicPublish',
  allowBatchPublish: null,
  allowMsgSchedules: 'allowMsgSchedules',
  allowDirect: 'allowDirect',
  mirrorDirect: 'mirrorDirect',
  compression: 'compression',
  firstSeq: 'firstSequence',
  persistMode: 'persistMode',
  metadata: 'metadata',
};

/** A resource from which the JetStream controller creates the stream. */
export function kubernetesStream(given: StreamConfig): KubernetesExport<StreamField> {
  const config = normalizeForTools(given);
  const { written, missing } = exportFields(streamFields, config, names, goDurationJson);
  const parts = partsOf(config);
  const spec: JsonObject = Object.fromEntries([...written, ...parts.written]);
  return { ...kubernetesResource('Stream', config.name, spec), missing: [...missing, ...parts.missing] };
}

function partsOf({ placement, mirror, sources, subjectTransform, republish, consumerLimits }: StreamConfig) {
  const written: (readonly [string, Json])[] = [];
  const missing: StreamField[] = [];
  if (consumerLimits) {
    const { inactiveThreshold: idle, maxAckPending } = consumerLimits;
    written.push([
      'consumerLimits',
      { ...(idle === 0 ? {} : { inactiveThreshold: goDurationJson(idle) }), maxAckPending },
    ]);
  }
  if (placement) {
    written.push(['placement', { cluster: placement.cluster, tags: placement.tags }]);
    if (placement.preferred !== '') missing.push('placement');
  }
  if (mirror) written.push(['mirror', sourceSpec(mirror)]);
  if (mirror?.consumer) missing.push('mirror');
  if (sources.length > 0) written.push(['sources', sources.map(sourceSpec)]);
  if (sources.some(({ consumer }) => consumer !== null)) missing.push('sources');
  if (subjectTransform)
    written.push(['subjectTransform', { source: subjectTransform.source, dest: subjectTransform.destination }]);
  if (republish) {
    written.push(['republish', { source: republish.source, destination: republish.destination }]);
    // The controller's type has this field, but the resource schema does not, and drops it.
    if (republish.headersOnly) missing.push('republish');
  }
  return { written, missing };
}

function sourceSpec({
  name,
  optStartSeq,
  optStartTime,
  filterSubject,
  external,
  subjectTransforms,
}: StreamSourceConfig): JsonObject {
  const transforms = subjectTransforms.map(({ source, destination }) => ({ source, dest: destination }));
  return {
    name,
    ...(optStartSeq === 0 ? {} : { optStartSeq }),
    ...(optStartTime === null ? {} : { optStartTime }),
    ...(filterSubject === '' ? {} : { filterSubject }),
    ...(external === null ? {} : { externalApiPrefix: external.api, externalDeliverPrefix: external.deliver }),
    ...(transforms.length === 0 ? {} : { subjectTransforms: transforms }),
  };
}
