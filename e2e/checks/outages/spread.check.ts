import { expect, test, type Page } from '@playwright/test';
import { realisticName } from '#scripts/demo/realistic.ts';
import { askApp, createStream } from '#testing/account-api.ts';
import { expectClean } from '#e2e/support/axe.ts';
import { goTo } from '#e2e/support/console.ts';
import { startCountedTraffic } from '#testing/traffic.ts';
import { afterServices, startService, stopServices } from '#e2e/support/service.ts';
import { startWorld, type Cluster } from '#e2e/support/world.ts';

const patient = { timeout: 400_000 };
const added = `${realisticName}-3`;

const countsOf = (cluster: Cluster) =>
  Promise.all(
    cluster.servers.map(async ({ name }) => ((await cluster.monitor(name, '/jsz')) as { streams: number }).streams),
  );
const press = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).click(patient);

test.afterEach(() => stopServices());

test('replicas spread to a new server, with a pause and with the page closed half-way', async ({ page, context }) => {
  const world = await startWorld({ isRealistic: true, traffic: true });
  afterServices(() => world.dispose());
  const { cluster } = world;
  const expectEachOnce = await startCountedTraffic(cluster, { COUNTED: 3 });
  await cluster.add(added);
  await createStream(cluster, { name: 'FIRST', subjects: ['first'], num_replicas: 1 });
  const { address } = await startService(world.serviceOptions('admin'));
  await page.goto(address);
  await expect(page.getByTestId('overview-sentence')).toHaveText('Healthy', patient);
  await goTo(page, 'servers');

  await press(page, 'Spread replicas…');
  await expect(page.getByTestId('spread')).toContainText(/Moves 3[01] replicas/, patient);
  await expectClean(page);
  await page.setViewportSize({ width: 360, height: 800 });
  await expect(page.getByTestId('spread').getByRole('table')).toBeInViewport({ ratio: 1 });
  await press(page, /^Move \d+ replicas/);
  await press(page, 'Pause');
  await expect(page.getByTestId('spread')).toHaveAttribute('data-state', 'paused', patient);
  await press(page, 'Resume…');
  await press(page, /^Move \d+ replicas/);
  await expect(page.getByTestId('spread')).toContainText(/1\d of \d+ moved|topped/, patient);
  await expect(page.getByTestId('spread')).toHaveAttribute('data-state', 'running');
  await page.close();

  const gap = () => countsOf(cluster).then((counts) => Math.max(...counts) - Math.min(...counts));
  // Soft, so that the picture of a failure shows where the run stands.
  await expect.configure({ soft: true }).poll(gap, patient).toBeLessThanOrEqual(1);
  const later = await context.newPage();
  await later.goto(address);
  await press(later, /^Runs|run/);
  await expect(later.getByTestId('run').first()).toContainText('Finished', { timeout: 30_000 });
  await later.keyboard.press('Escape');
  await expect(later.getByTestId('overview-sentence')).toHaveText('Healthy', patient);

  await test.step('Move is a bulk action too', async () => {
    const leader = async () =>
      ((await askApp(cluster, 'STREAM.INFO.COUNTED')) as { cluster: { leader: string } }).cluster.leader;
    const from = await leader();
    await goTo(later, 'streams?filter=COUNTED');
    await later.getByTestId('stream-row').filter({ hasText: 'COUNTED' }).getByRole('checkbox').check();
    await later.getByTestId('selection').getByRole('button', { name: 'Actions' }).click();
    await later.getByRole('menuitem', { name: 'Move replicas…' }).click();
    await later.getByLabel('Move off').selectOption(from);
    await press(later, 'Move 1 replica');
    await expect(later.getByText(/^(Finished|Stopped): /)).toHaveText('Finished: 1 of 1 done.', patient);
    expect(await leader()).not.toBe(from);
  });
  await expectEachOnce();
});
