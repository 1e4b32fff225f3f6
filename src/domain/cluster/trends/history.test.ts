import { describe, expect, it } from 'vitest';
import { aCluster, at, clockSkew } from '#testing/builders.ts';
import { consumerKeyOf, keyOf, readerOn, TrendRecorder } from '#testing/trends.ts';
import { accountId } from '#domain/base/ids.ts';
import { serverMs } from '#domain/base/time.ts';
import { alwaysKept, maxKept } from './history.ts';
import { rowTrendOf } from './read.ts';
import type { Trend } from './trend.ts';

const three = aCluster().withServers('n1', 'n2', 'n3');

/** 10 messages a second in APP, on n1; 4 in SHOP, on n3 alone. */
const busy = (seconds: number) =>
  three
    .withStream('A', ['n1', 'n2', 'n3'], { lastSeq: 1000 + 10 * seconds })
    .withStream('B', ['n3'], { account: 'SHOP', lastSeq: 50 + 4 * seconds });

const rateOf = (recorder: TrendRecorder) => recorder.trend('cluster').lines.rate;

describe('rates', () => {
  it('are unknown until two polls, then add up by account and by leader', () => {
    const recorder = new TrendRecorder().run(15, busy);
    expect(rateOf(recorder)).toEqual({ values: [null, 14, 14], latest: 14 });
    expect(recorder.trend('cluster').shares).toMatchObject([
      { name: 'APP', latest: 10 },
      { name: 'SHOP', latest: 4 },
    ]);
    expect(['n1', 'n2', 'n3'].map((name) => recorder.trend('server', name).lines.rate?.latest)).toEqual([10, 0, 4]);
  });

  it('fall to 0 with the first poll that finds no new message', () => {
    const recorder = new TrendRecorder().run(25, (seconds) => busy(Math.min(seconds, 10)));
    expect(rateOf(recorder)?.values).toEqual([null, 14, 14, 0, 0]);
  });

  it('have no spike when a stream is created again or appears with messages', () => {
    const recorder = new TrendRecorder().run(10, busy).run(10, (seconds) =>
      busy(seconds)
        .changeStream('A', { lastSeq: 10 * seconds - 99, created: 1 })
        .withStream('RESTORED', ['n2'], { lastSeq: 1e9 }),
    );
    expect(rateOf(recorder)?.values).toEqual([null, 14, 4, 14]);
    expect(recorder.trend('stream', keyOf('A')).lines.rate?.values).toEqual([null, 10, null, 10]);
  });

  it('have no spike when a stream is replaced between two polls by one with more messages', () => {
    const recorder = new TrendRecorder()
      .run(10, busy)
      .run(10, (seconds) => busy(seconds).changeStream('A', { lastSeq: 1e9 + 10 * seconds, created: 1 }));
    expect(rateOf(recorder)?.values).toEqual([null, 14, 4, 14]);
    expect(recorder.trend('stream', keyOf('A')).lines.rate?.values).toEqual([null, 10, null, 10]);
  });

  it('are exact beyond 2^53', () => {
    const huge = (seconds: number) => three.withStream('A', ['n1'], { lastSeq: 2n ** 60n + BigInt(seconds) });
    expect(rateOf(new TrendRecorder().run(10, huge))?.latest).toBe(1);
  });

  it('become unknown when streams are no longer polled, as in a hidden tab', () => {
    const recorder = new TrendRecorder().run(10, busy);
    for (let ms = 10_000; ms < 40_000; ms += 5000) {
      const model = recorder.replay.then(ms + 1100, three.rounds(ms - 2000, 2), three.statsz(ms));
      recorder.history.observe(model);
    }
    recorder.seconds = 40;
    expect(rateOf(recorder.run(10, busy))?.values).toEqual([null, 14, 14, 14, null, null, null, null, null, 14]);
  });
});

describe('before any stream is reported', () => {
  const known = ({ lines }: Trend) =>
    Object.entries(lines).flatMap(([name, { latest }]) => (latest === null ? [] : name));

  it.each([
    ['nothing', () => undefined],
    ['the streams', () => new TrendRecorder().run(10, busy).replay.picture.inventory],
  ])('a start that remembers %s draws no 0, nor in the next sample', (_, inventory) => {
    const recorder = new TrendRecorder(inventory());
    recorder.history.observe(recorder.replay.then(1100, three.liveness(0), three.statsz(0)));
    expect(known(recorder.trend('cluster'))).toEqual(['cpu']);
    expect(known(recorder.trend('account', 'APP'))).toEqual([]);
    recorder.seconds = 5;
    expect(rateOf(recorder.run(10, busy))?.values).toEqual([null, null, 14]);
  });

  it('an outage does not seem to end with a new connection', () => {
    const down = (seconds: number) => busy(seconds).kill('n3');
    const recorder = new TrendRecorder().run(10, busy).run(20, down);
    recorder.replay.then(29_000, [{ kind: 'link', at: at(29_000), link: 'reconnecting' }]);
    recorder.run(30, () => null);
    const replies = [{ kind: 'link', at: at(60_000), link: 'live' } as const, down(60).statszOf('n1', 60_500)];
    recorder.history.observe(recorder.replay.then(61_100, replies));
    expect(recorder.trend('cluster').lines.unavailable?.latest).not.toBe(0);
  });

  it('an account that has none is drawn as 0, unless a server that is down may have some', () => {
    const recorder = new TrendRecorder();
    recorder.replay.then(0, [{ kind: 'access', at: at(0), account: accountId('IDLE'), access: 'none' }]);
    expect(recorder.run(10, busy).trend('account', 'IDLE').lines.storage?.latest).toBe(0);
    expect(known(recorder.run(20, (seconds) => busy(seconds).kill('n3')).trend('account', 'IDLE'))).toEqual([]);
  });

  it('a cluster that has none is drawn as 0', () => {
    const { rate, messages, unavailable } = new TrendRecorder().run(5, () => three).trend('cluster').lines;
    expect([rate?.latest, messages?.latest, unavailable?.latest]).toEqual([0, 0, 0]);
  });
});

describe('a failure', () => {
  it('of a server shows in the streams’ counts; its own history and its only replicas are unknown, not 0', () => {
    const recorder = new TrendRecorder().run(10, busy).run(20, (seconds) => busy(seconds).kill('n3'));
    const { rate, unavailable, underReplicated } = recorder.trend('cluster').lines;
    expect([rate?.latest, unavailable?.latest, underReplicated?.latest]).toEqual([10, 1, 1]);
    expect(recorder.trend('server', 'n3').lines.cpu).toMatchObject({ latest: null });
    expect(recorder.trend('stream', keyOf('B', 'SHOP')).lines.rate?.values.slice(-2)).toEqual([null, null]);
  });

  it('of a server shows in how many servers respond and how many streams are available', () => {
    const recorder = new TrendRecorder().run(10, busy);
    const counts = () => {
      const { responding, available } = recorder.trend('cluster').lines;
      return [responding?.values.at(-1), available?.values.at(-1)];
    };
    expect(counts()).toEqual([3, 2]);
    recorder.run(20, (seconds) => busy(seconds).kill('n3'));
    expect(counts()).toEqual([2, 1]);
  });

  it('of a server leaves no gap in the total when its only replicas return', () => {
    const recorder = new TrendRecorder().run(10, busy).run(40, (seconds) => busy(seconds).kill('n3'));
    expect(rateOf(recorder.run(10, busy))?.values.slice(-3)).toEqual([10, 10, 14]);
  });

  it('of the connection leaves a gap in everything', () => {
    const recorder = new TrendRecorder().run(10, busy);
    recorder.replay.then(9000, [{ kind: 'link', at: at(9000), link: 'reconnecting' }]);
    const lines = Object.values(recorder.run(10, () => null).trend('cluster').lines);
    expect(lines.flatMap(({ values, latest }) => [...values.slice(2), latest])).toEqual(new Array(27).fill(null));
  });

  it.each([15, 30, 300])('in which Conclave stood still for %i s does not end with a rate of 0', (pause) => {
    const recorder = new TrendRecorder().run(10, busy);
    recorder.seconds += pause;
    expect(new Set(rateOf(recorder.run(10, busy))?.values)).toEqual(new Set([null, 14]));
  });

  it.each([
    ['before any reply', () => []],
    ['before the streams are read', (ms: number) => three.liveness(ms - 1000)],
  ])('of the connection does not end with a rate of 0 if a sample is due %s', (_, replies) => {
    const recorder = new TrendRecorder().run(10, busy);
    recorder.replay.then(9000, [{ kind: 'link', at: at(9000), link: 'reconnecting' }]);
    recorder.run(5, () => null);
    const model = recorder.replay.then(16_100, [{ kind: 'link', at: at(14_000), link: 'live' }], replies(15_000));
    recorder.history.observe(model);
    recorder.seconds = 25;
    expect(new Set(rateOf(recorder.run(10, busy))?.values)).toEqual(new Set([null, 14]));
  });
});

describe('the backlog', () => {
  const read = (seconds: number, names: readonly string[]) =>
    three.withStream('A', ['n1'], {
      config: true,
      consumerCount: names.length,
      consumers: names.map((name, index) => readerOn('n1', name, 2 * seconds, 100 * (index + 1))),
    });

  it('of a stream names its three largest consumers, and the rest as others', () => {
    const recorder = new TrendRecorder().run(10, (seconds) => read(seconds, ['a', 'b', 'c', 'd', 'e']));
    const shares = recorder.trend('stream', keyOf('A')).shares.map(({ name, latest }) => [name, latest]);
    expect(shares).toEqual([
      ['e', 500],
      ['d', 400],
      ['c', 300],
      [null, 300],
    ]);
    expect(recorder.trend('cluster').lines.unprocessed?.latest).toBe(1500);
    expect(recorder.trend('consumer', consumerKeyOf('A', 'a')).lines.rate?.latest).toBe(2);
  });

  it('does not vanish from the total with its consumer’s server', () => {
    const recorder = new TrendRecorder().run(10, (seconds) => read(seconds, ['a']));
    recorder.run(20, (seconds) => read(seconds, ['a']).kill('n1').withMetaLeader('n2'));
    expect(recorder.trend('consumer', consumerKeyOf('A', 'a')).lines.unprocessed?.latest).toBeNull();
    expect(recorder.trend('cluster').lines.unprocessed?.latest).toBe(100);
  });

  it('of a stream does not seem to shrink while one of its consumers has no leader', () => {
    const consumers = [readerOn('n1', 'a', 0, 9000), readerOn('n2', 'b', 0, 1000)];
    const cluster = three.withStream('A', ['n1', 'n2', 'n3'], { config: true, consumerCount: 2, consumers });
    const recorder = new TrendRecorder().run(590, () => cluster).run(10, () => cluster.kill('n2'));
    const { shares } = recorder.trend('stream', keyOf('A'));
    expect(shares.map(({ latest }) => latest)).toEqual([9000, null, 1000]);
  });

  it('is unknown if a consumer has had no leader since before the first sample, but not for a new one', () => {
    const leaderless = (created: number) => {
      const consumers = [{ ...readerOn('n3', 'a', 0, 9000), created: serverMs(at(created) + clockSkew) }];
      return three.withStream('A', ['n1', 'n2', 'n3'], { config: true, consumerCount: 1, consumers }).kill('n3');
    };
    const backlogs = (recorder: TrendRecorder) =>
      [recorder.trend('cluster'), recorder.trend('stream', keyOf('A'))].map(({ lines }) => lines.unprocessed?.latest);
    expect(backlogs(new TrendRecorder().run(20, () => leaderless(-60_000)))).toEqual([null, null]);
    expect(backlogs(new TrendRecorder().run(10, () => three).run(10, () => leaderless(9000)))).toEqual([0, 0]);
  });

  it('is unknown while consumers are counted but not read', () => {
    const recorder = new TrendRecorder().run(10, () => three.withStream('A', ['n1'], { consumerCount: 2 }));
    expect(recorder.trend('cluster').lines.unprocessed?.latest).toBeNull();
  });
});

describe('what is kept', () => {
  it('is every range at its own step, starting with the first sample', () => {
    const recorder = new TrendRecorder().run(300, busy);
    expect(recorder.trend('cluster', '', 'day')).toMatchObject({ step: 5000, from: at(0), since: at(1100) });
    recorder.run(4200, busy);
    const [minutes, hour, day] = (['minutes', 'hour', 'day'] as const).map((range) =>
      recorder.trend('cluster', '', range),
    );
    expect([minutes?.step, hour?.step, day?.step]).toEqual([5000, 15_000, 300_000]);
    expect([minutes, hour, day].map((trend) => trend?.lines.rate?.values.length)).toEqual([121, 241, 16]);
    expect(new Set([minutes, hour, day].flatMap((trend) => trend?.lines.rate?.values))).toEqual(new Set([14]));
  });

  it('is more than ten minutes for the busiest streams, even if they come last', () => {
    const count = maxKept.stream + 30;
    const names = Array.from({ length: count }, (_, index) => `S${index}`);
    const all = names.reduce((cluster, name) => cluster.withStream(name, ['n1']), aCluster().withServers('n1'));
    const recorder = new TrendRecorder().run(900, (seconds) =>
      all.changeStreams(({ name }) => ({ lastSeq: 1 + seconds * Number(name.slice(1)) })),
    );
    const kept = names.filter((name) => !recorder.trend('stream', keyOf(name), 'hour').isRecentOnly);
    expect(kept).toHaveLength(maxKept.stream);
    expect(kept).toEqual(expect.arrayContaining(names.slice(-alwaysKept)));
    const known = (name: string) =>
      recorder.trend('stream', keyOf(name), 'hour').lines.rate?.values.filter((value) => value !== null);
    expect(known(`S${count - 1}`)?.length).toBeGreaterThan(57);
    expect(known('S1')?.length).toBeLessThan(44);
    expect(rowTrendOf(recorder.history, 'stream', keyOf('S1'), 'minutes')).toMatchObject({ rate: 1, growth: 0 });
  });

  it('includes the restored day of a consumer whose server has been down since the start', () => {
    const consumers = [readerOn('n3', 'a', 0, 100)];
    const cluster = three.withStream('A', ['n3'], { config: true, consumerCount: 1, consumers });
    const earlier = new TrendRecorder().run(10, () => cluster).history.tables.consumer.day;
    const recorder = new TrendRecorder();
    recorder.seconds = 10;
    recorder.history.tables.consumer.day.restore(earlier.saved, at(10_000));
    recorder.run(30, () => cluster.kill('n3'));
    expect(recorder.history.tables.consumer.day.has(consumerKeyOf('A', 'a'))).toBe(true);
  });
});

describe('the storage forecast', () => {
  const filling = (storage: (seconds: number) => number) => (seconds: number) =>
    three.changeServer('n1', { storage: 1e6 + 1000 * seconds }).changeServer('n2', { storage: storage(seconds) });

  it('needs five minutes, and names the first server to be full', () => {
    const cluster = filling((seconds) => 1e6 * seconds);
    const recorder = new TrendRecorder().run(240, cluster);
    expect(recorder.trend('cluster').forecast).toBeNull();
    const { forecast } = recorder.run(65, cluster).trend('cluster');
    expect(forecast).toEqual({ kind: 'full', server: 'n2', observed: 300_000, in: 9_700_000 });
    expect(recorder.trend('server', 'n3').forecast).toEqual({ kind: 'steady', observed: 300_000 });
  });

  it.each([
    ['ends at its own limit', 2e9, 0, { kind: 'bounded' }],
    ['has a limit beyond the disk', 2e10, 0, { kind: 'full', in: 9_700_000 }],
    ['ends at its own limit beside one without', 2e9, 1e3, { kind: 'full', in: 7_999_700_000 }],
  ])('allows for a stream that %s', (_, maxBytes, otherGrowth, expected) => {
    const recorder = new TrendRecorder().run(305, (seconds) =>
      three
        .changeServer('n2', { storage: (1e6 + otherGrowth) * seconds })
        .withStream('A', ['n2'], { config: true, maxBytes, bytes: 1e6 * seconds })
        .withStream('B', ['n2'], { config: true, bytes: otherGrowth * seconds }),
    );
    expect(recorder.trend('cluster').forecast).toMatchObject(expected);
  });

  it('takes a single jump for no trend', () => {
    const recorder = new TrendRecorder().run(
      400,
      filling((seconds) => (seconds > 300 ? 9e9 : 0)),
    );
    expect(recorder.trend('server', 'n2').forecast?.kind).toBe('steady');
  });
});

it.each([
  [100, 20_000, 5000],
  [5000, 20_000, 15_000],
  [5000, 90_000, 30_000],
])('keeps %i streams that are polled every %i ms at a step of %i ms', (count, period, step) => {
  const { model } = new TrendRecorder().run(5, busy).replay;
  const row = model.streams.get(keyOf('A'))!;
  const streams = new Map(Array.from({ length: count }, (_, index) => [keyOf(`S${index}`), row] as const));
  const { history } = new TrendRecorder();
  history.observe({ ...model, streams, periods: { streams: period, consumers: period } });
  expect([history.stepOf('stream', 'minutes'), history.stepOf('consumer', 'minutes')]).toEqual([step, 5000]);
});
