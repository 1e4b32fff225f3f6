import type { Page } from '@playwright/test';
import { askApp, createStream } from '#testing/account-api.ts';
import { expectClean } from './support/axe.ts';
import { goTo, openHealthy, pressEnter } from './support/console.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

/** The only server in its zone, so a stream can be pinned to it. */
const server = 'n3';

interface Jsz {
  readonly streams: number;
  readonly consumers: number;
  readonly meta_cluster?: { readonly leader?: string };
}

let world: World;
test.beforeAll(async () => {
  world = await startWorld({ fill: false });
});
test.afterAll(() => world.dispose());

const rows = (page: Page, state?: string) =>
  page.locator(`[data-testid="evacuation-row"]${state === undefined ? '' : `[data-state="${state}"]`}`);
const state = (page: Page) => page.getByTestId('evacuation-state');
const verdict = (page: Page) => page.getByTestId('evacuation-verdict');

async function remove(name: string): Promise<void> {
  expect(await askApp(world.cluster, `STREAM.DELETE.${name}`)).toMatchObject({ success: true });
}

const create = (name: string, replicas: number, tags: readonly string[] = []) =>
  createStream(world.cluster, {
    name,
    subjects: [`${name}.>`],
    num_replicas: replicas,
    ...(tags.length > 0 ? { placement: { tags } } : {}),
  });

test(
  'an evacuation can be paused and resumed, and shows what remains and the page’s verdict',
  { tag: '@verify' },
  async ({ page }) => {
    test.setTimeout(240_000);
    // Enough streams to pause before the end: two move at a time, in under a second on an idle machine.
    for (let index = 0; index < 24; index += 1) await create(`S${String(index)}`, 3);
    await create('WIDE', 5);
    await create('PINNED', 1, ['az:c']);
    await openHealthy(page, world, `servers/${server}/maintenance?mode=offline`);
    await pressEnter(page.getByRole('button', { name: 'Evacuate…' }));
    const dialog = page.getByRole('dialog');
    await expect(page).toHaveURL(/open=evacuation/);
    await expect(verdict(page)).toHaveAttribute('data-state', 'prepare');
    await expect(rows(page, 'stays').filter({ hasText: 'PINNED' })).toContainText('az:c');
    await expect(rows(page, 'stays').filter({ hasText: 'WIDE' })).toContainText('already on every other server');
    await expect(rows(page, 'waits').first()).toContainText('ready');
    await expectClean(page);

    await pressEnter(dialog.getByRole('button', { name: 'Start' }));
    await expect
      .poll(() => state(page).getAttribute('data-moving'), { timeout: 30_000, intervals: [50] })
      .not.toBe('0');
    await pressEnter(dialog.getByRole('button', { name: 'Pause' }));
    await expect(state(page)).toHaveAttribute('data-state', 'paused');
    await expect(state(page)).toHaveAttribute('data-moving', '0', { timeout: 60_000 });
    await expect(rows(page, 'gone').first()).toBeVisible();
    await expect(state(page)).not.toHaveAttribute('data-waiting', '0');
    await expectClean(page);

    await pressEnter(dialog.getByRole('button', { name: 'Resume' }));
    await expect(state(page)).toHaveAttribute('data-state', 'ended', { timeout: 120_000 });
    await expect(state(page)).toHaveAttribute('data-waiting', '0');
    await expect(state(page)).toHaveAttribute('data-staying', '2');
    await expect(verdict(page)).toHaveAttribute('data-state', 'prepare');
    await expect(verdict(page)).toContainText('PINNED');

    // Delete the streams that cannot move, so that nothing stops with the server.
    for (const name of ['WIDE', 'PINNED']) await remove(name);
    await expect.poll(async () => ((await world.cluster.monitor(server, '/jsz')) as Jsz).streams).toBe(0);
    await expect(verdict(page)).not.toContainText('PINNED', { timeout: 60_000 });
    await expect(verdict(page)).toContainText(`Prepare ${server} before you stop it`, { timeout: 60_000 });

    const jsz = (await world.cluster.monitor(server, '/jsz')) as Jsz;
    expect({ streams: jsz.streams, consumers: jsz.consumers }).toEqual({ streams: 0, consumers: 0 });
    expect(jsz.meta_cluster?.leader).not.toBe(server);
    await page.keyboard.press('Escape');
    await expect(dialog).toHaveCount(0);
    await expect(page).not.toHaveURL(/open=/);

    // Each state change is listed on the activity page.
    await goTo(page, 'activity?kind=own');
    const lines = page.locator('[data-testid="activity"][data-kind^="evacuation"]').filter({ hasText: server });
    await expect(lines).toHaveCount(4);
    const kinds = await lines.evaluateAll((all) => all.map((line) => line.getAttribute('data-kind')));
    expect(kinds.toReversed()).toEqual(['evacuationBegun', 'evacuationPaused', 'evacuationGoesOn', 'evacuationEnded']);
  },
);
