import type { ConsumerConfig } from '#domain/config/consumer/fields.ts';
import type { ConsumerFacts } from '#domain/config/consumer/info.ts';
import type { ParsedConfig } from '#domain/config/schema/read.ts';

/** The state and the parsed configuration from one response. */
export interface ConsumerInfoResult extends ParsedConfig<ConsumerConfig> {
  readonly facts: ConsumerFacts;
}
