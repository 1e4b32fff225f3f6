import type { Page } from '@playwright/test';
import { request } from '#scripts/cluster/request.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { actionsButton, chooseAction } from './support/action-menu.ts';
import { expectClean } from './support/axe.ts';
import { goTo, openDemo } from './support/console.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

let world: World;

test.beforeAll(async () => {
  world = await startWorld({ fill: false, names: ['n1', 'n2', 'n3'] });
  await world.cluster.waitUntilHealthy();
  const stream = { name: 'S', subjects: ['S.>'], num_replicas: 3 };
  await waitFor(async () => 'config' in (await api('STREAM.CREATE.S', stream)), { what: 'the stream' });
  for (let sent = 0; sent < 20; sent += 1) {
    await waitFor(async () => 'seq' in (await ask(`S.${sent % 2 === 0 ? 'a' : 'b'}`, { sent })), { what: 'a message' });
  }
});
test.afterAll(() => world.dispose());

/** Sends a request over a separate client connection, independent of the code under test. */
async function ask(subject: string, body?: unknown): Promise<Record<string, unknown>> {
  const leader = await world.cluster.waitForMetaLeader();
  return (await request(world.cluster.server(leader).clientPort, world.cluster.logins.app, subject, body)) as never;
}
const api = (what: string, body?: unknown) => ask(`$JS.API.${what}`, body);
const info = (name: string) => waitFor(() => api(`CONSUMER.INFO.S.${name}`), { what: `a response about ${name}` });
const next = (name: string, more: object = {}) => api(`CONSUMER.MSG.NEXT.S.${name}`, { batch: 1, ...more });

async function made(name: string, more: object = {}) {
  const config = { durable_name: name, name, ack_policy: 'explicit', ...more };
  await waitFor(async () => 'config' in (await api(`CONSUMER.CREATE.S.${name}`, { stream_name: 'S', config })), {
    what: `consumer ${name}`,
  });
}

/** Pulls until the given number of acks is outstanding. A consumer that was just created or reset may not respond yet. */
async function delivered(name: string, count: number) {
  const check = async () => {
    if ((await info(name))['num_ack_pending'] === count) return true;
    await next(name);
    return false;
  };
  await waitFor(check, { what: `${count} messages of ${name}` });
}

/** Pulls until a client is pinned. */
async function pinned(name: string, group: string) {
  const check = async () => {
    await next(name, { group }).catch(() => null);
    return JSON.stringify((await info(name))['priority_groups'] ?? []).includes('pinned_client_id');
  };
  await waitFor(check, { what: `${name} has a pinned client` });
}

const title = (page: Page) => page.getByTestId('consumer-title');
const outcome = (page: Page) => page.getByTestId('outcome');

async function opened(page: Page, name: string) {
  await openDemo(page, world);
  await goTo(page, 'streams/APP/S/consumers');
  await page.locator(`[data-testid="consumer-row"][data-consumer="${name}"] a`).first().click();
  await expect(title(page)).toHaveAttribute('data-state', 'ok', { timeout: 20_000 });
}

/** Confirms the action in the open dialog and waits until it is verified. */
async function confirm(page: Page, button: string) {
  await page.getByRole('dialog').getByRole('button', { name: button, exact: true }).click();
  await expect(outcome(page)).toHaveAttribute('data-state', 'verified', { timeout: 15_000 });
}

test(
  'a consumer is inspected, paused, resumed, reset and deleted on its page',
  { tag: '@verify' },
  async ({ page }) => {
    await made('reader', { filter_subject: 'S.a', max_deliver: 7, metadata: { team: 'orders' } });
    await delivered('reader', 3);
    await opened(page, 'reader');
    const readings = page.locator('dl').first();
    await expect(readings).toContainText(/Unprocessed\s*7/);
    await expect(readings).toContainText(/Outstanding acks\s*3/);
    const config = page.getByTestId('consumer-config');
    await expect(config).toHaveAttribute('data-state', 'whole');
    await expect(config).toContainText('S.a');
    await expect(config).toContainText(/Maximum deliveries\s*7/);
    await expect(config).toContainText('{"team": "orders"}');
    await expect(page.getByTestId('copy-row')).toHaveCount(3);

    await chooseAction(page, 'Pause…');
    await page.getByRole('dialog').getByLabel('Pause for').selectOption('8 hours');
    await confirm(page, 'Pause reader');
    expect(await info('reader')).toMatchObject({ paused: true });
    await page.keyboard.press('Escape');
    await expect(page.getByTestId('consumer-paused')).toContainText(/another (8 h|7 h 59 min)/);
    await expectClean(page);
    await chooseAction(page, 'Resume…');
    await confirm(page, 'Resume reader');
    expect((await info('reader'))['paused'] ?? false).toBe(false);
    await page.keyboard.press('Escape');
    await expect(page.getByTestId('consumer-paused')).toHaveCount(0);

    await chooseAction(page, 'Reset…');
    await confirm(page, 'Reset reader');
    await page.keyboard.press('Escape');
    await expect(readings).toContainText(/Outstanding acks\s*0/);

    await delivered('reader', 2);
    await chooseAction(page, 'Delete…');
    const dialog = page.getByRole('dialog');
    await expect(dialog).toContainText('Outstanding acks: 2.');
    await dialog.getByLabel('Confirmation').fill('reader');
    await confirm(page, 'Delete reader');
    expect(await info('reader')).toMatchObject({ error: { err_code: 10014 } });
    // The outcome stays visible although the consumer behind the dialog no longer exists.
    await expect(page.getByTestId('consumer-gone')).toBeVisible({ timeout: 20_000 });
    await expect(outcome(page)).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(actionsButton(page)).toHaveCount(0);
  },
);

test('a consumer shows how far behind it is, and is reset to a time', { tag: '@verify' }, async ({ page }) => {
  await made('late');
  const { seq } = await ask('S.c', {});
  const { message } = (await api('STREAM.MSG.GET.S', { seq })) as { message: { time: string } };
  await opened(page, 'late');
  await expect(page.locator('dl').first()).toContainText(/Behind by\s*\d+\s(s|min)/);

  await chooseAction(page, 'Reset…');
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Redeliver from').selectOption('A time');
  await dialog.getByLabel('Time', { exact: true }).fill('2999-01-01');
  await expect(dialog).toContainText('The stream has no message since');
  await expect(dialog).toContainText('Enter where delivery restarts.');
  await dialog.getByLabel('Time', { exact: true }).fill(String(Date.parse(message.time)));
  await expect(dialog).toContainText(`Delivery restarts at sequence ${String(seq)},`);
  await expect(dialog).toContainText('Skips the unfinished messages');
  await confirm(page, 'Reset late');
  expect(await info('late')).toMatchObject({ num_pending: 1 });
});

test('a pinned client is shown and unpinned, after which this page can fetch @verify', async ({ page }) => {
  await made('pinned', { priority_policy: 'pinned_client', priority_groups: ['fast'], max_batch: 2 });
  await pinned('pinned', 'fast');
  await opened(page, 'pinned');
  const group = page.locator('[data-testid="priority-group"][data-group="fast"]');
  await expect(group).toHaveAttribute('data-client', /.+/);
  await group.getByRole('button', { name: 'Unpin…' }).click();
  await confirm(page, 'Unpin pinned');
  await page.keyboard.press('Escape');
  await expect(group).toContainText('none');
  // Fetches use the priority group and respect the consumer's batch limit.
  for (const fetched of [2, 4]) {
    await page.getByTestId('fetch').click();
    await expect(page.getByTestId('delivery')).toHaveCount(fetched);
  }
});
