import { demoAccounts } from '#scripts/cluster/accounts.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { serverName } from '#domain/base/ids.ts';
import { peerIdOf } from '#domain/cluster/raft/peer-id.ts';
import { createStream, publishAsApp } from '#testing/account-api.ts';
import { sampleServers } from '#testing/monitoring.ts';
import { goTo, openDemo, pressEnter } from './support/console.ts';
import { expectRemoved, openRemoval } from './support/maintenance.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

/** The only server in its zone, so streams can be pinned to it. */
const dead = 'n3';
const pinned = { num_replicas: 1, placement: { tags: ['az:c'] } };

let world: World;
test.beforeAll(async () => {
  const accounts = demoAccounts(newestLine);
  const { user, password } = accounts.logins.orders;
  // Only this account's own users can reach its API.
  const closed = `CLOSED { jetstream: enabled, users: [ { user: "closed-${user}", password: "${password}" } ] }`;
  const text = accounts.text.replace('accounts {', `accounts {\n  ${closed}`);
  world = await startWorld({ fill: false, accounts: { ...accounts, text } });
  await world.cluster.waitUntilHealthy();
});
test.afterAll(() => world.dispose());

test('removing a dead server known only by its ID requires accepting the loss of each stream at risk', async ({
  page,
}) => {
  test.setTimeout(180_000);
  const { cluster } = world;
  await createStream(cluster, { name: 'ONLY', subjects: ['only'], ...pinned });
  await createStream(cluster, { name: 'WIDE', subjects: ['wide'], num_replicas: 5 });
  await publishAsApp(cluster, 'only', ...Array.from({ length: 100 }, String));
  // Replicas that restart with an empty log elect no leader while a peer is missing.
  await publishAsApp(cluster, 'wide', 'first');
  const sequences = async () => [...((await sampleServers(cluster)).streams.get('APP/WIDE')?.copies.values() ?? [])];
  await expect.poll(sequences).toEqual([1, 1, 1, 1, 1]);
  await cluster.kill(dead);
  for (const { name } of cluster.servers.filter(({ state }) => state === 'running')) {
    await cluster.stop(name);
    await cluster.start(name);
    await cluster.waitForMetaLeader();
  }

  await openDemo(page, world);
  await goTo(page, 'streams/APP/ONLY');
  await expect(page.getByText('Consumers unknown')).toBeVisible({ timeout: 30_000 });
  await goTo(page, 'meta');
  const removal = await openRemoval(page, { needsServer: true });
  await expect(page.getByRole('heading', { level: 1 })).toContainText(peerIdOf(serverName(dead)));
  const lost = removal.getByRole('listitem');
  await expect(lost).toHaveCount(1, { timeout: 30_000 });
  await expect(lost).toContainText('ONLY');
  await expect(removal).toContainText('1 stream stays under-replicated');
  await expect(removal).toContainText('The streams of these accounts are unknown');
  const confirm = removal.getByRole('button', { name: /^Remove / });
  await expect(confirm).toHaveAttribute('aria-disabled', 'true');

  const asked = (await removal.getByText(/will be lost: \S+ 1$/).textContent()) ?? '';
  await removal.getByLabel('Confirmation').fill(asked.replace(/^.*will be lost: /, ''));
  await expect(removal).toContainText('the streams of at least one account cannot be read');
  await expect(confirm).toHaveAttribute('aria-disabled', 'true');
  await removal.getByLabel('Accounts whose streams you accept losing').fill('CLOSED');
  await pressEnter(confirm);
  await expectRemoved(page);
});
