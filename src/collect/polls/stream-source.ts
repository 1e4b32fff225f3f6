import type { AccountId, ConsumerKey, ConsumerName, ServerName, StreamKey, StreamName } from '#domain/base/ids.ts';
import type { Observation } from '#domain/replies/observation.ts';
import type { PollCost } from '#collect/rounds/budget.ts';
import type { Priority } from '#collect/rounds/heavy-request-queue.ts';

/** What is on screen, other than in the lists of all streams and consumers. */
export interface ShownStreams {
  readonly accounts: ReadonlySet<AccountId>;
  /** Those that are shown by themselves. */
  readonly streams: readonly StreamKey[];
  readonly consumers: readonly ShownConsumers[];
  /** The accounts of which all consumers are needed. */
  readonly whole: ReadonlySet<AccountId>;
}

export const nothingShown: ShownStreams = { accounts: new Set(), streams: [], consumers: [], whole: new Set() };

/** One consumer, or without a name all of the stream. */
export interface ShownConsumers {
  readonly stream: StreamKey;
  readonly name?: ConsumerName;
  readonly count: number;
}

export function hasOtherConsumers(now: ShownStreams, before: ShownStreams): boolean {
  return now.consumers.some(
    (one) => !before.consumers.some(({ stream, name }) => stream === one.stream && name === one.name),
  );
}

/** What has to be read at once: an account's streams, unless it says less or more. */
export interface FreshScope {
  readonly account: AccountId;
  readonly stream?: StreamName;
  readonly consumer?: ConsumerKey;
  readonly withAllConsumers?: true;
  /** Limits `withAllConsumers` to one stream, where that is possible. */
  readonly consumersOf?: StreamKey;
}

/** Where streams and consumers are read. */
export interface StreamSource {
  /** Whether all streams can be read at once, at little cost. */
  readonly fitsOneRequest: boolean;
  observe?(observation: Observation): void;
  placement(): Promise<PollCost>;
  /** With all consumers. */
  configuration(): Promise<PollCost>;
  details(shown: ShownStreams): Promise<PollCost>;
  /** The consumers on screen that `details` leaves out because of their cost. */
  consumers(shown: ShownStreams): Promise<PollCost>;
  /** The servers' totals have changed. */
  unread(): Promise<PollCost>;
  /** Reads what events have told of, or with `null` everything. `false`: that is left to the next placement poll. */
  changed(accounts: ReadonlySet<AccountId> | null, shown: ShownStreams): Promise<boolean>;
  /** Resolves with the servers that responded. */
  fresh(priority: Priority, scope: FreshScope): Promise<ReadonlySet<ServerName>>;
}
