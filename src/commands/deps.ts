import type { Holder, Plan } from '#domain/actions/commands/command.ts';
import type { Client } from '#domain/cluster/model/client-list.ts';
import type { StreamingSource } from '#collect/streaming/streaming-source.ts';
import type { ContentBudget } from '#domain/account/content-budget.ts';
import type { AuditLog } from '#domain/actions/audit/log.ts';
import type { Clock } from '#domain/base/clock.ts';
import type { Sha256 } from '#domain/base/files.ts';
import type { AccountId, ConsumerKey, DomainName, ServerName, StreamKey, StreamName } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { Loss } from '#domain/cluster/losses/loss.ts';
import type { LeaderHistory } from '#domain/cluster/meta/leader-history.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import type { FailureLedger } from '#domain/failures/ledger.ts';
import type { UserPermissions } from '#domain/replies/servers.ts';
import type { Run, RunDriver, RunHead } from '#domain/runs/run.ts';
import type { RunnerHost } from '#domain/runs/runner.ts';
import type { AccountSignIn } from '#domain/session/access/identity.ts';
import type { AccessLevel } from '#domain/session/access/levels.ts';
import type { Result } from '#lib/result.ts';
import type { LinkProblem, Transport } from '#transport/transport.ts';
import type { AccountConnections } from './account-connections.ts';

/** Which data to re-read for a command. */
export type RereadScope =
  | { readonly kind: 'meta' }
  | {
      readonly kind: 'account';
      readonly account: AccountId;
      readonly stream?: StreamName;
      readonly consumer?: ConsumerKey;
      /** Also if the account has too many consumers to read them with its streams. */
      readonly withAllConsumers?: true;
      /** Limits `withAllConsumers` to one stream, where that is possible. */
      readonly consumersOf?: StreamKey;
    };

/** What commands need from the running session. */
export interface CommandDeps extends RunnerHost {
  readonly transport: Transport;
  readonly clock: Pick<Clock, 'now' | 'after'>;
  /** `null` until anything is known about the cluster. */
  readonly model: () => ClusterModel | null;
  /** Shows long-running work to all who may see its subject. */
  readonly listRun?: (head: RunHead, driver: RunDriver, id?: string) => void;
  /** Of a meta group. In the service, it includes earlier runs. */
  readonly leaderHistory?: (domain: DomainName) => LeaderHistory | undefined;
  readonly losses: {
    /** Raises a finding, which lasts until a person closes it. */
    readonly report: (loss: Loss) => void;
    /** Whether anybody has asked since then to remove the stream's messages or, if one is given, to reset or delete a consumer. */
    readonly isRequested: (consumer: ConsumerKey | null, stream: StreamKey, since: LocalMs) => boolean;
  };
  /** The servers that have been seen to receive a replica of the stream since that time. */
  readonly holdersSince?: (stream: StreamKey, since: number) => readonly string[];
  /** A failed message that is published again by hand is noted here. */
  readonly failures?: () => FailureLedger;
  /** The run that has the stream to itself, other than the one that asks. */
  readonly runOn?: ((stream: StreamKey, asker?: Holder) => Pick<Run, 'state'> | undefined) | undefined;
  /** The user is an observer: its requests go through imports, and none of them changes anything. */
  readonly isReadOnly: () => boolean;
  /** The user's permissions as reported by USER.INFO. `null`: unrestricted. */
  readonly permissions: () => UserPermissions | null;
  /** The user's account, or `null` if it was not reported. */
  readonly account: () => string | null;
  /** Set if the user sees only this account, whose own connection is then the main one. */
  readonly tenant?: AccountId | undefined;
  /** Default: `system`. */
  readonly level?: AccessLevel;
  /** Opens a connection in addition to the main one. */
  readonly dial: (login: AccountSignIn, signal: AbortSignal) => Promise<Result<Transport, LinkProblem>>;
  /** In the service, where the contents of streams have a budget, and stay off the main connection. */
  readonly contents?:
    | {
        readonly budget: ContentBudget;
        /** Opens another connection of the main user. */
        readonly dial: () => Promise<Result<Transport, LinkProblem>>;
      }
    | undefined;
  readonly sha256?: Sha256 | undefined;
  /** The NATS Streaming system of this name, after an attempt to connect it. `null`: there is none. */
  readonly streaming: (name: string) => Promise<StreamingSource | null>;
  /** Where actions are recorded. */
  readonly audit: AuditLog;
  /** Attaches or detaches (`null`) an account's own connection. Resolves once the account has been probed over it. */
  readonly attach: (account: { readonly id: AccountId; readonly name: string }, own: Transport | null) => Promise<void>;
  /** Subject tokens of an account's API prefix in a domain, or `null` if the API is unreachable. */
  readonly apiPrefix: (account: AccountId, domain: DomainName) => readonly string[] | null;
  /** Re-reads now. Resolves with the servers that responded, once the model includes their responses. */
  readonly read: (reading: RereadScope) => Promise<ReadonlySet<ServerName>>;
  /**
   * Runs a task under an exclusive lock, or returns `null` if the lock is taken. The lock spans all pages of the
   * browser where supported.
   */
  readonly exclusively: <T>(run: () => Promise<T>) => Promise<T | null>;
}

/** What the work on failed messages needs from the session besides. */
export interface FailureHost {
  readonly ledger: FailureLedger;
  /** Whether the ledger has what earlier runs of the service have saved. */
  readonly isRestored: () => boolean;
  /** The mirrors and sources of a stream, among the streams of this model. */
  readonly copiesOf: (stream: StreamKey, model: ClusterModel) => readonly StreamKey[];
  /** The clients of an account that subscribe to a subject. `null`: the servers do not say. */
  readonly subscribersOf: (account: AccountId, subject: string) => Promise<readonly Client[] | null>;
  readonly runs: () => ReadonlyMap<string, Run>;
  /** `false`: too many runs are active. */
  readonly hasRoomFor: (head: RunHead) => boolean;
  /** Lists a run, in place of one with the same id. */
  readonly listRun: (head: RunHead, driver: RunDriver, id: string) => void;
  readonly onChange: () => void;
  readonly onError: (error: unknown) => void;
}

/** {@link CommandDeps} plus the connections that actions are sent over. */
export interface PipelineDeps extends CommandDeps {
  readonly senders: AccountConnections;
  /** Set while a change has its entry in the audit log. The interlock admits nothing without it. */
  readonly audited?: { readonly onAdmitted?: (plan: Plan) => void };
}
