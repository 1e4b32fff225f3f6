import { expect, type Page } from '@playwright/test';
import { goTo } from '#e2e/support/console.ts';
import { openDemo, openPanel, test, verdictOf } from '#e2e/support/demo.ts';
import { replacement } from '#e2e/support/maintenance.ts';

const patient = { timeout: 180_000 };

const expectVerified = (page: Page) =>
  expect(page.getByTestId('outcome')).toHaveAttribute('data-state', 'verified', patient);

test.use({ actionTimeout: 30_000 });

test('a newcomer can follow every hint of the tour', async ({ demo, page }) => {
  const follow = async (link: string) => (await openPanel(page, 'Tour')).getByRole('link', { name: link }).click();
  await test.step('Start and sign in', async () => openDemo(page, await demo.start()));

  await test.step('See the meta group, placement and lag', async () => {
    for (const screen of ['Meta group', 'Placement', 'Replica lag']) {
      await follow(`Open ${screen}`);
      await expect(page.getByRole('banner')).toContainText(screen);
    }
  });

  await test.step('Step down a leader', async () => {
    await follow('Go to the meta leader');
    await page.getByRole('button', { name: 'Step down…' }).click();
    await page
      .getByRole('dialog')
      .getByRole('button', { name: /^Step down n\d$/ })
      .click();
    await expectVerified(page);
    await page.keyboard.press('Escape');
  });

  await test.step('Create a stream', async () => {
    await follow('Open the form for a new stream');
    const field = (name: string) => page.getByTestId('wizard-step').getByLabel(name, { exact: true });
    await field('Name').fill('REFUNDS');
    await field('Subjects').fill('refunds.new');
    await page.getByRole('link', { name: 'Next: Review' }).click();
    await page.getByRole('button', { name: 'Create REFUNDS' }).click();
    await expectVerified(page);
  });

  await test.step('Lose a server and replace it', async () => {
    const panel = await openPanel(page, 'Tour');
    for (const name of ['Show the steps', 'Kill n3', 'Add n6']) await panel.getByRole('button', { name }).click();
    await expect(panel.getByRole('button', { name: 'Add n7' })).toBeEnabled(patient);
    await panel.getByRole('link', { name: 'Replace n3 in Conclave' }).click();
    await expect(replacement(page)).toHaveAttribute('data-state', 'away', patient);
    const hint = await page.getByText(/^Type .* to confirm$/).innerText();
    await page.getByLabel('Confirmation').fill(hint.replace(/^Type (.*) to confirm$/, '$1'));
    await page.getByRole('button', { name: /^Remove / }).click();
    await expect(replacement(page)).toHaveAttribute('data-state', 'done', patient);
    await (await openPanel(page, 'Servers')).getByRole('button', { name: 'Discard n3' }).click();
    await expect(panel.getByText('n3', { exact: true })).toHaveCount(0);
    await page.keyboard.press('Escape');
    await goTo(page, 'overview');
    await expect(verdictOf(page)).toHaveText('Healthy', patient);
  });
});
