import { demoCluster } from '#testing/scripted-server/demo-cluster.ts';
import { goTo, openDemo } from '#e2e/support/console.ts';
import { expect, test } from './test.ts';

test.use({ colorScheme: 'dark', timezoneId: 'UTC' });

test('the preview is the live wall with its own settings, under the strict policy @journey', async ({
  page,
  start,
}) => {
  const complaints: string[] = [];
  page.on('pageerror', ({ message }) => complaints.push(message));
  page.on('console', (line) => /Content Security|Trusted/.test(line.text()) && complaints.push(line.text()));
  await openDemo(page, await start(demoCluster()));
  await page.getByRole('link', { name: 'Walls' }).click();
  const frame = page.getByTestId('wall-preview').frameLocator('iframe');
  const wall = frame.getByTestId('wall');
  const root = frame.locator('html');
  await expect(wall).toHaveAttribute('data-liveness', 'live');
  await expect(wall).toHaveCSS('font-size', '40px');
  expect(await root.evaluate(() => [document.compatMode, innerWidth, innerHeight])).toEqual(['CSS1Compat', 1920, 1080]);

  await page.getByRole('checkbox', { name: 'Overall health' }).uncheck();
  await page.getByRole('checkbox', { name: 'Diagram of the cluster' }).uncheck();
  await page.getByRole('button', { name: 'Move up: Placement' }).click();
  await expect(wall).toHaveAttribute('data-page', 'placement');
  await page.getByRole('button', { name: 'Throughput', exact: true }).click();
  await expect(wall).toHaveAttribute('data-page', 'throughput');
  await page.getByLabel('Screen (in)').fill('55');
  await page.getByRole('button', { name: 'Use 135%' }).click();
  await expect(wall).toHaveCSS('font-size', '54px');
  await page.getByRole('button', { name: 'Portrait' }).click();
  await expect.poll(() => root.evaluate(() => [innerWidth, innerHeight])).toEqual([1080, 1920]);

  const form = page.getByRole('region', { name: 'New wall' });
  await form.getByLabel('Time zone').selectOption('Asia/Tokyo');
  const hourInTokyo = () => String((new Date().getUTCHours() + 9) % 24).padStart(2, '0');
  await expect.poll(async () => /(\d\d):\d\d:\d\d/.exec(await wall.innerText())?.[1] === hourInTokyo()).toBe(true);
  await form.getByLabel('Theme').selectOption('light');
  await form.getByLabel('Language').selectOption('zh-CN');
  await expect(root).toHaveAttribute('data-theme', 'light');
  await expect(wall).toContainText('吞吐量');
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Walls');

  await goTo(page, 'servers');
  await expect(page.getByTestId('server-row')).toHaveCount(5);
  expect(page.frames()).toHaveLength(1);
  expect(complaints).toEqual([]);
});

test('without a service, the page composes an address', { tag: '@verify' }, async ({ page, start }) => {
  const world = await start();
  await openDemo(page, world, 'observer');
  await goTo(page, 'walls');
  await page.getByLabel('Time per page').selectOption('30 s');
  const address = page.getByTestId('wall-address');
  await expect(address.getByRole('group')).toHaveText(`${world.url}/wall.html?rotate=30s`);
  await expect(address).toContainText('as an observer');
});
