import type { AccountId, DomainName, ServerName } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import type { ConsumerModel, Presence, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { Cut } from '#domain/cluster/model/usable-votes.ts';
import type { Quorum } from '#domain/cluster/raft/quorum.ts';
import type { Remains } from '#domain/actions/evacuation/evacuation.ts';
import type { StopGrant } from './stop-grant.ts';

/**
 * The progress of a checklist step. Derived from the cluster for as long as that can show it, so that a page opened later
 * shows the same.
 */
export type ChecklistStepState =
  /** The cluster shows its result. */
  | 'done'
  /** Not done, or not seen to be done, but it holds up no later step. */
  | 'skipped'
  /** Ready to be done. */
  | 'open'
  /** In progress, from here or elsewhere. */
  | 'busy'
  /** Next in line, but blocked. */
  | 'blocked'
  /** An earlier step is not done. */
  | 'locked'
  /** The data that it depends on is unavailable. */
  | 'unknown';

export type NamedStream = Pick<StreamModel, 'key' | 'accountName' | 'name'>;
export type NamedConsumer = Pick<ConsumerModel, 'key' | 'stream' | 'name'>;

export const namedStream = ({ key, accountName, name }: NamedStream): NamedStream => ({ key, accountName, name });
export const namedConsumer = ({ key, stream, name }: NamedConsumer): NamedConsumer => ({ key, stream, name });

/** A condition that must be resolved before a server is touched. */
export type Blocker =
  | { readonly kind: 'noMetaLeader' }
  /** The server runs JetStream outside any cluster. */
  | { readonly kind: 'standalone' }
  /** Someone else may stop a server at any moment. */
  | { readonly kind: 'granted'; readonly grant: StopGrant }
  /** The stored grant cannot be read, so someone may hold it. */
  | { readonly kind: 'grantUnreadable' }
  /** Conclave has not read enough of the cluster yet, or not lately. */
  | { readonly kind: 'reading' }
  /** Conclave's user may not read the routes. */
  | { readonly kind: 'routesDenied' }
  /** Servers that keep running, and cannot reach each other. */
  | { readonly kind: 'routes'; readonly cuts: readonly Cut[] }
  /** Pairs of a leader and a running follower from which it hears nothing. */
  | { readonly kind: 'stalledRoutes'; readonly cuts: readonly Cut[] }
  /** An open finding that bears on stopping a server. */
  | { readonly kind: 'finding'; readonly finding: Finding }
  /** Between two steps of a run, the cluster only seems to be at rest. */
  | { readonly kind: 'run'; readonly done: number; readonly of: number }
  /** Durable and long-lived consumers without a leader, or with a replica that is not known to be in sync. */
  | { readonly kind: 'consumers'; readonly consumers: readonly NamedConsumer[] }
  /** The meta group has exactly a quorum of responding peers. */
  | { readonly kind: 'noSpareVote'; readonly quorum: Quorum }
  /** Meta group peers that are not responding, or that the leader has not seen. */
  | { readonly kind: 'silent'; readonly servers: readonly ServerName[] }
  /** A person stops a server without the fresh round that a request waits for, so the checklist waits instead. */
  | { readonly kind: 'late'; readonly servers: readonly ServerName[] }
  /** Peers in lame duck mode, which respond until they exit. */
  | { readonly kind: 'leaving'; readonly servers: readonly ServerName[] }
  /** Servers that report themselves unhealthy, with the first one's reason verbatim. */
  | { readonly kind: 'unhealthy'; readonly servers: readonly ServerName[]; readonly reason: string }
  /** Meta group peers that match no known server. */
  | { readonly kind: 'ghosts'; readonly count: number }
  /** Streams without quorum, or whose replicas are all on servers that are not responding. */
  | { readonly kind: 'stopped'; readonly streams: readonly NamedStream[] }
  /** Streams without a leader, or with a replica that is not responding or not in sync. */
  | { readonly kind: 'notWhole'; readonly streams: readonly NamedStream[] }
  | { readonly kind: 'changing'; readonly streams: readonly NamedStream[] }
  /** Streams whose state is not known. */
  | { readonly kind: 'unread'; readonly streams: readonly NamedStream[] };

/** A step, with the values for its text. */
export type ChecklistStep =
  /** No existing problem would be made worse by losing one more server. */
  | {
      readonly id: 'ready';
      readonly state: ChecklistStepState;
      readonly blockers: readonly Blocker[];
      readonly selfReported?: SelfReportedHealth;
    }
  /** The operator has accepted what stops with the server. */
  | { readonly id: 'impact'; readonly state: ChecklistStepState }
  | { readonly id: 'balance'; readonly state: ChecklistStepState }
  | {
      readonly id: 'leaders';
      readonly state: ChecklistStepState;
      /** Replicated streams and consumers that the server leads and another peer could take over. */
      readonly streams: number;
      /** Replicated streams and consumers that it leads, and that cannot be moved now or are too new to wait for. */
      readonly staying: number;
      /** The accounts whose leaders stay for lack of access. */
      readonly inaccessible: readonly AccountId[];
      readonly leadsMeta: boolean;
      /** It leads the meta group, and Conclave has no system user to make it step down. */
      readonly lacksSystemUser?: true;
    }
  | {
      readonly id: 'copies';
      readonly state: ChecklistStepState;
      readonly remains: Remains;
      /** Streams whose replicas are being moved. */
      readonly moving: number;
      /** Streams that no other server can take. */
      readonly staying: number;
    }
  | { readonly id: 'meta'; readonly state: ChecklistStepState }
  | { readonly id: 'stop'; readonly state: ChecklistStepState; readonly presence: Presence }
  | {
      readonly id: 'start';
      readonly state: ChecklistStepState;
      readonly presence: Presence;
      /** Other servers that are not responding or are in lame duck mode. */
      readonly others: readonly ServerName[];
    }
  | { readonly id: 'remove'; readonly state: ChecklistStepState; readonly quorum: Quorum | null }
  /** The cluster is fully healthy again. */
  | {
      readonly id: 'whole';
      readonly state: ChecklistStepState;
      readonly blockers: readonly Blocker[];
      /** The other servers' self-reported health, checked before the next one stops. */
      readonly selfReported?: SelfReportedHealth;
    };

/** How many servers report themselves healthy, and which have not reported. */
export interface SelfReportedHealth {
  readonly healthy: number;
  readonly unreported: readonly ServerName[];
  /** The time of the oldest report; `null` if there is none. */
  readonly asOf: LocalMs | null;
}

/** The checklist for decommissioning a server. */
export interface Decommission {
  readonly server: ServerName;
  readonly domain: DomainName;
  /** `false`: no server mentions this name, or none does any more. */
  readonly known: boolean;
  readonly steps: readonly ChecklistStep[];
  /** Every step is done or skipped. */
  readonly ended: boolean;
}

export type RestartState = 'restarted' | 'current' | 'down' | 'waiting' | 'skipped';

/** One server of a rolling restart. */
export interface RestartRow {
  readonly server: ServerName;
  readonly version: string | null;
  readonly state: RestartState;
}

/** Blockers that do not clear by themselves, or only when a server is started again. */
const persistentBlockers: readonly Blocker['kind'][] = [
  ...(['silent', 'leaving', 'ghosts', 'stopped', 'standalone'] as const),
  ...(['granted', 'grantUnreadable', 'routes', 'finding'] as const),
];

export function stateWith(blockers: readonly Blocker[]): ChecklistStepState {
  if (blockers.length === 0) return 'done';
  return blockers.some(({ kind }) => persistentBlockers.includes(kind)) ? 'blocked' : 'busy';
}

export function isPassed({ state }: ChecklistStep): boolean {
  return state === 'done' || state === 'skipped';
}

/**
 * Locks the steps after the first unfinished one, unless the cluster shows that they are done or in progress anyway.
 */
export function lockLaterSteps(steps: readonly ChecklistStep[]): readonly ChecklistStep[] {
  let isLocked = false;
  return steps.map((step): ChecklistStep => {
    const state = isLocked && ['open', 'blocked', 'skipped'].includes(step.state) ? 'locked' : step.state;
    isLocked ||= !isPassed(step);
    return { ...step, state };
  });
}
