import { expect } from '@playwright/test';
import { connectAs } from '#scripts/demo/client.ts';
import type { World } from '#e2e/support/world.ts';

export const messages = 1_000_000;
const subjects = 100_000;
/** Messages published between checks that the server is keeping up. */
const burst = 20_000;

/** Creates and fills the R1 stream `BIG` on the first server, and returns that server's name. */
export async function fillBigStream(world: World, deleted: readonly number[] = []) {
  const app = await connectAs(world.cluster, 'app');
  await world.cluster.waitUntilHealthy();
  const manager = await app.jetstreamManager({ checkAPI: false });
  await expect(async () => {
    await manager.streams.add({
      name: 'BIG',
      subjects: ['big.>'],
      allow_direct: true,
      placement: { cluster: 'C1', tags: ['az:a'] },
    });
  }).toPass({ timeout: 20_000 });
  const body = new TextEncoder().encode(JSON.stringify({ order: 4711, customer: 'Ada', lines: [1, 2, 3] }));
  for (let sent = 0; sent < messages; sent += burst) {
    for (let index = 0; index < burst; index += 1) {
      const number = (sent + index) % subjects;
      app.publish(`big.${String(number % 100)}.${String(number)}`, body);
    }
    await app.flush();
    // Messages that a server has received but not yet stored are held in memory.
    await expect
      .poll(async () => (await manager.streams.info('BIG')).state.messages, { timeout: 60_000 })
      .toBeGreaterThanOrEqual(sent + burst / 2);
  }
  await expect.poll(async () => (await manager.streams.info('BIG')).state.messages, { timeout: 60_000 }).toBe(messages);
  for (const seq of deleted) await manager.streams.deleteMessage('BIG', seq);
  const { cluster } = await manager.streams.info('BIG');
  await app.close();
  return cluster?.leader;
}
