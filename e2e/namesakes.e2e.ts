import type { Page } from '@playwright/test';
import { demoAccounts } from '#scripts/cluster/accounts.ts';
import { startCluster } from '#scripts/cluster/cluster.ts';
import { Relay } from '#scripts/cluster/relay.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { createStream } from '#testing/account-api.ts';
import { goTo, leaveBy } from './support/console.ts';
import { logIn } from './support/login.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type Cluster, type World } from './support/world.ts';

/** Two clusters with identical names and users, behind one address that can be switched between them. */
const [line, names] = [newestLine, ['n1', 'n2', 'n3']];
const accounts = demoAccounts(line);
let world: World;
let first: Cluster;
let second: Cluster;
let address: Relay;

const portOf = (cluster: Cluster) => Number(new URL(cluster.server('n1').wsUrl).port);

test.beforeAll(async () => {
  address = new Relay(0);
  const wsOrigins = [`ws://127.0.0.1:${String(await address.port)}`];
  world = await startWorld({ line, names, accounts, fill: false, build: 'production', wsOrigins });
  const { path } = await ensureNatsServer({ line });
  first = world.cluster;
  second = await startCluster({ binary: path, names, accounts, allowedOrigins: [world.url] });
  for (const cluster of [first, second]) {
    await cluster.waitUntilHealthy();
    await createStream(cluster, { name: 'ORDERS', subjects: ['orders'], num_replicas: 3 });
  }
});
test.afterAll(async () => {
  await second.dispose();
  await address.close();
  await world.dispose();
});

async function connect(page: Page) {
  const { user, password } = accounts.logins.admin;
  const url = `ws://127.0.0.1:${String(await address.port)}`;
  await logIn(page, world, { kind: 'password', user, password }, { urls: [url] });
}

async function change(page: Page) {
  await goTo(page, 'meta');
  await page.getByRole('button', { name: 'Step down…' }).click();
  await page.getByRole('button', { name: /^Step down n/ }).click();
  await expect(page.getByTestId('outcome')).toHaveAttribute('data-state', 'verified');
  await page.keyboard.press('Escape');
}

const nameField = (page: Page) => page.getByTestId('wizard-step').getByLabel('Name', { exact: true });
const changes = (page: Page) => page.getByTestId('change-row');

test('drafts and audit log entries are hidden from another cluster with the same name, and return with the first', async ({
  page,
}) => {
  address.leadTo(portOf(first));
  await connect(page);
  await change(page);
  await goTo(page, 'activity');
  const time = await changes(page).getByText(/:/).first().textContent();
  await goTo(page, 'create/stream?account=APP&step=essentials');
  await nameField(page).fill('HALF-TYPED');

  await leaveBy(page, 'Disconnect');
  address.leadTo(portOf(second));
  await connect(page);
  await change(page);
  await goTo(page, 'activity');
  await expect(changes(page)).toHaveCount(1);
  await expect(changes(page)).not.toContainText(time ?? '');
  await goTo(page, 'create/stream?account=APP&step=essentials');
  await expect(nameField(page)).toHaveValue('');
  await nameField(page).fill('OTHER');

  // The page stays open while the address switches back to the first cluster, whose servers have all restarted.
  for (const name of names) await first.restart(name);
  await first.waitUntilHealthy();
  address.leadTo(portOf(first));
  await expect(nameField(page)).toHaveValue('HALF-TYPED', { timeout: 60_000 });
  await goTo(page, 'activity');
  await expect(changes(page)).toHaveCount(1);
  await expect(changes(page).last()).toContainText(time ?? '');
});

test('a new cluster evicts the least recently seen one from browser storage, but its audit log is kept', async ({
  page,
}) => {
  await page.goto(`${world.url}/config.json`);
  await page.evaluate(async () => {
    const opening = indexedDB.open('conclave', 2);
    opening.onupgradeneeded = () =>
      ['inventory', 'keys', 'audit'].forEach((name) => opening.result.createObjectStore(name));
    await new Promise((resolve) => (opening.onsuccess = resolve));
    const writing = opening.result.transaction(['inventory', 'audit'], 'readwrite');
    for (let seenAt = 0; seenAt < 50; seenAt += 1) {
      const store = `~${String(seenAt)}`;
      const known = { store, clusters: ['OLD'], runs: [], seenAt, inherited: true };
      writing.objectStore('inventory').put(known, ['clusters', 1, store]);
      writing.objectStore('inventory').put({}, [1, store, 'APP']);
      writing.objectStore('audit').put({}, [1, store, 'a change']);
    }
    await new Promise((resolve) => (writing.oncomplete = resolve));
    opening.result.close();
  });
  address.leadTo(portOf(first));
  await connect(page);
  const keysOf = (store: string) =>
    page.evaluate(async (name) => {
      const opening = indexedDB.open('conclave', 2);
      await new Promise((resolve) => (opening.onsuccess = resolve));
      const reading = opening.result.transaction(['inventory', 'audit']);
      const kept = ['inventory', 'audit'].map((table) => reading.objectStore(table).getAllKeys());
      await new Promise((resolve) => (reading.oncomplete = resolve));
      opening.result.close();
      return kept.flatMap(({ result }) => result).filter((key) => Array.isArray(key) && key.includes(name));
    }, store);
  await expect.poll(() => keysOf('~0')).toEqual([[1, '~0', 'a change']]);
  expect(await keysOf('~1')).toHaveLength(3);
});
