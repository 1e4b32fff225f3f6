import type { Count } from '#domain/base/count.ts';
import type { AccountId, ConsumerKey, StreamKey } from '#domain/base/ids.ts';
import type { LocalMs, ServerMs } from '#domain/base/time.ts';
import type { FailureState } from '#domain/cluster/model/failure-state.ts';

export type FailureEvent = 'maxDeliveries' | 'messageTerminated';

/** What an advisory says of a message that a consumer will not deliver again, although no client has acknowledged it. */
export interface FailureReport {
  readonly consumer: ConsumerKey;
  readonly sequence: Count;
  readonly event: FailureEvent;
  readonly deliveries: number | null;
  /** The text of the client or the server that terminated it. */
  readonly why: string | null;
  readonly at: LocalMs;
  /** By the server's clock; in a replay, that of the message itself. A message that was stored later is another one with the same sequence. */
  readonly time: ServerMs | null;
}

/** Names a tracked message. Each account counts its own, so an id says nothing about other accounts. */
export interface TrackedRef {
  readonly account: AccountId;
  readonly id: number;
}

/** A failed message, or a message of a replay. It has neither subject nor body, because the service saves it. */
export interface TrackedMessage extends TrackedRef, Omit<FailureReport, 'consumer' | 'event'> {
  readonly stream: StreamKey;
  /** Both are `null` for a message of a replay. */
  readonly consumer: ConsumerKey | null;
  readonly event: FailureEvent | null;
  /** If a copy that was published has failed too, `sequence` is that of the copy, and these are the ones before. */
  readonly earlier: readonly Count[];
  readonly hasFailedAgain: boolean;
  /** Its stream no longer has it. */
  readonly isRemoved: boolean;
  readonly isDismissed: boolean;
  /** Its sequence in the stream that keeps copies of failed messages. */
  readonly kept: Count | null;
  /** It should have been kept, but was gone already or could not be copied. */
  readonly isMissed: boolean;
  /** What the latest run has done with it. */
  readonly attempt: ResendAttempt | null;
  /** Follows from the other fields. */
  readonly state: FailureState;
}

export type FailedMessage = TrackedMessage & FailureReport;

export const isFailure = (message: TrackedMessage): message is FailedMessage => message.consumer !== null;

export type ResendWay = 'publish' | 'direct';

/** Why a message cannot be sent. */
export const skipReasons = [
  'gone',
  'sentAlready',
  'consumerGone',
  'filterChanged',
  'noSubject',
  'serverSubject',
  'notListened',
  'bucket',
  'sealed',
  'noAck',
  'setting',
  'unrepeatable',
  'noDirect',
  'badHeaders',
  'tooLarge',
  'refused',
] as const;
export type SkipReason = (typeof skipReasons)[number];

export type ResendAttempt = UnsentAttempt | SentAttempt;

interface UnsentAttempt {
  readonly run: string;
  readonly outcome: 'queued' | SkipReason;
}

export const sentOutcomes = [
  /** This is saved before the message leaves, so that a crash cannot hide that it may have left. */
  'sending',
  /** Its run ended while it was on its way. The next run finds out whether it arrived. */
  'inDoubt',
  /** There is no way to find that out. */
  'unknown',
  'stored',
  'processed',
  /** Its consumer is past it, but Conclave may have missed an advisory that says that it failed. */
  'unconfirmed',
  'failed',
] as const;

export interface SentAttempt {
  readonly run: string;
  readonly outcome: (typeof sentOutcomes)[number];
  readonly way: ResendWay;
  /** The stream that stores the copy, or from which the message is delivered directly. */
  readonly via: StreamKey;
  /** When it was first sent. */
  readonly at: LocalMs;
  /** That stream had reached this sequence before. */
  readonly after: Count;
  readonly copy: Count | null;
  /** The sequence of an original that is still to be removed. */
  readonly removes: Count | null;
}

export const isSent = (attempt: ResendAttempt | null): attempt is SentAttempt => attempt !== null && 'way' in attempt;

/** Its run has not sent it yet, or does not know yet whether it has. */
export function isUnsent({ attempt, isDismissed }: TrackedMessage): boolean {
  return !isDismissed && (attempt?.outcome === 'queued' || attempt?.outcome === 'inDoubt');
}

/** It has failed, and no copy of it is known to be on its way or processed. */
export function awaitsCopy({ consumer, attempt }: TrackedMessage): boolean {
  return consumer !== null && (!isSent(attempt) || attempt.outcome === 'failed');
}

/** Its copy is stored, and its original is still to be removed. */
export function isDueForRemoval({ attempt }: TrackedMessage): boolean {
  return isSent(attempt) && attempt.copy !== null && attempt.removes !== null;
}

/** A message that nothing has happened to yet. */
export const untouched = {
  earlier: [],
  hasFailedAgain: false,
  isRemoved: false,
  isDismissed: false,
  kept: null,
  isMissed: false,
  attempt: null,
} as const;

const statesOfOutcomes: Readonly<Partial<Record<ResendAttempt['outcome'], FailureState>>> = {
  sending: 'sentAgain',
  stored: 'sentAgain',
  inDoubt: 'unknown',
  unknown: 'unknown',
  processed: 'processed',
  unconfirmed: 'processed',
};

export function failureStateOf(message: Omit<TrackedMessage, 'id' | 'state'>): FailureState {
  if (message.isDismissed) return 'dismissed';
  const byAttempt = message.attempt && statesOfOutcomes[message.attempt.outcome];
  if (byAttempt) return byAttempt;
  if (message.isRemoved && message.kept === null) return 'gone';
  return message.hasFailedAgain ? 'failedAgain' : 'waiting';
}
