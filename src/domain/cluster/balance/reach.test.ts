import { describe, expect, it } from 'vitest';
import { Watch } from '#testing/rule-table.ts';
import { position, work, worker } from '#testing/work-states.ts';
import { Reach } from './reach.ts';

function enter(reach: Reach, watch: Watch, replicas: number, ofLeader: object = {}) {
  const ledgers = [...watch.replay.balances.consumerLedgers.values()];
  for (const ledger of ledgers) {
    const { stream } = ledger.latest;
    ledger.latest = { ...ledger.latest, stream: { ...stream, config: { ...stream.config, replicas } } };
  }
  const { stream } = ledgers[0]!.latest;
  reach.enter({ ...stream, state: { ...stream.state, ...ofLeader } }, ledgers);
}

/** An R3 interest stream whose consumer keeps up. Five of its reports are changed. */
function discardedAfter(state: object, consumer: object = {}) {
  const [watch, reach] = [new Watch(() => []), new Reach()];
  for (let poll = 0; poll < 15; poll += 1) {
    const [lastSeq, isChanged] = [9000 + 20 * poll, poll >= 5 && poll < 10];
    const S = {
      config: { retention: 'interest' } as const,
      state: { messages: 0, firstSeq: lastSeq + 1, lastSeq, ...(isChanged && state) },
      consumers: [worker({ delivered: position(lastSeq), ackFloor: position(lastSeq), ...(isChanged && consumer) })],
    };
    enter(reach, watch.keep(work({ S }), 2000), 3);
  }
  return reach.discarded.least;
}

it.each([
  ['starts empty', { lastSeq: 0, firstSeq: 0 }],
  ['still has acknowledged messages', { messages: 5000, firstSeq: 1 }],
])('takes nothing for discarded when a replica that %s catches up', (_, behind) => {
  expect(discardedAfter(behind)).toBe(0);
});

it('allows for outstanding messages that the replicated position does not include yet', () => {
  expect(discardedAfter({}, { ackPending: 124 })).toBe(0);
});

it('finds messages that came and went without a delivery', () => {
  expect(discardedAfter({ lastSeq: 10_000, firstSeq: 10_001 })).toBeGreaterThan(800);
});

/** An interest stream with the subjects a, b and c, and a consumer for each of the first two. */
function discardedBeside(replicas: number, at: (poll: number) => { state: object; a: object; b: object }, ofB = ['b']) {
  const [watch, reach] = [new Watch(() => []), new Reach()];
  for (let poll = 0; poll < 15; poll += 1) {
    const { state, a, b } = at(poll);
    const S = {
      config: { retention: 'interest', subjects: ['a', 'b', 'c'] } as const,
      state,
      consumers: [worker(a, { filterSubjects: ['a'], maxDeliver: 2 }, 'a'), worker(b, { filterSubjects: ofB }, 'b')],
    };
    enter(reach, watch.keep(work({ S }), 2000), replicas);
  }
  return reach.discarded.least;
}

describe('where each message on a fails twice', () => {
  /** With each poll, one arrives on a, one on b, and `uncovered` on c. */
  const failing = (uncovered: number) => (poll: number) => {
    const lastSeq = (2 + uncovered) * poll;
    return {
      state: { messages: poll, firstSeq: 1, lastSeq },
      a: { delivered: { ...position(lastSeq), consumerSeq: 2 * poll }, redelivered: poll },
      b: { delivered: { ...position(lastSeq), consumerSeq: poll } },
    };
  };

  it('those that stay after they were given up hide no discarded ones', () => {
    // Of 28. The first and the latest poll prove none.
    expect(discardedBeside(1, failing(2))).toBeGreaterThan(20);
  });

  it('they are not taken for discarded themselves', () => expect(discardedBeside(1, failing(0))).toBe(0));
});

describe.each([1, 3])('beside a backlog, with %i replicas', (replicas) => {
  const idle = { delivered: position(0) };

  it('finds discarded messages if no two consumers share a subject', () => {
    const arrivingOnC = (poll: number) => ({
      state: { messages: 5000, firstSeq: 1, lastSeq: 5000 + 5 * poll },
      a: idle,
      b: { ...idle, pending: 5000 },
    });
    expect(discardedBeside(replicas, arrivingOnC)).toBeGreaterThan(50);
  });

  it.each([[['a', 'b']], [['*']], [[]]])('takes none for discarded that only stayed for the filters %j', (filters) => {
    const overrun = (poll: number) => ({
      state: { messages: 5000 - 5 * poll, firstSeq: 1 + 5 * poll, lastSeq: 5000 },
      a: { delivered: position(5000), ackFloor: position(5000) },
      b: { ...idle, pending: 5000 - 5 * poll },
    });
    expect(discardedBeside(replicas, overrun, filters)).toBe(0);
  });
});

it('finds discarded messages beside a consumer that waits for a far start sequence', () => {
  const waiting = (poll: number) => ({
    state: { messages: 0, firstSeq: 5 * poll + 1, lastSeq: 5 * poll },
    a: { delivered: { ...position(1e6), consumerSeq: 0 } },
    b: { delivered: position(0) },
  });
  expect(discardedBeside(3, waiting)).toBeGreaterThan(50);
});

it.each([
  ['the leader has too', {}, 3],
  ['only a follower has failed to remove', { messages: 0, firstSeq: 101 }, 0],
])('counts acknowledged messages that %s', (_, ofLeader, unreachable) => {
  const [watch, reach] = [new Watch(() => []), new Reach()];
  const S = {
    config: { retention: 'workqueue' } as const,
    state: { messages: 3, firstSeq: 40, lastSeq: 100 },
    consumers: [worker({ delivered: position(100), ackFloor: position(100) })],
  };
  for (let poll = 0; poll < 4; poll += 1) enter(reach, watch.keep(work({ S }), 2000), 3, ofLeader);
  expect(reach.unreachable?.least).toBe(unreachable);
});

it.each([
  [false, 0],
  [true, 5],
])('with allow_rollup_hdrs %s, at most %i of 5 messages that count as needed are out of reach', (rolls, bound) => {
  const [watch, reach] = [new Watch(() => []), new Reach()];
  const S = {
    config: { retention: 'interest', other: { allow_rollup_hdrs: rolls } } as const,
    state: { messages: 5, firstSeq: 90, lastSeq: 100 },
    consumers: [worker({ delivered: position(98), ackFloor: position(80), ackPending: 3, pending: 2 })],
  };
  for (let poll = 0; poll < 4; poll += 1) enter(reach, watch.keep(work({ S }), 2000), 1);
  expect(reach.unreachable).toEqual({ least: 0, most: bound });
});
