import type { DomainName, ServerName } from '../../base/ids';
import type { LocalMs } from '../../base/time';
import type { Presence, StreamModel } from '../../cluster/model/cluster-model';
import type { Quorum } from '../../cluster/raft/quorum';
import type { EvacuationVerdict } from '../evacuation/evacuation';

/**
 * How far a step of a check-list is. Read from the cluster each time and never remembered, so that a page that comes later
 * finds the same.
 */
export type ChecklistStepState =
  /** The cluster shows its result. */
  | 'done'
  /** Its turn. */
  | 'open'
  /** Begun, here or elsewhere, and not through. */
  | 'busy'
  /** Its turn, and something keeps it from being done. */
  | 'blocked'
  /** One before it is not done. */
  | 'locked'
  /** What it would be read from is not known now. */
  | 'unknown';

/** What does not hold, and has to before a server is touched. */
export type Blocker =
  | { readonly kind: 'noMetaLeader' }
  /** As many members of the meta group answer as it needs. */
  | { readonly kind: 'noSpareVote'; readonly quorum: Quorum }
  /** Members of the meta group that do not answer, or that its leader does not hear. */
  | { readonly kind: 'silent'; readonly servers: readonly ServerName[] }
  /** Members in lame duck mode: they answer until they exit. */
  | { readonly kind: 'leaving'; readonly servers: readonly ServerName[] }
  /** Servers that find themselves unhealthy, and why the first of them does, in its own words. */
  | { readonly kind: 'unhealthy'; readonly servers: readonly ServerName[]; readonly reason: string }
  /** Votes that the meta group keeps for servers that nobody knows. */
  | { readonly kind: 'ghosts'; readonly count: number }
  /** Streams without a quorum, or with all of their copies on servers that do not answer. */
  | { readonly kind: 'stopped'; readonly streams: readonly StreamModel[] }
  /** Streams without a leader, with a copy that does not answer, or with one that is not complete. */
  | { readonly kind: 'notWhole'; readonly streams: readonly StreamModel[] }
  | { readonly kind: 'changing'; readonly streams: readonly StreamModel[] }
  /** Streams whose state is not known. */
  | { readonly kind: 'unread'; readonly streams: readonly StreamModel[] };

/** A step, with what its sentence is made of. */
export type ChecklistStep =
  /** Nothing is broken that the loss of one more server would make worse. */
  | { readonly id: 'ready'; readonly state: ChecklistStepState; readonly hindrances: readonly Blocker[] }
  | {
      readonly id: 'leaders';
      readonly state: ChecklistStepState;
      /** Streams with more than one copy that it leads, and another member could. */
      readonly streams: number;
      /** Those that nobody takes over now. */
      readonly staying: number;
      readonly leadsMeta: boolean;
    }
  | {
      readonly id: 'copies';
      readonly state: ChecklistStepState;
      readonly verdict: EvacuationVerdict;
      /** Streams whose copies are on their way. */
      readonly moving: number;
      /** Streams that no other server takes. */
      readonly staying: number;
      /** It is off, and nobody can say what it held. */
      readonly hidden?: true;
    }
  | { readonly id: 'meta'; readonly state: ChecklistStepState }
  | {
      readonly id: 'stop';
      readonly state: ChecklistStepState;
      readonly presence: Presence;
      /** Streams that have their only copy there, and those that take no writes without it. */
      readonly unreachable: readonly StreamModel[];
      readonly stopping: readonly StreamModel[];
    }
  | {
      readonly id: 'start';
      readonly state: ChecklistStepState;
      readonly presence: Presence;
      /** Others that do not answer either, or leave. */
      readonly others: readonly ServerName[];
    }
  | { readonly id: 'remove'; readonly state: ChecklistStepState; readonly quorum: Quorum | null }
  /** Everything is whole again. */
  | {
      readonly id: 'whole';
      readonly state: ChecklistStepState;
      readonly hindrances: readonly Blocker[];
      /** Before the next server goes: what the others say of themselves. */
      readonly selfReported?: SelfReportedHealth;
    };

/** How many servers say that they are healthy, and which have not said whether they are. */
export interface SelfReportedHealth {
  readonly healthy: number;
  readonly unreported: readonly ServerName[];
  /** Of the oldest word; `null`: none has come. */
  readonly asOf: LocalMs | null;
}

/** How a server is taken out for good. */
export interface Decommission {
  readonly server: ServerName;
  readonly domain: DomainName;
  /** `false`: nobody speaks of such a server, any more or ever. */
  readonly known: boolean;
  readonly steps: readonly ChecklistStep[];
  /** Every step is done. */
  readonly ended: boolean;
}

export type RestartState = 'restarted' | 'current' | 'down' | 'waiting';

/** One server of a rolling restart. */
export interface RestartRow {
  readonly server: ServerName;
  readonly version: string | null;
  readonly state: RestartState;
}

/** How all servers are restarted, one after the other. */
export interface RollingRestart {
  /** In the order in which they are restarted. */
  readonly servers: readonly RestartRow[];
  /** The one whose turn it is; `null`: none, or all are restarted. */
  readonly current: ServerName | null;
  /** Of that one; without one only whether everything is whole. */
  readonly steps: readonly ChecklistStep[];
  readonly ended: boolean;
}

/** What has not been reached stays locked, unless the cluster shows that it is done or under way all the same. */
export function lockLaterSteps(steps: readonly ChecklistStep[]): readonly ChecklistStep[] {
  let isLocked = false;
  return steps.map((step): ChecklistStep => {
    const state = isLocked && (step.state === 'open' || step.state === 'blocked') ? 'locked' : step.state;
    isLocked ||= step.state !== 'done';
    return { ...step, state };
  });
}
