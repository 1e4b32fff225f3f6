import type { Count } from '#domain/base/count.ts';
import type { AccountId, ConsumerKey, DomainName, ServerId, StreamKey, StreamName } from '#domain/base/ids.ts';
import type { LocalMs, ServerMs } from '#domain/base/time.ts';
import type { StreamIdentity } from '#domain/cluster/model/identity.ts';
import type { ConsumerEdit } from '#domain/config/consumer/compare-consumer.ts';
import type { ConsumerConfig } from '#domain/config/consumer/fields.ts';
import type { ConsumerFacts } from '#domain/config/consumer/info.ts';
import type { ConfigComparison, ConfigText } from '#domain/config/schema/compare-config.ts';
import type { StreamEdit } from '#domain/config/stream/diff.ts';
import type { ConnectionFacts } from '#domain/replies/servers.ts';
import type { MessageSummary, StreamPosition } from './asset-commands.ts';

/** A request made for a single command, for data that no poll provides. */
export type Preflight =
  | { readonly kind: 'nothing' }
  /**
   * `STREAM.INFO`: an update must send the full configuration, since omitted fields revert to their defaults. A
   * leaderless stream does not respond; the meta leader responds for one that does not exist.
   */
  | {
      readonly kind: 'streamConfig';
      readonly account: AccountId;
      readonly domain: DomainName;
      readonly stream: StreamName;
    }
  /** VARZ: when the configuration was loaded. */
  | { readonly kind: 'serverConfig'; readonly server: ServerId }
  /** CONNZ for one connection. */
  | { readonly kind: 'client'; readonly server: ServerId; readonly cid: number }
  /** RAFTZ: whether these peers have followed a meta leader while Conclave was not watching. */
  | { readonly kind: 'leaderless'; readonly domain: DomainName; readonly peers: readonly ServerId[] }
  | AssetPreflight;

/** Pre-flight checks on streams and consumers. */
export type AssetPreflight =
  /** Compares the named stream with a requested configuration. */
  | { readonly kind: 'streamAgainst'; readonly stream: StreamKey; readonly config: ConfigText }
  | { readonly kind: 'consumerAgainst'; readonly consumer: ConsumerKey; readonly config: ConfigText }
  /** `start`: also find the first message of a consumer that has a start time. */
  | { readonly kind: 'consumer'; readonly consumer: ConsumerKey; readonly start?: true }
  /** The stream's position and how many messages match; a `null` filter matches all. */
  | { readonly kind: 'streamContent'; readonly stream: StreamKey; readonly filter: string | null }
  | { readonly kind: 'message'; readonly stream: StreamKey; readonly sequence: Count };

/** The response to a {@link Preflight}; also `nothing` if none arrived. */
export type PreflightResult =
  | { readonly kind: 'nothing' }
  | {
      readonly kind: 'streamConfig';
      /** `num_replicas`. */
      readonly replicas: number;
      /** All other fields as JSON with exact integers, without server-managed metadata. */
      readonly rest: string;
    }
  /** `STREAM.INFO`: the account has no such stream (10059). */
  | { readonly kind: 'streamGone' }
  | {
      readonly kind: 'serverConfig';
      readonly loadedAt: ServerMs | null;
      /** `null` before 2.11. */
      readonly digest: string | null;
    }
  | {
      readonly kind: 'client';
      /** `null`: no such connection. */
      readonly client: ConnectionFacts | null;
      /** The connection is one of Conclave's own. */
      readonly own: boolean;
    }
  | { readonly kind: 'leaderless'; readonly since: LocalMs }
  /** `content`: `null` if the stream does not exist. `edit`: absent then too, and if the request cannot be read. */
  | {
      readonly kind: 'streamAgainst';
      readonly comparison: ConfigComparison;
      readonly content?: StreamContent | null;
      readonly edit?: StreamEdit;
    }
  | {
      readonly kind: 'consumerAgainst';
      readonly comparison: ConfigComparison;
      readonly facts: ConsumerFacts | null;
      readonly edit?: ConsumerEdit;
    }
  /** `first`: the first message at or after its start time; `null` if there is none. */
  | {
      readonly kind: 'consumer';
      readonly facts: ConsumerFacts;
      readonly config: ConsumerConfig;
      readonly first?: Count | null;
    }
  /** `CONSUMER.INFO`: the stream has no such consumer (10014). */
  | { readonly kind: 'consumerGone' }
  | { readonly kind: 'streamContent'; readonly content: StreamContent }
  /** `message`: `null` if there is none at that sequence. */
  | { readonly kind: 'message'; readonly content: StreamContent; readonly message: MessageSummary | null };

/** The stream state that matters for deleting messages, as currently reported by the leader. */
export interface StreamContent extends StreamPosition {
  /** As reported; distinguishes streams with the same name. */
  readonly created: string;
  /** The time of the last message, by the server's clock; `null` if there has been none. */
  readonly lastTime?: ServerMs | null;
  readonly identity?: StreamIdentity;
  readonly sealed: boolean;
  readonly denyDelete: boolean;
  readonly denyPurge: boolean;
  readonly consumers: number;
  /** Messages that match the filter, or all without one; `null` if there are too many subjects to count. */
  readonly matching: Count | null;
  /** The sequence of the first match; `null` if there is none or it was not read. */
  readonly firstMatching: Count | null;
}

export const noPreflight: Preflight = { kind: 'nothing' };
export const noPreflightResult: PreflightResult = { kind: 'nothing' };
