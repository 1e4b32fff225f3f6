/** Changes that can remove messages, each with the bounds that its plan must state. */
import type { Json } from '#domain/config/schema/write.ts';

type Settings = Readonly<Record<string, Json>>;

/** A consumer that has fetched its first `fetched` messages, and acknowledged all but those at the sequences `left`. */
export interface CaseConsumer {
  readonly config?: Settings;
  readonly fetched?: number;
  readonly left?: readonly number[];
  /** It has refused those messages until they reached `max_deliver`. */
  readonly isExhausted?: true;
}

/** The stream `S` has 30 messages, on `S.a`, `S.b` and `S.c` in turn. A change of a consumer is one of the first. */
export interface RemovalCase {
  readonly name: string;
  readonly stream?: Settings;
  readonly consumers?: readonly CaseConsumer[];
  readonly deleted?: readonly number[];
  /** An update that the stream has had since it got its messages. */
  readonly earlier?: Settings;
  readonly change:
    | { readonly stream: Settings }
    | { readonly consumer: Settings }
    | { readonly create: Settings }
    | { readonly resetTo: number | null }
    | { readonly purgeUpTo: number }
    | 'consumerDelete'
    | 'mirror';
  /** At least and at most; `null`: the plan removes nothing. */
  readonly removes: readonly [number, number] | null;
  /** How many are gone after a restart, where the plan cannot promise that any go at once. */
  readonly atLast?: number;
  /** The first minor version of 2 for which the case holds, and the first for which it no longer does. */
  readonly since?: number;
  readonly until?: number;
}

const interest = { retention: 'interest' };
const queue = { retention: 'workqueue' };
const on = (...letters: string[]) => ({ filter_subjects: letters.map((letter) => `S.${letter}`) });
const exhausted: CaseConsumer = { config: { max_deliver: 1 }, fetched: 10, left: [3, 7], isExhausted: true };

const limits: readonly RemovalCase[] = [
  { name: 'max_msgs', change: { stream: { max_msgs: 10 } }, removes: [20, 20] },
  { name: 'max_msgs above the count', change: { stream: { max_msgs: 30 } }, removes: null },
  { name: 'max_bytes', change: { stream: { max_bytes: 1 } }, removes: [1, 30] },
  { name: 'max_age above every age', change: { stream: { max_age: 3600e9 } }, removes: null },
  ...[
    { since: 14, removes: [2, 2] as const },
    { until: 14, removes: [0, 2] as const },
  ].map((line) => ({
    name: 'max_msgs_per_subject',
    deleted: [1, 4],
    change: { stream: { max_msgs_per_subject: 9 } },
    ...line,
  })),
  { name: 'max_msgs_per_subject above each count', change: { stream: { max_msgs_per_subject: 10 } }, removes: null },
  {
    name: 'max_msgs_per_subject while new messages are discarded',
    stream: { discard: 'new', discard_new_per_subject: true, max_msgs_per_subject: 10 },
    change: { stream: { max_msgs_per_subject: 1 } },
    removes: [27, 27],
  },
  ...[
    { since: 14, removes: null },
    { until: 14, removes: [0, 20] as const },
  ].map((line) => ({
    name: 'max_msgs while new messages are discarded',
    stream: { discard: 'new' },
    change: { stream: { max_msgs: 10 } },
    ...line,
  })),
  {
    name: 'discarding old messages from a stream that is over its limit',
    stream: { discard: 'new' },
    earlier: { max_msgs: 10 },
    change: { stream: { discard: 'old' } },
    removes: [20, 20],
    since: 14,
  },
  { name: 'sealing', stream: { max_age: 3600e9 }, change: { stream: { sealed: true } }, removes: null },
  { name: 'dropping a subject', change: { stream: { subjects: ['S.a'] } }, removes: null },
  { name: 'a purge up to a sequence, past gaps', deleted: [2, 20], change: { purgeUpTo: 11 }, removes: [8, 10] },
];

const retention: readonly RemovalCase[] = [
  { name: 'Interest without consumers', change: { stream: interest }, removes: [0, 30] },
  { name: 'Interest with all unread', consumers: [{}, { fetched: 20 }], change: { stream: interest }, removes: null },
  {
    name: 'Interest with two consumers under way',
    consumers: [{ fetched: 10 }, { fetched: 20 }],
    change: { stream: interest },
    removes: [10, 10],
  },
  {
    name: 'Interest with a subject that nobody consumes',
    consumers: [{ config: on('a'), fetched: 5 }, { config: on('b') }],
    change: { stream: interest },
    removes: [0, 15],
  },
  { name: 'Limits', stream: interest, consumers: [{}], change: { stream: { retention: 'limits' } }, removes: null },
];

const ofInterest: readonly RemovalCase[] = [
  { name: 'deleting the last consumer', consumers: [{ fetched: 10 }], change: 'consumerDelete', removes: [20, 20] },
  { name: 'deleting the slowest', consumers: [{}, { fetched: 12 }], change: 'consumerDelete', removes: [12, 12] },
  { name: 'deleting the fastest', consumers: [{ fetched: 12 }, {}], change: 'consumerDelete', removes: null },
  {
    name: 'deleting one of three with their own subjects',
    consumers: [{ config: on('a') }, { config: on('b') }, { config: on('c') }],
    change: 'consumerDelete',
    removes: [10, 10],
  },
  { name: 'narrowing a filter', consumers: [{}], change: { consumer: on('a', 'b') }, removes: [0, 10], atLast: 10 },
  { name: 'narrowing beside another', consumers: [{}, {}], change: { consumer: on('a') }, removes: null },
  { name: 'widening', consumers: [{ config: on('a') }], change: { consumer: on('a', 'b') }, removes: null },
  { name: 'inactive_threshold', consumers: [{}], change: { consumer: { inactive_threshold: 60e9 } }, removes: [0, 30] },
  {
    name: 'max_deliver with outstanding acks',
    consumers: [{ fetched: 10, left: [3, 7] }],
    change: { consumer: { max_deliver: 1 } },
    removes: [0, 2],
  },
  { name: 'another consumer', consumers: [{}], change: { create: { deliver_policy: 'new' } }, removes: null },
  { name: 'a reset forward', consumers: [{}], change: { resetTo: 21 }, removes: [20, 20], since: 14 },
  {
    name: 'a reset beside another',
    consumers: [{}, { fetched: 5 }],
    change: { resetTo: 21 },
    removes: [0, 5],
    since: 14,
  },
  {
    name: 'a reset to the ack floor',
    consumers: [{ fetched: 10, left: [3, 7] }],
    change: { resetTo: null },
    removes: null,
    since: 14,
  },
  {
    name: 'a reset past max_deliver',
    // In a replicated stream, a periodic check may remove these messages first.
    stream: { num_replicas: 1 },
    consumers: [exhausted],
    change: { resetTo: 7 },
    removes: [0, 1],
    since: 14,
  },
];

const ofQueue: readonly RemovalCase[] = [
  { name: 'a mirror', change: 'mirror', removes: [0, 30] },
  { name: 'deleting the consumer', consumers: [{}], change: 'consumerDelete', removes: null },
  { name: 'narrowing a filter', consumers: [{}], change: { consumer: on('a') }, removes: null },
  {
    name: 'widening a filter',
    consumers: [{ config: on('a'), fetched: 4 }],
    change: { consumer: on('a', 'b') },
    removes: [0, 6],
    atLast: 3,
  },
  {
    name: 'max_deliver with outstanding acks',
    consumers: [{ fetched: 10, left: [3, 7] }],
    change: { consumer: { max_deliver: 1 } },
    removes: [0, 2],
  },
  { name: 'a reset forward', consumers: [{}], change: { resetTo: 21 }, removes: [0, 20], atLast: 20, since: 14 },
  {
    name: 'a reset past max_deliver',
    consumers: [exhausted],
    change: { resetTo: 7 },
    removes: [0, 1],
    since: 14,
  },
];

export const removalCases: readonly RemovalCase[] = [
  ...limits,
  ...retention.map((one) => ({ ...one, name: `retention: ${one.name}` })),
  ...ofInterest.map((one) => ({
    ...one,
    name: `interest stream: ${one.name}`,
    stream: { ...one.stream, ...interest },
  })),
  ...ofQueue.map((one) => ({ ...one, name: `work queue: ${one.name}`, stream: queue })),
  { name: 'a reset of a limits stream', consumers: [{}], change: { resetTo: 21 }, removes: null, since: 14 },
];
