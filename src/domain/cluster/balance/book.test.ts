import { expect, it } from 'vitest';
import { aCluster } from '#testing/builders.ts';
import { fc, test, tries } from '#testing/property.ts';
import { Watch } from '#testing/rule-table.ts';
import { SimulatedStream } from '#testing/simulated-stream.ts';
import { position, twoStreams, work, worker } from '#testing/work-states.ts';

const balanceIn = ({ replay }: Watch) => [...replay.balances.consumerLedgers.values()][0]!.balance;
const withoutRules = () => new Watch(() => []);

const few = fc.integer({ min: 0, max: 6 });
const streams = fc.record(
  {
    retention: fc.constantFrom('limits', 'workqueue', 'interest'),
    maxMessages: fc.integer({ min: 1, max: 30 }),
    maxMessagesPerSubject: fc.integer({ min: 1, max: 20 }),
    maxAge: fc.constantFrom(2000, 9000),
    other: fc.constant({ allow_rollup_hdrs: true }),
  },
  { requiredKeys: ['retention'] },
);
const consumers = fc.record(
  { filterSubjects: fc.constant(['q.a']), ackPolicy: fc.constant('all') },
  { requiredKeys: [] },
);
const seconds = fc.array(fc.record({ a: few, b: few, fetched: few, refused: fc.nat(2) }), {
  minLength: 40,
  maxLength: 40,
});

test.prop([streams, consumers, seconds], tries(200))(
  'the true counts lie within the bounds',
  (config, consumer, steps) => {
    const stream = new SimulatedStream(config, consumer);
    const state = stream.running((one, second) => {
      const { a, b, fetched, refused } = steps[second - 1]!;
      if (config.other && a === 1) one.remove(({ subject }) => subject === 'q.a');
      const got = one.publish(a).publish(b, 'q.b').fetch(fetched);
      one.nak(got.slice(0, refused));
      one.ack(got.slice(refused));
    }, 4000);
    const watch = withoutRules().keep(state, 2000);
    while (watch.ms < 40_000) {
      const balance = balanceIn(watch.keep(state, 4000));
      for (const [name, count] of Object.entries(stream.truth)) {
        const { least, most } = balance[name as keyof typeof stream.truth];
        expect(least <= count && count <= most, `${name}: ${count} is not from ${least} to ${most}`).toBe(true);
      }
    }
  },
);

it('is exact where nothing can be removed, in spite of redeliveries', () => {
  const state = new SimulatedStream({ retention: 'workqueue' }).running((one) => {
    one.nak(one.publish(3).fetch(2));
    one.ack(one.fetch(2));
  });
  const exact = (count: number) => ({ least: count, most: count });
  expect(balanceIn(withoutRules().keep(state, 34_000))).toMatchObject({
    accepted: exact(96),
    delivered: exact(64),
    acknowledged: exact(64),
    waiting: exact(32),
    removedUnread: exact(0),
  });
});

it('proves every job that a limit for each subject has taken', () => {
  const stream = new SimulatedStream({ retention: 'workqueue', maxMessagesPerSubject: 20 });
  const state = stream.running((one, second) => one.ack(one.publish(2).fetch(second % 5 === 0 ? 1 : 0)));
  expect(balanceIn(withoutRules().keep(state, 162_000)).removedUnread.least).toBe(269);
  expect(stream.truth.removedUnread).toBe(269);
});

it('takes nothing for discarded that the second consumer of an interest stream finishes much later', () => {
  const at = (name: string, done: number) =>
    worker({ delivered: position(done), ackFloor: position(done), pending: 100 - done }, {}, name);
  const shared = (fast: number, slow: number) =>
    work({
      S: {
        config: { retention: 'interest' },
        state: { messages: 100 - slow, firstSeq: slow + 1, lastSeq: 100 },
        consumers: [at('fast', fast), at('slow', slow)],
      },
    });
  const watch = withoutRules().keep(shared(0, 0), 10_000);
  for (const state of [shared(100, 0), shared(100, 100)]) {
    const { reach } = [...watch.keep(state, 20_000).replay.balances.streamLedgers.values()][0]!;
    expect(reach).toMatchObject({ discarded: { most: 0 }, unreachable: { least: 0 } });
  }
});

it('proves a loss within a filter behind an older backlog that stays', () => {
  const stream = new SimulatedStream({}, { filterSubjects: ['q.a'] }).publish(5);
  const state = stream.running((one, second) => {
    if (second === 40) one.publish(100);
    if (second === 70) one.remove(({ seq }) => seq > 15);
  });
  expect(balanceIn(withoutRules().keep(state, 120_000)).removedUnread).toEqual({ least: 90, most: 90 });
});

/** The balance of a consumer with a filter, after one report of each state. */
function filteredAfter(
  config: object,
  reports: readonly (readonly [state: object, consumer: object])[],
  own = {},
  cluster = twoStreams,
) {
  const watch = withoutRules();
  for (const [state, figures] of reports) {
    const consumers = [worker(figures, { filterSubjects: ['q.a'], ...own })];
    watch.keep(work({ S: { config: { subjects: ['q.>'], ...config }, state, consumers } }, cluster), 2000);
  }
  return balanceIn(watch);
}

const after = (consumerSeq: number, streamSeq: number) => ({ ...position(streamSeq), consumerSeq });

it('proves the loss of a backlog that arose while an earlier one was being delivered', () => {
  const reports = [
    [
      { lastSeq: 10, messages: 10 },
      { delivered: after(0, 0), pending: 3 },
    ],
    [
      { lastSeq: 40, messages: 40 },
      { delivered: after(1, 1), pending: 20 },
    ],
    [
      { lastSeq: 40, messages: 25 },
      { delivered: after(2, 2), pending: 4 },
    ],
    [
      { lastSeq: 40, messages: 25 },
      { delivered: after(6, 40), pending: 0 },
    ],
  ] as const;
  expect(filteredAfter({}, reports).removedUnread.least).toBe(15);
});

it('does not bound the arrivals by a count of unprocessed messages that a rollup has upset', () => {
  const reports = [
    [
      { firstSeq: 1, lastSeq: 33, messages: 33 },
      { delivered: after(0, 0), pending: 35 },
    ],
    [
      { firstSeq: 45, lastSeq: 47, messages: 3 },
      { delivered: after(0, 0), pending: 3 },
    ],
  ] as const;
  expect(filteredAfter({ other: { allow_rollup_hdrs: true } }, reports).accepted.most).toBe(14);
});

it('takes the redeliveries of messages that were given up for no first deliveries', () => {
  const reports = [
    [{ lastSeq: 0, messages: 0 }, { delivered: after(0, 0) }],
    [
      { lastSeq: 30, messages: 30 },
      { delivered: after(14, 30), redelivered: 4 },
    ],
  ] as const;
  expect(filteredAfter({}, reports, { maxDeliver: 2 }).delivered.most).toBe(10);
});

it.each([
  ['interest', 3, 2],
  ['interest', 1, 0],
  ['workqueue', 3, 0],
])('%s, R%i: up to %i given-up messages can have left no trace', (retention, replicas, maxFailed) => {
  const reports = [
    [
      { lastSeq: 9, messages: 9 },
      { delivered: after(0, 0), pending: 9 },
    ],
    [
      { firstSeq: 10, lastSeq: 9, messages: 0 },
      { delivered: after(11, 9), redelivered: 0 },
    ],
  ] as const;
  const servers = ['n1', 'n2', 'n3'];
  const cluster = aCluster()
    .withServers(...servers)
    .withStream('S', servers.slice(0, replicas));
  const { failed, acknowledged } = filteredAfter({ retention }, reports, { maxDeliver: 2, replicas: 1 }, cluster);
  expect(failed).toEqual({ least: 0, most: maxFailed });
  expect(acknowledged).toEqual({ least: 9 - maxFailed, most: 9 });
});

it('allows for messages that a rollup made a consumer skip without removing any', () => {
  const reports = [
    [{ lastSeq: 0, messages: 0 }, { delivered: after(0, 0) }],
    [
      { firstSeq: 1, lastSeq: 4, messages: 4 },
      { delivered: after(2, 4), ackFloor: after(0, 0), ackPending: 1 },
    ],
  ] as const;
  expect(filteredAfter({ other: { allow_rollup_hdrs: true } }, reports).accepted.most).toBe(4);
});

it('does not count as acknowledged what expired at an earlier poll and stayed outstanding', () => {
  const held = { delivered: after(5, 5), ackFloor: after(0, 0), ackPending: 5 };
  const expired = { firstSeq: 6, lastSeq: 5, messages: 0 };
  const balance = filteredAfter({ maxAge: 1000 }, [
    [{ firstSeq: 1, lastSeq: 5, messages: 5 }, held],
    [expired, held],
    [expired, held],
    [expired, { ...held, ackFloor: after(5, 5), ackPending: 0 }],
  ]);
  expect([balance.acknowledged, balance.failed]).toEqual([
    { least: 0, most: 5 },
    { least: 0, most: 5 },
  ]);
});
