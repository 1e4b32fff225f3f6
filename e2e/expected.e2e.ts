import type { Page } from '@playwright/test';
import { connectAs } from '#scripts/demo/client.ts';
import { askApp, createStream, publishAsApp } from '#testing/account-api.ts';
import { expectCleanAtRest } from './support/axe.ts';
import { goTo, openDemo, saveExpected } from './support/console.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

let world: World;
test.beforeAll(async () => {
  world = await startWorld({ fill: false, names: ['n1', 'n2', 'n3'] });
  await createStream(world.cluster, { name: 'JOBS', subjects: ['jobs'], num_replicas: 3 });
  await createStream(world.cluster, { name: 'KV_flags', subjects: ['$KV.flags.>'], max_msgs_per_subject: 3 });
  const config = { durable_name: 'worker', ack_policy: 'explicit' };
  await askApp(world.cluster, 'CONSUMER.CREATE.JOBS.worker', { stream_name: 'JOBS', config });
  await publishAsApp(world.cluster, 'jobs', 'one', 'two', 'three');
});
test.afterAll(() => world.dispose());

const row = (page: Page, name: string) =>
  page.getByTestId('expected-row').filter({ has: page.getByText(name, { exact: true }) });

async function createAgain(page: Page, confirm: string) {
  await page.getByTestId('expected-details').getByRole('button', { name: 'Create again…' }).click();
  await page.getByRole('button', { name: confirm }).click();
  await expect(page.getByTestId('outcome')).toHaveAttribute('data-state', 'verified', { timeout: 30_000 });
  await page.keyboard.press('Escape');
  await expect(page.getByTestId('expected-details')).toHaveAttribute('data-state', 'matching', { timeout: 30_000 });
  await page.keyboard.press('Escape');
}

test('what an application deletes is named, and comes back where it was', { tag: '@verify' }, async ({ page }) => {
  test.setTimeout(150_000);
  const deployer = await connectAs(world.cluster, 'app', undefined, 'deployer');
  const next = async () => (await deployer.jetstream().consumers.get('JOBS', 'worker')).next({ expires: 20_000 });
  for (const body of ['one', 'two']) {
    const message = await next();
    expect([message?.string(), await message?.ackAck()]).toEqual([body, true]);
  }
  await openDemo(page, world);
  await goTo(page, 'access?account=APP');
  await expect(page.getByTestId('advisories')).toHaveAttribute('data-state', 'received');
  await goTo(page, 'streams');
  await expect(page.getByTestId('stream-row')).toHaveCount(2);
  await page.getByRole('link', { name: 'Expected assets' }).click();
  await saveExpected(page);
  await expect(page.getByTestId('expected-saved')).toContainText(/Saved at .* by admin\./);
  await expect(page.locator('[data-testid="expected-row"][data-state="matching"]')).toHaveCount(3);

  const { streams, consumers } = await deployer.jetstreamManager({ timeout: 20_000 });
  await consumers.delete('JOBS', 'worker');
  await streams.delete('KV_flags');
  const byDeployer = /Deleted at .* by deployer, user app, 127\.0\.0\.1\./;
  for (const name of ['KV_flags', 'JOBS / worker'])
    await expect(row(page, name)).toContainText(byDeployer, { timeout: 45_000 });

  await row(page, 'JOBS / worker').getByRole('link', { name: 'Create again…' }).click();
  await expect(page.getByTestId('expected-details')).toContainText('It starts at sequence 3, its position as of');
  await expectCleanAtRest(page);
  await createAgain(page, 'Create worker');
  expect((await next())?.string()).toBe('three');

  await row(page, 'KV_flags').getByRole('link', { name: 'Create again…' }).click();
  await expect(page.getByTestId('expected-details')).toContainText('It comes back empty');
  await createAgain(page, 'Create KV_flags');
  expect((await streams.info('KV_flags')).config.max_msgs_per_subject).toBe(3);
  await deployer.close();

  // Another page finds the list in the store.
  const other = await page.context().newPage();
  await openDemo(other, world);
  await goTo(other, 'expected');
  await expect(other.locator('[data-testid="expected-row"][data-state="matching"]')).toHaveCount(3);
});
