import type { Count } from '#domain/base/count.ts';
import type { AccountId, ConsumerKey, DomainName, ServerName, StreamKey } from '#domain/base/ids.ts';
import type { DurationMs, ServerMs } from '#domain/base/time.ts';
import type { ConsumerProgress } from '#domain/config/consumer/info.ts';
import type { ConfigChange, ConfigProblem, ConfigText } from '#domain/config/schema/compare-config.ts';
import type { StreamTotals } from './stream-totals.ts';

/** Commands on an account's streams, consumers and messages. */
export type AssetCommand =
  | {
      readonly kind: 'streamCreate';
      readonly account: AccountId;
      readonly domain: DomainName;
      readonly config: ConfigText;
    }
  /** Creates a stream from a backup. The data follows the request, so only a job can send it. */
  | {
      readonly kind: 'streamRestore';
      readonly account: AccountId;
      readonly domain: DomainName;
      readonly config: ConfigText;
      /** The stream's name in the backup. */
      readonly original: string;
      /** `state` from `backup.json`, as JSON, for the request. */
      readonly state: string;
      readonly holding: StreamTotals;
      /**
       * The start time by a server's clock; `null` if none was reported. A stream created at another time is not this
       * restore's.
       */
      readonly begun?: ServerMs | null;
      /** The time of the backup's last message; `null` if it has none. */
      readonly newest?: ServerMs | null;
    }
  /**
   * Takes the full configuration: omitted fields revert to their defaults. Sealing is an update with `sealed: true`.
   * `present`: the configuration that the edit is based on. The update is refused if that has changed, as it would
   * revert someone else's change.
   */
  | {
      readonly kind: 'streamUpdate';
      readonly stream: StreamKey;
      readonly config: ConfigText;
      readonly present?: ConfigText;
    }
  | {
      readonly kind: 'streamPurge';
      readonly stream: StreamKey;
      /** A subject, wildcards allowed; `null`: all subjects. */
      readonly filter: string | null;
      /**
       * Purge up to, but not including, this sequence. Cannot be combined with `keep`.
       * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L3726
       */
      readonly upToSequence: Count | null;
      /** Keep this many of the newest messages. */
      readonly keep: Count | null;
    }
  | {
      readonly kind: 'messageDelete';
      readonly stream: StreamKey;
      readonly sequence: Count;
      /** Also overwrites the message on disk. */
      readonly erase: boolean;
    }
  /** The consumer needs a name, or it could not be verified afterwards. */
  | { readonly kind: 'consumerCreate'; readonly stream: StreamKey; readonly config: ConfigText }
  | {
      readonly kind: 'consumerUpdate';
      readonly consumer: ConsumerKey;
      readonly config: ConfigText;
      readonly present?: ConfigText;
    }
  | { readonly kind: 'consumerDelete'; readonly consumer: ConsumerKey }
  /** `until`: by the servers' clock; `null` resumes (2.11+). */
  | { readonly kind: 'consumerPause'; readonly consumer: ConsumerKey; readonly until: ServerMs | null }
  /** Redelivers from `sequence`; `null`: from the ack floor (2.14+). */
  | { readonly kind: 'consumerReset'; readonly consumer: ConsumerKey; readonly sequence: Count | null }
  /** Unpins a priority group's client, so that another can take over (2.11+). */
  | { readonly kind: 'consumerUnpin'; readonly consumer: ConsumerKey; readonly group: string };

/** What the action will change, in numbers. */
export type AssetEffect =
  | {
      readonly kind: 'streamComes';
      readonly replicas: number;
      /** Servers that could take a replica; the meta leader chooses. */
      readonly candidates: readonly ServerName[];
      readonly problems: readonly ConfigProblem[];
    }
  | {
      readonly kind: 'streamChanges';
      readonly changes: readonly ConfigChange[];
      readonly problems: readonly ConfigProblem[];
      /** The stream permanently stops accepting messages. */
      readonly seals: boolean;
      /** Replicas are added or removed. */
      readonly moves: boolean;
    }
  | {
      readonly kind: 'messagesGo';
      /** The stream's message count and sequences; `null` if they were not read. */
      readonly before: StreamPosition | null;
      /** The sequence of the first message that matches the filter; `null` without a match or a filter. */
      readonly firstMatching: Count | null;
      readonly consumers: number | null;
    }
  | {
      readonly kind: 'messageGoes';
      /** `null` if it was not read. */
      readonly message: MessageSummary | null;
    }
  | { readonly kind: 'consumerComes'; readonly problems: readonly ConfigProblem[] }
  | {
      readonly kind: 'consumerChanges';
      readonly changes: readonly ConfigChange[];
      readonly problems: readonly ConfigProblem[];
    }
  | {
      readonly kind: 'consumerGoes';
      /** Outstanding acks. Here and below, `null` means unknown. */
      readonly ackPending: Count | null;
      readonly pending: Count | null;
      readonly waiting: Count | null;
      readonly isBound: boolean;
    }
  | {
      readonly kind: 'consumerPauses';
      /** The end of the current pause. */
      readonly pausedUntil: ServerMs | null;
      /** The pause duration from now, by the server's clock; `null` if unknown. */
      readonly left: DurationMs | null;
      readonly pending: Count | null;
    }
  | {
      readonly kind: 'consumerResets';
      /** The next sequence to be delivered. */
      readonly to: Count | null;
      readonly before: ConsumerProgress | null;
    }
  | { readonly kind: 'consumerUnpins'; readonly client: string | null; readonly since: ServerMs | null };

/** A stream's message count and sequence range. */
export interface StreamPosition {
  readonly messages: Count;
  readonly firstSeq: Count;
  readonly lastSeq: Count;
}

/** A message without its body. */
export interface MessageSummary {
  readonly subject: string;
  readonly time: string;
  /** The size of the body. */
  readonly bytes: number;
}
