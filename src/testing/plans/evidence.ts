/** All that the judge knows of a case, as plain data. Times are Unix milliseconds. */
import type { Outcome, Plan } from '#domain/actions/commands/command.ts';
import type { PlanCase, Fate, Settings, Topic } from './case.ts';

export interface SentMessage {
  /** Its place in the order of publishing, which is also in its body. */
  readonly id: number;
  readonly topic: Topic;
  readonly sentAt: number;
  /** `null`: not acknowledged, so it may or may not be stored. */
  readonly seq: number | null;
}

export interface NotedDelivery {
  readonly fate: Fate;
  /** Whether the server confirmed the acknowledgement. */
  readonly isConfirmed: boolean;
  /** It happened after the plan was made. */
  readonly isTraffic: boolean;
  /** A later message had been delivered before, so this one may have held the ack floor during the action. */
  readonly isLate: boolean;
}

/** What the application did. */
export interface ApplicationLog {
  readonly published: SentMessage[];
  /** By consumer, and then by the message's id. */
  readonly deliveries: ReadonlyMap<string, Map<number, NotedDelivery>>;
}

export interface ReportedPosition {
  readonly name: string;
  readonly delivered: number;
  readonly ackPending: number;
}

/** As its own server reports it on the monitoring port. */
export interface Replica {
  readonly server: string;
  readonly messages: number;
  readonly firstSeq: number;
  readonly lastSeq: number;
  readonly consumers: readonly ReportedPosition[];
}

export interface Reading {
  /** `null`: the stream does not exist. */
  readonly config: Settings | null;
  /** The ids of the messages that a client can read. */
  readonly ids: readonly number[];
  readonly replicas: readonly Replica[];
  /** Why no client could read the stream. */
  readonly failure?: string;
}

export interface Kill {
  readonly servers: readonly string[];
  readonly at: number;
  /** When they were started again; `null`: never. */
  readonly backAt: number | null;
}

export interface JudgedPlan extends Partial<
  Pick<Plan, 'effect' | 'backsUp' | 'removes' | 'losesPositions' | 'detour'>
> {
  readonly permit: { readonly kind: 'allowed' } | { readonly kind: 'refused'; readonly reason: string };
  /** It says that each consumer continues from its ack floor. */
  readonly redelivers?: true;
  readonly keepsIds?: true;
  /** It says that a crash can stop a replica of the new stream, and that an update starts it again. */
  readonly mayNeedUpdate?: true;
}

export interface Planned {
  readonly plan: JudgedPlan;
  readonly run: () => Promise<{
    readonly outcome: Outcome;
    /** The stream that has taken over the messages, if another can. */
    readonly home?: string;
    /** The consumers at risk according to the plan that cancelled the change. */
    readonly alsoNamed?: NonNullable<Plan['losesPositions']>;
  }>;
}

export interface Evidence {
  readonly case: PlanCase;
  /** Of the servers. */
  readonly version: string;
  readonly ledger: ApplicationLog;
  /** The id of the first message that was published after the plan. */
  readonly firstOfTraffic: number;
  /** Before the plan was made, and when all had come to rest. */
  readonly before: Reading;
  readonly after: Reading;
  /** Servers remove exhausted messages at any time, so only these were surely there to be counted. */
  readonly idsAfterPlan: readonly number[];
  readonly plan: JudgedPlan;
  /** `null`: the plan was refused. */
  readonly outcome: Outcome | null;
  readonly times: { readonly planned: number; readonly ended: number; readonly read: number };
  readonly kill: Kill | null;
  /** Set if the case's intrusion has taken place. `removed`: the messages that the plan had seen and that it took. */
  readonly intruded?: { readonly removed: number; readonly hasConverted?: true; readonly damagedOn?: string };
}

export interface FoundLoss {
  /** `replica`: one replica lacks messages. `recentAcks`: only acknowledgements that came after the plan are lost. */
  readonly kind: 'messages' | 'replica' | 'position' | 'recentAcks';
  readonly consumer: string | null;
  /** Of the replica, if the loss is that of one. */
  readonly server?: string;
  /** When the latest of the messages that are gone was sent. */
  readonly lastSentAt?: number;
  readonly text: string;
}

/** Whether a request may have reached the servers. */
export const wasSent = ({ outcome }: Pick<Evidence, 'outcome'>) => outcome !== null && outcome.kind !== 'aborted';

/** The stream that the plan was made for is gone, and the evidence is about another of its name. */
export const isReplaced = ({ case: one, intruded }: Pick<Evidence, 'case' | 'intruded'>) =>
  intruded !== undefined && one.intrusion?.act === 'recreate';
