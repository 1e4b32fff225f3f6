/**
 * In a handover, one stream takes over from another: in a conversion, in a failover to a mirror, and when the origin
 * comes back afterwards. `docs/internals/handovers.md` gives an overview.
 */
import type { AccountQueryError } from '#domain/account/queries.ts';
import type { AccountId, DomainName, StreamKey } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';

/** A stream in one of the service's clusters. */
export interface StreamInCluster {
  /** The id of another cluster. `null`: the one that runs the handover. */
  readonly cluster: string | null;
  readonly stream: StreamKey;
}

/** An account that a stream can be moved to, because the service has a user of it. */
export interface DestinationAccount {
  readonly cluster: string | null;
  readonly domain: DomainName;
  readonly account: AccountId;
  readonly accountName: string;
}

export const storages = ['file', 'memory'] as const;
export const retentions = ['limits', 'interest', 'workqueue'] as const;
/** How far the return of an origin is taken. Each stage includes those before it. */
export const comeBackStages = ['close', 'recover', 'mirror'] as const;

export interface ConversionChoices {
  readonly kind: 'convert';
  readonly stream: StreamKey;
  readonly to: StreamInCluster;
  readonly storage: (typeof storages)[number];
  readonly retention: (typeof retentions)[number];
  readonly replicas: number;
}

export interface FailoverChoices {
  readonly kind: 'failOver';
  /** The mirror. */
  readonly stream: StreamKey;
  /** Empty: those of the origin. */
  readonly subjects: readonly string[];
}

export interface ComeBackChoices {
  readonly kind: 'comeBack';
  /** The stream that a failover has promoted. */
  readonly stream: StreamKey;
  readonly until: (typeof comeBackStages)[number];
}

export type HandoverChoices = ConversionChoices | FailoverChoices | ComeBackChoices;
export const handoverKinds = ['convert', 'failOver', 'comeBack'] as const satisfies HandoverChoices['kind'][];

export interface HandoverTask {
  readonly kind: (typeof handoverKinds)[number];
  /** The stream on whose page it was started. */
  readonly stream: StreamKey;
}

/** One stream gives, and another takes. A conversion that keeps the name has two legs, by way of a temporary stream. */
export interface Leg {
  readonly from: StreamInCluster;
  readonly to: StreamInCluster;
}

export const stepNames = [
  'mirror',
  'snapshot',
  'verify',
  'pause',
  'close',
  'detach',
  'open',
  'place',
  'resume',
  'recover',
  'delete',
  'keep',
  'mirrorAgain',
] as const;

export interface HandoverStep {
  readonly name: (typeof stepNames)[number];
  /** The index of its leg. */
  readonly leg: number;
}

export const simpleTroubles = [
  'notSaved',
  'edited',
  'streamGone',
  'nameTaken',
  'stalled',
  'replicasBehind',
  'consumersSilent',
  'noFloor',
  'leaderDamaged',
  'superseded',
  'lastDeleted',
  'writtenAgain',
  'switched',
  'transferFailed',
  'unread',
  'otherStream',
  'tooManyStranded',
  'unrepeatable',
] as const;

/** Why a handover has stopped. */
export type HandoverError =
  | { readonly kind: (typeof simpleTroubles)[number] }
  | { readonly kind: 'differs'; readonly sequence: number }
  | { readonly kind: 'lacks'; readonly sequence: number }
  | { readonly kind: 'replicaShort'; readonly server: string }
  | { readonly kind: 'request'; readonly failure: AccountQueryError };

export const handoverStates = [
  'running',
  'takingBack',
  'interrupted',
  'stopped',
  'done',
  'takenBack',
  'abandoned',
] as const;

/** What a handover has done so far. */
export interface HandoverTally {
  /** Messages whose copies were compared by content. */
  readonly verified: number;
  /** For how long publishers were refused, at each switch. */
  readonly pauses: readonly DurationMs[];
  /** The most messages that the consumers together get a second time. */
  readonly redelivered: number;
  readonly recovered: number;
  /** Messages after the failover that both streams had stored. */
  readonly inBoth: number;
  /** Messages that were not recovered, because their subject has a newer value. */
  readonly superseded: number;
}

/** A handover as pages see it. */
export interface Handover extends HandoverTask {
  readonly id: string;
  readonly person: string;
  readonly startedAt: LocalMs;
  readonly legs: readonly Leg[];
  readonly steps: readonly HandoverStep[];
  /** The index of the step that is under way or comes next. */
  readonly step: number;
  readonly state: (typeof handoverStates)[number];
  readonly trouble: HandoverError | null;
  /** A conversion that was taken back after its first switch goes on to the old settings. */
  readonly isReturning: boolean;
  readonly tally: HandoverTally;
  /** `false`: a failover lets the mirror catch up with its closed origin. */
  readonly mayStrand: boolean;
  /** It has stopped with publishers refused or consumers paused. */
  readonly keepsWaiting: boolean;
  /** Of the current step, if it counts anything. */
  readonly progress: { readonly done: number; readonly of: number } | null;
}

export const handoverControls = ['resume', 'takeBack', 'abandon'] as const;
export type HandoverControl = (typeof handoverControls)[number];
