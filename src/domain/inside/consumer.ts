import type { Reading } from '../asset-config/read';
import type { ConsumerKey } from '../base/ids';
import type { ConsumerConfig } from '../consumer-config/fields';
import type { ConsumerFacts } from '../consumer-config/info';

/** Questions about one consumer. */
export interface ConsumerOps {
  /** `CONSUMER.INFO`. A consumer that is not there is `refused` with code 10014, a stream with 10059. */
  readonly consumerDetail: { readonly args: { readonly consumer: ConsumerKey }; readonly value: ConsumerDetail };
}

/** Both halves of one answer: its state, and its configuration as it was read. */
export interface ConsumerDetail extends Reading<ConsumerConfig> {
  readonly facts: ConsumerFacts;
}
