import { expect, test } from 'vitest';
import { report } from '#scripts/test/bench-results.ts';
import { emptyInventory } from '#domain/cluster/inventory/inventory.ts';
import { maxTrendBytes, TrendHistory } from '#domain/cluster/trends/history.ts';
import { trendOf } from '#domain/cluster/trends/read.ts';
import { aCluster, at, TestCluster } from './builders.ts';
import { held } from './held-memory.ts';
import { Replay } from './replay.ts';
import { readerOn } from './trends.ts';

const [hour, day] = [3_600_000, 86_400_000];

function clusterOf(servers: number, accounts: number, streams: number, written: number): TestCluster {
  const names = Array.from({ length: servers }, (_, index) => `n${index}`);
  const base = aCluster().withServers(...names);
  const [stream] = base.withStream('S', ['n0'], { config: true, consumerCount: 2 }).streams;
  return new TestCluster({
    servers: names.map((name) => base.server(name)),
    streams: Array.from({ length: streams }, (_, index) => {
      const leader = names[index % servers]!;
      const consumers = ['a', 'b'].map((name) => readerOn(leader, name, written, index));
      const account = `A${index % accounts}`;
      return { ...stream!, name: `stream-${index}`, account, on: [leader], leader, lastSeq: 1 + written, consumers };
    }),
    metaLeaders: { '': 'n0' },
    members: {},
    metaRows: {},
    nameless: [],
  });
}

/** A sample for every point of every range. The memory does not depend on the values, so two polls are enough. */
function recordDay(replay: Replay, clusterAt: (written: number) => TestCluster, took: number[]): TrendHistory {
  const history = new TrendHistory();
  const periods = { streams: day, consumers: day };
  history.observe(replay.then(100, clusterAt(0).poll(0), [{ kind: 'periods', at: at(0), periods }]));
  const cluster = clusterAt(7);
  replay.then(5100, cluster.poll(5000));
  for (let ms = 10_000; ms <= day + hour; ms += ms < day ? 300_000 : ms < day + hour - 660_000 ? 15_000 : 5000) {
    const model = replay.then(ms + 100, cluster.rounds(ms - 2000, 2), cluster.statsz(ms));
    const start = performance.now();
    history.observe(model);
    took.push(performance.now() - start);
  }
  const rates = trendOf(history, replay.model, { kind: 'cluster', id: '', range: 'day' })?.lines.rate?.values;
  expect(rates?.filter((rate) => rate !== null && rate > 0).length).toBeGreaterThan(280);
  return history;
}

test.each([
  [9, 20, 3000],
  [100, 500, 10_000],
])('memory used by a day of trends: %i servers, %i accounts, %i streams', async (servers, accounts, streams) => {
  // Without rules, which trends do not need.
  const replay = new Replay(emptyInventory(), []);
  const took: number[] = [];
  const kept: TrendHistory[] = [];
  // In a call of its own, so that nothing but the list refers to the history.
  await Promise.resolve().then(() => {
    kept.push(recordDay(replay, (written) => clusterOf(servers, accounts, streams, written), took));
  });
  const withHistory = held();
  kept.length = 0;
  const used = withHistory - held();
  expect(used).toBeGreaterThan(maxTrendBytes / 4);
  expect(replay.model.consumers.size).toBe(2 * streams);
  const size = `${servers} servers, ${streams} streams, ${2 * streams} consumers`;
  report(`trend memory, ${size}`, 'KiB', [used / 1024]);
  report(`trend sample, ${size}`, 'ms', took);
});
