import '#testing/engine/websocket.ts';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { fillDemo } from '#scripts/fixture/fill.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { createCommands } from '#commands/create-commands.ts';
import { failureImpactOf } from '#domain/cluster/failure-impact/failure-impact.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { refusing, streamsOf } from '#testing/demo-writes.ts';
import { operate } from '#testing/engine/operate.ts';
import { only } from '#testing/engine/test-page.ts';
import { smallestStoppingSets } from '#testing/failure-impact.ts';
import { assertBetweenSamples, isExact, isWhole, round, writeTo, type LagReading } from '#testing/lag-readings.ts';
import { keepSampling } from '#testing/monitoring.ts';

/** An election after a crash takes up to 8 s; an isolated leader keeps its role for up to 20 s. */
const settling = { timeout: 45_000, interval: 500 };

const idsOf = (streams: readonly StreamModel[]) => streams.map(({ account, name }) => `${account}/${name}`).sort();

describe('the model against what five servers do', { timeout: 180_000 }, () => {
  let cluster: Cluster;
  const { connected, closePages } = operate(
    newestLine,
    () => cluster,
    () => Promise.resolve(createCommands),
  );

  beforeEach(async () => {
    cluster = await startCluster({ binary: (await ensureNatsServer({ line: newestLine })).path });
    await cluster.waitUntilHealthy();
  });
  afterEach(async () => {
    closePages();
    await cluster.dispose();
  });

  it('killing the weakest set of servers stops writes to exactly the predicted streams', async () => {
    await fillDemo(cluster);
    const all = await streamsOf(cluster);
    const { page, streams } = await connected((rows) => rows.length === all.length);
    const before = {
      servers: await page.watch('servers').until((rows) => rows.length === 5, 'five servers'),
      metas: only(await page.watch('cluster').until((rows) => rows.length === 1, 'the cluster')).metas,
      streams: await streams.until((rows) => rows.every(({ health }) => health === 'healthy'), 'healthy streams'),
    };
    const weakest = smallestStoppingSets(before, 10).sets.find((set) => set.streams.length > 0)!;
    const predicted = idsOf(failureImpactOf(before, weakest.servers).streams.stops);
    expect(predicted).toEqual(idsOf([...weakest.streams, ...weakest.single]));

    for (const name of weakest.servers) await cluster.kill(name);
    await expect.poll(() => refusing(cluster, all), settling).toEqual(predicted);
    await expect.poll(() => idsOf(streams.rows().filter(({ mark }) => mark === 'crit')), settling).toEqual(predicted);
  });

  it('under traffic, each lag reading falls between what the servers report before and after it', async () => {
    const wanted = 12;
    const stopWriting = await writeTo(cluster);
    const { page, streams, row } = await connected(([stream]) => stream?.replicas.length === 5);
    // As the page of the stream does.
    page.watch('consumers', { stream: row('LAG')!.key });
    const { samples, stop } = keepSampling(cluster);
    const readings = new Map<string, LagReading>();
    try {
      await expect.poll(() => samples.some(isWhole)).toBe(true);
      const from = Date.now() + round;
      const hasEnough = ([stream]: readonly StreamModel[]) => {
        const leaderAsOf = stream?.replicas.find(({ role }) => role === 'leader')?.asOf ?? 0;
        for (const { server, role, asOf, store } of stream?.replicas ?? []) {
          if (role === 'leader' || server === null || asOf === null || Math.min(asOf, leaderAsOf) <= from) continue;
          const reading = {
            server,
            asOf,
            leaderAsOf,
            store: store.kind,
            behind: 'messages' in store ? Number(store.messages) : null,
          };
          const key = JSON.stringify([server, asOf, store.kind, reading.behind]);
          if (!readings.has(key)) readings.set(key, reading);
        }
        return [...readings.values()].filter(isExact).length >= wanted;
      };
      await streams.until(hasEnough, `${wanted} readings`, 150_000);
      const readAt = Date.now();
      await expect.poll(() => samples.findLast(isWhole)?.from).toBeGreaterThan(readAt);
    } finally {
      await stop();
      await stopWriting();
    }
    for (const reading of readings.values()) assertBetweenSamples(reading, samples);
  });
});
