import type { ConsumerKey } from '../../base/ids';
import type { ConsumerConfig } from '../../config/consumer/fields';
import type { ConsumerFacts } from '../../config/consumer/info';
import type { ParsedConfig } from '../../config/schema/read';

/** Queries about one consumer. */
export interface ConsumerQueries {
  /** `CONSUMER.INFO`. Fails as `refused` with code 10014 for a missing consumer, or 10059 for a missing stream. */
  readonly consumerDetail: { readonly args: { readonly consumer: ConsumerKey }; readonly value: ConsumerInfoResult };
}

/** The state and the parsed configuration from one response. */
export interface ConsumerInfoResult extends ParsedConfig<ConsumerConfig> {
  readonly facts: ConsumerFacts;
}
