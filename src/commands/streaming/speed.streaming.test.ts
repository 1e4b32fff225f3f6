import '#testing/engine/websocket.ts';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { readChannel } from '#scripts/streaming/client.ts';
import { publishMany } from '#scripts/streaming/fill.ts';
import { ensureStreamingServer } from '#scripts/streaming/ensure.ts';
import { startStreamingGroup, type StreamingServers } from '#scripts/streaming/system.ts';
import { report } from '#testing/bench-results.ts';
import { moving } from '#testing/engine/move.ts';
import { signInTo } from '#testing/engine/streaming-sign-in.ts';
import { held } from '#testing/held-memory.ts';
import { createCommands } from '#commands/create-commands.ts';

const body = new Uint8Array(200).fill(120);
let cluster: Cluster;
const { open, closePages, api } = moving(
  () => cluster,
  () => Promise.resolve(createCommands),
);

beforeAll(async () => {
  cluster = await startCluster({ binary: (await ensureNatsServer()).path, names: ['n1', 'n2', 'n3'] });
  await cluster.waitUntilHealthy();
});
afterAll(() => cluster.dispose());

async function filled(count: number, data: Uint8Array): Promise<StreamingServers> {
  const old = await startStreamingGroup({ binary: (await ensureStreamingServer()).path, size: 1 });
  onTestFinished(async () => {
    closePages();
    await old.dispose();
  });
  await publishMany(old, 'bulk', count, () => data);
  return old;
}

async function reportRate(what: string, count: number, work: () => Promise<unknown>) {
  const start = performance.now();
  await work();
  const rate = Math.round((count * 1000) / (performance.now() - start));
  report(`NATS Streaming, messages a second: ${what}`, '', [rate]);
  console.log(`${what}: ${rate} messages a second`);
}

it('the rate of the copy beside that of a plain read', async () => {
  const count = 100_000;
  const old = await filled(count, body);
  await reportRate('plain read', count, () => readChannel(old, 'bulk', count));
  for (const replicas of [1, 3]) {
    const move = await open(signInTo(old), { replicas });
    await move.copy();
    await reportRate(`copy to R${replicas}`, count, () =>
      move.until('all is copied', ({ channels }) => channels[0]?.left === 0),
    );
    await reportRate(`reading back from R${replicas}`, count, move.following);
    expect((await move.following()).channels).toMatchObject([{ copied: count, provenThrough: count }]);
    closePages();
    await api('STREAM.DELETE.bulk');
  }
}, 600_000);

it('memory does not grow with what is copied', async () => {
  const [count, size] = [100_000, 4000];
  const move = await open(signInTo(await filled(count, new Uint8Array(size).fill(120))));
  await move.plan();
  const before = held();
  await move.copy();
  const growth: number[] = [];
  for (const measure of ['through', 'provenThrough'] as const)
    for (let reached = count / 4; reached <= count; reached += count / 4) {
      await move.until(`${measure} ${reached}`, ({ channels }) => (channels[0]?.[measure] ?? 0) >= reached - 2000);
      // The test page keeps every response.
      (move.page.messages as unknown[]).length = 0;
      growth.push(Math.round((held() - before) / 1e6));
    }
  console.log(`MB held after each quarter of copying and of proving ${(count * size) / 1e6} MB: ${growth.join(', ')}`);
  expect(Math.max(...growth)).toBeLessThan(40);
}, 600_000);
