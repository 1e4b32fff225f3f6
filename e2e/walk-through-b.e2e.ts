import type { Locator, Page } from '@playwright/test';
import { waitFor } from '#scripts/cluster/wait.ts';
import { askUntilAnswered } from '#scripts/demo/ask.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { holderOf, sampleServers } from '#testing/monitoring.ts';
import { chooseAction } from './support/action-menu.ts';
import { copyRow, goTo, openHealthy, serverRow, streamRow } from './support/console.ts';
import { expectRemoved, openRemoval } from './support/maintenance.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

/*
 * Administers cluster C1 (n1 to n5) entirely in the browser, from an empty account to removing a server permanently.
 * Everything that the page shows is compared with the servers' own monitoring ports.
 */

const account = 'ORDERS';
const others = [0, 1, 2, 3, 4, 5].map((index) => `ORDERS_${String(index)}`);
/** For assertions inside a retried block; longer than one poll. */
const quick = { timeout: 5_000 };

interface ServerJsz {
  readonly streams: number;
  readonly consumers: number;
  readonly messages: number;
  readonly meta_cluster?: { readonly leader?: string; readonly cluster_size?: number };
  readonly account_details?: readonly {
    readonly name: string;
    readonly stream_detail?: readonly {
      readonly name: string;
      readonly state: { readonly messages: number; readonly bytes: number; readonly num_deleted?: number };
      readonly cluster?: { readonly leader?: string; readonly replicas?: readonly { readonly name: string }[] };
      readonly consumer_detail?: readonly { readonly name: string; readonly cluster?: { readonly leader?: string } }[];
    }[];
  }[];
}

test('a cluster is administered entirely in the browser', { tag: '@matrix' }, async ({ page }) => {
  test.setTimeout(300_000);
  const world = await test.step('the servers start', () => startWorld({ fill: false }));
  try {
    await page.setViewportSize({ width: 1920, height: 1000 });
    await openHealthy(page, world);
    await test.step('stream ORDERS and its consumer NEW are created', () => create(page));
    await test.step('a client adds streams and messages', () => fill(world));
    await test.step('the stream report matches the servers', () => streamReport(page, world));
    await test.step('leaders step down', () => stepDowns(page, world));
    await test.step('the server report and the meta group match the servers', () => serverReport(page, world));
    await test.step('a server is removed permanently', () => oneGoes(page, world));
  } finally {
    await test.step('the servers stop', () => world.dispose());
  }
});

const jszOf = async ({ cluster }: World, server: string) =>
  (await cluster.monitor(server, '/jsz?streams=true&consumers=true', 10_000)) as ServerJsz;

/** Waits for the stream to have a leader, and returns that leader's report, including the replicas. */
const told = (world: World, stream: string) => waitFor(() => toldNow(world, stream), { what: `${stream} is reported` });

async function toldNow(world: World, stream: string) {
  const leader = await holderOf(world.cluster, account, stream);
  const { account_details: accounts = [] } = await jszOf(world, leader);
  const streams = accounts.flatMap(({ stream_detail: details = [] }) => details);
  const detail = streams.find(({ name }) => name === stream);
  if (detail === undefined) throw new Error(`${leader} does not report ${stream}`);
  return { leader, ...detail };
}

const cell = (row: Locator, column: string) => row.locator(`[data-column="${column}"]`);

/** As in `nats stream report`: messages, bytes, storage, deleted, consumers, and the servers with the leader marked. */
async function streamReport(page: Page, world: World) {
  await goTo(page, 'streams');
  await page.getByRole('button', { name: 'Columns' }).click();
  for (const name of [/^Deleted/, 'Storage']) await page.getByRole('checkbox', { name }).check();
  await page.keyboard.press('Escape');
  for (const name of ['ORDERS', ...others]) {
    const row = streamRow(page, account, name);
    await expect(row).toBeVisible();
    await expect(() => expectReport(row, world, name)).toPass({ timeout: 40_000 });
  }
}

async function expectReport(row: Locator, world: World, name: string) {
  const { state, leader, cluster, consumer_detail: consumers = [] } = await toldNow(world, name);
  await expect(row).toHaveAttribute('data-leader', leader, quick);
  await expect(row).toHaveAttribute('data-messages', String(state.messages), quick);
  await expect(cell(row, 'copies').getByRole('img', { name: 'leader' })).toHaveCount(1, quick);
  const facts = {
    messages: String(state.messages),
    deleted: String(state.num_deleted ?? 0),
    storage: 'File',
    consumers: String(consumers.length),
  };
  for (const [column, text] of Object.entries(facts)) await expect(cell(row, column)).toHaveText(text, quick);
  // The leader is listed first.
  const holders = [leader, ...(cluster?.replicas ?? []).map((copy) => copy.name).toSorted()];
  const shown = (await cell(row, 'copies').innerText()).trim().split(/\s+/);
  expect([shown[0], ...shown.slice(1).toSorted()]).toEqual(holders);
}

async function stepDowns(page: Page, world: World) {
  const before = await told(world, 'ORDERS');
  await goTo(page, 'streams/ORDERS/ORDERS');
  await chooseAction(page, 'Step down leader…');
  await confirm(page, `Step down ${before.leader}`);
  const after = await told(world, 'ORDERS');
  expect(after.leader).not.toBe(before.leader);
  await expect(copyRow(page, after.leader)).toHaveAttribute('data-role', 'leader');

  const leaderOfNew = async () =>
    (await told(world, 'ORDERS')).consumer_detail?.find(({ name }) => name === 'NEW')?.cluster?.leader ?? '';
  const consumer = page.locator('[data-testid="consumer-row"][data-consumer="NEW"]');
  const newIsLed = (before = '') =>
    waitFor(async () => (await leaderOfNew()).replace(before, ''), { what: 'NEW has a leader', timeoutMs: 10_000 });
  const old = await newIsLed();
  await expect(consumer).toHaveAttribute('data-leader', old);
  await consumer.getByRole('link', { name: 'NEW' }).click();
  await chooseAction(page, 'Step down leader…');
  await confirm(page, `Step down ${old}`);
  const next = await newIsLed(old);
  await goTo(page, 'streams/ORDERS/ORDERS');
  await expect(consumer).toHaveAttribute('data-leader', next);
}

async function serverReport(page: Page, world: World) {
  await goTo(page, 'servers');
  await page.getByRole('button', { name: 'JetStream' }).click();
  for (const { name } of world.cluster.servers) {
    const own = await jszOf(world, name);
    const facts = { streams: own.streams, consumers: own.consumers, messages: own.messages };
    for (const [column, value] of Object.entries(facts))
      await expect(cell(serverRow(page, name), column)).toHaveText(String(value));
  }
  await goTo(page, 'meta');
  const before = await world.cluster.waitForMetaLeader();
  const peers = page.getByTestId('peer-row');
  await expect(peers).toHaveCount(5);
  for (const { name } of world.cluster.servers) {
    const peer = page.locator(`[data-testid="peer-row"][data-server="${name}"]`);
    await expect(peer).toHaveAttribute('data-role', name === before ? 'leader' : 'follower');
  }
  await page.getByRole('button', { name: 'Step down…' }).click();
  await confirm(page, `Step down ${before}`);
  const after = await world.cluster.waitForMetaLeader();
  expect(after).not.toBe(before);
  await expect(page.getByTestId('meta-leader')).toHaveAttribute('data-leader', after);
}

/** Removes a server that holds a replica of ORDERS and is not the meta leader, preferably n4. */
async function oneGoes(page: Page, world: World) {
  const meta = await world.cluster.waitForMetaLeader();
  const { leader, cluster } = await told(world, 'ORDERS');
  const holders = [...(cluster?.replicas ?? []).map((copy) => copy.name), leader].filter((name) => name !== meta);
  const gone = holders.includes('n4') ? 'n4' : holders[0]!;
  const others = world.cluster.servers.map(({ name }) => name).filter((name) => name !== gone);
  await world.cluster.stop(gone);

  await goTo(page, 'streams/ORDERS/ORDERS');
  await expect(copyRow(page, gone)).toHaveAttribute('data-presence', /^(silent|stopped)$/, { timeout: 10_000 });
  await chooseAction(page, 'Remove peer…');
  // The dialog preselects the first replica that is not responding.
  await page.getByRole('dialog').getByLabel('Replica on').selectOption(gone);
  await confirm(page, `Remove peer ${gone}`, { typed: gone, timeout: 60_000 });
  await expect(copyRow(page, gone)).toHaveCount(0);
  await expect(page.getByTestId('copy-row')).toHaveCount(3);
  // A new replica is placed and in sync, according to its own server.
  const copies = await waitFor(
    async () => {
      const found = (await sampleServers(world.cluster)).streams.get(`${account}/ORDERS`);
      return found?.leader === '' ? null : found;
    },
    { what: 'ORDERS has a leader' },
  );
  expect([...copies.copies.keys()].filter((name) => !others.includes(name))).toEqual([]);
  expect([...copies.copies.values()]).toEqual([copies.lastSeq, copies.lastSeq, copies.lastSeq]);
  for (const name of copies.copies.keys())
    await expect(copyRow(page, name)).toHaveAttribute('data-store', name === copies.leader ? 'leader' : 'complete');

  await goTo(page, 'meta');
  const removal = await openRemoval(page, { needsServer: false });
  await removal.getByLabel('Confirmation').fill(gone);
  await removal.getByRole('button', { name: `Remove ${gone}` }).click();
  await expectRemoved(page);
  await goTo(page, 'meta');
  const { meta_cluster: group } = await jszOf(world, await world.cluster.waitForMetaLeader());
  expect(group?.cluster_size).toBe(4);
  await expect(page.getByTestId('peer-row')).toHaveCount(4);
}

/**
 * Types the confirmation, presses the button, waits until the outcome is verified and closes the dialog. The dialog
 * cannot tell at once whether to type: while a plan is refused, it has the button but not the field.
 */
async function confirm(page: Page, button: string, { typed = '', timeout = 30_000 } = {}) {
  const dialog = page.getByRole('dialog');
  if (typed !== '') await dialog.getByLabel('Confirmation').fill(typed);
  await dialog.getByRole('button', { name: button }).click();
  await expect(page.getByTestId('outcome')).toHaveAttribute('data-state', 'verified', { timeout });
  await page.keyboard.press('Escape');
  await expect(dialog).toHaveCount(0);
}

/** Creates the stream and its consumer in the wizards. */
async function create(page: Page) {
  const field = (name: string) => page.getByTestId('wizard-step').getByRole('textbox', { name, exact: true });
  await goTo(page, 'create/stream?account=ORDERS');
  await field('Name').fill('ORDERS');
  await page.getByRole('link', { name: 'Templates and import' }).click();
  await page.locator('[data-template="eventLog"]').click();
  await expect(field('Replicas')).toHaveValue('3');
  await page
    .getByRole('link', { name: /Review$/ })
    .first()
    .click();
  await page.getByRole('button', { name: 'Create ORDERS' }).click();
  await expect(page.getByTestId('outcome')).toHaveAttribute('data-state', 'verified', { timeout: 30_000 });

  await page.getByRole('link', { name: 'New consumer…' }).click();
  await field('Durable name').fill('NEW');
  await page
    .getByRole('link', { name: /Review$/ })
    .first()
    .click();
  await page.getByRole('button', { name: 'Create NEW' }).click();
  await expect(page).toHaveURL(/\/NEW\/fetch$/, { timeout: 30_000 });
  await expect(page.getByTestId('outcome')).toHaveAttribute('data-state', 'verified', { timeout: 30_000 });
}

/** Creates the other streams and the messages as a client would. */
async function fill(world: World) {
  const connection = await connectAs(world.cluster, 'orders');
  try {
    const manager = await connection.jetstreamManager({ timeout: 10_000 });
    for (const name of others) {
      const config = { name, subjects: [`${name}.>`], num_replicas: 3 };
      await askUntilAnswered(name, () => manager.streams.add(config));
    }
    const stream = connection.jetstream();
    for (const name of ['ORDERS', ...others]) {
      for (let index = 0; index < 5; index += 1) {
        // The message ID deduplicates retries.
        const msgID = `${name} ${String(index)}`;
        await askUntilAnswered(msgID, () => stream.publish(`${name}.x`, 'order', { msgID }));
      }
    }
    await manager.streams.deleteMessage('ORDERS_0', 2);
  } finally {
    await connection.close();
  }
}
