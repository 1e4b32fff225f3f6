import type { Page } from '@playwright/test';
import { createStream } from '#testing/account-api.ts';
import { expectClean } from './support/axe.ts';
import { goTo, openHealthy, pressEnter } from './support/console.ts';
import { proceedTo, step, verdict } from './support/maintenance.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

interface Jsz {
  readonly streams: number;
  readonly meta_cluster?: { readonly cluster_size?: number };
}

test.describe('maintenance', () => {
  let world: World;
  test.beforeEach(async () => {
    world = await startWorld({ fill: false });
    for (const name of ['A', 'B', 'C'])
      await createStream(world.cluster, { name, subjects: [`${name}.>`], num_replicas: 3 });
  });
  test.afterEach(() => world.dispose());

  const list = (page: Page) => page.getByTestId('check-list');

  test(
    'a server is decommissioned with the checklist, which keeps its progress after a reload',
    { tag: '@verify' },
    async ({ page }) => {
      test.setTimeout(240_000);
      const server = 'n3';
      await openHealthy(page, world, `servers/${server}`);
      await page.getByRole('link', { name: 'Maintenance…' }).press('Enter');
      await expect(page.getByRole('heading', { level: 1, name: `Maintenance of ${server}` })).toBeVisible();
      await page.getByRole('radio', { name: 'Replace or remove' }).press('Space');
      await expect(step(page, 'ready')).toHaveAttribute('data-state', 'done', { timeout: 30_000 });
      await expectClean(page);

      // The server may or may not have replicas and leaders. Its leaders move first.
      const hasReplicas = ((await world.cluster.monitor(server, '/jsz')) as Jsz).streams > 0;
      await proceedTo(page, step(page, 'leaders').and(page.locator('[data-state="done"]')));
      await expect(step(page, 'copies')).toHaveAttribute('data-state', hasReplicas ? 'open' : 'done');
      if (hasReplicas) {
        await pressEnter(page.getByRole('button', { name: 'Evacuate…' }));
        await expect(page).toHaveURL(/open=evacuation/);
        // The plan and the running evacuation both have their own URL.
        await page.reload();
        const dialog = page.getByRole('dialog');
        await pressEnter(dialog.getByRole('button', { name: 'Start' }));
        await expect(page.getByTestId('evacuation-state')).toHaveAttribute('data-state', 'ended', { timeout: 120_000 });
        await page.keyboard.press('Escape');
        await expect(dialog).toHaveCount(0);
      }
      await expect(step(page, 'copies')).toHaveAttribute('data-state', 'done', { timeout: 30_000 });
      await proceedTo(page, 'safe');
      await expect(verdict(page)).toContainText('systemctl stop nats-server');
      await page.getByLabel('How the servers are run').selectOption('Plain process');
      await expect(verdict(page)).toContainText('nats-server --signal ldm');
      expect(((await world.cluster.monitor(server, '/jsz')) as Jsz).streams).toBe(0);

      await world.cluster.kill(server);
      await expect(step(page, 'stop')).toHaveAttribute('data-state', 'done', { timeout: 30_000 });
      await page.reload();
      await expect(step(page, 'remove')).toHaveAttribute('data-state', 'open', { timeout: 30_000 });
      await expectClean(page);

      await pressEnter(page.getByRole('button', { name: 'Remove server…' }));
      const dialog = page.getByRole('dialog');
      await dialog.getByLabel('Confirmation').fill(server);
      await pressEnter(dialog.getByRole('button', { name: `Remove ${server}` }));
      await expect(page.getByTestId('outcome')).toHaveAttribute('data-state', 'verified', { timeout: 30_000 });
      await page.keyboard.press('Escape');
      await expect(list(page)).toHaveAttribute('data-state', 'ended', { timeout: 60_000 });
      await expect(list(page)).toContainText(`${server} is decommissioned`);
      await expect(page.locator('[data-figure="peers"] td')).toHaveText(['5', '4']);
      await expect(page.locator('[data-figure="allReplicas"] td')).toHaveText(['9', '9']);
      const held = Number(await page.locator('[data-figure="replicas"] td').first().textContent());
      await expect(step(page, 'copies')).toContainText(held === 0 ? 'none to move' : `${held} of ${held} moved`);
      const leader = await world.cluster.waitForMetaLeader();
      expect(((await world.cluster.monitor(leader, '/jsz')) as Jsz).meta_cluster?.cluster_size).toBe(4);
      await goTo(page, 'activity');
      const change = page.locator('[data-testid="change-row"][data-command="serverRemove"]');
      await expect(change).toHaveAttribute('data-state', 'verified');
    },
  );

  test(
    'a rolling restart tracks one server at a time and keeps its progress in the URL alone',
    { tag: '@verify' },
    async ({ page }) => {
      test.setTimeout(180_000);
      await openHealthy(page, world, 'servers');
      await page.getByRole('link', { name: 'Rolling restart…' }).press('Enter');
      await page.getByRole('checkbox', { name: 'All servers' }).press('Space');
      await expect(page.getByText('Choose the servers to restart')).toBeVisible();
      for (const name of ['n2', 'n4']) {
        const box = page.getByRole('checkbox', { name: `Restart ${name}` });
        await box.press('Space');
        await expect(box).toBeChecked();
      }
      await proceedTo(page, 'safe');
      await expect(page).toHaveURL(/since=/);
      await expectClean(page);
      const current = page.locator('[data-testid="restart-row"][data-state="current"]');
      const server = (await current.getAttribute('data-server')) ?? '';
      await expect(verdict(page)).toContainText(`Safe to stop ${server}`);
      await world.cluster.stop(server);
      await expect(verdict(page)).toHaveAttribute('data-state', 'down', { timeout: 30_000 });
      await page.reload();
      const row = page.locator(`[data-testid="restart-row"][data-server="${server}"]`);
      await expect(row).toHaveAttribute('data-state', 'down', { timeout: 30_000 });
      await expect(page.getByTestId('maintenance-mute')).toHaveAttribute('data-state', 'on');
      await world.cluster.start(server);
      await expect(row).toHaveAttribute('data-state', 'restarted', { timeout: 30_000 });
      await expect(step(page, 'ready')).toHaveAttribute('data-state', 'done', { timeout: 60_000 });
      await expect(current).toHaveAttribute('data-server', server === 'n2' ? 'n4' : 'n2');
      await expect(page.locator('[data-testid="restart-row"][data-state="skipped"]')).toHaveCount(3);
    },
  );
});
