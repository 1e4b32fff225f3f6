import { readFileSync } from 'node:fs';
import type { Page, Response } from '@playwright/test';
import { changingSubject } from '#scripts/changing-subject.ts';
import { holderOf, sampleServers } from '#testing/monitoring.ts';
import { chooseAction } from './support/action-menu.ts';
import { copyRow, goTo, isServiceMode, openDemo, openHealthy, pressEnter, waitForHealthy } from './support/console.ts';
import { expectRemoved, openRemoval } from './support/maintenance.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

/**
 * Collects the scripts that the page and its worker load from now on. The client library is excluded: its single file
 * contains JetStream calls that Conclave never uses.
 */
function loadedScripts(page: Page) {
  const responses: Response[] = [];
  page.on('response', (response) => responses.push(response));
  return () =>
    Promise.all(
      responses
        .map((response) => ({ response, name: new URL(response.url()).pathname.split('/').at(-1) ?? '' }))
        .filter(({ name }) => name.endsWith('.js') && !name.startsWith('nats-'))
        .map(async ({ response, name }) => ({ name, text: await response.text() })),
    );
}

const changing = (scripts: readonly { readonly name: string; readonly text: string }[]) =>
  scripts.filter(({ text }) => changingSubject(text) !== undefined).map(({ name }) => name);

let world: World;
test.beforeAll(async () => {
  world = await startWorld();
});
test.afterAll(() => world.dispose());

test(
  'a stream leader steps down by keyboard, and the page shows the leader that the servers report',
  { tag: '@journey' },
  async ({ page }) => {
    await openHealthy(page, world);
    const before = await holderOf(world.cluster, 'ORDERS', 'ORDERS');
    await goTo(page, 'streams/ORDERS/ORDERS');
    await chooseAction(page, 'Step down leader…');
    const dialog = page.getByRole('dialog');
    await dialog.getByText('Request and CLI command').press('Enter');
    await expect(dialog.getByText('ORDERS.$JS.API.STREAM.LEADER.STEPDOWN.ORDERS', { exact: true })).toBeVisible();
    await pressEnter(dialog.getByRole('button', { name: `Step down ${before}` }));
    await expect(page.getByTestId('outcome')).toHaveAttribute('data-state', 'verified', { timeout: 15_000 });
    const after = await holderOf(world.cluster, 'ORDERS', 'ORDERS');
    expect(after).not.toBe(before);
    await expect(page.getByTestId('outcome')).toContainText(after);
    await page.keyboard.press('Escape');
    await expect(copyRow(page, after)).toHaveAttribute('data-role', 'leader');
    // The audit log records the action and its outcome, and survives a reload.
    await goTo(page, 'activity');
    const change = page.locator('[data-testid="change-row"][data-command="streamStepDown"]');
    await expect(change).toHaveAttribute('data-state', 'verified');
    await page.reload();
    await expect(change).toHaveAttribute('data-state', 'verified', { timeout: 20_000 });
    const saved = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Save audit log' }).click();
    const lines = readFileSync(await (await saved).path(), 'utf8');
    expect(JSON.parse(lines)).toMatchObject({ command: { kind: 'streamStepDown' }, before: { leader: before } });
  },
);

test(
  'a replica moves off the selected server, and the page shows the replicas that the servers report',
  { tag: '@verify' },
  async ({ page }) => {
    await openHealthy(page, world, 'streams/ORDERS/ORDERS');
    const holders = async () => [...(await sampleServers(world.cluster)).streams.get('ORDERS/ORDERS')!.copies.keys()];
    const before = await holders();
    await chooseAction(page, 'Move replica…');
    const dialog = page.getByRole('dialog');
    const from = before.at(-1)!;
    await dialog.getByLabel('Replica on').selectOption(from);
    await dialog.getByRole('button', { name: `Move replica off ${from}` }).click();
    await expect(page.getByTestId('outcome')).toHaveAttribute('data-state', 'verified', { timeout: 35_000 });
    await page.keyboard.press('Escape');
    // A server that is slow to respond may still list its replica.
    await expect.poll(holders).not.toContain(from);
    const after = await holders();
    expect(after).toHaveLength(before.length);
    await expect(copyRow(page, from)).toHaveCount(0);
    for (const name of after) await expect(copyRow(page, name)).toHaveCount(1);
  },
);

test(
  'an observer sees no actions and loads no code that could change a cluster',
  { tag: '@journey' },
  async ({ page }) => {
    const loaded = loadedScripts(page);
    await openDemo(page, world, 'observer');
    await waitForHealthy(page);
    for (const place of ['meta', 'streams', 'streams/ORDERS/ORDERS', 'servers/n1', 'placement', 'activity']) {
      await goTo(page, place);
      await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
      await expect(page.getByRole('button', { name: /…$|^Actions$/ })).toHaveCount(0);
    }
    const scripts = await loaded();
    expect(scripts.map(({ name }) => name)).toContainEqual(
      expect.stringMatching(isServiceMode() ? /^index-/ : /^engine-full-/),
    );
    expect(changing(scripts)).toEqual([]);
  },
);

test('an administrator sees the actions, and code that changes a cluster loads on first use', async ({ page }) => {
  const loaded = loadedScripts(page);
  await openHealthy(page, world, 'meta');
  expect(changing(await loaded())).toEqual([]);
  await page.getByRole('button', { name: 'Step down…' }).click();
  await expect(page.getByRole('dialog')).toContainText('$JS.API.META.LEADER.STEPDOWN');
  expect(changing(await loaded())).toContainEqual(expect.stringMatching(/^create-commands-/));
});

test(
  'a failed server is removed after typing its name and the number of lost streams',
  { tag: '@quick' },
  async ({ page }) => {
    // Rows outside the viewport are not in the DOM.
    await page.setViewportSize({ width: 1440, height: 2000 });
    await openHealthy(page, world);
    // The only server in its zone, where the demo places an R1 stream.
    const name = 'n3';
    await goTo(page, 'meta');
    await expect(page.getByRole('button', { name: 'Step down…' })).toBeVisible();
    await expect(page.getByRole('link', { name: /^Replace / })).toHaveCount(0);
    await world.cluster.kill(name);
    const peer = page.locator(`[data-testid="peer-row"][data-server="${name}"]`);
    await expect(peer).toHaveAttribute('data-presence', 'silent');
    // Until a stream has a leader again, it is not known whether its remaining replicas have everything.
    await goTo(page, 'streams');
    await expect(page.locator('[data-testid="stream-row"][data-health="unreachable"]').first()).toBeVisible();
    // An R1 or R2 stream on that server gets none.
    const stopped = '[data-health="unreachable"], [data-health="noQuorum"]';
    const electing = page.locator(`[data-testid="stream-row"][data-leader=""]:not(${stopped})`);
    await expect(electing).toHaveCount(0, { timeout: 45_000 });
    await world.cluster.waitForMetaLeader();
    await goTo(page, 'meta');
    const removal = await openRemoval(page, { needsServer: true });
    const confirm = removal.getByRole('button', { name: `Remove ${name}` });
    await expect(confirm).toHaveAttribute('aria-disabled', 'true');
    await expect(removal.getByRole('listitem').first()).toBeVisible();
    const label = removal.getByText(new RegExp(`will be lost: ${name} \\d+$`));
    await removal.getByLabel('Confirmation').fill(/will be lost: (.*)$/.exec(await label.innerText())![1]!);
    await expect(confirm).not.toHaveAttribute('aria-disabled', 'true');
    await confirm.click();
    await expectRemoved(page);
    const leader = await world.cluster.waitForMetaLeader();
    const jsz = (await world.cluster.monitor(leader, '/jsz')) as { meta_cluster?: { cluster_size?: number } };
    expect(jsz.meta_cluster?.cluster_size).toBe(4);
  },
);
