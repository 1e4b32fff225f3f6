import type { ConsumerName } from '../base/ids';
import type { ConsumerConfig } from '../config/consumer/fields';
import type { ExistingStream } from '../config/stream/context';

/** The streams of an account with their configurations. */
export interface AccountStreams {
  readonly streams: readonly ExistingStream[];
  /** The account's stream count, as the servers report it. */
  readonly total: number;
  /** False if some streams did not respond (no leader), or there are more than are read. */
  readonly complete: boolean;
}

/** A stream's consumers with their configurations, except the internal ones for mirrors and sources. */
export interface StreamConsumers {
  readonly consumers: readonly { readonly name: ConsumerName; readonly config: ConsumerConfig }[];
  readonly complete: boolean;
}
