import { expect, it } from 'vitest';
import { PollBudget } from '#collect/rounds/budget.ts';
import { localMs } from '#domain/base/time.ts';
import type { ConsumerModel } from '#domain/cluster/model/cluster-model.ts';
import { err, ok } from '#lib/result.ts';
import { BehindPoll, type BehindPollDeps } from './behind-poll.ts';

const ledBy = (by: string) => ({ leadership: { kind: 'led', by } });
const config = { filterSubjects: [], deliverPolicy: 'all', maxDeliver: 'unlimited', other: {} };

/** Its oldest message has the sequence `pending`. */
function consumer(pending: number, more: object = {}): ConsumerModel {
  const position = { streamSeq: pending - 1, consumerSeq: 0 };
  const figures = { pending, ackPending: 0, redelivered: 0, delivered: position, ackFloor: position };
  return { key: `c${pending}`, stream: 'S', created: 0, group: ledBy('n1'), config, ...figures, ...more } as never;
}

const storedAt = (time: number, bytes = 10) => ok({ sequence: 1, subject: 's', time: new Date(time).toJSON(), bytes });

/** One stream, whose leader's clock is a minute behind. */
function scene(retention = 'limits') {
  const state = {
    now: 100_000,
    rows: [] as ConsumerModel[],
    reply: storedAt(0) as object,
    hasAccess: true,
    isFull: false,
    isSilent: false,
  };
  const asked: unknown[] = [];
  const clock = {
    now: () => localMs(state.now),
    after: (_: number, run: () => void) => {
      if (state.isSilent) run();
      return () => undefined;
    },
  };
  const stream = { key: 'S', account: 'A', group: ledBy('n1'), clockShift: 60_000, config: { retention, other: {} } };
  const sources = () => state.rows.map(() => ({ stamp: { at: state.now, time: state.now - 60_000 } }));
  const nextMessageHead = (_: string, from: number) => Promise.resolve(asked.push(from) && state.reply);
  const poll = new BehindPoll({
    clock,
    request: {},
    collector: {
      budget: new PollBudget(clock),
      apiRoute: () => (state.hasAccess ? {} : null),
      echo: { isPaused: () => state.isFull },
    },
    model: () => ({
      link: 'live',
      periods: { consumers: 15_000 },
      streams: new Map([['S', stream]]),
      consumersByStream: new Map([['S', { rows: state.rows, sources: sources() }]]),
    }),
    reader: () => Promise.resolve({ nextMessageHead }),
  } as unknown as BehindPollDeps);
  /** Resolves with the sequences that were asked for. */
  async function report(rows: ConsumerModel[], shown: string[] = [], after = 5000) {
    Object.assign(state, { rows, now: state.now + after });
    const cost = await poll.round(new Set(shown), true);
    return { cost, asked: asked.splice(0), behind: rows.map((row) => poll.book.of(row)) };
  }
  return { state, report };
}

const many = (count: number) => Array.from({ length: count }, (_, index) => consumer(index + 1));

it('reads those on screen first, those with the threshold and the 100 largest backlogs, and no others', async () => {
  const { report } = scene();
  const other = { metadata: { 'io.nats.monitor.behind-critical': '1m' } };
  const rows = many(110).with(1, consumer(2, { config: { ...config, other } }));
  const { asked, behind } = await report(rows, ['c5']);
  expect(asked.slice(0, 3)).toEqual([5, 2, 110]);
  expect(asked).toHaveLength(102);
  expect(behind.slice(0, 11).map((one) => one?.isPassing ?? null)).toEqual([
    ...[null, false, null, null, true, null, null, null, null, null, false],
  ]);
  const again = await report(rows);
  expect(again.asked).toEqual([]);
  expect([again.behind[4], again.behind[109]?.least]).toEqual([null, 50_000]);
});

it('takes the age by the clock of the stream’s leader, whichever server leads the consumer', async () => {
  const { state, report } = scene();
  state.reply = storedAt(40_000);
  const { behind } = await report([consumer(1), consumer(2, { group: ledBy('n2') })]);
  expect(behind).toEqual([1, 2].map(() => ({ least: 5000, most: 5000, isPassing: false })));
});

it('knows nothing without access, without a leader, or while advisories have no room', async () => {
  const { state, report } = scene();
  await report(many(1));
  state.hasAccess = false;
  expect(await report(many(1))).toMatchObject({ asked: [], behind: [null] });
  state.hasAccess = true;
  expect(await report([consumer(1, { pending: null })])).toMatchObject({ asked: [], behind: [null] });
  state.isFull = true;
  expect(await report(many(1))).toMatchObject({ asked: [], behind: [null] });
});

it('leaves a stream alone after a denial', async () => {
  const { state, report } = scene();
  state.reply = err({ kind: 'denied' });
  expect(await report(many(3))).toMatchObject({ asked: [3], behind: [null, null, null] });
  expect((await report(many(3), [], 600_000)).asked).toEqual([]);
});

it('does not keep the others waiting for a stream that is silent', async () => {
  const { state, report } = scene();
  Object.assign(state, { isSilent: true, reply: new Promise(() => undefined) });
  expect((await report(many(3))).asked).toEqual([3]);
  expect((await report(many(3), [], 60_000)).asked).toEqual([]);
});

it('pays for large messages, and goes on with those that have waited longest', async () => {
  const { state, report } = scene();
  state.reply = storedAt(0, 2 ** 20);
  const first = await report(many(2));
  expect(first.asked).toEqual([2]);
  expect(first.cost).toBeGreaterThan(1333);
  expect((await report(many(2))).asked).toEqual([1]);
  expect((await report(many(2), [], 60_000)).behind[0]).toBeNull();
});

it('causes few API errors on a work queue whose messages are gone before they are read', async () => {
  const { state, report } = scene('workqueue');
  state.reply = ok(null);
  const prompt = (at: number) =>
    many(50).map((one) => {
      const [ackFloor, delivered] = [at, at + 1].map((streamSeq) => ({ streamSeq, consumerSeq: streamSeq }));
      return { ...one, pending: 0, ackPending: 1, ackFloor, delivered } as ConsumerModel;
    });
  let errors = (await report(prompt(0))).asked.length;
  for (let poll = 1; poll <= 12; poll += 1) {
    const { asked, behind } = await report(prompt(poll));
    errors += asked.length;
    expect(behind.every((one) => one?.least === 0 && one.most !== null && one.most <= 5000)).toBe(true);
  }
  expect(errors).toBeLessThanOrEqual(16);
  // One that has stopped is read all the same.
  expect((await report(prompt(12))).asked).toHaveLength(50);
});
