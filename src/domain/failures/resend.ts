import type { AccountQueryError } from '#domain/account/queries.ts';
import type { Count } from '#domain/base/count.ts';
import type { AccountId, ConsumerKey, StreamKey } from '#domain/base/ids.ts';
import type { RangeArgs } from '#domain/messages/reading/message-search.ts';
import type { FailureSelection } from './listing.ts';
import type { SkipReason } from './tracked-message.ts';

/** The subject that a message of a replay is published to. */
export type ReplayTarget =
  | { readonly kind: 'original' }
  | { readonly kind: 'subject'; readonly subject: string }
  | { readonly kind: 'header'; readonly name: string };

/** The messages to send. */
export type ResendSource =
  | ({ readonly kind: 'failures' } & FailureSelection)
  /** `only`: these sequences of the range, which a search has found. */
  | ({ readonly kind: 'replay'; readonly only: readonly Count[] | null; readonly target: ReplayTarget } & RangeArgs)
  /** What a run has left. */
  | { readonly kind: 'rest'; readonly run: string };

export interface ResendChoices {
  /** Delivers to the failed consumer's workers alone, where publishing would reach others too or is not possible. */
  readonly isDirect: boolean;
  /** From work queues and interest streams, where they would otherwise stay. */
  readonly removesOriginals: boolean;
  /** Messages a second. `null`: as fast as the servers take them. */
  readonly rate: number | null;
}

export const resendRates = [10, 100, 1000, null] as const;
export const defaultResendRate = 100;
/** Each direct delivery creates and deletes a consumer, which the meta group has to agree on. */
export const maxDirectRate = 50;

/** Of the replays that are listed at one time. */
export const maxReplayedMessages = { cluster: 100_000, tenant: 10_000 } as const;

export interface ResendRequest {
  /** Chosen by the page. Requests with the same id and source are about the same messages, which are read once. */
  readonly draft: string;
  readonly source: ResendSource;
  readonly choices: ResendChoices;
}

export interface ResendTask extends ResendChoices {
  readonly kind: 'resend';
  /** Where the messages come from. */
  readonly streams: readonly StreamKey[];
  /** `null`: they are failed messages. */
  readonly target: ReplayTarget | null;
}

/** Whether the workers of a consumer can be given single messages directly. */
export type DirectOffer =
  | { readonly kind: 'offered' }
  /** It takes two pulls of a worker to tell how it pulls. */
  | { readonly kind: 'watching' }
  /** Workers use a library with which this was never tried. Empty: no server says what they use. */
  | { readonly kind: 'library'; readonly names: readonly string[] }
  | { readonly kind: DirectObstacle };

export type DirectObstacle =
  | 'notKept'
  | 'shortLivedInboxes'
  | 'noWorker'
  | 'cannotWatch'
  | 'ackPolicy'
  | 'priorityGroups'
  | 'paused';

/** A consumer that gets published messages. */
export interface PlannedReceiver {
  readonly consumer: ConsumerKey;
  readonly messages: number;
  /** Those of them that it has not failed to process, and therefore gets twice. None in a replay. */
  readonly duplicates: number;
}

/** What is published to one stream. */
export interface PlannedPublishing {
  readonly stream: StreamKey;
  readonly messages: number;
  readonly receivers: readonly PlannedReceiver[];
  /** Mirrors and sources of the stream, which get what their filters match. */
  readonly copiedTo: readonly StreamKey[];
  readonly isRepublished: boolean;
}

/** The messages of one consumer for which publishing would reach others too, or is not possible. */
export interface PlannedDirect {
  readonly consumer: ConsumerKey;
  readonly offer: DirectOffer;
  /** How many would be delivered directly, if that is offered and chosen. */
  readonly messages: number;
}

export interface ResendPlan {
  /** Identifies what this plan says. A run starts only with the basis of the latest plan. */
  readonly basis: string;
  /** All that will be sent. */
  readonly messages: number;
  readonly publishing: readonly PlannedPublishing[];
  readonly direct: readonly PlannedDirect[];
  readonly skipped: Readonly<Partial<Record<SkipReason, number>>>;
  /** Originals that would stay in their stream for good, unless they are removed. */
  readonly removable: number;
  /** Were on their way when a run ended. Each is sent only if it is found not to have arrived. */
  readonly inDoubt: number;
  /** May have arrived before, and are sent all the same. */
  readonly mayRepeat: number;
  /** Originals that an earlier run has copied, but not removed yet. */
  readonly dueRemovals: number;
  /** Publishing takes a user of the account itself. */
  readonly needsConnection: readonly AccountId[];
}

export type ResendPlanning =
  | { readonly kind: 'reading'; readonly done: number; readonly of: number }
  | { readonly kind: 'ready'; readonly plan: ResendPlan }
  | { readonly kind: 'failed'; readonly trouble: ResendError };

/** What keeps a run from being planned, from starting, or from going on. */
export type ResendError =
  | AccountQueryError
  /** Another consumer or stream would now get the messages, or the messages themselves have changed. */
  | { readonly kind: 'planChanged' }
  /** The service cannot note in its state folder what it is about to send. */
  | { readonly kind: 'notSaved' }
  /** Another run is sending messages of the same stream. */
  | { readonly kind: 'taken' }
  | { readonly kind: 'tooManyRuns' }
  /** A range of kept messages, which stay when they have been sent again and processed. */
  | { readonly kind: 'keptRange' }
  | { readonly kind: 'tooManyMessages'; readonly limit: number }
  /** A stream has more consumers than could be listed, or some did not respond. */
  | { readonly kind: 'consumersUnknown' }
  | { readonly kind: 'workerGone' };
