import type { ConsumerKey } from '../../base/ids';
import type { ConsumerConfig } from '../../config/consumer/fields';
import type { ConsumerFacts } from '../../config/consumer/info';
import type { ParsedConfig } from '../../config/schema/read';

/** Questions about one consumer. */
export interface ConsumerQueries {
  /** `CONSUMER.INFO`. A consumer that is not there is `refused` with code 10014, a stream with 10059. */
  readonly consumerDetail: { readonly args: { readonly consumer: ConsumerKey }; readonly value: ConsumerInfoResult };
}

/** Both halves of one answer: its state, and its configuration as it was read. */
export interface ConsumerInfoResult extends ParsedConfig<ConsumerConfig> {
  readonly facts: ConsumerFacts;
}
