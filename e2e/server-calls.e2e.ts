import { readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { waitFor } from '#scripts/cluster/wait.ts';
import { expectClean } from './support/axe.ts';
import { goTo, openHealthy, openUserMenu } from './support/console.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

interface Connz {
  readonly connections?: readonly { readonly cid: number; readonly name?: string }[];
}

test.describe('actions on a single server', { tag: '@verify' }, () => {
  let world: World;
  test.beforeAll(async () => {
    world = await startWorld({ fill: false });
  });
  test.afterAll(() => world.dispose());

  const outcome = (page: Page) => page.getByTestId('outcome');

  /** A client that ignores requests to reconnect. */
  async function idleClient(server: string, name: string) {
    const socket = connect(world.cluster.server(server).clientPort, '127.0.0.1');
    const { user, password } = world.cluster.logins.app;
    socket.on('error', () => undefined);
    socket.on('data', (chunk) => chunk.toString().includes('PING') && socket.write('PONG\r\n'));
    socket.write(`CONNECT ${JSON.stringify({ user, pass: password, name, verbose: false, protocol: 1 })}\r\nPING\r\n`);
    const clients = async () => ((await world.cluster.monitor(server, '/connz')) as Connz).connections ?? [];
    const cid = () => clients().then((all) => all.find((one) => one.name === name)?.cid ?? null);
    await waitFor(cid, { what: 'the client' });
    return { cid, end: () => socket.destroy() };
  }

  test('a client that ignores a reconnect request can be kicked, but the console’s own connection cannot', async ({
    page,
  }) => {
    const server = 'n2';
    const idle = await idleClient(server, 'idle <b>one</b>');
    await openHealthy(page, world, `servers/${server}`);
    const row = page.getByTestId('client-row').filter({ hasText: 'idle <b>one</b>' });
    await row.getByRole('button', { name: 'Ask to reconnect…' }).click({ timeout: 20_000 });
    const dialog = page.getByRole('dialog');
    await expect(dialog).toContainText('its connection stays open');
    await expectClean(page);
    const cid = await idle.cid();
    await dialog.getByRole('button', { name: `Ask #${String(cid)} to reconnect` }).click();
    await expect(outcome(page)).toHaveAttribute('data-state', 'notVerified', { timeout: 15_000 });
    await expect(outcome(page)).toContainText('still connected');
    await page.keyboard.press('Escape');
    expect(await idle.cid()).toBe(cid);

    await row.getByRole('button', { name: 'Kick…' }).click();
    await dialog.getByRole('button', { name: `Kick #${String(cid)}` }).click();
    await expect(outcome(page)).toHaveAttribute('data-state', 'verified', { timeout: 15_000 });
    expect(await idle.cid()).toBeNull();
    // The outcome stays visible after the client's row disappears.
    await expect(row).toHaveCount(0, { timeout: 15_000 });
    await expect(outcome(page)).toHaveAttribute('data-state', 'verified');
    await page.keyboard.press('Escape');

    // The console's own connection has no actions.
    await openUserMenu(page);
    const via =
      /via (\S+)/.exec(
        (await page
          .getByText(/via n\d/)
          .first()
          .textContent()) ?? '',
      )?.[1] ?? '';
    await page.keyboard.press('Escape');
    await goTo(page, `servers/${via}`);
    const own = page.getByTestId('client-row').filter({ hasText: '(own)' });
    await expect(own).toHaveCount(1, { timeout: 20_000 });
    await expect(own.getByRole('button')).toHaveCount(0);
    idle.end();
  });

  test('a configuration is reloaded; an invalid one shows the server’s error without directory paths', async ({
    page,
  }) => {
    const server = 'n3';
    const file = join(world.cluster.dir, server, 'nats.conf');
    const text = readFileSync(file, 'utf8');
    await openHealthy(page, world, `servers/${server}`);
    const dialog = page.getByRole('dialog');
    const reload = async () => {
      await page.getByRole('button', { name: 'Reload…' }).click();
      await dialog.getByRole('button', { name: `Reload ${server}` }).click({ timeout: 15_000 });
    };
    try {
      await reload();
      await expect(outcome(page)).toHaveAttribute('data-state', 'verified', { timeout: 15_000 });
      await expect(outcome(page)).toContainText('The configuration is unchanged.');
      await page.keyboard.press('Escape');
      writeFileSync(file, `${text}\nlogtime: true\n`);
      await reload();
      await expect(outcome(page)).toHaveAttribute('data-state', 'verified', { timeout: 15_000 });
      await expect(outcome(page)).toContainText('The configuration changed.');
      await page.keyboard.press('Escape');
      writeFileSync(file, `${text}\ninclude "./nowhere.conf"\n`);
      await reload();
      await expect(outcome(page)).toHaveAttribute('data-state', 'failed', { timeout: 15_000 });
      await expect(outcome(page)).toContainText('…/nowhere.conf');
      await expect(dialog).not.toContainText(world.cluster.dir);
      await page.keyboard.press('Escape');
      await goTo(page, 'activity');
      await expect(page.getByTestId('change-row')).toHaveCount(3);
      await expect(page.locator('main')).not.toContainText(world.cluster.dir);
    } finally {
      writeFileSync(file, text);
    }
  });
});
