import type { Page } from '@playwright/test';
import { request } from '#scripts/cluster/request.ts';
import { createStream } from '#testing/account-api.ts';
import { openHealthy, pressEnter } from './support/console.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

let world: World;
test.beforeAll(async () => {
  world = await startWorld({ fill: false });
  await createStream(world.cluster, { name: 'HOME', subjects: ['home.>'], num_replicas: 3 });
});
test.afterAll(() => world.dispose());

async function told(name: string): Promise<unknown> {
  const port = world.cluster.server(await world.cluster.waitForMetaLeader()).clientPort;
  const reply: unknown = await request(port, world.cluster.logins.app, `$JS.API.CONSUMER.INFO.HOME.${name}`);
  expect(reply).not.toHaveProperty('error');
  return (reply as { readonly config: unknown }).config;
}

const check = (page: Page) => page.getByTestId('wizard-check');
// The wizard stays in the document, hidden, while the screen of what it created loads.
const outcome = (page: Page) => page.getByTestId('outcome').filter({ visible: true });
const field = (page: Page, name: string) => page.getByTestId('wizard-step').getByLabel(name, { exact: true });
const picture = (page: Page) => page.getByRole('list', { name: /^Example/ });

test('a pull consumer is previewed, created by keyboard, verified and edited', { tag: '@verify' }, async ({ page }) => {
  await openHealthy(page, world, 'streams/APP/HOME');
  await page.getByRole('link', { name: 'New consumer…' }).press('Enter');
  await expect(field(page, 'Durable name')).toBeFocused();
  await page.keyboard.type('worker');
  await page.getByRole('link', { name: 'Templates and import' }).press('Enter');
  await page.locator('[data-template="patientWorkers"]').press('Enter');
  await expect(picture(page)).toContainText('Message 1 on subject a is delivery number 1.');

  // Validation catches what a server would reject: a deliver policy without its start sequence.
  await page.getByRole('radio', { name: /^By start sequence/ }).press('Space');
  await expect(check(page)).toHaveAttribute('data-errors', '1');
  await page.getByRole('button', { name: /^Start sequence/ }).press('Enter');
  await page.keyboard.type('7');
  await expect(check(page)).toHaveAttribute('data-errors', '0');
  await expect(picture(page)).toContainText('Message 5 on subject b is delivery number 1.');
  await field(page, 'Filter subject').fill('home.a');
  await field(page, 'Backoff').fill('1s, 10 seconds, 1 min');

  await page.keyboard.press('Enter');
  await expect(page.getByTestId('wizard-export')).toContainText(/consumer add .*HOME/);
  await pressEnter(page.getByRole('button', { name: 'Create worker' }));
  await expect(outcome(page)).toHaveAttribute('data-state', 'verified', { timeout: 15_000 });
  expect(await told('worker')).toMatchObject({
    durable_name: 'worker',
    deliver_policy: 'by_start_sequence',
    opt_start_seq: 7,
    ack_policy: 'explicit',
    backoff: [1_000_000_000, 10_000_000_000, 60_000_000_000],
    max_deliver: 5,
    filter_subject: 'home.a',
  });
  await expect(page).toHaveURL(/\/consumers\/worker\/fetch$/);
  await page.getByTestId('wizard-created').getByRole('link', { name: 'Open consumer worker' }).press('Enter');
  await page.getByRole('link', { name: 'Edit…' }).press('Enter');
  await page.getByText(/settings cannot be changed$/).press('Enter');
  await expect(page.getByTestId('wizard-locked').getByText('By start sequence')).toBeVisible();
  await expect(field(page, 'Durable name')).toHaveCount(0);
  await field(page, 'Maximum deliveries').fill('9');
  await page.getByRole('link', { name: '2 Review' }).press('Enter');
  await expect(page.getByTestId('wizard-differences').locator('tbody tr')).toHaveCount(1);
  await pressEnter(page.getByRole('button', { name: 'Apply to worker' }));
  await expect(outcome(page)).toHaveAttribute('data-state', 'verified', { timeout: 15_000 });
  expect(await told('worker')).toMatchObject({ max_deliver: 9, opt_start_seq: 7, filter_subject: 'home.a' });
});
