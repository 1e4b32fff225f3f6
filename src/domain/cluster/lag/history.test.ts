import { describe, expect, it } from 'vitest';
import { anyScenario } from '#testing/arbitrary.ts';
import { aCluster, at, peerRow, type TestCluster } from '#testing/builders.ts';
import { historyOf, pairsOf, valueAt } from '#testing/lag.ts';
import { fc, test, tries } from '#testing/property.ts';
import { Replay } from '#testing/replay.ts';
import { serverName } from '#domain/base/ids.ts';
import type { ConnectionState, Observation } from '#domain/replies/observation.ts';
import type { ClusterModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { gap } from './downsample.ts';
import { LagHistory, lagValueOf } from './history.ts';
import { readSeries } from './read.ts';

const late = { n3: peerRow('n3', { lag: 5, current: false }) };

/** Number of messages at the start. */
const written = 100_000;

function cluster(): TestCluster {
  return aCluster().withServers('n1', 'n2', 'n3').withStream('S', ['n1', 'n2', 'n3'], { lastSeq: written });
}

/** Makes the replica on n3 lag by `by` messages. */
const behind = (by: number, of = cluster()) =>
  of.changeStream('S', { positions: { n3: written - by }, rows: by > 0 ? late : {} });

/** An engine with its lag history, fed observations at given times. */
class Watcher {
  readonly history = new LagHistory();
  readonly #replay = new Replay();

  then(ms: number, ...observations: readonly (readonly Observation[])[]): ClusterModel {
    const model = this.#replay.then(ms, ...observations);
    this.history.observe(model);
    return model;
  }

  /** Polls every 2 s. */
  polls(from: number, to: number, of: TestCluster): void {
    for (let ms = from; ms <= to; ms += 2_000) this.then(ms + 100, of.poll(ms));
  }

  link(ms: number, link: ConnectionState): void {
    this.then(ms, [{ kind: 'link', at: at(ms), link }]);
  }

  read(server = 'n3', stream = 'S') {
    return pairsOf(historyOf(this.history, this.#replay.stream(stream), server), at(0));
  }

  get stream() {
    return this.#replay.stream('S');
  }
}

/** Arrival time of the placement response for a poll at `ms`. */
const seen = (ms: number) => ms + 20;

describe('the lag history', () => {
  it('shows a replica that never lagged as in sync from the first model on, and stores nothing for it', () => {
    const watcher = new Watcher();
    watcher.polls(0, 10_000, cluster());
    expect(watcher.read()).toEqual([[100, 0]]);
    expect(watcher.history.use).toMatchObject({ kept: 0, bytes: 0 });
    expect(watcher.history.startedAt).toBe(at(100));
  });

  it('holds each value from the response that reported it until the next', () => {
    const watcher = new Watcher();
    watcher.polls(0, 4_000, cluster());
    watcher.polls(6_000, 8_000, behind(40));
    watcher.polls(10_000, 10_000, behind(25));
    watcher.polls(12_000, 14_000, behind(0));
    expect(watcher.read()).toEqual([
      [100, 0],
      [seen(6_000), 40],
      [seen(10_000), 25],
      [seen(12_000), 0],
    ]);
  });

  it('has a gap from the last report of a server that stops responding, however far the leader advances', () => {
    const watcher = new Watcher();
    watcher.polls(0, 4_000, cluster());
    const frozen = cluster().kill('n3');
    for (const ms of [6_000, 8_000, 10_000]) watcher.polls(ms, ms, frozen.changeStream('S', { lastSeq: written + ms }));
    expect(watcher.stream?.replicas[2]?.store).toMatchObject({ kind: 'atMost', messages: 10_000 });
    expect(watcher.read()).toEqual([
      [100, 0],
      [4_021, gap],
    ]);
    expect(watcher.history.of(watcher.stream!.key, serverName('n3'))?.bound).toBe(10_000);
    watcher.polls(12_000, 12_000, behind(70));
    watcher.polls(14_000, 14_000, behind(0));
    expect(watcher.read().slice(2)).toEqual([
      [seen(12_000), 70],
      [seen(14_000), 0],
    ]);
  });

  it('does not end a gap with a report from before it', () => {
    const watcher = new Watcher();
    watcher.polls(0, 4_000, cluster());
    watcher.polls(6_000, 10_000, cluster().kill('n3'));
    // The server responds to liveness checks again, but to nothing else yet.
    watcher.then(12_100, cluster().liveness(12_000));
    expect(watcher.stream?.replicas[2]?.presence.kind).toBe('answering');
    expect(watcher.read().at(-1)).toEqual([4_021, gap]);
  });

  it('does not mistake messages that the leader stored between two polls for lag', () => {
    const watcher = new Watcher();
    const at_ = (lastSeq: number) => cluster().changeStream('S', { lastSeq });
    watcher.polls(0, 4_000, at_(1_000));
    // The leader responds twice in quick succession, as to two kinds of request. The replica's responses are still in
    // flight.
    const next = at_(5_000);
    watcher.then(6_050, next.liveness(6_000), [next.placementOf('n1', 6_000), next.placementOf('n1', 6_040)]);
    watcher.then(6_100, [next.placementOf('n2', 6_040), next.placementOf('n3', 6_040)]);
    expect(watcher.read()).toEqual([[100, 0]]);
  });

  it('has a gap from the last report of a replica whose server responds, but no longer to stream requests', () => {
    const watcher = new Watcher();
    watcher.polls(0, 4_000, cluster());
    for (let ms = 6_000; ms <= 24_000; ms += 2_000) {
      const now = cluster().changeStream('S', { lastSeq: 100 + ms });
      const heard_ = ['n1', 'n2'].map((name) => now.placementOf(name, ms + 20));
      watcher.then(ms + 100, now.liveness(ms), now.statsz(ms), heard_, now.placement(ms).slice(-1));
    }
    expect(watcher.stream?.replicas[2]?.presence.kind).toBe('answering');
    expect(watcher.read()).toEqual([
      [100, 0],
      [4_021, gap],
    ]);
  });

  it('has no gap while a poll that runs every 30 s is in progress', () => {
    const watcher = new Watcher();
    watcher.then(100, cluster().poll(0));
    for (let ms = 2_000; ms <= 60_000; ms += 2_000) {
      const now = cluster().changeStream('S', { lastSeq: 100 + ms });
      const [first, ...rest] = ms % 30_000 === 0 ? now.placement(ms) : [];
      watcher.then(ms + 100, now.liveness(ms), now.statsz(ms), first ? [first] : []);
      watcher.then(ms + 200, rest);
    }
    expect(watcher.read()).toEqual([[100, 0]]);
  });

  it('starts at the first report of a previously unknown replica', () => {
    const watcher = new Watcher();
    const dark = cluster().kill('n3');
    watcher.polls(0, 20_000, dark);
    expect(watcher.read()).toEqual([]);
    watcher.polls(22_000, 24_000, cluster());
    expect(watcher.read()).toEqual([[seen(22_000), 0]]);
  });

  it('treats the first poll of an account as a single moment', () => {
    const watcher = new Watcher();
    watcher.then(100, cluster().liveness(0), [cluster().placementOf('n1', 50)]);
    watcher.polls(2_000, 4_000, cluster());
    expect(watcher.read()).toEqual([[100, 0]]);
    expect(watcher.history.use.kept).toBe(0);
  });

  it('does not show a stream as in sync before it existed', () => {
    const watcher = new Watcher();
    watcher.polls(0, 20_000, cluster());
    const more = cluster().withStream('NEW', ['n1', 'n2', 'n3']);
    watcher.polls(22_000, 26_000, more);
    expect(watcher.read('n3', 'NEW')).toEqual([[seen(22_000), 0]]);
    expect(watcher.read()).toEqual([[100, 0]]);
  });

  it('forgets a deleted stream, even if another with the same name follows', () => {
    const watcher = new Watcher();
    watcher.polls(0, 2_000, cluster());
    watcher.polls(4_000, 6_000, behind(40));
    const gone = cluster().withoutStream('S').withStream('T', ['n1', 'n2', 'n3']);
    const deleted: Observation = {
      kind: 'advisory',
      at: at(7_000),
      advisory: {
        kind: 'assetChanged',
        id: 'x',
        time: null,
        account: watcher.stream!.account,
        stream: watcher.stream!.name,
        consumer: null,
        action: 'deleted',
      },
    };
    watcher.then(7_100, [deleted]);
    watcher.polls(8_000, 20_000, gone);
    expect(watcher.stream).toBeUndefined();
    expect(watcher.history.use.kept).toBe(0);
    watcher.polls(22_000, 22_000, behind(3).changeStream('S', { created: 21_000 }));
    expect(watcher.read()).toEqual([[seen(22_000), 3]]);
  });

  it('forgets a replica that was moved away', () => {
    const four = cluster().withServer('n4');
    const watcher = new Watcher();
    watcher.polls(0, 2_000, four);
    watcher.polls(4_000, 6_000, behind(40, four));
    expect(watcher.history.use.kept).toBe(1);
    watcher.polls(8_000, 12_000, four.withStream('S', ['n1', 'n2', 'n4'], { lastSeq: 100_000 }));
    expect(watcher.stream?.replicas.map(({ server }) => server)).toEqual(['n1', 'n2', 'n4']);
    expect(watcher.history.of(watcher.stream!.key, serverName('n3'))).toBeUndefined();
  });

  it('records nothing for an R1 stream', () => {
    const watcher = new Watcher();
    const single = aCluster().withServers('n1', 'n2').withStream('S', ['n1']);
    watcher.polls(0, 2_000, single);
    watcher.polls(4_000, 8_000, single.kill('n1'));
    expect(watcher.history.use.kept).toBe(0);
  });
});

describe('periods when the console had no data', () => {
  it('are gaps for every replica while the connection is down, starting at the last model', () => {
    const watcher = new Watcher();
    watcher.polls(0, 4_000, behind(40));
    watcher.link(5_000, 'reconnecting');
    watcher.then(6_000);
    watcher.link(9_000, 'live');
    watcher.polls(10_000, 12_000, behind(40));
    for (const [server, value] of [
      ['n2', 0],
      ['n3', 40],
    ] as const) {
      const read = watcher.read(server);
      expect(read.slice(1)).toEqual([
        [4_100, gap],
        [10_020, value],
      ]);
    }
  });

  it('are gaps when the program was not running', () => {
    const watcher = new Watcher();
    watcher.polls(0, 4_000, cluster());
    watcher.polls(30_000, 32_000, cluster());
    expect(watcher.read()).toEqual([
      [100, 0],
      [4_100, gap],
      [30_100, 0],
    ]);
  });

  it('are gaps when replicas were not polled for a minute, as on a hidden page', () => {
    const watcher = new Watcher();
    watcher.polls(0, 4_000, cluster());
    for (let ms = 6_000; ms <= 80_000; ms += 2_000) watcher.then(ms + 100, cluster().liveness(ms));
    expect(watcher.read()).toEqual([
      [100, 0],
      [4_025, gap],
    ]);
    watcher.polls(82_000, 84_000, cluster());
    expect(watcher.read().at(-1)).toEqual([82_100, 0]);
  });

  it('do not exist before the first model', () => {
    const watcher = new Watcher();
    watcher.link(0, 'reconnecting');
    watcher.link(1_000, 'live');
    watcher.polls(2_000, 4_000, cluster());
    expect(watcher.history.blind.times).toEqual([]);
  });
});

/** Every replica of every stream that was replicated throughout. R1 streams have no history. */
function replicasIn(models: readonly ClusterModel[]) {
  const hadSeveral = ({ key }: StreamModel) =>
    models.every(({ streams }) => (streams.get(key)?.replicas.length ?? 2) > 1);
  return [...(models.at(-1)?.streams.values() ?? [])]
    .filter(hadSeveral)
    .flatMap((stream) =>
      stream.replicas.flatMap(({ server, store }) => (server === null ? [] : [{ stream, server, store }])),
    );
}

describe('for any cluster history', () => {
  test.prop([anyScenario], tries(150))(
    'reading returns the recorded values, with gaps where the lag was unknown',
    ({ polls }) => {
      const watcher = new Watcher();
      const models = polls.map((poll, index) => watcher.then(index * 2_000 + 100, poll));
      const last = models.at(-1);
      if (!last) return;
      for (const { stream, server, store } of replicasIn(models)) {
        const read = readSeries(watcher.history, stream, server);
        const values = models.map((model) => {
          const replica = model.streams.get(stream.key)?.replicas.find((other) => other.server === server);
          return replica ? lagValueOf(replica.store) : gap;
        });
        // A gap may outlast the outage until the server sends a newer report. Nothing else may differ.
        const reported = valueAt(read, last.now) ?? gap;
        if (reported !== gap) expect(reported).toBe(lagValueOf(store));
        if (lagValueOf(store) === gap) expect(reported).toBe(gap);
        for (const [index, model] of models.entries()) {
          const known = values[index] ?? gap;
          const next = values[index + 1] ?? known;
          // Up to the next model, which may report on an earlier moment.
          for (const moment of [model.now + 1, model.now + 999, model.now + 1_899]) {
            if (moment > last.now) continue;
            expect([known, next, gap], `${stream.name} on ${server} at ${String(moment - at(0))}`).toContain(
              valueAt(read, moment) ?? gap,
            );
          }
        }
      }
    },
  );

  test.prop([anyScenario], tries(150))('a replica that is unknown twice in a row has a gap in between', ({ polls }) => {
    const watcher = new Watcher();
    const models = polls.map((poll, index) => watcher.then(index * 2_000 + 100, poll));
    for (const { stream, server } of replicasIn(models)) {
      const read = readSeries(watcher.history, stream, server);
      for (const [index, model] of models.entries()) {
        const pair = [model, models[index + 1]].map((one) => {
          const replica = one?.streams.get(stream.key)?.replicas.find((other) => other.server === server);
          return replica && lagValueOf(replica.store) === gap;
        });
        if (pair.every(Boolean)) expect(valueAt(read, model.now + 1_000) ?? gap).toBe(gap);
      }
    }
  });

  test.prop([anyScenario, fc.integer({ min: 400, max: 3_000 })], tries(60))(
    'a small memory budget is respected, and dropped replicas are not shown as in sync',
    ({ polls }, budget) => {
      const history = new LagHistory(budget);
      const replay = new Replay();
      for (const [index, poll] of polls.entries()) {
        history.observe(replay.then(index * 2_000 + 100, poll));
        expect(history.use.bytes).toBeLessThanOrEqual(Math.max(budget, 20 * 60 + 4 * 120));
      }
      for (const { stream, server } of replicasIn([replay.model])) {
        if (history.of(stream.key, server) !== null) continue;
        const read = readSeries(history, stream, server);
        expect([read.kept, read.times.length]).toEqual([false, 0]);
      }
    },
  );
});
