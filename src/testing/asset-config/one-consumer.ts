import { parseVersion } from '#domain/base/version.ts';
import type { ConsumerContext } from '#domain/config/consumer/context.ts';
import { consumerConfig, type ConsumerConfig } from '#domain/config/consumer/fields.ts';
import { streamConfig } from '#domain/config/stream/fields.ts';

/** An R3 stream on 2.15.1 with no consumers and no limits. */
export const bareContext: ConsumerContext = {
  version: parseVersion('2.15.1'),
  versions: [parseVersion('2.15.1')],
  stream: streamConfig({ name: 'S', subjects: ['s.>'], replicas: 3 }),
  consumers: [],
  limits: null,
  serverLimits: null,
  edited: null,
};

/** A consumer with only a name, explicit acks and the given fields. */
export const consumerOf = (given: Partial<ConsumerConfig>): ConsumerConfig =>
  consumerConfig({ durableName: 'C', ackPolicy: 'explicit', ...given });
