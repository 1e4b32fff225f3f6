import { demoAccounts } from '../scripts/cluster/accounts.mjs';
import { newestLine } from '../scripts/nats-server/lines.mjs';
import { createStream, publishAsApp } from './support/account';
import { goTo, openDemo, pressEnter } from './support/console';
import { sampleServers } from './support/monitoring';
import { expect, test } from './support/test';
import { startWorld, type World } from './support/world';

/** The only server of its zone, to which streams can be pinned. */
const dead = 'n3';
const pinned = { num_replicas: 1, placement: { tags: ['az:c'] } };

let world: World;
test.beforeAll(async () => {
  const accounts = demoAccounts(newestLine);
  const { user, password } = accounts.logins.orders;
  // Nobody but its own users reaches the API of this account.
  const closed = `CLOSED { jetstream: enabled, users: [ { user: "closed-${user}", password: "${password}" } ] }`;
  const text = accounts.text.replace('accounts {', `accounts {\n  ${closed}`);
  world = await startWorld({ fill: false, accounts: { ...accounts, text } });
  await world.cluster.waitUntilHealthy();
});
test.afterAll(() => world.dispose());

test('a dead server that the others know by its id alone takes no stream with it that was not given up', async ({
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
  await expect(page.getByText('Its consumers are not known')).toBeVisible({ timeout: 30_000 });
  await goTo(page, 'meta');
  await pressEnter(page.getByRole('button', { name: 'Remove a server…' }));
  const dialog = page.getByRole('dialog');
  const lost = dialog.getByRole('listitem');
  await expect(lost).toHaveCount(1, { timeout: 30_000 });
  await expect(lost).toContainText('ONLY');
  await expect(dialog).toContainText('1 replicated stream gets a new copy');
  await expect(dialog).toContainText('Which streams these accounts have is not known');
  const confirm = dialog.getByRole('button', { name: /^Remove / });
  await expect(confirm).toHaveAttribute('aria-disabled', 'true');

  const asked = (await dialog.getByText(/^Type \S+ 1 to confirm$/).textContent()) ?? '';
  await dialog.getByLabel('Confirmation').fill(asked.replace(/^Type (.*) to confirm$/, '$1'));
  await expect(dialog).toContainText('the streams of an account cannot be read');
  await expect(confirm).toHaveAttribute('aria-disabled', 'true');
  await dialog.getByLabel('Accounts given up').fill('CLOSED');
  await pressEnter(confirm);
  await expect(page.getByTestId('outcome')).toHaveAttribute('data-state', 'verified', { timeout: 30_000 });
});
