import type { DomainName, ServerName, StreamKey } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type {
  AccountModel,
  ClusterModel,
  MetaGroup,
  ServerModel,
  StreamModel,
} from '#domain/cluster/model/cluster-model.ts';
import type { DesiredFacts } from '#domain/replies/raft.ts';
import type { Outcome } from '#domain/actions/commands/command.ts';
import type { CopyRisk } from '#domain/actions/preconditions/copy-risk.ts';

/** The rows that an evacuation is planned from. Available to pages as well as the engine. */
export interface EvacuationCluster {
  readonly link: ClusterModel['link'];
  readonly servers: readonly ServerModel[];
  readonly metas: readonly MetaGroup[];
  readonly streams: readonly StreamModel[];
  readonly accounts: readonly AccountModel[];
}

/** Why no other server can take a replica. */
export type StayReason =
  /** Every server in its cluster already has a replica. */
  | { readonly kind: 'everywhere' }
  /** The placement requires tags that no other server has. */
  | { readonly kind: 'tags'; readonly tags: readonly string[] }
  /** Replicas must differ in a unique tag, and no unused value is left. */
  | { readonly kind: 'uniqueTag' }
  | { readonly kind: 'noRoom' }
  /** Several of these reasons, or another one. */
  | { readonly kind: 'noneFits' };

/** The servers could lose messages by moving the replica. */
interface UnsafeMove {
  readonly kind: CopyRisk;
}

/** Why a replica cannot be moved yet. */
export type WaitReason = 'turn' | 'noLeader' | 'changing' | 'incomplete' | 'unread';

/** The new replica's progress, from its own store. */
export interface CatchUpProgress {
  readonly server: ServerName;
  /** 0 to 1; `null` if not reported. */
  readonly share: number | null;
  readonly left: DurationMs | null;
}

export type EvacuationPhase =
  | { readonly kind: 'waits'; readonly why: WaitReason }
  | { readonly kind: 'stays'; readonly why: StayReason | UnsafeMove }
  /** The move is requested, and the old replica still exists. `desired`: the leader's progress (2.15). */
  | { readonly kind: 'moves'; readonly desired: DesiredFacts | null; readonly filling: CatchUpProgress | null }
  /** The old replica is gone and the new one is still catching up: up to 2.10 the old one is removed first. */
  | { readonly kind: 'fills'; readonly filling: CatchUpProgress | null }
  | { readonly kind: 'gone' }
  | { readonly kind: 'failed'; readonly outcome: Outcome };

/** One stream of an evacuation. */
export interface EvacuationRow {
  /** Set while it waits, if it needs temporary settings to move safely. */
  readonly detour?: true;
  readonly stream: StreamModel;
  readonly phase: EvacuationPhase;
  /** The server is the stream's leader. */
  readonly leads: boolean;
  /** Servers that could take the replica, likeliest first, allowing for the moves before it. */
  readonly candidates: readonly ServerName[];
}

/** What an evacuation has yet to take off a server. */
export type Remains =
  | { readonly kind: 'nothing' }
  /** The server is not responding, or has not reported its contents. */
  | { readonly kind: 'notKnown' }
  | {
      readonly kind: 'left';
      readonly replicas: number;
      /** Those that are their stream's only replica. */
      readonly singleReplicas: number;
      readonly leads: number;
      /** Consumer replicas, by the server's own count. */
      readonly consumers: number;
      readonly leadsMeta: boolean;
      /** New replicas on other servers that are still catching up. */
      readonly filling: number;
    };

/** The current state of an evacuation. */
export interface Evacuation {
  readonly rows: readonly EvacuationRow[];
  readonly remains: Remains;
}

/** A condition that stops an evacuation automatically, or keeps it from starting. */
export type EvacuationAlarm =
  | { readonly kind: 'linkNotLive' }
  | { readonly kind: 'noMetaLeader' }
  /** The meta group has exactly a quorum of responding peers. */
  | { readonly kind: 'noSpareVote' }
  | { readonly kind: 'serverSilent'; readonly server: ServerName }
  /** The meta group has a peer of unknown name. */
  | { readonly kind: 'memberUnknown' }
  /** A stream has lost quorum or all its replicas. */
  | { readonly kind: 'streamStopped'; readonly stream: StreamKey }
  | { readonly kind: 'moveFailed'; readonly stream: StreamKey }
  /** The server was asked to step down as meta leader, but is still or again the leader. */
  | { readonly kind: 'leadsMetaStill' }
  /** The single request for the whole server failed. */
  | { readonly kind: 'requestFailed'; readonly outcome: Outcome };

/** `allAtOnce`: one request for the whole server (2.15), if every stream has a target. */
export type EvacuationPace = 'paced' | 'allAtOnce';

/** The person who asked the service for a state. The audit log names them for all that is sent in it. */
interface AskedBy {
  readonly person?: string;
}

export type EvacuationRunState =
  | ({ readonly kind: 'running' } & AskedBy)
  /** No new moves start; running ones continue. `interrupted`: its state when the service stopped, if that is why. */
  | ({ readonly kind: 'paused'; readonly interrupted?: 'running' | 'cancelling' } & AskedBy)
  | { readonly kind: 'stopped'; readonly alarm: EvacuationAlarm }
  /** Running moves are being cancelled. */
  | ({ readonly kind: 'cancelling' } & AskedBy)
  | { readonly kind: 'cancelled' }
  | { readonly kind: 'ended' };

/**
 * The state that only the engine running an evacuation keeps. Everything else is in the model, so a page opened later
 * has it too.
 */
export interface EvacuationRun {
  readonly server: ServerName;
  readonly domain: DomainName;
  readonly pace: EvacuationPace;
  readonly state: EvacuationRunState;
  readonly startedAt: LocalMs;
  /** Streams that have had a replica on the server since the start. */
  readonly streams: readonly StreamKey[];
  /** Streams with a request in flight. */
  readonly sent: readonly StreamKey[];
  readonly failed: readonly { readonly stream: StreamKey; readonly outcome: Outcome }[];
  /** The number of meta step-downs requested. */
  readonly stepDowns: number;
  /** The request for the whole server was sent. */
  readonly askedAll: boolean;
}

export type EvacuationRequest =
  /** Starts, or resumes after a pause or an alarm. */
  | { readonly kind: 'start'; readonly server: ServerName; readonly domain: DomainName; readonly pace: EvacuationPace }
  | { readonly kind: 'pause' }
  /** Cancels running moves, including those started by an earlier page. */
  | { readonly kind: 'cancel'; readonly server: ServerName; readonly domain: DomainName };

/** Why an evacuation does not start. */
export type EvacuationRefusal =
  | EvacuationAlarm
  | { readonly kind: 'readOnly' }
  /** A peer change is running, in this tab or another one of this browser. */
  | { readonly kind: 'anotherRunning' };

export function personOf(state: EvacuationRunState): string | undefined {
  return 'person' in state ? state.person : undefined;
}

/** The same after a restart of the service. */
export function runIdOf({ startedAt }: EvacuationRun): string {
  return `evacuation-${startedAt}`;
}

export function progressOf({ streams, server }: EvacuationRun, model: ClusterModel | null) {
  const left = streams.filter((key) => model?.streams.get(key)?.replicas.some((one) => one.server === server));
  return { done: streams.length - left.length, of: streams.length };
}

/** Extracts the rows from a model. */
export function evacuationClusterOf({ link, servers, metas, streams, accounts }: ClusterModel): EvacuationCluster {
  return {
    link,
    servers: [...servers.values()],
    metas: [...metas.values()],
    streams: [...streams.values()],
    accounts: [...accounts.values()],
  };
}
