import type { Locator, Page } from '@playwright/test';
import { createStream, publishAsApp } from '#testing/account-api.ts';
import { actionsButton, chooseAction, chooseTriage, openStreamTab } from '#e2e/support/action-menu.ts';
import { expectCleanInBothThemes } from '#e2e/support/axe.ts';
import { goTo, openHealthy, pressEnter } from '#e2e/support/console.ts';
import { proceedTo, verdict } from '#e2e/support/maintenance.ts';
import { expect, test } from '#e2e/support/test.ts';
import { heal, startWorld, type World } from '#e2e/support/world.ts';

/* What opens on top of the main pages, or only in the course of an action. `e2e/pages/zoom.e2e.ts` has the pages. */

const patient = { timeout: 60_000 };

let world: World;
test.beforeAll(async () => {
  world = await startWorld();
});
test.afterAll(() => world.dispose());
test.beforeEach(async ({ page }) => {
  await heal(world.cluster);
  await openHealthy(page, world);
});

/** Expects what is on screen to fit and to pass axe in both themes at each zoom, and leaves a picture of it at 400%. */
async function expectAccessible(page: Page, what: string, shown: Locator) {
  // Zooming in leaves a page fewer pixels.
  for (const zoom of [400, 200, 100]) {
    const at = `${what} at ${zoom}%`;
    await page.setViewportSize({ width: 128_000 / zoom, height: 96_000 / zoom });
    await expect(shown.first(), at).toBeVisible(patient);
    await shown.first().scrollIntoViewIfNeeded();
    await expect.poll(() => scrollingSideways(page), `${at} scrolls sideways`).toEqual([]);
    await expectCleanInBothThemes(page, at);
    if (zoom === 400) await page.screenshot({ path: test.info().outputPath(`${what}.png`) });
  }
}

const scrollingSideways = (page: Page) =>
  page
    .locator('html, main, aside, aside > div, dialog, dialog > div > *, [popover]')
    .evaluateAll((all) =>
      all
        .filter((one) => !one.matches('.sr-only') && one.scrollWidth > one.clientWidth)
        .map((one) => one.outerHTML.slice(0, 200)),
    );

test('the palette, the shortcuts and the saved views', async ({ page }) => {
  const dialog = page.getByRole('dialog');
  await page.keyboard.press('Control+k');
  await dialog.getByRole('combobox').fill('orders');
  await expectAccessible(page, 'palette', dialog.getByRole('option'));
  await page.keyboard.press('Escape');
  await page.keyboard.press('?');
  await expectAccessible(page, 'shortcuts', dialog.getByRole('term'));
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Views' }).press('Enter');
  await page.getByLabel('Name for this page').fill('Morning');
  await page.keyboard.press('Enter');
  await expectAccessible(page, 'saved views', dialog.getByRole('link'));
});

test('each tab of a stream, a message and a search', async ({ page }) => {
  await publishAsApp(world.cluster, 'events.page', '{"path":"/cart"}');
  await goTo(page, 'streams/APP/EVENTS');
  for (const [tab, shown] of [
    ['Overview', page.getByTestId('copy-row')],
    ['Consumers', page.getByTestId('consumer-row')],
    ['Subjects', page.getByTestId('subject-row')],
    ['Replicas', page.getByTestId('raft-lane')],
    ['Configuration', page.getByText('events.>')],
    ['Messages', page.getByTestId('message-row')],
  ] as const) {
    await openStreamTab(page, tab);
    await expectAccessible(page, tab, shown);
  }
  await page.getByTestId('message-row').first().press('Enter');
  await expectAccessible(page, 'message', page.getByTestId('reader').getByText('/cart'));
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Search or save' }).press('Enter');
  await page.getByLabel('Text in bodies and headers').fill('cart');
  await page.keyboard.press('Enter');
  await expectAccessible(page, 'search', page.getByTestId('search-status').getByText('1 match'));
});

test('the Actions menu and the action panel', async ({ page }) => {
  const dialog = page.getByRole('dialog');
  await goTo(page, 'streams/ORDERS/ORDERS');
  await actionsButton(page).press('Enter');
  await expectAccessible(page, 'menu', page.getByRole('menuitem'));
  await page.keyboard.press('Escape');
  await chooseAction(page, 'Delete…');
  await expectAccessible(page, 'typed confirmation', dialog.getByLabel('Confirmation'));
  await page.keyboard.press('Escape');
  await chooseAction(page, 'Step down leader…');
  const send = dialog.getByRole('button', { name: /^Step down n/ });
  await expectAccessible(page, 'plan', send);
  await pressEnter(send);
  await expectAccessible(page, 'outcome', page.getByTestId('outcome'));
});

test('a run on many streams', async ({ page }) => {
  await goTo(page, 'streams?filter=ORDERS_');
  await expect(page.getByTestId('stream-row')).toHaveCount(8);
  await page.getByRole('checkbox', { name: 'Select all matching rows' }).press('Space');
  await expectAccessible(page, 'selection', page.getByTestId('selection'));
  await chooseAction(page, 'Step down leaders…');
  await expectAccessible(page, 'plan of a run', page.getByTestId('bulk-left-out'));
  await pressEnter(page.getByRole('button', { name: /^Step down \d+ leaders/ }));
  await expectAccessible(page, 'end of a run', page.getByText(/^Finished/));
});

test('the review of a wizard, and of an edit', async ({ page }) => {
  const form = page.getByTestId('wizard-step');
  await goTo(page, 'create/stream?account=APP');
  await form.getByLabel('Name', { exact: true }).fill('REVIEWED');
  await page.keyboard.press('Enter');
  await expectAccessible(page, 'review', page.getByRole('button', { name: 'Create REVIEWED' }));
  await createStream(world.cluster, { name: 'EDITED', subjects: ['edited'] });
  await goTo(page, 'streams/APP/EDITED/edit');
  await form.getByLabel('Maximum age', { exact: true }).fill('1h');
  await page.keyboard.press('Enter');
  await expectAccessible(page, 'review of an edit', page.getByTestId('wizard-differences'));
});

test('the steps of a maintenance', async ({ page }) => {
  const at = (state: string) => verdict(page).and(page.locator(`[data-state="${state}"]`));
  await goTo(page, 'servers/n4/maintenance');
  await expectAccessible(page, 'before a maintenance', verdict(page).getByRole('button'));
  await proceedTo(page, 'safe');
  await expectAccessible(page, 'safe to stop', at('safe'));
  await world.cluster.stop('n4');
  await expectAccessible(page, 'server down', at('down'));
  await world.cluster.start('n4');
  await proceedTo(page, 'ended');
  await expectAccessible(page, 'after a maintenance', at('ended'));
});

test('an incident’s banner and guide, and muting it', async ({ page }) => {
  await world.cluster.kill('n3');
  await goTo(page, 'streams/ORDERS/RETURNS');
  const banner = page.getByTestId('incident-banner');
  await expectAccessible(page, 'banner', banner);
  await banner.getByRole('link', { name: 'Open guide' }).first().press('Enter');
  await expectAccessible(page, 'guide', page.getByTestId('guide-step'));
  await chooseTriage(page, 'Mute…');
  await expectAccessible(page, 'mute', page.getByLabel('Reason'));
});
