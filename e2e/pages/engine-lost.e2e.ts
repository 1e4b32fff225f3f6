import { realisticServers } from '#scripts/demo/realistic.ts';
import { goTo, openHealthy, serverRow, waitForHealthy } from '#e2e/support/console.ts';
import { expect, test } from './test.ts';

/** Milliseconds. The worker is restarted after ten seconds without a response. */
const settleTimeout = 40_000;

test.beforeEach(async ({ page, start }) => {
  await openHealthy(page, await start());
});

test(
  'a hung background worker is detected and replaced, and nothing stays green meanwhile',
  { tag: '@verify' },
  async ({ page }) => {
    // A broken worker never responds.
    void page
      .workers()[0]!
      .evaluate(() => {
        // Finite, but longer than the page waits before it starts a new worker.
        const end = Date.now() + 60_000;
        while (Date.now() < end);
      })
      .catch(() => undefined);

    await expect(page.getByRole('alert')).toContainText(/background worker/i);
    for (const name of realisticServers) {
      await expect(serverRow(page, name)).toHaveAttribute('data-state', 'unknown');
    }
    await expect(page.getByTestId('overview-sentence')).toHaveAttribute('data-state', 'unknown');
    await expect(page.getByTestId('meta-leader')).toHaveAttribute('data-leader', '');

    await expect(page.getByRole('alert')).toBeHidden({ timeout: settleTimeout });
    await waitForHealthy(page);
  },
);

test('a wizard stays mounted when the background worker restarts', { tag: '@verify' }, async ({ page }) => {
  await goTo(page, 'create/stream?account=%24G&step=essentials');
  const step = await page.getByTestId('wizard-step').elementHandle();
  await page.workers()[0]!.evaluate(() => {
    self.close();
  });
  await expect(page.getByRole('alert')).toContainText(/background worker/i);
  const picture = page.locator('[data-as-of]').first();
  const last = (await picture.getAttribute('data-as-of')) ?? '';
  await expect(picture).not.toHaveAttribute('data-as-of', last, { timeout: settleTimeout });
  expect(await step.evaluate((element) => element.isConnected)).toBe(true);
});
