import * as v from 'valibot';
import {
  maxFetchBatch,
  maxFetchWaitSeconds,
  parseAckSubject,
  type AckArgs,
  type AckResponse,
  type FetchArgs,
  type FetchEnd,
  type FetchResult,
} from '#domain/account/consume.ts';
import type { Publication, PublishAck, PublishArgs } from '#domain/publishing/publish.ts';
import { isRollup, type RollupArgs, type RollupPlan } from '#domain/publishing/rollup.ts';
import type { OperationTally } from '#domain/actions/audit/operation.ts';
import { compare, type Count } from '#domain/base/count.ts';
import { ofAccount } from '#contract/access.ts';
import { isRising } from '#contract/arguments/command-reader.ts';
import { byKind, consumer, count, finite, shape, stream, text, upTo } from '#contract/arguments/fields.ts';
import { limited } from '#contract/arguments/reading.ts';
import { failed, unconfirmed } from '#contract/audit-rule.ts';
import { mayRun } from '#contract/command-rights.ts';
import { operation, typed } from '#contract/declare.ts';

const writing = ofAccount('operator', 'publish');
const headers = v.array(v.tuple([v.string(), v.string()]));
export const publishedHeaders = limited(headers, (rights, lines) => !isRollup(lines) || mayRun(rights, 'streamPurge'));
const ordinaryEnds: readonly FetchEnd[] = ['complete', 'empty', 'expired', 'limitReached'];
const verdicts = { acknowledge: 'ack', negative: 'nak', terminate: 'term', inProgress: 'ackProgress' } as const;

export const publishingContract = {
  'query:publish': operation({
    access: writing,
    args: shape<PublishArgs>({
      stream,
      publication: shape<Publication>({
        subject: text,
        body: v.instance(Uint8Array),
        headers: publishedHeaders,
        id: v.nullable(v.string()),
        lastSequence: v.nullable(count),
        lastSubjectSequence: v.nullable(count),
        ttl: v.nullable(v.union([finite, v.literal('never')])),
      }),
      rollup: v.exactOptional(v.object({ basis: text, atMost: v.nullable(count), isRising })),
      again: v.exactOptional(count),
    }),
    value: typed<PublishAck>(),
    audit: {
      entry: ({ stream, publication }) => ({
        kind: isRollup(publication.headers) ? 'rollup' : 'publish',
        stream,
        item: publication.subject,
      }),
      end: ({ sequence, duplicate, purged }) => ({
        tally: { ...tallyOf(duplicate ? [] : [sequence]), ...(purged !== undefined && { purged }) },
      }),
    },
    tenant: { rate: 'changes' },
  }),
  'query:rollupPlan': operation({
    access: ofAccount('operator', 'stream-delete'),
    args: shape<RollupArgs>({ stream, subject: text, headers }),
    value: typed<RollupPlan>(),
    audit: 'readsOnly',
  }),
  /** Also works under a prefix, but messages cannot be acknowledged there. */
  'query:fetchNext': operation({
    access: writing,
    args: shape<FetchArgs>({
      consumer,
      batch: upTo(maxFetchBatch),
      wait: v.pipe(v.number(), v.minValue(0), v.maxValue(maxFetchWaitSeconds * 1000)),
      group: v.nullable(v.object({ name: text, pin: v.nullable(text) })),
    }),
    value: typed<FetchResult>(),
    audit: {
      entry: ({ consumer }) => ({ kind: 'fetch', consumer }),
      end: ({ deliveries, end }) => {
        const tally = tallyOf(deliveries.map(({ sequence }) => sequence));
        if (ordinaryEnds.includes(end)) return { tally };
        return { tally, outcome: end === 'silent' || end === 'connectionLost' ? unconfirmed : failed(end) };
      },
    },
    tenant: { rate: 'changes' },
  }),
  /** Confirmed by the consumer's leader. */
  'query:settle': operation({
    access: writing,
    args: shape<AckArgs>({
      consumer,
      reply: text,
      verdict: byKind<AckResponse>({
        acknowledge: {},
        inProgress: {},
        negative: { delay: finite },
        terminate: { reason: text },
      }),
    }),
    value: typed<null>(),
    audit: {
      entry: ({ consumer, verdict }) => ({ kind: verdicts[verdict.kind], consumer }),
      end: (_, { reply }) => {
        const delivery = parseAckSubject(reply);
        return { tally: tallyOf(delivery === null ? [] : [delivery.sequence]), goesOn: true };
      },
      seriesPause: 2000,
    },
  }),
};

function tallyOf(sequences: readonly Count[]): OperationTally {
  const [first, ...others] = sequences.toSorted(compare);
  return { messages: sequences.length, ...(first !== undefined && { sequences: [first, others.at(-1) ?? first] }) };
}
