import { parseVersion } from '../../domain/base/version';
import type { ConsumerContext } from '../../domain/config/consumer/context';
import { consumerConfig, type ConsumerConfig } from '../../domain/config/consumer/fields';
import { streamConfig } from '../../domain/config/stream/fields';

/** A stream of three copies on servers of 2.15.1 without any consumer, and without limits. */
export const bareContext: ConsumerContext = {
  version: parseVersion('2.15.1'),
  stream: streamConfig({ name: 'S', subjects: ['s.>'], replicas: 3 }),
  consumers: [],
  limits: null,
  serverLimits: null,
  edited: null,
};

/** A consumer that has nothing but its name, explicit acknowledgement, and what is given. */
export const consumerOf = (given: Partial<ConsumerConfig>): ConsumerConfig =>
  consumerConfig({ durableName: 'C', ackPolicy: 'explicit', ...given });
