import { holderOf, sampleServers } from '#testing/monitoring.ts';
import { catchUpSlowly, publishAll, storedOn, withOrders } from '#e2e/support/held-back.ts';
import { expect, test } from '#e2e/support/test.ts';
import { startWorld, type World } from '#e2e/support/world.ts';
import { recordShownBehind } from './quiet/shown-behind.ts';

/** Time limit for showing a held-back replica as behind (ms). */
const limit = 10_000;

let world: World;
test.beforeAll(async () => {
  world = await startWorld({ traffic: true });
});
test.afterAll(() => world.dispose());

// `quiet.check.ts` checks that replicas which are in sync are never shown as behind.
test('a held-back replica is shown as behind', async ({ browser }) => {
  const shown = await recordShownBehind(browser, world);
  const stream = 'INVOICES';
  // A size limit would let the replica skip most of what it has missed.
  await withOrders(world.cluster, async (connection) => {
    await (await connection.jetstreamManager()).streams.update(stream, { max_bytes: -1, max_msgs: -1 });
  });
  const leader = await holderOf(world.cluster, 'ORDERS', stream);
  const { copies } = (await sampleServers(world.cluster)).streams.get(`ORDERS/${stream}`)!;
  // Avoid the server that the pages are connected to.
  const held = [...copies.keys()].find((name) => name !== leader && name !== 'n1')!;
  await world.cluster.freeze(held);
  const missing = 40_000;
  await publishAll(world.cluster, 'invoices.late', missing);
  const last = await storedOn(world.cluster, leader, stream);
  const resumedAt = Date.now();
  // A server that returns sets off an election, and without a leader there is no lag to show.
  let ledSince = resumedAt;
  const stored = async () => {
    const { to, streams } = await sampleServers(world.cluster);
    const now = streams.get(`ORDERS/${stream}`)!;
    if (now.leader === '') ledSince = to;
    return now.copies.get(held) ?? 0;
  };
  await catchUpSlowly(world.cluster, held, stored, last);
  const words = await shown.words();
  const named = words.filter((word) => word.server === held && word.stream === `ORDERS/${stream}`);
  // While it was frozen, the pages showed an upper bound from its last reply.
  const shownAt = Math.min(...named.filter(({ asOf }) => asOf > resumedAt).map(({ at }) => at));
  console.log(
    `${held} was shown as behind ${shownAt - resumedAt} ms after it resumed; no leader until ${ledSince - resumedAt} ms`,
  );
  expect(shownAt - ledSince).toBeLessThanOrEqual(limit);
});
