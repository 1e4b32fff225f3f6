import type { AccountId, DomainName, ServerName, StreamKey, StreamName } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { HealthMark, Presence, ReplicaModel } from '#domain/cluster/model/cluster-model.ts';
import type { LogStatus } from '#domain/cluster/raft/replica-status.ts';
import type { StoreStatus } from '#domain/cluster/raft/store-status.ts';
import type { LagMemoryUsage } from './store.ts';

/** All replicas that lag now or did within the last hour, worst first. */
export interface LagBoard {
  readonly rows: readonly LagRow[];
  /** Replicas that lag now, by an exact number or an upper bound. */
  readonly behind: number;
  /** Replicas whose lag is unknown. */
  readonly unknown: number;
  /** Replicas that lack messages which they will not fetch. They count only here. */
  readonly damaged: number;
  /** Rows omitted beyond the limit. */
  readonly more: number;
  /** The replicas of all replicated streams. */
  readonly replicaCount: number;
  readonly use: LagMemoryUsage;
  /** When recording started. */
  readonly startedAt: LocalMs | null;
}

/** One replica on the board. */
export interface LagRow {
  readonly stream: StreamKey;
  readonly domain: DomainName;
  readonly account: AccountId;
  readonly accountName: string;
  readonly name: StreamName;
  readonly server: ServerName;
  readonly role: ReplicaModel['role'];
  readonly presence: Presence;
  readonly mark: HealthMark;
  readonly store: StoreStatus;
  readonly isDamaged?: true;
  readonly log: LogStatus;
  /** The largest known lag in the history; `null` if it never lagged or has no history. */
  readonly peak: { readonly messages: number; readonly at: LocalMs } | null;
  /** Since when it has not been seen in sync; `null` while in sync, while its lag is unknown, or without a history. */
  readonly since: LocalMs | null;
  /** False if its history was evicted in favour of worse replicas. */
  readonly kept: boolean;
  readonly asOf: LocalMs | null;
}

/**
 * One replica's lag over time: `values[i]` messages from `times[i]` (Unix time in ms, by the browser's clock) until the
 * next point; -1: unknown. The last value lasts until now. Empty if evicted or never recorded.
 */
export interface LagSeries {
  readonly stream: StreamKey;
  readonly account: AccountId;
  readonly accountName: string;
  readonly name: StreamName;
  readonly server: ServerName;
  readonly kept: boolean;
  readonly times: Float64Array;
  readonly values: Float64Array;
}
