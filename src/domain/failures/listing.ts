import type { AccountQueryError } from '#domain/account/queries.ts';
import type { AccountId, ConsumerKey, StreamKey } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import { failureStates, isOpen, type FailureState } from '#domain/cluster/model/failure-state.ts';
import type { BodyStart } from '#domain/messages/bodies/body-start.ts';
import type { Preview } from '#domain/messages/bodies/preview.ts';
import type { FailureLedger } from './ledger.ts';
import type { ResendError } from './resend.ts';
import type { FailureEvent, TrackedMessage, TrackedRef } from './tracked-message.ts';

export interface FailureReason {
  readonly event: FailureEvent;
  readonly why: string | null;
}

/** Which messages are meant. `null` and the empty text leave none out. */
export interface FailureFilter {
  readonly account: AccountId | null;
  readonly stream: StreamKey | null;
  readonly consumer: ConsumerKey | null;
  /** Those of one run, which may be a replay. */
  readonly run: string | null;
  /** `open`: waiting, or failed again. */
  readonly state: FailureState | 'open' | null;
  readonly reason: FailureReason | null;
  readonly subject: string | null;
  /** To be found in the subject, the headers, the body or the reason. */
  readonly text: string;
}

export const allFailures: FailureFilter = {
  account: null,
  stream: null,
  consumer: null,
  run: null,
  state: null,
  reason: null,
  subject: null,
  text: '',
};

/** All messages of a filter, or `only` some of them. */
export interface FailureSelection {
  readonly filter: FailureFilter;
  readonly only: readonly TrackedRef[] | null;
}

export const failureGroupings = ['consumer', 'subject', 'reason'] as const;
export type FailureGrouping = (typeof failureGroupings)[number];

export const maxListedFailures = 100;
const maxFailureGroups = 200;
/** That can be picked one by one. A filter selects any number. */
export const maxSelectedFailures = 1000;

export interface FailureQuery {
  readonly filter: FailureFilter;
  readonly groupBy: FailureGrouping | null;
  /** How many of the newest messages to pass over. */
  readonly offset: number;
}

/** Messages that have the same consumer, subject or reason. */
export interface FailedMessageGroup {
  /** What narrows a filter to this group. Empty for the messages whose subject is not known. */
  readonly by: Partial<Pick<FailureFilter, 'consumer' | 'subject' | 'reason'>>;
  readonly messages: number;
  readonly open: number;
  readonly lastAt: LocalMs;
}

export interface FailureTally {
  /** Of the filter's messages, whichever state it asks for. */
  readonly states: Readonly<Record<FailureState, number>>;
  /** Among the processed. */
  readonly unconfirmed: number;
  /** Should have been kept, and are not. */
  readonly missed: number;
  /** Those that a run has yet to send. */
  readonly queued: number;
  /** The first few streams that the messages are of. */
  readonly streams: readonly StreamKey[];
}

export interface FailurePage extends FailureTally {
  readonly total: number;
  /** Newest first. Empty if they are grouped. */
  readonly rows: readonly TrackedMessage[];
  /** The largest first. */
  readonly groups: readonly FailedMessageGroup[];
  readonly groupCount: number;
}

/** Why copies of a stream's failed messages are not being made. `noStream`: the stream for them does not exist. */
export type KeepProblem = AccountQueryError | { readonly kind: 'noStream' };

export interface FailureListing extends FailurePage {
  readonly at: LocalMs;
  /** Messages whose contents the filter or the grouping needs, and that have not been read yet. */
  readonly unread: number;
  /** Why some of them cannot be read. */
  readonly problem: AccountQueryError | null;
  /** Unsettled failures that the list had no room for. */
  readonly overflow: number;
  readonly firstListened: LocalMs | null;
  readonly gaps: readonly { readonly from: LocalMs; readonly to: LocalMs }[];
  /** The applications' streams of advisories that have been read too. */
  readonly advisoryStreams: readonly StreamKey[];
  /** The streams whose failed messages are kept. */
  readonly kept: readonly { readonly stream: StreamKey; readonly problem: KeepProblem | null }[];
  /** What has stopped the filter's run. */
  readonly trouble: ResendError | null;
}

/** What is shown of a listed message's contents. A message that is gone has none. */
export interface FailurePreview extends TrackedRef {
  readonly subject: string;
  readonly size: number;
  readonly preview: Preview;
  readonly start?: BodyStart;
}

export interface FailurePreviews {
  readonly previews: readonly FailurePreview[];
  /** Why some messages could not be read. */
  readonly problem: AccountQueryError | null;
}

/** What reading a message has told. `undefined`: it is gone, or has not been read. */
export type ReadContents = (
  message: TrackedMessage,
) => { readonly subject: string | null; readonly hasText: boolean } | undefined;

export const notRead: ReadContents = () => undefined;

export function needsContents({ subject, text }: FailureFilter, groupBy: FailureGrouping | null = null): boolean {
  return subject !== null || text !== '' || groupBy === 'subject';
}

/** The messages of a filter as far as the ledger can tell, in any state. Oldest first. */
export function candidatesOf(ledger: FailureLedger, filter: FailureFilter): readonly TrackedMessage[] {
  const { run, reason } = filter;
  return (run === null ? ledger.failures : ledger.all).filter(
    (one) =>
      isAt(one, filter) &&
      (run === null || one.attempt?.run === run) &&
      (reason === null || (one.event === reason.event && one.why === reason.why)),
  );
}

/**
 * The same for a selection, in the filter's state. Messages that are picked one by one are held only to the filter's
 * account, stream and consumer, which is what rights and the audit log go by.
 */
export function selectedOf(ledger: FailureLedger, { filter, only }: FailureSelection): readonly TrackedMessage[] {
  if (only === null) return candidatesOf(ledger, filter).filter((one) => hasState(one, filter.state));
  return [...new Set(only.flatMap((ref) => ledger.get(ref) ?? []))].filter((one) => isAt(one, filter));
}

function isAt(message: TrackedMessage, { account, stream, consumer }: FailureFilter): boolean {
  return (
    (account === null || message.account === account) &&
    (stream === null || message.stream === stream) &&
    (consumer === null || message.consumer === consumer)
  );
}

function hasState({ state }: TrackedMessage, wanted: FailureFilter['state']): boolean {
  return wanted === null || (wanted === 'open' ? isOpen(state) : state === wanted);
}

export function hasContents(message: TrackedMessage, filter: FailureFilter, contentsOf: ReadContents): boolean {
  if (!needsContents(filter)) return true;
  const contents = contentsOf(message);
  return contents !== undefined && contents.hasText && (filter.subject ?? contents.subject) === contents.subject;
}

export function pageOf(
  candidates: readonly TrackedMessage[],
  { filter, groupBy, offset }: FailureQuery,
  contentsOf: ReadContents,
): FailurePage {
  const inAnyState = candidates.filter((one) => hasContents(one, filter, contentsOf));
  const matches = inAnyState.filter((one) => hasState(one, filter.state));
  const groups = groupBy === null ? [] : groupsOf(matches, groupBy, contentsOf);
  const end = groupBy === null ? Math.max(matches.length - offset, 0) : 0;
  const rows = matches.slice(Math.max(end - maxListedFailures, 0), end).map((one) => ({ ...one }));
  return {
    ...tallyOf(inAnyState),
    total: matches.length,
    rows: rows.reverse(),
    groups: groups.slice(0, maxFailureGroups),
    groupCount: groups.length,
  };
}

const maxNamedStreams = 20;

function tallyOf(messages: readonly TrackedMessage[]): FailureTally {
  const states = { waiting: 0, failedAgain: 0, sentAgain: 0, processed: 0, unknown: 0, dismissed: 0, gone: 0 };
  const counts = { unconfirmed: 0, missed: 0, queued: 0 };
  const streams = new Set<StreamKey>();
  for (const { state, attempt, isMissed, stream } of messages) {
    states[state] += 1;
    if (state === 'processed' && attempt?.outcome === 'unconfirmed') counts.unconfirmed += 1;
    if (isMissed && (isOpen(state) || state === 'gone')) counts.missed += 1;
    if (attempt?.outcome === 'queued' && isOpen(state)) counts.queued += 1;
    if (streams.size < maxNamedStreams) streams.add(stream);
  }
  return { states, ...counts, streams: [...streams] };
}

export const totalOf = (states: FailureTally['states']) => failureStates.reduce((sum, one) => sum + states[one], 0);

function groupsOf(
  messages: readonly TrackedMessage[],
  groupBy: FailureGrouping,
  contentsOf: ReadContents,
): readonly FailedMessageGroup[] {
  const groups = new Map<string | null, { -readonly [Key in keyof FailedMessageGroup]: FailedMessageGroup[Key] }>();
  for (const message of messages) {
    const { consumer, event, why, state, at } = message;
    const subject = groupBy === 'subject' ? (contentsOf(message)?.subject ?? null) : null;
    const keys = { consumer, subject, reason: event && (why === null ? event : `${event} ${why}`) };
    const key = keys[groupBy];
    let group = groups.get(key);
    if (group === undefined) {
      const parts = { consumer: { consumer }, subject: { subject }, reason: { reason: event && { event, why } } };
      group = { by: key === null ? {} : parts[groupBy], messages: 0, open: 0, lastAt: at };
      groups.set(key, group);
    }
    group.messages += 1;
    group.open += Number(isOpen(state));
    group.lastAt = at;
  }
  return [...groups.values()].sort((a, b) => b.open - a.open || b.messages - a.messages);
}
