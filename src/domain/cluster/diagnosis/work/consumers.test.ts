import { describe, expect, it } from 'vitest';
import { at } from '#testing/builders.ts';
import { englishTranslator } from '#testing/messages.ts';
import { describeFinding } from '#text/findings/finding-text.ts';
import { ruleTable, Watch, type RuleCase } from '#testing/rule-table.ts';
import {
  busy,
  monitored,
  position,
  serverDown as unknown,
  serverTime,
  work,
  worker,
  type WorkChange,
} from '#testing/work-states.ts';
import { accountId, consumerKey, consumerName, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import type { ReportedConsumer, ReportedConsumerConfig } from '#domain/replies/jsz.ts';
import { groupByCause } from '#domain/cluster/diagnosis/causes.ts';
import type { FailureAdvisory } from '#domain/cluster/diagnosis/rule-input.ts';
import { BehindBook } from '#domain/cluster/trends/behind.ts';
import { workRules } from './rules.ts';

type Change = Partial<ReportedConsumer>;

function consumer(
  change: Change | ((ms: number, elapsed: number) => Change),
  config: Partial<ReportedConsumerConfig> = {},
  stream: (ms: number) => WorkChange = () => ({}),
) {
  return work((ms, elapsed) => {
    const one = worker(typeof change === 'function' ? change(ms, elapsed) : change, config);
    const { state, ...rest } = stream(ms);
    return {
      S: { ...rest, state: { lastSeq: Math.max(100, Number(one.delivered.streamSeq)), ...state }, consumers: [one] },
    };
  });
}

const good = consumer(busy);
const blocked = { ackPending: 5, pending: 40 };
const push = { deliverSubject: 'deliver.here' };
const backoff = { ackWait: 1000, other: { backoff: [1e9, 600e9] } };
const left = { waiting: 0, pending: 40 };
const key = consumerKey(streamKey(domainName(''), accountId('APP'), streamName('S')), consumerName('worker'));

/** 100 messages, of which the oldest is `age` old and the newest is new. They expire after an hour. */
const aged = (age: number) => (ms: number) => ({
  config: { maxAge: 3_600_000 },
  state: { firstTime: serverTime(ms - age), lastTime: serverTime(ms) },
});
const atLimit = () => ({ config: { maxMessages: 100 } });

function failed(event: FailureAdvisory['event'], ...states: readonly FailureAdvisory['state'][]) {
  const failedMessages = states.map((state, index) => ({
    consumer: key,
    sequence: 17 + index,
    state,
    event,
    why: null,
    at: at(20_000),
    time: null,
  }));
  const S = { consumers: [worker({}, { maxDeliver: 3, other: monitored({ 'failed-within': '3m' }) })] };
  return work({ S, sources: { failedMessages } });
}

const limited = { maxDeliver: 3, other: monitored({ 'failed-within': '3m' }) };
const pinned = { other: { ...monitored({ pinned: 'true' }), priority_groups: ['jobs'] } };

const overflow = { other: { priority_policy: 'overflow' } };

const cases: readonly RuleCase[] = [
  {
    code: 'consumerStalled',
    severity: 'P2',
    says: /^APP \/ S \/ worker is stalled \| worker has had no ack for at least 1\smin\. Outstanding acks: 5 of 5\. Redelivered: 0\. Unprocessed: 40\.$/,
    good,
    bad: consumer(blocked, { maxAckPending: 5 }),
    unknown,
    harmless: {
      'a consumer that works at its limit': consumer((ms) => ({ ...blocked, ...busy(ms) }), { maxAckPending: 5 }),
      'acks above a floor that stays': consumer((ms) => ({ ...blocked, ackFloor: position(5, ms) }), {
        maxAckPending: 5,
      }),
      'in-progress acks': consumer((ms) => ({ ...blocked, delivered: position(5, ms) }), { maxAckPending: 5 }),
      'the limit without a backlog': consumer({ ackPending: 5 }, { maxAckPending: 5 }),
      'a pause': consumer({ ...blocked, paused: true }, { maxAckPending: 5 }),
    },
  },
  {
    code: 'consumerStalled',
    severity: 'P2',
    when: 'it is redelivered for ever below its limit',
    says: /Outstanding acks: 20 of 1,000\. Redelivered: 20\. Unprocessed: 0\.$/,
    good,
    bad: consumer((ms) => ({ ackPending: 20, redelivered: 20, delivered: position(ms, ms) }), { ackWait: 1000 }),
    unknown,
    harmless: {
      'retries that backoff has planned': consumer({ ackPending: 20, redelivered: 20 }, backoff),
      'one message that fails': consumer((ms) => ({ ackPending: 1, redelivered: 1, delivered: position(ms, ms) })),
    },
  },
  {
    code: 'consumerUnbound',
    severity: 'P2',
    says: 'APP / S / worker has no subscriber | worker pushes to deliver.here and finds no subscription that it may use. Unprocessed: 40. Past ack_wait with no client waiting: 0.',
    good: consumer({ waiting: 0, pushBound: true }, push),
    bad: consumer(left, push),
    unknown,
    harmless: {
      'a consumer without a backlog': consumer({ waiting: 0 }, push),
      'an ephemeral consumer': consumer(left, { ...push, durable: false }),
      'a pause': consumer({ ...left, paused: true }, push),
    },
  },
  {
    code: 'consumerNoPulls',
    severity: 'P3',
    says: /\| Nothing was delivered from worker for at least 5\smin\. Unprocessed: 40\. Past ack_wait with no client waiting: 0\.$/,
    good,
    bad: consumer(left),
    unknown,
    harmless: {
      'pulls that never have to wait': consumer((ms) => ({ ...left, ...busy(ms) })),
      'a backlog that began lately': consumer((_, elapsed) => ({ waiting: 0, pending: elapsed < 200_000 ? 0 : 40 })),
      'a long job within ack_wait': consumer({ ...left, ackPending: 1 }, { ackWait: 3_600_000 }),
    },
  },
  {
    code: 'consumerNotDelivering',
    severity: 'P3',
    says: /for at least 5\smin, although a client is there\. Unprocessed: 40\./,
    good,
    bad: consumer({ ...left, pushBound: true }, push),
    unknown,
    harmless: { 'a replay at the original pace': consumer({ pending: 40 }, { other: { replay_policy: 'original' } }) },
  },
  {
    code: 'consumerNotDelivering',
    when: 'to a pull for overflow only',
    severity: 'P3',
    says: /although a client is there\. Unprocessed: 40\./,
    good,
    bad: consumer({ pending: 40, waiting: 1 }, overflow),
    unknown,
    harmless: { 'main workers that get jobs': consumer((ms) => ({ ...busy(ms), pending: 40 }), overflow) },
  },
  {
    code: 'consumerPaused',
    severity: 'P3',
    says: /has been paused for a long time \| worker is paused until .*\d.*\. Unprocessed: 40\.$/,
    good,
    bad: consumer({ ...left, paused: true }, { other: { pause_until: '2023-11-15T09:00:00Z' } }),
    unknown,
  },
  {
    code: 'ackFloorStuck',
    severity: 'P3',
    says: /The ack floor of worker has been at sequence 5 for at least 5\smin\./,
    good,
    bad: consumer((ms) => ({ ...busy(ms), ackFloor: position(5, ms), ackPending: 1, redelivered: 1 })),
    unknown,
  },
  {
    code: 'consumerBehind',
    severity: 'P3',
    says: /The backlog of worker has grown by 6,000 in 10\smin, lately by 600 a minute\./,
    good,
    bad: consumer((ms, elapsed) => ({ ...busy(ms), pending: 100 + elapsed / 100 })),
    unknown,
    harmless: {
      'a consumer that runs once a day': consumer((_, elapsed) => ({ waiting: 0, pending: 1 + elapsed / 100 }), {
        other: monitored({ 'no-pulls-after': '25h' }),
      }),
      'one burst': consumer((ms, elapsed) => ({ ...busy(ms), pending: elapsed < 60_000 ? 100 : 50_000 })),
      'slight growth': consumer((ms, elapsed) => ({ ...busy(ms), pending: 100 + elapsed / 2000 })),
    },
  },
  {
    code: 'consumerRedelivering',
    severity: 'P3',
    says: /Redelivered: 30\. Outstanding acks: 60\.$/,
    good,
    bad: consumer((ms) => ({ ...busy(ms), ackPending: 60, redelivered: 30 })),
    unknown,
    harmless: {
      'a small share': consumer((ms) => ({ ...busy(ms), ackPending: 600, redelivered: 30 })),
      'messages that failed long ago': consumer((ms) => ({ ...busy(ms), ackPending: 20, redelivered: 300 }), limited),
    },
  },
  {
    code: 'consumerMaxWaiting',
    severity: 'P3',
    says: /worker has 8 waiting pulls, and its max_waiting is 8\./,
    good,
    bad: consumer((ms) => ({ ...busy(ms), ...blocked, waiting: 8 }), { other: { max_waiting: 8 } }),
    unknown,
    harmless: { 'a consumer without a backlog': consumer({ waiting: 8 }, { other: { max_waiting: 8 } }) },
  },
  {
    code: 'consumerExpiring',
    severity: 'P2',
    says: /has not processed is at least 50\smin old, and the stream’s max_age is 1\sh\. .*: 100\.$/,
    good,
    bad: consumer({ waiting: 0, pending: 100 }, push, aged(3_000_000)),
    unknown,
    harmless: {
      'a short backlog in an old stream': consumer({ pending: 10 }, {}, aged(3_590_000)),
      'a burst into an old stream': consumer({ pending: 200_000, delivered: position(500) }, {}, (ms) => ({
        ...aged(3_590_000)(ms),
        state: { ...aged(3_590_000)(ms).state, messages: 200_500, firstSeq: 1, lastSeq: 200_500 },
      })),
      'a consumer that is catching up': consumer(
        (ms, elapsed) => ({ ...busy(ms), pending: 100 - Math.floor(elapsed / 10_000) }),
        {},
        aged(3_590_000),
      ),
    },
  },
  {
    code: 'consumerExpiring',
    severity: 'P1',
    when: 'a filter hides how far behind it is',
    says: /is at least 1\smin old, and the stream’s max_age is 1\smin/,
    good,
    bad: consumer({ waiting: 0, pending: 1 }, { ...push, filterSubjects: ['S.rare'] }, (ms) => ({
      ...aged(60_000)(ms),
      config: { maxAge: 60_000 },
    })),
    unknown,
  },
  {
    code: 'consumerOverrun',
    severity: 'P3',
    says: /take up 98\s?% of the stream’s max_msgs of 100\. Unprocessed or unacknowledged: 98\.$/,
    good,
    bad: consumer((ms) => ({ ...busy(ms), pending: 98 }), {}, atLimit),
    unknown,
    harmless: {
      'a short backlog in a full stream': consumer({ pending: 10 }, {}, atLimit),
      'a stream that rejects instead': consumer({ pending: 98 }, {}, () => ({
        config: { maxMessages: 100, discard: 'new' },
      })),
    },
  },
  {
    code: 'consumerMaxDeliver',
    severity: 'P2',
    says: /Recently failed messages of worker: at least 1, .* max_deliver is 3\. Latest known sequences: 17$/,
    good,
    bad: failed('maxDeliveries', 'waiting'),
    repaired: failed('maxDeliveries', 'waiting'),
    clearsWithin: 240_000,
    unknown,
    harmless: { 'a terminated message': failed('messageTerminated', 'waiting') },
  },
  {
    code: 'consumerMaxDeliver',
    severity: 'P2',
    when: 'only some of its messages are settled',
    says: /at least 2, .* Latest known sequences: 18$/,
    good,
    bad: failed('maxDeliveries', 'dismissed', 'sentAgain'),
    repaired: failed('maxDeliveries', 'dismissed', 'processed'),
    unknown,
  },
  {
    code: 'consumerMaxDeliver',
    severity: 'P2',
    when: 'no advisory arrives',
    says: /at least 2, .* Latest known sequences: —$/,
    good: consumer({ redelivered: 7, ackPending: 3 }, limited),
    bad: consumer({ redelivered: 9 }, limited),
    repaired: consumer({ redelivered: 9 }, limited),
    clearsWithin: 240_000,
    unknown,
    harmless: { 'earlier failures': consumer({ redelivered: 7 }, limited) },
  },
  {
    code: 'consumerThreshold',
    severity: 'P2',
    says: /\| worker is at 40, and unprocessed-critical is set to 30\.$/,
    good,
    bad: consumer({ pending: 40 }, {}, () => ({ config: { other: monitored({ 'unprocessed-critical': '30' }) } })),
    unknown,
    harmless: {
      'its stream’s threshold if it has its own': consumer(
        { pending: 40 },
        { other: monitored({ 'unprocessed-critical': '50' }) },
        () => ({ config: { other: monitored({ 'unprocessed-critical': '30' }) } }),
      ),
    },
  },
  {
    code: 'consumerUnpinned',
    severity: 'P2',
    says: /^APP \/ S \/ worker has no pinned client \| .* Pinned groups: 0\.$/,
    good: consumer({ pinnedGroups: 1 }, pinned),
    bad: consumer({ pinnedGroups: 0 }, pinned),
    unknown,
  },
];
ruleTable(cases, workRules);

describe('the thresholds of nats server check consumer', () => {
  const figures = { ackPending: 3, redelivered: 2, waiting: 4, delivered: position(9, -60_000) };
  it.each([
    ['outstanding-ack-critical', '3', '4'],
    ['redelivery-critical', '2', '3'],
    ['waiting-critical', '4', '5'],
    ['last-delivery-critical', '1m', '2m'],
    ['last-ack-critical', '30m', '2h'],
  ])('%s is crossed at %s, not at %s', (setting, crossed, kept) => {
    const find = (value: string) =>
      new Watch(workRules)
        .keep(consumer(figures, { other: monitored({ [setting]: value }) }), 30_000)
        .find('consumerThreshold');
    expect(find(crossed)?.values).toMatchObject({ setting });
    expect(find(kept)).toBeUndefined();
  });
});

describe('the threshold on how far behind a consumer is', () => {
  const state = (least: number | null, settings: Record<string, string> = {}, pending = 5) => {
    const cluster = consumer({ pending }, { other: monitored({ 'behind-critical': '1m', ...settings }) });
    const behind = Object.assign(new BehindBook(), { of: () => (least === null ? null : { least, most: null }) });
    return (ms: number, elapsed: number) => ({ ...cluster(ms, elapsed), sources: { behind } });
  };
  const after = (...states: ReturnType<typeof state>[]) =>
    states.reduce((watch, one) => watch.keep(one, 60_000), new Watch(workRules)).find('consumerThreshold');

  it('is crossed by the lower bound, and neither raised nor ended by what is unknown', () => {
    expect(after(state(60_000))?.values).toMatchObject({ setting: 'behind-critical', actual: { duration: 60_000 } });
    expect(after(state(59_000), state(null))).toBeUndefined();
    expect(after(state(60_000), state(null))).toMatchObject({ phase: 'open' });
    expect(after(state(60_000), state(1000))).toBeUndefined();
  });

  it('keeps no other threshold’s finding open', () => {
    const other = { 'unprocessed-critical': '100' };
    expect(after(state(null, other, 100))).toBeDefined();
    expect(after(state(null, other, 100), state(null, other))).toBeUndefined();
  });
});

describe('work that may be planned', () => {
  const minute = 60_000;
  const slow = { ackWait: 10 * minute };
  it.each([
    ['one long job', 'consumerStalled', consumer({ ...blocked, ackPending: 1 }, { ...slow, maxAckPending: 1 })],
    ['a retry', 'consumerStalled', consumer({ ...blocked, redelivered: 5 }, { ...backoff, maxAckPending: 5 })],
    ['a pause in pulls', 'consumerNoPulls', consumer(left, { other: monitored({ 'no-pulls-critical': '10m' }) })],
  ] as const)('%s is P3 at first, and P2 when it is overdue', (_, code, state) => {
    const watch = new Watch(workRules);
    expect(watch.keep(state, 9 * minute).find(code)?.severity).toBe('P3');
    expect(watch.keep(state, 2 * minute).find(code)?.severity).toBe('P2');
  });
});

describe('one cause', () => {
  const causes = ({ replay }: Watch) =>
    groupByCause(replay.findings, []).map(({ cause, consequences }) =>
      [cause, ...consequences].map(({ code }) => code),
    );

  it('holds the full work queue behind a stalled consumer', () => {
    const queue = () => ({ config: { retention: 'workqueue', discard: 'new', maxMessages: 100 } }) as const;
    const watch = new Watch(workRules).keep(consumer(blocked, { maxAckPending: 5 }, queue), 90_000);
    expect(causes(watch)).toEqual([['consumerStalled', 'streamFull']]);
  });

  it('holds the messages that a consumer without a subscriber loses', () => {
    const watch = new Watch(workRules).keep(consumer({ waiting: 0, pending: 100 }, push, atLimit), 90_000);
    expect(causes(watch)).toEqual([['consumerUnbound', 'consumerOverrun']]);
  });

  const stopped = (count: number) =>
    work({ S: { consumers: Array.from({ length: count }, (_, index) => worker(left, push, `c${index}`)) } });

  it('keeps its id when few of many consumers are left', () => {
    const watch = new Watch(workRules).keep(stopped(8), 90_000);
    const { id, firstSeen } = watch.find('consumerUnbound')!;
    expect(id).toContain(':many:');
    expect(watch.keep(stopped(3), 90_000).replay.findings).toMatchObject([{ id, firstSeen, count: 3, phase: 'open' }]);
  });

  it('names a consumer first that stops long after the others', () => {
    const { subjects, values } = new Watch(workRules)
      .keep(stopped(12), 90_000)
      .keep(stopped(13), 90_000)
      .find('consumerUnbound')!;
    expect([subjects[0].name, values['name']]).toEqual(['APP / S / c12', 'c12']);
  });

  it('is assumed when many consumers of an account stop, and those that were first join it', () => {
    const watch = new Watch(workRules).keep(stopped(1), 90_000).keep(stopped(30), 90_000);
    expect(causes(watch)).toEqual([['consumerUnbound', 'consumerUnbound']]);
    expect(watch.replay.findings.map(({ count }) => count).sort()).toEqual([1, 30]);
    expect(watch.keep(unknown, 60_000).replay.findings.filter(({ code }) => code === 'consumerUnbound')).toHaveLength(
      2,
    );
  });
});

it('the time in which its server was down does not count against a consumer', () => {
  const waiting = consumer(left, push);
  expect(
    new Watch(workRules).keep(waiting, 40_000).keep(unknown, 120_000).keep(waiting, 40_000).find('consumerUnbound'),
  ).toBeUndefined();
});

it('a consumer that hovers around the critical share stays at P1', () => {
  const hovering = (percent: number) => consumer({ waiting: 0, pending: 100 }, push, aged(percent * 36_000));
  const watch = new Watch(workRules).keep(hovering(96), 90_000);
  expect(watch.keep(hovering(93), 20_000).find('consumerExpiring')?.severity).toBe('P1');
  expect(watch.keep(hovering(85), 20_000).find('consumerExpiring')?.severity).toBe('P2');
});

it('the first message is unprocessed although the stream has grown since the consumer’s report', () => {
  const state = consumer({ pending: 90, delivered: position(0), ackFloor: position(0) }, {}, aged(3_590_000));
  expect(new Watch(workRules).keep(state, 330_000).find('consumerExpiring')?.severity).toBe('P1');
});

it('a short max_age is judged by the stream’s latest report, although its consumers’ are older', () => {
  const state = work((ms) => ({
    S: {
      config: { maxAge: 30_000 },
      state: { firstTime: serverTime(ms - 29_500), lastTime: serverTime(ms), consumers: 1 },
      consumers: ms % 16_000 === 0 ? [worker({ pending: 100 })] : null,
    },
  }));
  expect(new Watch(workRules).keep(state, 330_000).find('consumerExpiring')?.severity).toBe('P1');
});

it.each([
  [{ consumerSeq: 0, streamSeq: 0, lastActive: null }, /^No ack has ever arrived.*\$JS\.ACK\.>/],
  [position(5, 0), /^Check that its clients are running/],
])('the first step for a stalled consumer with the ack floor %j', async (ackFloor, step) => {
  const watch = new Watch(workRules).keep(consumer({ ...blocked, ackFloor }, { maxAckPending: 5 }), 180_000);
  expect(describeFinding(await englishTranslator(), watch.find('consumerStalled')!).steps[0]).toMatch(step);
});
