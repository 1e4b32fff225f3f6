import type { Count } from '../../base/count';
import type { AccountId, ConsumerKey, DomainName, ServerId, StreamKey, StreamName } from '../../base/ids';
import type { ServerMs } from '../../base/time';
import type { ConsumerFacts } from '../../config/consumer/info';
import type { ConfigComparison, ConfigText } from '../../config/schema/compare-config';
import type { ConnectionFacts } from '../../replies/servers';
import type { MessageSummary, StreamPosition } from './asset-commands';

/** What has to be asked for one command alone, because no poll brings it. */
export type Preflight =
  | { readonly kind: 'nothing' }
  /**
   * `STREAM.INFO`: an update sends the whole configuration, and a field that it lacks falls back to its default. A stream
   * without a leader does not answer; of one that is not there the meta leader says so.
   */
  | {
      readonly kind: 'streamConfig';
      readonly account: AccountId;
      readonly domain: DomainName;
      readonly stream: StreamName;
    }
  /** VARZ: when the configuration was loaded. */
  | { readonly kind: 'serverConfig'; readonly server: ServerId }
  /** CONNZ of one connection. */
  | { readonly kind: 'client'; readonly server: ServerId; readonly cid: number }
  | AssetPreflight;

/** Of streams and consumers: answered by what is loaded with the first of them, since it knows every field. */
export type AssetPreflight =
  /** The stream of that name, held against a configuration that is asked for. */
  | { readonly kind: 'streamAgainst'; readonly stream: StreamKey; readonly config: ConfigText }
  | { readonly kind: 'consumerAgainst'; readonly consumer: ConsumerKey; readonly config: ConfigText }
  /** `start`: and which message is the first for one that starts at a time. */
  | { readonly kind: 'consumer'; readonly consumer: ConsumerKey; readonly start?: true }
  /** How far it is, and how many messages match; `filter` is `null`: all. */
  | { readonly kind: 'streamContent'; readonly stream: StreamKey; readonly filter: string | null }
  | { readonly kind: 'message'; readonly stream: StreamKey; readonly sequence: Count };

/** What the answer was; `nothing` also where none came. */
export type PreflightResult =
  | { readonly kind: 'nothing' }
  | {
      readonly kind: 'streamConfig';
      /** `num_replicas`. */
      readonly replicas: number;
      /** Every other field, as JSON, integers exact; without metadata that servers write themselves. */
      readonly rest: string;
    }
  /** `STREAM.INFO`: the account has no such stream (10059). */
  | { readonly kind: 'streamGone' }
  | {
      readonly kind: 'serverConfig';
      readonly loadedAt: ServerMs | null;
      /** From 2.11 on; else `null`. */
      readonly digest: string | null;
    }
  | {
      readonly kind: 'client';
      /** `null`: no such connection. */
      readonly client: ConnectionFacts | null;
      /** It is one of this console's own. */
      readonly own: boolean;
    }
  /** `content`: `null` where nothing of that name is there. */
  | { readonly kind: 'streamAgainst'; readonly comparison: ConfigComparison; readonly content?: StreamContent | null }
  | { readonly kind: 'consumerAgainst'; readonly comparison: ConfigComparison; readonly facts: ConsumerFacts | null }
  /** `first`: the first message since its start time; `null`: none is so late. */
  | { readonly kind: 'consumer'; readonly facts: ConsumerFacts; readonly first?: Count | null }
  /** `CONSUMER.INFO`: the stream has no such consumer (10014). */
  | { readonly kind: 'consumerGone' }
  | { readonly kind: 'streamContent'; readonly content: StreamContent }
  /** `message`: `null` where there is none at that sequence. */
  | { readonly kind: 'message'; readonly content: StreamContent; readonly message: MessageSummary | null };

/** A stream as its leader tells it now, in what deleting messages depends on. */
export interface StreamContent extends StreamPosition {
  /** As told: another stream of the same name is another one. */
  readonly created: string;
  /** When its last message came, by the server's clock; `null`: none has. */
  readonly lastTime?: ServerMs | null;
  readonly sealed: boolean;
  readonly denyDelete: boolean;
  readonly denyPurge: boolean;
  /** Sequences between the first and the last without a message. */
  readonly deleted: Count;
  readonly consumers: number;
  /** Messages that match the filter; `null`: more subjects than are counted. Without a filter all. */
  readonly matching: Count | null;
  /** Sequence of the first of them; `null`: there is none, or it was not read. */
  readonly firstMatching: Count | null;
}

export const noPreflight: Preflight = { kind: 'nothing' };
export const noPreflightResult: PreflightResult = { kind: 'nothing' };
