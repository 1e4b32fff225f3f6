import type { ConsumerConfig } from '../config/consumer/fields';
import type { ConsumerFacts } from '../config/consumer/info';
import type { ParsedConfig } from '../config/schema/read';

/** The state and the parsed configuration from one response. */
export interface ConsumerInfoResult extends ParsedConfig<ConsumerConfig> {
  readonly facts: ConsumerFacts;
}
