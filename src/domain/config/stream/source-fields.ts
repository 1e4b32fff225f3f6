import type { ConfigOf } from '#domain/config/schema/field.ts';
import { count, name, part, parts, subject, time } from '#domain/config/schema/shape.ts';

/*
 * Nested parts of a stream configuration, by their nats-server JSON names (`StreamSource`, `SubjectTransformConfig`,
 * `ExternalStream`, `StreamConsumerSource`).
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/stream.go#L406
 */

export const transformFields = { source: subject('src'), destination: subject('dest') };

/** The JetStream API of another account or domain. */
const externalFields = { api: subject('api'), deliver: subject('deliver') };

/**
 * A pre-created consumer to read from, instead of one that the server creates.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/stream.go#L420
 */
const sourceConsumerFields = { name: name('name'), deliverSubject: subject('deliver_subject') };

/** An upstream: the mirror, or one of the sources. */
export const sourceFields = {
  name: name('name'),
  optStartSeq: count('opt_start_seq'),
  optStartTime: time('opt_start_time'),
  filterSubject: subject('filter_subject'),
  subjectTransforms: parts('subject_transforms', 'transform', transformFields, '2.10'),
  external: part('external', 'external', externalFields),
  consumer: part('consumer', 'sourceConsumer', sourceConsumerFields, '2.14'),
};

export type Transform = ConfigOf<typeof transformFields>;
export type StreamSourceConfig = ConfigOf<typeof sourceFields>;
