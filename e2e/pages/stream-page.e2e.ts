import { nodeOf } from '#testing/scripted-server/cluster.ts';
import { demoCluster } from '#testing/scripted-server/demo-cluster.ts';
import { actionsButton, openStreamTab } from '#e2e/support/action-menu.ts';
import { expectCleanIn } from '#e2e/support/axe.ts';
import { copyRow, goTo, openHealthy } from '#e2e/support/console.ts';
import { expect, test } from './test.ts';

const orders = 'streams/ORDERS/ORDERS';

test('the menu works by keyboard, and an address opens the same plan', async ({ page, start }) => {
  await openHealthy(page, await start(demoCluster()), orders);
  const item = (name: string) => page.getByRole('menuitem', { name });
  await actionsButton(page).press('ArrowDown');
  await expect(item('Step down leader…')).toBeFocused();
  await expectCleanIn('light', page, 'menu');
  await page.keyboard.press('ArrowUp');
  await expect(item('Delete…')).toBeFocused();
  await page.keyboard.press('p');
  await expect(item('Purge…')).toBeFocused();
  await page.keyboard.press('Enter');
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByRole('heading', { level: 2 })).toHaveText(/^Purge.*ORDERS/);
  await page.keyboard.press('Escape');
  await expect(actionsButton(page)).toBeFocused();

  const replicas = page
    .getByRole('navigation', { name: 'Stream', exact: true })
    .getByRole('link', { name: 'Replicas' });
  await replicas.press('Enter');
  await expect(replicas).toHaveAttribute('aria-current', 'page');
  await expect(replicas).toBeFocused();

  await goTo(page, `${orders}?action=delete`);
  await expect(dialog.getByRole('heading', { level: 2 })).toHaveText('Delete stream: ORDERS');
  await page.keyboard.press('Escape');
  await expect(page).toHaveURL(/ORDERS\/ORDERS$/);
  await goTo(page, `${orders}?action=unknown`);
  await expect(page).toHaveURL(/ORDERS\/ORDERS$/);
  await expect(dialog).toHaveCount(0);
  await goTo(page, `${orders}?log=table`);
  await expect(page).toHaveURL(/ORDERS\/replicas\?log=table$/);
});

test(
  'the header stays in place on every tab and in every state, and a blocked plan promises nothing',
  { tag: '@verify' },
  async ({ page, start }) => {
    const world = await start(demoCluster());
    await openHealthy(page, world, orders);
    const tabs = page.getByRole('navigation', { name: 'Stream', exact: true });
    const places = async () => [await actionsButton(page).boundingBox(), (await tabs.boundingBox())?.y];
    const before = await places();
    for (const name of ['Consumers', 'Messages', 'Subjects', 'Configuration', 'Replicas']) {
      await openStreamTab(page, name);
      await expect(tabs.locator('[aria-current]')).toContainText(name);
      await expect.poll(places).toEqual(before);
    }
    const header = page.getByRole('main').locator('header').first();
    const headerBefore = await header.boundingBox();
    const lost = await page
      .locator('[data-testid="copy-row"]:not([data-server="n1"])')
      .evaluateAll((rows) => rows.slice(0, 2).map((row) => row.getAttribute('data-server') ?? ''));
    for (const name of lost) nodeOf(world.server.cluster, name).up = false;
    for (const name of lost) await expect(copyRow(page, name)).toHaveAttribute('data-presence', 'silent');
    // The incident's banner comes below it.
    expect(await header.boundingBox()).toEqual(headerBefore);
    expect(await actionsButton(page).boundingBox()).toEqual(before[0]);

    await goTo(page, `${orders}?action=remove-peer`);
    const dialog = page.getByRole('dialog');
    await expect(dialog).toContainText(`Bring ${lost.join(' and ')} back.`);
    await expect(dialog.getByLabel('Confirmation')).toHaveCount(0);
    await expect(dialog).not.toContainText('$JS.API');
  },
);
