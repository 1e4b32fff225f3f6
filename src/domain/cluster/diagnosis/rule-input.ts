import type { Count } from '#domain/base/count.ts';
import type { ConsumerKey, StreamKey } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs, ServerMs } from '#domain/base/time.ts';
import type { VarzReply } from '#domain/replies/servers.ts';
import type { Thresholds } from '#domain/session/installation/thresholds.ts';
import type { BalanceBook } from '#domain/cluster/balance/book.ts';
import type { ClusterFacts } from '#domain/cluster/facts/facts.ts';
import type { RememberedStream } from '#domain/cluster/inventory/inventory.ts';
import type { Loss } from '#domain/cluster/losses/loss.ts';
import type { ApiEcho } from '#domain/cluster/model/api-echo.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import type { FailureState } from '#domain/cluster/model/failure-state.ts';
import type { TopologyModel } from '#domain/cluster/topology/topology-model.ts';
import type { BehindBook } from '#domain/cluster/trends/behind.ts';
import type { TrendHistory } from '#domain/cluster/trends/history.ts';
import type { Comparisons } from '#domain/cluster/verification/comparison.ts';
import type { AccountSources } from './accounts/sources.ts';
import type { Deviation } from './expected/deviation.ts';
import type { Finding } from './finding.ts';
import type { Rechecks } from './rechecks.ts';

/** What the engine knows, for the rules. */
export interface RuleSources extends AccountSources {
  readonly model: ClusterModel;
  /** Each server's own reports, from which the model was assembled. */
  readonly facts: ClusterFacts;
  /** The installation's. Read those of a stream or consumer with `thresholdFor`. */
  readonly thresholds: Thresholds;
  /** Why the service cannot write its state folder, such as `ENOSPC`. */
  readonly stateFault?: string | null;
  /** Conclave's user, if it once saw the whole cluster and no longer does. */
  readonly demotedUser?: string | undefined;
  readonly apiEchoes?: readonly ApiEcho[];
  /** Set if a connection has met its limit on subscriptions: the subjects that Conclave does without. */
  readonly givenUpSubjects?: readonly string[] | null;
  /** Of the whole cluster. Look up only what is in the model. */
  readonly balances: BalanceBook;
  /** The same. */
  readonly behind?: BehindBook | undefined;
  /** `null` for a tenant of the service. */
  readonly trends: TrendHistory | null;
  /** One reply for each process that responded. */
  readonly varz: Surveyed<readonly VarzReply[]> | null;
  /** Routes, gateways and leaf nodes as of their latest poll. */
  readonly links: () => Surveyed<TopologyModel> | null;
  /** What verifying replicas has found. */
  readonly comparisons?: Comparisons | undefined;
  /** What restarts have taken, until it is back or a person closes the incident. */
  readonly losses: readonly Loss[];
  /** What streams held that may be lost. */
  readonly doubted?: readonly RememberedStream[];
  /** The streams that the service's cluster had, while nothing at its address is recognised. */
  readonly unrecognised: readonly RememberedStream[] | null;
  /** Of the accounts whose advisories arrive. Each consumer's are in order of time. */
  readonly failedMessages: readonly FailureAdvisory[];
  /** What a stream or consumer had when the service stopped, by its key. */
  readonly earlierSpell?: Rechecks['earlierSpell'] | undefined;
  /** Of the whole cluster. */
  readonly replicaRemovals?: (() => ReadonlyMap<StreamKey, ReplicaRemoval>) | undefined;
  /** One stream of each conversion or failover that has stopped while applications wait for it. */
  readonly heldStreams?: readonly StreamKey[] | undefined;
  /** From the list of expected assets. */
  readonly deviations: readonly Deviation[];
  /** Told what is wrong with a stream or consumer, also before that has lasted long enough to be a result. */
  readonly onVerdict?: (verdict: RowVerdict, name: string) => void;
}

export interface RowVerdict extends Pick<Finding, 'code' | 'severity'> {
  readonly holdFor?: DurationMs;
}

/** A server's report that a consumer will not deliver a message again. */
export interface FailureAdvisory {
  readonly consumer: ConsumerKey;
  readonly sequence: Count;
  /** Changes while the list of advisories stays the same. */
  readonly state: FailureState;
  readonly event: 'maxDeliveries' | 'messageTerminated';
  readonly why: string | null;
  readonly at: LocalMs;
  readonly time: ServerMs | null;
}

/** An entry of the activity in which a client other than Conclave took replicas from a stream. */
export interface ReplicaRemoval {
  readonly event: string;
  readonly at: LocalMs;
  /** `null`: Conclave saw only the result. */
  readonly client: string | null;
  /** All that the request changed. */
  readonly fields: readonly string[];
}

/** The result of a poll that only the rules need. */
export interface Surveyed<Value> {
  readonly value: Value;
  readonly asOf: LocalMs;
}

export interface RuleInput extends RuleSources {
  /** Whether one of this rule's findings is raised. It should then clear at a lower threshold, so as not to flap. */
  readonly isRaised: (id: string) => boolean;
  /** The error of each rule whose latest run threw. */
  readonly ruleErrors: readonly string[];
}
