import type { Page } from '@playwright/test';
import { askApp, askAs } from '#testing/account-api.ts';
import { demoAddress, openHealthy, serverRow, streamRow, waitForHealthy } from '#e2e/support/console.ts';
import { proceedTo, verdict } from '#e2e/support/maintenance.ts';
import { expect, test } from '#e2e/support/test.ts';
import { startWorld, type World } from '#e2e/support/world.ts';
import { navLink, patient, startTally } from './tally.ts';

let world: World;
test.beforeAll(async () => {
  world = await startWorld({ traffic: true });
});
test.afterAll(() => world.dispose());

const field = (page: Page, name: string) => page.getByLabel(name, { exact: true });
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });

test('see whether all is well', async ({ page }, { title }) => {
  await page.goto(await demoAddress(world));
  await button(page, /administrator/).click();
  const user = startTally(page);
  await user.see(page.getByRole('heading', { level: 1, name: 'Healthy' }));
  await user.see(page.getByText(/5\/5 servers responding, 30\/30 streams available/));
  user.end(title, 0);
});

test('find what fills the disk', async ({ page }, { title }) => {
  await openHealthy(page, world);
  const user = startTally(page);
  await user.click(page.locator('[data-tile="storage"]'));
  await user.see(page.getByRole('columnheader', { name: 'Bytes' }).and(page.locator('[aria-sort="descending"]')));
  await user.see(page.getByTestId('stream-row').first());
  user.end(title, 1);
});

test('open a stream with the keyboard', async ({ page }, { title }) => {
  await openHealthy(page, world);
  const user = startTally(page);
  await user.enter('gt');
  await user.see(page.getByTestId('stream-row').first());
  await user.enter('j', { end: 'Enter' });
  await user.see(page.getByRole('heading', { level: 1, name: 'CLICKS' }));
  user.end(title, 2);
});

for (const [way, name, maxSteps] of [
  ['navigation', 'WEEK', 6],
  ['palette', 'DAYS', 5],
] as const)
  test(`create an R3 stream that keeps 7 days, from the ${way}`, async ({ page }, { title }) => {
    await openHealthy(page, world);
    const user = startTally(page);
    if (way === 'palette') await user.jump('new', /^New stream/);
    else {
      await user.click(navLink(page, 'Streams'));
      await user.click(page.getByRole('link', { name: 'New stream…' }));
    }
    await expect(field(page, 'Name')).toBeFocused();
    await user.enter(name, { end: 'Tab' });
    await user.enter(`${name.toLowerCase()}.>`, { end: 'Tab' });
    await user.enter('7 days', { end: 'Enter' });
    await user.click(button(page, `Create ${name}`));
    await user.see(page.getByRole('heading', { level: 1, name }));
    user.end(title, maxSteps);
    const { config } = await askApp(world.cluster, `STREAM.INFO.${name}`);
    expect(config).toMatchObject({ num_replicas: 3, max_age: 7 * 86_400e9, subjects: [`${name.toLowerCase()}.>`] });
  });

test('create a pull consumer and read from it', async ({ page }, { title }) => {
  await openHealthy(page, world);
  const user = startTally(page);
  await user.click(navLink(page, 'Streams'));
  await user.click(streamRow(page, 'APP', 'EVENTS').getByRole('link', { name: 'EVENTS' }));
  await user.click(page.getByRole('link', { name: 'New consumer…' }));
  await expect(field(page, 'Durable name')).toBeFocused();
  await user.enter('reader', { end: 'Enter' });
  await user.click(button(page, 'Create reader'));
  await user.click(page.getByTestId('fetch'));
  await user.see(page.getByTestId('delivery').first());
  user.end(title, 6);
  expect(await askAs(world.cluster, 'app', 'CONSUMER.INFO.EVENTS.reader')).toMatchObject({ num_ack_pending: 10 });
});

test('take a server out for a restart', async ({ page, context }, { title }) => {
  await context.grantPermissions(['clipboard-write']);
  await openHealthy(page, world);
  const user = startTally(page);
  await user.click(serverRow(page, 'n4').getByRole('link', { name: 'n4' }));
  await user.click(page.getByRole('link', { name: 'Maintenance…' }));
  await proceedTo(page, 'safe', (next) => user.click(next));
  await user.click(verdict(page).getByRole('button', { name: /^Copy/ }));
  await world.cluster.stop('n4');
  await expect(verdict(page)).toHaveAttribute('data-state', 'down', patient);
  await world.cluster.start('n4');
  await proceedTo(page, 'ended', (next) => user.click(next));
  user.end(title, 6);
  await navLink(page, 'Overview').click();
  await waitForHealthy(page);
});
