import * as v from 'valibot';
import { failureStates } from '#domain/cluster/model/failure-state.ts';
import type { FateSubject, MessageFates } from '#domain/failures/fate.ts';
import type { KeepLimits, KeepOutcome } from '#domain/failures/keep-stream.ts';
import {
  failureGroupings,
  maxListedFailures,
  maxSelectedFailures,
  needsContents,
  type FailureFilter,
  type FailureListing,
  type FailurePreviews,
  type FailureQuery,
  type FailureReason,
} from '#domain/failures/listing.ts';
import type {
  ReplayTarget,
  ResendChoices,
  ResendPlanning,
  ResendRequest,
  ResendSource,
  ResendError,
} from '#domain/failures/resend.ts';
import type { TrackedRef } from '#domain/failures/tracked-message.ts';
import { maxMatches, maxSearchTextLength } from '#domain/messages/reading/message-search.ts';
import type { Need } from '#domain/session/access/grants.ts';
import type { Result } from '#lib/result.ts';
import { allows, ofAccount } from '#contract/access.ts';
import {
  account,
  byKind,
  consumer,
  count,
  list,
  localTime,
  serverTime,
  shape,
  stream,
  text,
  whole,
  upTo,
} from '#contract/arguments/fields.ts';
import { limited } from '#contract/arguments/reading.ts';
import { failed } from '#contract/audit-rule.ts';
import { mayRemove, mayRun, runs } from '#contract/command-rights.ts';
import { operation, typed } from '#contract/declare.ts';

const reading = ofAccount('operator', 'messages');
const sending = ofAccount('operator', 'publish');
const mayRead: Need = (rights) => allows(reading, rights);

/** Sending a message again shows its contents to whoever subscribes, so it takes the right to read them too. */
export const maySendAgain: Need = (rights) => allows(sending, rights) && mayRead(rights);
/** Each direct delivery creates a consumer. */
export const mayDeliverDirectly = runs('consumerCreate');
export const mayKeepFailures: Need = (rights) => maySendAgain(rights) && mayRun(rights, 'streamCreate');

const id = v.pipe(v.string(), v.maxLength(64));
const positive = v.pipe(whole, v.minValue(1));
const refs = (max: number) => list(shape<TrackedRef>({ account, id: whole }), max);

const filter = limited(
  shape<FailureFilter>({
    account: v.nullable(account),
    stream: v.nullable(stream),
    consumer: v.nullable(consumer),
    run: v.nullable(id),
    state: v.nullable(v.picklist([...failureStates, 'open'])),
    reason: v.nullable(
      shape<FailureReason>({ event: v.picklist(['maxDeliveries', 'messageTerminated']), why: v.nullable(text) }),
    ),
    subject: v.nullable(text),
    text: v.pipe(v.string(), v.maxLength(maxSearchTextLength)),
  }),
  (rights, read) => (!needsContents(read) && read.reason === null) || mayRead(rights),
);
const selection = { filter, only: v.nullable(refs(maxSelectedFailures)) };

const request = {
  draft: id,
  source: byKind<ResendSource>({
    failures: selection,
    replay: {
      stream,
      from: count,
      to: count,
      filter: text,
      only: v.nullable(list(count, maxMatches)),
      target: byKind<ReplayTarget>({ original: {}, subject: { subject: text }, header: { name: text } }),
    },
    rest: { run: id },
  }),
  choices: shape<ResendChoices>({
    isDirect: limited(v.boolean(), (rights, isDirect) => !isDirect || mayDeliverDirectly(rights)),
    removesOriginals: limited(v.boolean(), (rights, removes) => !removes || mayRemove(rights)),
    rate: v.nullable(positive),
  }),
};

export interface FatesQuery {
  readonly messages: readonly FateSubject[];
  /** Lists only the consumers that have failed a message. Without this, only one message may be asked about. */
  readonly isFailedOnly: boolean;
}

export const failuresContract = {
  /** Without the right to read messages, it can neither search them nor tell them apart by subject or reason. */
  listFailures: operation({
    access: ofAccount('viewer', 'read'),
    args: shape<FailureQuery>({
      filter,
      groupBy: limited(
        v.nullable(v.picklist(failureGroupings)),
        (rights, by) => by === null || by === 'consumer' || mayRead(rights),
      ),
      offset: upTo(Number.MAX_SAFE_INTEGER),
    }),
    value: typed<FailureListing>(),
    audit: 'readsOnly',
  }),
  /** What has become of each message at each consumer of its stream. */
  messageFates: operation({
    access: reading,
    args: limited(
      shape<FatesQuery>({
        messages: list(shape<FateSubject>({ stream, seq: count, subject: text, time: serverTime }), maxMatches),
        isFailedOnly: v.boolean(),
      }),
      (_, { messages, isFailedOnly }) => isFailedOnly || messages.length === 1,
      'malformed',
    ),
    value: typed<readonly MessageFates[]>(),
    audit: 'readsOnly',
  }),
  previewFailures: operation({
    access: reading,
    args: refs(maxListedFailures),
    value: typed<FailurePreviews>(),
    audit: 'readsOnly',
  }),
  /** Gives up on those that had failed by `until`, or takes that back. Responds with how many have changed. */
  dismissFailures: operation({
    access: sending,
    args: v.object({ ...selection, until: localTime, isDismissed: v.boolean() }),
    value: typed<number>(),
    audit: {
      entry: ({ isDismissed, filter: { stream: ofStream, consumer: ofConsumer } }) => ({
        kind: isDismissed ? 'failuresDismiss' : 'failuresReopen',
        ...(ofConsumer === null ? ofStream !== null && { stream: ofStream } : { consumer: ofConsumer }),
      }),
      end: (messages) => ({ tally: { messages } }),
    },
    tenant: { rate: 'changes' },
  }),
  /** Without limits, it stops copying. The copies stay. */
  keepFailures: operation({
    access: sending,
    args: limited(
      v.object({
        stream,
        limits: v.nullable(shape<KeepLimits>({ maxAge: count, maxBytes: positive })),
      }),
      mayKeepFailures,
    ),
    value: typed<KeepOutcome>(),
    audit: {
      entry: ({ stream: kept, limits }) => ({ kind: limits ? 'failuresKeep' : 'failuresKeepEnd', stream: kept }),
      end: ({ kind }) => (kind === 'done' ? {} : { outcome: failed(kind) }),
    },
    tenant: { rate: 'changes' },
  }),
  /** Reads for a moment. Asked again with the same draft, it goes on reading, or counts the plan anew. */
  planResend: operation({
    access: reading,
    args: shape<ResendRequest>(request),
    value: typed<ResendPlanning>(),
    audit: 'readsOnly',
  }),
  /** Responds with the run's id. The run has an audit entry for each stream that its messages come from. */
  startResend: operation({
    access: sending,
    args: limited(v.object({ ...request, basis: id }), maySendAgain),
    value: typed<Result<string, ResendError>>(),
    audit: 'actions',
    tenant: { rate: 'runs' },
  }),
};
