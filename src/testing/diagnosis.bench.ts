import './engine/websocket.ts';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { report, reportRatio } from '#scripts/test/bench-results.ts';
import { periods } from '#collect/rounds/periods.ts';
import { BalancesModule } from '#engine/modules/balances/module.ts';
import { DiagnosisModule } from '#engine/modules/diagnosis/module.ts';
import { startTestPage } from './engine/test-page.ts';
import { generateCluster, nodeOf } from './scripted-server/cluster.ts';
import { startScriptedServer } from './scripted-server/scripted-server.ts';

/** Twice the period of the slow rules, and then some. */
const rounds = 20;
const sizes = [1000, 3000, 10_000] as const;
/** Time per stream may be this much higher in the largest cluster, whose model no longer fits the processor's caches. */
const tolerance = 1.5;

/** The time that the engine spends on balances, rules and incidents in each liveness round, healthy and with a server down. */
async function measure(streams: number) {
  const cluster = generateCluster({ servers: 9, streams, accounts: 20, r3Share: 1, consumersPerStream: 2 });
  const server = await startScriptedServer({ cluster });
  const busy = [...cluster.streams.values()].filter((_, index) => index % 4 === 0);
  const writing = setInterval(() => busy.forEach((stream) => (stream.lastSeq += 5)), 1000);
  let spent = 0;
  const restorers = [BalancesModule, DiagnosisModule].map(({ prototype }) => {
    const update = Reflect.get(prototype, 'update');
    // Not a spy, which would keep every model alive.
    prototype.update = function timed(model) {
      const start = performance.now();
      update.call(this, model);
      spent += performance.now() - start;
    };
    return () => (prototype.update = update);
  });
  const sample = async () => {
    const times: number[] = [];
    for (spent = 0; times.length < rounds; spent = 0) {
      await sleep(periods.liveness);
      times.push(spent);
    }
    return times;
  };
  const page = startTestPage();
  try {
    const login = { urls: server.urls, credentials: { kind: 'anonymous' }, inboxPrefix: null } as const;
    expect(await page.call('connect', { ...login, accountPrefix: '{account}.$JS.API' })).toMatchObject({ ok: true });
    const row = page.watch('cluster');
    await row.until(
      ([one]) => one?.summary.consumers === 2 * streams && one.summary.readingConsumers === null,
      'all consumers',
      120_000,
    );
    const healthy = await sample();
    nodeOf(cluster, 'n5').up = false;
    await vi.waitUntil(() => (row.rows()[0]?.problems?.count ?? 0) > 0, 30_000);
    return { healthy, 'a server down': await sample() };
  } finally {
    for (const restore of restorers) restore();
    clearInterval(writing);
    page.close();
    await server.close();
  }
}

test('the rules take no more time per stream as a cluster grows', { timeout: 900_000 }, async () => {
  const perStream = new Map<string, number[]>();
  for (const streams of sizes)
    for (const [state, times] of Object.entries(await measure(streams))) {
      const mean = times.reduce((sum, time) => sum + time) / times.length;
      report(`rules per round, ${streams} streams, ${state}`, 'ms', times);
      report(`mean of the rules per round, ${streams} streams, ${state}`, 'ms', [mean]);
      perStream.set(state, [...(perStream.get(state) ?? []), mean / streams]);
    }
  for (const [state, [smallest = 0, ...larger]] of perStream)
    reportRatio(`rules per stream against the smallest cluster, ${state}`, [Math.max(...larger) / smallest], tolerance);
});
