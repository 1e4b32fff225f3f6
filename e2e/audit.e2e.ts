import type { Page } from '@playwright/test';
import { auditedAccounts } from '#testing/account-worlds.ts';
import { goTo } from './support/console.ts';
import { logIn } from './support/login.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

let world: World;
const { accounts, system } = auditedAccounts();

test.beforeAll(async () => {
  world = await startWorld({ build: 'production', fill: false, accounts, names: ['n1', 'n2', 'n3'] });
  await world.cluster.waitUntilHealthy();
});
test.afterAll(() => world.dispose());

// No stream stores the audit subject: the audit account has no streams.
test('an entry that no audit stream accepts is reported', async ({ page }) => {
  await logIn(page, world, system, { config: { audit: { policy: 'required' } } });
  const before = await world.cluster.waitForMetaLeader();
  await goTo(page, 'meta');
  await page.getByRole('button', { name: 'Step down…' }).click();
  await page.getByRole('button', { name: `Step down ${before}` }).click();
  const outcome = page.getByTestId('outcome');
  await expect(outcome).toHaveAttribute('data-state', 'aborted', { timeout: 15_000 });
  await expect(outcome).toContainText('The audit stream did not accept the entry');
  expect(await world.cluster.waitForMetaLeader()).toBe(before);
  await page.keyboard.press('Escape');
  await goTo(page, 'activity');
  const change = page.locator('[data-testid="change-row"][data-state="aborted"]');
  await expect(change).toHaveAttribute('data-published', 'failed');
  await expect(change).toContainText('not recorded');
});

/** Actions appear only once the user is known to be allowed to run them. */
const stepDown = (page: Page) => page.getByRole('button', { name: 'Step down…' });

test('an invalid config.json that may require auditing disables all changes and explains why', async ({ page }) => {
  const json = { audit: { policy: 'required' }, servers: [{ name: 'Production', urls: [] }] };
  await page.route('**/config.json', (route) => route.fulfill({ json }));
  await page.goto(world.url);
  const reason = page.getByRole('alert').locator('..');
  await expect(reason).toContainText('Read-only: config.json is invalid or could not be loaded');
  await expect(reason).toContainText('"servers.0.urls" is invalid');
  await logIn(page, world, system);
  await goTo(page, 'meta');
  await expect(reason).toContainText('"servers.0.urls" is invalid');
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
  await expect(stepDown(page)).toHaveCount(0);
});

test('a config.json that failed to load is retried without signing in again', async ({ page }) => {
  const server = { isBusy: true };
  await page.route('**/config.json', (route) =>
    server.isBusy ? route.fulfill({ status: 503 }) : route.fulfill({ json: { audit: { policy: 'required' } } }),
  );
  await logIn(page, world, system);
  await goTo(page, 'meta');
  await expect(page.getByRole('alert').locator('..')).toContainText('The web server returned status 503');
  await expect(stepDown(page)).toHaveCount(0);
  server.isBusy = false;
  await stepDown(page).click({ timeout: 20_000 });
  await expect(page.getByRole('alert')).toHaveCount(0);
  const leader = await world.cluster.waitForMetaLeader();
  await page.getByRole('button', { name: `Step down ${leader}` }).click();
  await expect(page.getByTestId('outcome')).toContainText('The audit stream did not accept the entry');
});

test(
  'another tab that locks the browser database blocks neither actions nor wizards',
  { tag: '@verify' },
  async ({ page, context }) => {
    // Acts like a page of the first release while another page requests a newer database version.
    const other = await context.newPage();
    await other.goto(`${world.url}/config.json`);
    await other.evaluate(async () => {
      const first = indexedDB.open('conclave', 2);
      first.onupgradeneeded = () =>
        ['inventory', 'keys', 'audit'].forEach((name) => first.result.createObjectStore(name));
      await new Promise((resolve) => (first.onsuccess = resolve));
      await new Promise((resolve) => (indexedDB.open('conclave', 3).onblocked = resolve));
    });
    await logIn(page, world, system);
    await goTo(page, 'activity');
    const unread = page.getByText('The audit log has not been loaded yet');
    await expect(unread).toBeVisible();
    await goTo(page, 'create/stream?account=AUDIT&step=essentials');
    await expect(page.getByTestId('wizard-step')).toBeVisible();
    await goTo(page, 'meta');
    const before = await world.cluster.waitForMetaLeader();
    await stepDown(page).click();
    await page.getByRole('button', { name: `Step down ${before}` }).click();
    await expect(page.getByTestId('outcome')).toHaveAttribute('data-state', 'verified', { timeout: 15_000 });
    expect(await world.cluster.waitForMetaLeader()).not.toBe(before);
    const missing = '1 change is not yet saved to this browser’s audit log';
    await expect(page.getByTestId('outcome')).toContainText(missing);
    await other.close();
    await expect(page.getByText(missing)).toHaveCount(0);
    await page.keyboard.press('Escape');
    await goTo(page, 'activity');
    await expect(page.getByTestId('change-row')).toHaveCount(1);
  },
);
