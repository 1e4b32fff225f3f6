/** The pictures of the task pages that need more than the calm shop. */
import { writeFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { startCluster } from '#scripts/cluster/cluster.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { createStream, publishAsApp } from '#testing/account-api.ts';
import { startProvider } from '#testing/identity-provider.ts';
import { chooseAction } from '#e2e/support/action-menu.ts';
import { goTo, pressEnter, saveExpected } from '#e2e/support/console.ts';
import { openDemo, test, verdictOf } from '#e2e/support/demo.ts';
import { afterServices, clientUrl, startService, stopServices } from '#e2e/support/service.ts';
import { password, test as teamTest } from '#e2e/support/team.ts';
import { saveInBothThemes } from './save.ts';

const patient = { timeout: 60_000 };

test.use({
  viewport: { width: 1366, height: 768 },
  contextOptions: { reducedMotion: 'reduce' },
  actionTimeout: 30_000,
});
test.describe.configure({ timeout: 600_000 });
test.afterEach(stopServices);

async function save(page: Page, name: string) {
  await page.mouse.move(0, 0);
  await saveInBothThemes(page, name);
}

test('expected assets, a move, a run and NATS Streaming', async ({ demo, page }) => {
  const dialog = page.locator('dialog[open]');
  await openDemo(page, await demo.start('--legacy'));
  await expect(verdictOf(page)).toHaveText('Healthy', patient);

  await goTo(page, 'streaming?system=warehouse&tab=move');
  await page.getByLabel('Account', { exact: true }).selectOption({ label: 'APP' });
  await expect(page.getByTestId('move-planned').first()).toBeVisible(patient);
  await save(page, 'streaming-plan');

  await goTo(page, 'streams');
  await page.getByRole('link', { name: 'Expected assets' }).click();
  await saveExpected(page);
  await save(page, 'expected');

  await goTo(page, 'streams/ORDERS/SHIPMENTS');
  await chooseAction(page, 'Move replica…');
  await expect(dialog.getByRole('button', { name: /^Move replica off/ })).toBeVisible();
  await save(page, 'move');
  await page.keyboard.press('Escape');

  await goTo(page, 'streams');
  await page.getByRole('checkbox', { name: 'Select all matching rows' }).press('Space');
  await chooseAction(page, 'Step down leaders…');
  await pressEnter(dialog.getByRole('button', { name: /^Step down \d+ leaders/ }));
  await expect(page.getByTestId('bulk-step').first()).toHaveAttribute('data-state', 'verified', patient);
  await page.keyboard.press('Escape');
  await page.getByTestId('runs').click();
  await expect(page.getByTestId('run').first()).toBeVisible();
  await save(page, 'runs');
});

test('an ordinary user, and a server that returns without its data', async ({ page }) => {
  const { path: binary } = await ensureNatsServer({ line: newestLine });
  const cluster = await startCluster({ binary, names: ['hub'], topology: 'single' });
  afterServices(() => cluster.dispose());
  for (const name of ['ORDERS', 'PAYMENTS']) {
    await createStream(cluster, { name, subjects: [name] });
    await publishAsApp(cluster, name, ...Array<string>(200).fill('order'));
  }
  for (const login of [cluster.logins.app, cluster.logins.admin]) {
    await page.goto((await startService({ urls: cluster.servers.map(clientUrl), login })).address);
    await expect(verdictOf(page)).toHaveText('Healthy', patient);
    if (login === cluster.logins.app) await save(page, 'ordinary-user');
  }
  await cluster.kill('hub');
  cluster.wipe('hub');
  await cluster.start('hub');
  await page.locator('[data-testid="finding"][data-code="streamsDropped"]').getByRole('link').first().click(patient);
  await expect(page.getByTestId('incident-guide')).toBeVisible();
  await save(page, 'lost-messages');
});

teamTest('the sign-in of a service for a team', async ({ page, team }) => {
  const provider = await startProvider(team.file(''), `${team.url}/oidc/callback`);
  afterServices(provider.close);
  const files = { 'auth-roles': '*:viewer', 'admin-password-file': password };
  for (const [name, content] of Object.entries(files)) writeFileSync(team.file(name), content);
  await team.start(
    ...provider.args,
    '--url',
    team.url,
    ...Object.keys(files).map((name) => `--${name}=${team.file(name)}`),
  );
  await page.setViewportSize({ width: 900, height: 560 });
  await page.goto(team.url);
  await expect(page.getByRole('button', { name: 'Continue with single sign-on' })).toBeVisible();
  await save(page, 'sign-in');
});
