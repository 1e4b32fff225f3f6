import { expect, it } from 'vitest';
import { isSubset } from '#domain/base/subjects.ts';
import type { ConsumerModel } from '#domain/cluster/model/cluster-model.ts';
import { oldestUnfinished, type FindMessage } from './oldest-unfinished.ts';

/** Messages 1 to 12 on a, b and c in turn, without 5. Each was stored at ten times its sequence. */
const stored = [1, 2, 3, 4, 6, 7, 8, 9, 10, 11, 12].map((sequence) => ({
  sequence,
  subject: 'cab'.charAt(sequence % 3),
  time: 10 * sequence,
}));
const find: FindMessage = (from, filter) =>
  Promise.resolve(stored.find(({ sequence, subject }) => sequence >= from && isSubset(subject, filter)) ?? null);

interface Figures {
  readonly floor?: number;
  readonly delivered?: number;
  readonly ackPending?: number;
  readonly redelivered?: number;
  readonly created?: number;
}

function consumer({ floor = 0, delivered = floor, ...figures }: Figures, config: object = {}) {
  return {
    ...{ created: 0, ackPending: 0, redelivered: 0, ...figures },
    ackFloor: { streamSeq: floor, consumerSeq: floor },
    delivered: { streamSeq: delivered, consumerSeq: delivered },
    config: { filterSubjects: [], deliverPolicy: 'all', maxDeliver: 'unlimited', ...config },
  } as unknown as ConsumerModel;
}

const holding = { floor: 1, delivered: 9, ackPending: 2 };
const limited = { maxDeliver: 3 };
const latest = { deliverPolicy: 'last_per_subject' };

it.each([
  ['nothing delivered', consumer({}), 10, 10],
  ['outstanding acks', consumer(holding), 20, 20],
  ['a deleted message', consumer({ floor: 4 }), 60, 60],
  ['a filter', consumer({ floor: 1 }, { filterSubjects: ['a'] }), 40, 40],
  ['several filters', consumer({ floor: 6 }, { filterSubjects: ['c', 'x', 'b'] }), 80, 80],
  ['no message left', consumer({ floor: 12 }), Infinity, Infinity],
  ['a floor below messages that were given up', consumer({ floor: 1, delivered: 9 }, limited), 100, 100],
  ['max_deliver and no redelivery', consumer(holding, limited), 20, 20],
  ['max_deliver and a redelivery', consumer({ ...holding, redelivered: 1 }, limited), 20, 80],
  ['max_deliver 1, which reports none', consumer(holding, { maxDeliver: 1 }), 20, 80],
  ['max_deliver and a gap above the floor', consumer({ ...holding, floor: 4 }, limited), 60, 80],
  ['max_deliver and all outstanding', consumer({ ...holding, floor: 7, redelivered: 2 }, limited), 80, 80],
  ['a later start and no ack yet', consumer({ ...holding, floor: 0 }, { deliverPolicy: 'new' }), null, 80],
  ['the last of each subject', consumer({ ...holding, created: 95 }, latest), 20, 80],
  ['what came after those', consumer({ floor: 9, created: 95 }, latest), 100, 100],
])('bounds the time of the oldest unfinished message with %s', async (_, one, earliest, last) => {
  expect(await oldestUnfinished(one, find, 16)).toEqual({ earliest, latest: last });
});

it('does not doubt a gap above the floor that only the filter explains', async () => {
  const filtered = consumer(holding, { ...limited, filterSubjects: ['a'] });
  expect(await oldestUnfinished(filtered, find, 16, false)).toEqual({ earliest: 40, latest: 40 });
});

it('does not guess', async () => {
  expect(await oldestUnfinished(consumer({ created: 95 }, latest), find, 16)).toBeNull();
  expect(await oldestUnfinished(consumer({}, { filterSubjects: ['b', 'c'] }), find, 1)).toBeNull();
  const failsForB: FindMessage = (from, filter) => (filter === 'b' ? Promise.resolve(undefined) : find(from, filter));
  expect(await oldestUnfinished(consumer({}, { filterSubjects: ['c', 'b'] }), failsForB, 16)).toBeNull();
});
