import type { AccountId, ConsumerName, DomainName, ServerName, StreamKey, StreamName } from '#domain/base/ids.ts';
import type { LocalMs, ServerMs } from '#domain/base/time.ts';
import type { ReportedConsumer, ReportedStream } from './jsz.ts';

/** The account whose JetStream API is the only source of streams. */
export interface ListedAccount {
  readonly id: AccountId;
  readonly name: string;
  readonly domain: DomainName;
  /** Every server answers a liveness poll. Otherwise only the connected one does. */
  readonly hasPings: boolean;
}

/** What the API says of one stream or consumer. */
export type ListedItem<Detail> =
  /** By its leader or, if there is none, by another peer. `time`: by that server's clock, from 2.10 on. */
  | { readonly kind: 'reported'; readonly detail: Detail; readonly time: ServerMs | null }
  /** It exists, but no server answered for it. `holders`: its servers, once all are flagged offline. */
  | { readonly kind: 'missing'; readonly holders: readonly ServerName[]; readonly offline: string | null }
  | { readonly kind: 'gone' };

export type ListedItems<Name, Detail> = ReadonlyMap<Name, ListedItem<Detail>>;

/** A list may take 4 s, and what it says may be from any time in between. */
export interface ListingTimes {
  readonly askedAt: LocalMs;
  readonly at: LocalMs;
}

/** What the account's API has said. */
export type ApiReport = ListingTimes &
  (
    | { readonly what: 'account'; readonly account: ListedAccount }
    | { readonly what: 'streams'; readonly items: ListedItems<StreamName, ReportedStream> }
    /** All consumers of each of these streams. */
    | {
        readonly what: 'consumers';
        readonly streams: ReadonlyMap<StreamName, ListedItems<ConsumerName, ReportedConsumer>>;
        /** As the lists count them. Pages can overlap or shift, and then some are on none. */
        readonly totals?: ReadonlyMap<StreamName, number>;
      }
    /** The user may not list this stream's consumers. */
    | { readonly what: 'denied'; readonly stream: StreamName }
    /** A pass over all pages is over. `failure`: the server's text, or the transport's code. */
    | { readonly what: 'end'; readonly pages: number; readonly failure: string | null }
  );

/** Consumers that were asked for by themselves, between two polls of their whole account. */
export interface ConsumerLookup extends ListingTimes {
  readonly stream: StreamKey;
  readonly items: ListedItems<ConsumerName, ReportedConsumer>;
  /** The stream has no others. */
  readonly isAll: boolean;
}
