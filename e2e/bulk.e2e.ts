import type { Page } from '@playwright/test';
import { askApp, askAs, createStream, publishAsApp } from '#testing/account-api.ts';
import { sampleServers } from '#testing/monitoring.ts';
import { chooseAction } from './support/action-menu.ts';
import { expectClean } from './support/axe.ts';
import { goTo, openDemo, pressEnter, streamRow } from './support/console.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

let world: World;
test.afterEach(() => world.dispose());

const dialog = (page: Page) => page.getByRole('dialog');
const patient = { timeout: 120_000 };
const sample = async () => (await sampleServers(world.cluster)).streams;

async function create(names: readonly string[], replicas: number) {
  for (const name of names) {
    await createStream(world.cluster, { name, subjects: [name], num_replicas: replicas });
    await publishAsApp(world.cluster, name, 'one', 'two');
  }
}

async function selectAll(page: Page, count: number) {
  await openDemo(page, world);
  await goTo(page, 'streams');
  await expect(page.locator('[data-testid="stream-row"][data-health="healthy"]')).toHaveCount(count, patient);
  await page.getByRole('checkbox', { name: 'Select all matching rows' }).press('Space');
}

async function expectSteps(page: Page, count: number) {
  await expect(page.getByTestId('bulk-step')).toHaveCount(count, patient);
}

async function confirm(page: Page, button: string, typed?: string) {
  const start = dialog(page).getByRole('button', { name: button });
  if (typed !== undefined) {
    await expect(start).toHaveAttribute('aria-disabled', 'true');
    await dialog(page).getByLabel('Confirmation').fill(typed);
  }
  await pressEnter(start);
}

test('a run names the streams that it leaves out, and spares one that was replaced', async ({ page }) => {
  world = await startWorld({ names: ['n1', 'n2', 'n3'], fill: false });
  await create(['A', 'B'], 3);
  await create(['SINGLE'], 1);
  await selectAll(page, 3);
  await chooseAction(page, 'Step down leaders…');
  await expectSteps(page, 2);
  await expect(page.getByTestId('bulk-left-out')).toContainText('SINGLE');
  await page.keyboard.press('Escape');

  await chooseAction(page, 'Purge…');
  await expectSteps(page, 3);
  await expect(dialog(page)).toContainText('6 messages are lost');
  await askApp(world.cluster, 'STREAM.DELETE.SINGLE');
  await create(['SINGLE'], 1);
  await confirm(page, 'Purge 3 streams', 'purge 3');
  await expect(dialog(page)).toContainText('Stopped: 2 of 3 done.', { timeout: 30_000 });
  const messages = async (name: string) => (await askApp(world.cluster, `STREAM.INFO.${name}`))['state'];
  expect(await messages('B')).toMatchObject({ messages: 0 });
  expect(await messages('SINGLE')).toMatchObject({ messages: 2 });

  await pressEnter(dialog(page).getByRole('button', { name: 'Retry 1 stream…' }));
  await expectSteps(page, 1);
  await confirm(page, 'Purge 1 stream', 'purge 1');
  await expect(dialog(page)).toContainText('Finished: 1 of 1 done.', { timeout: 30_000 });
  expect(await messages('SINGLE')).toMatchObject({ messages: 0 });
});

test('a dead server’s peer is removed from 13 streams in one run', { tag: '@verify' }, async ({ page }) => {
  test.setTimeout(400_000);
  world = await startWorld({ names: ['n1', 'n2', 'n3', 'n4'], fill: false });
  // While n4 is down, every stream is placed on the other three.
  await world.cluster.stop('n4');
  const names = Array.from({ length: 13 }, (_, at) => `S${String(at)}`);
  await create(names, 3);
  await world.cluster.start('n4');
  await world.cluster.waitUntilHealthy();
  if ((await world.cluster.waitForMetaLeader()) === 'n3') await askAs(world.cluster, 'admin', 'META.LEADER.STEPDOWN');
  await selectAll(page, 13);
  await world.cluster.kill('n3');
  // The plan leaves out a stream that has not elected a new leader yet.
  const led = '[data-testid="stream-row"][data-health="reduced"]:is([data-leader="n1"], [data-leader="n2"])';
  await expect(page.locator(led)).toHaveCount(13, patient);
  await chooseAction(page, 'Remove peer n3…');
  await expectSteps(page, 13);
  await expect(dialog(page)).toContainText('The servers create 13 new replicas');
  await expectClean(page);
  await confirm(page, 'Remove from 13 streams', 'n3 13');
  await expect(dialog(page)).toContainText('Finished: 13 of 13 done.', { timeout: 240_000 });
  const after = await sample();
  for (const name of names)
    expect(Object.fromEntries(after.get(`APP/${name}`)!.copies)).toEqual({ n1: 2, n2: 2, n4: 2 });
  await page.keyboard.press('Escape');
  await expect(streamRow(page, 'APP', 'S12')).toHaveAttribute('data-health', 'healthy');
});

test(
  'streams are stepped down, scaled and deleted together, and a run can be stopped',
  { tag: '@verify' },
  async ({ page }) => {
    test.setTimeout(300_000);
    world = await startWorld({ names: ['n1', 'n2', 'n3'], fill: false });
    await create(['A', 'B', 'C'], 1);
    await selectAll(page, 3);
    await chooseAction(page, 'Scale…');
    await expect(dialog(page)).toContainText('The servers create 6 new replicas');
    await confirm(page, 'Scale 3 streams');
    await dialog(page).getByRole('button', { name: 'Stop after this step' }).click();
    await dialog(page)
      .getByRole('button', { name: /^Retry/ })
      .click(patient);
    await confirm(page, 'Scale');
    await expect(dialog(page)).toContainText('Finished', patient);
    expect([...(await sample()).values()].map(({ copies }) => copies.size)).toEqual([3, 3, 3]);
    await page.keyboard.press('Escape');

    await chooseAction(page, 'Step down leaders…');
    await confirm(page, 'Step down 3 leaders');
    await expect(dialog(page)).toContainText('Finished: 3 of 3 done.', patient);
    await page.keyboard.press('Escape');

    await chooseAction(page, 'Delete…');
    await confirm(page, 'Delete 3 streams', 'delete 3');
    await expect(dialog(page)).toContainText('Finished: 3 of 3 done.', patient);
    await expect.poll(async () => (await sample()).size).toBe(0);
    await expect(page.getByTestId('selection')).toHaveCount(0);
  },
);
