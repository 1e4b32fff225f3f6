import type { AccountId, ConsumerName, DomainName, StreamKey } from '../../base/ids';
import type { ConsumerConfig } from '../../config/consumer/fields';
import type { ExistingStream, Limits } from '../../config/stream/context';

/** Queries for an account's assets and limits, to validate new ones against. */
export interface AccountInfoQueries {
  readonly accountStreams: {
    readonly args: { readonly account: AccountId; readonly domain: DomainName };
    readonly value: AccountStreams;
  };
  /** From `$JS.API.INFO`. */
  readonly accountLimits: {
    readonly args: { readonly account: AccountId; readonly domain: DomainName };
    readonly value: Limits;
  };
  readonly streamConsumers: { readonly args: { readonly stream: StreamKey }; readonly value: StreamConsumers };
}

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
