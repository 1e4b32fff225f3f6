import type { ConsumerName } from '#domain/base/ids.ts';
import type { ConsumerConfig } from '#domain/config/consumer/fields.ts';
import type { ExistingStream } from '#domain/config/stream/context.ts';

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
