import { describe, expect, it } from 'vitest';
import { describeFinding } from '#text/findings/finding-text.ts';
import { englishTranslator } from '#testing/messages.ts';
import { Watch, type ClusterState } from '#testing/rule-table.ts';
import { SimulatedStream } from '#testing/simulated-stream.ts';
import { position, serverTime, work, worker } from '#testing/work-states.ts';
import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';
import { workRules } from './rules.ts';

const minute = 60_000;
const queue = { retention: 'workqueue' } as const;
const onlyA = { filterSubjects: ['q.a'] };
const idleFor = (ms: number) => ({ durable: false, other: { inactive_threshold: ms * 1e6 } });

/** Every finding that is open at some time, in order. */
function raisedBy(state: ClusterState, duration: number, watch = new Watch(workRules)) {
  const seen = new Set<string>();
  watch.keep(state, duration, () => {
    for (const { severity, code } of watch.replay.findings) seen.add(`${severity} ${code}`);
    return false;
  });
  return [...seen];
}

async function textOf(watch: Watch, code: FindingCode) {
  const { title, evidence, ...rest } = describeFinding(await englishTranslator(), watch.find(code)!);
  expect(JSON.stringify(rest)).not.toMatch(/\{\{|undefined/);
  return `${title} | ${evidence}`;
}

describe('a worker that dies with 50 jobs', () => {
  const dying = (stream: object, consumer: object = {}) =>
    new SimulatedStream({ ...queue, ...stream }, { ackWait: 5000, ...consumer }).running(
      (one, second) => second === 1 && one.publish(50).fetch(),
    );

  it('leaves a backlog', () => {
    expect(raisedBy(dying({}), 6 * minute)).toEqual(['P3 consumerNoPulls']);
    expect(raisedBy(dying({}, { deliverSubject: 'here' }), 2 * minute)).toEqual(['P2 consumerUnbound']);
  });

  it('is warned of before they expire, and told of afterwards', async () => {
    const [state, watch] = [dying({ maxAge: 7 * minute }), new Watch(workRules)];
    expect(raisedBy(state, 6 * minute, watch)).toContain('P2 consumerExpiring');
    expect(await textOf(watch.keep(state, 2 * minute), 'consumerExpiring')).toMatch(
      /has lost messages .* at least 50 since .* is max_age/,
    );
    expect(watch.keep(state, 5 * minute).replay.findings).toEqual([]);
  });
});

describe('outstanding messages that a limit takes', () => {
  const holding = (stream: object, ackWait: number) =>
    new SimulatedStream({ ...queue, ...stream }, { ackWait, maxAckPending: 10 }).running((one) =>
      one.publish().fetch(),
    );

  const ledgerIn = ({ replay }: Watch) => [...replay.balances.consumerLedgers.values()][0]!;

  function withAdvisory(
    state: ReturnType<typeof work>,
    watch: Watch,
    why = 'Unacknowledged message was deleted',
  ): ClusterState {
    const { row, stamp } = ledgerIn(watch).latest;
    const advisory = {
      consumer: row.key,
      sequence: 1,
      state: 'gone',
      event: 'messageTerminated',
      why,
      at: stamp.at,
      time: null,
    } as const;
    return (ms, elapsed) => ({ ...state(ms, elapsed), sources: { failedMessages: [advisory] } });
  }

  it('are a loss once they have timed out, although the server counts an ack for each', () => {
    expect(raisedBy(holding({ maxMessages: 30 }, 5000), minute)).toContain('P1 consumerOverrun');
  });

  it('are pointed to where their removal looks like an ack, however few they are', () => {
    const stream = new SimulatedStream({ maxMessagesPerSubject: 8 }, { ...onlyA, ackWait: 10_000 });
    const state = stream.running((one, second) => one.publish(1, second % 4 === 0 ? 'q.a' : 'q.b').fetch());
    expect(raisedBy(state, 8 * minute)).toEqual(['P3 consumerRedelivering']);
  });

  it('may still be processed before that', () => {
    expect(raisedBy(holding({ maxMessages: 30 }, minute), minute)).toEqual(['P3 consumerOverrun']);
  });

  it.each([
    ['Unacknowledged message was deleted', 30_000, true],
    ['Unacknowledged message was deleted', 'unlimited', false],
    ['a word of the client', 30_000, false],
  ])('are known from an advisory with "%s" at a max_age of %s: %s', (why, maxAge, isLost) => {
    const [state, watch] = [holding({ maxAge }, 5000), new Watch(workRules)];
    const told = withAdvisory(state, watch.keep(state, 40_000), why);
    expect(raisedBy(told, 30_000, watch).some((one) => /P1|Missed/.test(one))).toBe(isLost);
  });

  it('are no P1 because of a NAK now and then', () => {
    const state = new SimulatedStream({ ...queue, maxMessagesPerSubject: 1 }).running((one, second) => {
      const got = one.publish().fetch();
      if (second % 4 === 0) one.nak(got);
      one.fetch();
      one.ack();
    });
    const watch = new Watch(workRules).keep(state, 40_000);
    expect(raisedBy(withAdvisory(state, watch), 30_000, watch)).toEqual(['P3 consumerOverrun']);
  });

  it('are not those that a new leader terminates', () => {
    const [state, watch] = [holding({ maxAge: 30_000 }, 5000), new Watch(workRules)];
    const ledger = ledgerIn(watch.keep(state, 40_000));
    ledger.electedAt = ledger.latest.stamp.at;
    const told = withAdvisory(state, watch);
    expect(raisedBy(told, 30_000, watch).join()).not.toMatch(/P1|Missed/);
  });
});

describe('a consumer that is ahead of its stream', () => {
  const at1000 = (consumerSeq: number) =>
    work((ms) => ({
      S: {
        state: { lastSeq: 328, consumers: 1 },
        consumers: ms % 16_000 === 0 ? [worker({ delivered: { ...position(1000), consumerSeq } })] : null,
      },
    }));

  it('is a P1', async () => {
    const watch = new Watch(workRules);
    expect(raisedBy(at1000(1000), minute, watch)).toEqual(['P1 consumerAhead']);
    expect(await textOf(watch, 'consumerAhead')).toMatch(/up to sequence 1000, but its stream ends at 328/);
  });

  it('may only wait for its start sequence', () => expect(raisedBy(at1000(0), minute)).toEqual([]));
});

describe('subjects without a consumer', () => {
  const both = (one: SimulatedStream) => one.ack(one.publish(1, 'q.b').publish().fetch());

  it('are told of beside the loss of a consumer', () => {
    const stream = new SimulatedStream({ retention: 'interest', maxMessages: 5 }, onlyA);
    const state = stream.running((one) => one.publish().publish(1, 'q.b'));
    expect(raisedBy(state, 8 * minute).sort()).toEqual(
      expect.arrayContaining(['P1 consumerOverrun', 'P3 messagesDiscarded']),
    );
  });

  it('pile up in a work queue', async () => {
    const watch = new Watch(workRules);
    const state = new SimulatedStream(queue, onlyA).running((one, second) => second <= 270 && both(one));
    expect(raisedBy(state, 7 * minute, watch)).toEqual(['P2 messagesUnreachable']);
    expect(await textOf(watch, 'messagesUnreachable')).toMatch(
      /at least 270\. Its subjects: q\.>\. Its consumers’ filters: q\.a$/,
    );
  });

  it('stay when the filter is widened too late, however busy the queue is', () => {
    const state = new SimulatedStream(queue, onlyA).running((one, second) => {
      if (second === 50) one.consumer = {};
      if (second <= 2) both(one);
      else one.ack(one.publish(20).fetch());
    });
    expect(raisedBy(state, 7 * minute)).toEqual(['P2 messagesUnreachable']);
  });

  it.each([
    ['P3', { retention: 'interest' }],
    ['P2', { ...queue, maxAge: 5000 }],
  ] as const)('are a %s when they are removed: %o', async (severity, config) => {
    const watch = new Watch(workRules);
    expect(raisedBy(new SimulatedStream(config, onlyA).running(both), 2 * minute, watch)).toEqual([
      `${severity} messagesDiscarded`,
    ]);
    expect(await textOf(watch, 'messagesDiscarded')).toMatch(/has removed at least \d+ more messages/);
  });
});

describe('schedules', () => {
  const other = { allow_msg_schedules: true, allow_rollup_hdrs: true };
  /** The consumer reads the target `q.a`. Each second a schedule arrives on `q.b`, and one that is still stored fires. */
  function scheduling(retention: 'interest' | 'workqueue' | 'limits', consumer: object = onlyA) {
    const stream = new SimulatedStream({ retention, other }, consumer);
    stream.hasClient = true;
    return stream.running((one, second) => {
      one.publish(1, 'q.b').remove(({ subject, at }) => subject === 'q.b' && second * 1000 - at >= 10_000);
      if (retention !== 'interest' && second > 10) one.publish();
      one.ack(one.fetch());
    });
  }

  it('that an interest stream drops at once are a problem', async () => {
    const watch = new Watch(workRules);
    expect(raisedBy(scheduling('interest'), 2 * minute, watch)).toEqual(['P2 schedulesDiscarded']);
    expect(await textOf(watch, 'schedulesDiscarded')).toMatch(/drops its schedules before they fire .* filters: q\.a$/);
  });

  it.each(['workqueue', 'limits'] as const)('that fire raise nothing: %s', (retention) => {
    const watch = new Watch(workRules);
    expect(raisedBy(scheduling(retention), 8 * minute, watch)).toEqual([]);
    expect(watch.find('schedulesAtRisk')).toBeUndefined();
  });

  it.each(['workqueue', 'interest'] as const)('that a worker would acknowledge get advice: %s', async (retention) => {
    const watch = new Watch(workRules);
    expect(raisedBy(scheduling(retention, {}), 2 * minute, watch)).toEqual([]);
    expect(await textOf(watch, 'schedulesAtRisk')).toMatch(/cannot keep a schedule until it fires/);
  });

  it('that an unread consumer holds raise nothing', () => {
    const holder = worker(
      { waiting: 0, delivered: position(0), ackFloor: position(0) },
      { filterSubjects: ['q.b'] },
      'hold',
    );
    const state = work((ms) => ({
      S: {
        config: { retention: 'interest', other },
        state: { messages: 0, firstSeq: ms + 1, lastSeq: ms },
        consumers: [worker({}, onlyA), holder],
      },
    }));
    const watch = new Watch(workRules);
    expect(raisedBy(state, 2 * minute, watch)).toEqual([]);
    expect(watch.find('schedulesAtRisk')).toBeUndefined();
  });
});

describe('jobs that are all acknowledged in the end', () => {
  const delivered = (times: (second: number) => number) =>
    new SimulatedStream(queue, { ackWait: 20 }).running((one, second) => {
      one.publish();
      for (let time = 1; time < times(second); time += 1) one.nak(one.fetch());
      one.ack(one.fetch());
    });

  it.each([2, 5])('are repeated work if each is delivered %i times', async (times) => {
    const watch = new Watch(workRules);
    expect(
      raisedBy(
        delivered(() => times),
        3 * minute,
        watch,
      ),
    ).toEqual(['P3 consumerRedelivering']);
    const { deliveries, messages } = watch.find('consumerRedelivering')!.values;
    expect(deliveries).toBe(times * Number(messages));
    expect(await textOf(watch, 'consumerRedelivering')).toMatch(/Its ack_wait is 20\sms\.$/);
  });

  it('are repeated work if each takes longer than a poll', () => {
    const slow = new SimulatedStream(queue, { ackWait: 15_000 }).running((one, second) => {
      if (second % 20 === 0) one.publish().nak(one.fetch());
      if (second % 20 === 15) one.ack(one.fetch());
    });
    expect(raisedBy(slow, 8 * minute)).toEqual(['P3 consumerRedelivering']);
  });

  it.each([
    ['every other one is tried again', (second: number) => 1 + (second % 2)],
    ['they fail for a minute', (second: number) => (second < 60 ? 5 : 1)],
  ])('raise nothing if %s', (_, times) => expect(raisedBy(delivered(times), 6 * minute)).toEqual([]));
});

describe('a limit that removes messages unread', () => {
  const slowly = (one: SimulatedStream, second: number) => one.ack(one.publish(2).fetch(second % 5 === 0 ? 1 : 0));

  it.each([
    ['P1 consumerOverrun', { ...queue, discard: 'new', maxMessagesPerSubject: 20 }, {}],
    ['P1 consumerOverrun', { ...queue, maxMessagesPerSubject: 20 }, onlyA],
    ['P1 consumerOverrun', { maxMessages: 20 }, onlyA],
    ['P1 consumerExpiring', { maxAge: 10_000 }, {}],
    ['P3 consumerOverrun', { maxMessages: 20 }, idleFor(5000)],
    ['P3 consumerMissed', { maxMessagesPerSubject: 1 }, {}],
  ] as const)('is a %s: %o, %o', (finding, stream, consumer) => {
    expect(raisedBy(new SimulatedStream(stream, consumer).running(slowly), 2 * minute).at(-1)).toBe(finding);
  });

  it.each([
    [{}, 'P1 consumerOverrun'],
    [idleFor(1440 * minute), 'P1 consumerOverrun'],
    [idleFor(5 * minute), undefined],
  ])('is judged by how long a consumer without a client is meant to live: %o', (consumer, finding) => {
    const state = new SimulatedStream({ maxMessages: 100 }, consumer).running((one) => one.publish());
    expect(raisedBy(state, 3 * minute).at(-1)).toBe(finding);
  });

  it('is found after a single burst between two polls', () => {
    const state = new SimulatedStream({ maxMessages: 20 }).running((one, second) =>
      one.ack(one.publish(second === 20 ? 50 : 1).fetch()),
    );
    expect(new Watch(workRules).keep(state, minute).find('consumerOverrun')?.values).toMatchObject({ lost: 30 });
  });

  it('is found by the work queue where a filter hides it from the consumer', () => {
    const stream = new SimulatedStream({ ...queue, maxMessagesPerSubject: 20 }, onlyA).publish(1, 'q.b').publish(20);
    const state = stream.running((one, second) => second === 20 && one.publish(15));
    expect(new Watch(workRules).keep(state, minute).find('messagesDiscarded')).toMatchObject({
      severity: 'P2',
      values: { messages: 15 },
    });
  });

  it('is told from a purge', async () => {
    const watch = new Watch(workRules);
    const state = new SimulatedStream({ maxMessages: 1000 })
      .publish(40)
      .running((one, second) => one.remove(() => second === 20));
    expect(raisedBy(state, minute, watch)).toEqual(['P3 consumerMissed']);
    expect(await textOf(watch, 'consumerMissed')).toMatch(/at least 40 since .*: —$/);
  });

  it('does not count what was older than a new consumer', () => {
    const state = work((ms) => ({
      S: {
        config: { maxMessages: 100 },
        state: { firstSeq: ms === 0 ? 1 : 3, lastSeq: ms === 0 ? 100 : 102, firstTime: serverTime(-minute) },
        consumers: [
          worker({
            created: serverTime(0),
            ...(ms === 0
              ? { pending: 100, delivered: position(0), ackFloor: position(0) }
              : { delivered: { ...position(102), consumerSeq: 100 } }),
          }),
        ],
      },
    }));
    expect(raisedBy(state, minute)).toEqual([]);
  });
});

describe('refused writes', () => {
  it('are found in a queue that has room at most polls', () => {
    const state = new SimulatedStream({ ...queue, discard: 'new', maxMessages: 20 }).running((one, second) =>
      one.ack(one.publish(2).fetch(second % 10 === 0 ? 12 : 0)),
    );
    expect(raisedBy(state, minute)).toEqual(['P2 streamFull']);
  });

  it.each([
    [20, 39, ['P2 streamFull']],
    [20, 38, []],
    [1, 2, []],
  ])('with %i for each of two subjects and %i messages: %o', (maxMessagesPerSubject, messages, findings) => {
    const config = { discard: 'new', maxMessagesPerSubject, other: { discard_new_per_subject: true } } as const;
    expect(raisedBy(work({ S: { config, state: { messages, subjects: 2 } } }), minute)).toEqual(findings);
  });
});

describe('workloads that run as designed', () => {
  const during = 15 * minute;

  it('an MQTT device that wakes every 3 min', () => {
    const stream = new SimulatedStream({ retention: 'interest' }, { deliverSubject: '$MQTT.sub.a' });
    expect(
      raisedBy(
        stream.running((one, second) => one.ack(one.publish().fetch(second % 180 === 0 ? 999 : 0))),
        during,
      ),
    ).toEqual([]);
  });

  it('eight jobs of 7 min at a time', () => {
    const state = new SimulatedStream(queue, { ackWait: 30 * minute, maxAckPending: 8 })
      .publish(100)
      .running((one, second) => {
        if (second % 420 === 0) one.ack();
        one.fetch();
      });
    expect(raisedBy(state, during)).toEqual(['P3 consumerStalled']);
  });

  it.each([3, 30])('%i jobs that are put off by 3 min', (jobs) => {
    const stream = new SimulatedStream(queue).publish(jobs);
    stream.hasClient = true;
    expect(
      raisedBy(
        stream.running((one) => one.nak(one.fetch(), 3 * minute)),
        during,
      ).join(),
    ).not.toMatch(/P[12]/);
  });

  it('a latest value that is read 90 s later', () => {
    const state = new SimulatedStream({ maxMessages: 1 }).running((one, second) => {
      if (second % 100 === 1) one.publish();
      if (second % 100 === 91) one.ack(one.fetch());
    });
    expect(raisedBy(state, during)).toEqual([]);
  });

  it('a reader that comes just in time', () => {
    const state = new SimulatedStream({ maxMessages: 245 }).running((one, second) =>
      one.ack(one.publish().fetch(second % 240 === 0 ? 999 : 0)),
    );
    expect(raisedBy(state, during).join()).not.toMatch(/P[12]/);
  });
});
