import type { AccountId, ServerName, StreamName } from '../../domain/base/ids';
import type { DurationMs } from '../../domain/base/time';
import type { Observation } from '../../domain/replies/observation';
import type { Priority } from '../rounds/heavy-request-queue';

/** What is on screen with its consumers. */
export interface ShownStreams {
  readonly accounts: ReadonlySet<AccountId>;
  /** Those that are shown by themselves, and not just in a list. */
  readonly streams: readonly StreamName[];
}

/** Where streams and consumers are read. The scheduled polls resolve with how long the cluster spent on them (ms). */
export interface StreamSource {
  /** Whether all streams can be read at once, at little cost. */
  readonly fitsOneRequest: boolean;
  /** The cost of a poll in stream replicas, which sets the periods. */
  readonly weight: number;
  observe?(observation: Observation): void;
  placement(): Promise<DurationMs>;
  configuration(): Promise<DurationMs>;
  details(shown: ShownStreams): Promise<DurationMs>;
  /** The servers' totals have changed. */
  unread(): Promise<DurationMs>;
  /** Reads what events have told of, or with `null` everything. `false`: that is left to the next placement poll. */
  changed(accounts: ReadonlySet<AccountId> | null, shown: ShownStreams): Promise<boolean>;
  /** Reads an account now, or at least that stream of it. Resolves with the servers that responded. */
  fresh(priority: Priority, account: AccountId, stream?: StreamName): Promise<ReadonlySet<ServerName>>;
}
