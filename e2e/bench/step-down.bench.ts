import { expect, test, type Page } from '@playwright/test';
import { report } from '#scripts/test/bench-results.ts';
import { openHealthy } from '#e2e/support/console.ts';
import { recordMarks } from '#e2e/support/marks.ts';
import { hearAdvisories, startWorld } from '#e2e/support/world.ts';
import { saidAt } from './seen.ts';

const tries = 20;

test('step-down until the new leader is shown', async ({ page }) => {
  const world = await startWorld({ traffic: true });
  try {
    await openHealthy(page, world, 'meta');
    const marks = await recordMarks(
      page,
      '[data-testid="meta-leader"], [data-testid="meta-peer"][data-role="leader"]',
      'data-testid',
      ['data-leader', 'data-server'],
    );
    const advisories = await hearAdvisories(world.cluster);
    const fromClick: number[] = [];
    const fromAdvisory: number[] = [];
    const drawnAfter: number[] = [];
    for (let n = 0; n < tries; n++) {
      const heardBefore = advisories.heard.length;
      const before = await world.cluster.waitForMetaLeader();
      await expect(page.getByTestId('meta-leader')).toHaveAttribute('data-leader', before);
      const clicked = await stepDown(page, before);
      const next = await world.cluster.waitForMetaLeader();
      await expect(page.getByTestId('meta-leader')).toHaveAttribute('data-leader', next);
      const shown = await saidAt(marks, ['meta-leader'], clicked, { 'data-leader': next });
      const drawn = await saidAt(marks, ['meta-peer'], clicked, { 'data-server': next });
      fromClick.push(shown - clicked);
      const advisory = advisories.heard.slice(heardBefore).find(({ subject }) => subject.includes('DOMAIN'));
      if (advisory !== undefined) {
        fromAdvisory.push(Math.max(0, shown - advisory.at));
        drawnAfter.push(Math.max(0, drawn - advisory.at));
      }
      await page.getByRole('dialog').getByRole('button', { name: 'Close' }).last().click();
    }
    report('meta step-down, from click until shown', 'ms', fromClick);
    report('meta step-down, from advisory until shown', 'ms', fromAdvisory);
    report('meta step-down, from advisory until drawn', 'ms', drawnAfter);
    await advisories.close();
  } finally {
    await world.dispose();
  }
});

/** Steps the leader down through the dialog. Returns the time of the click (Unix time in ms). */
async function stepDown(page: Page, leader: string): Promise<number> {
  await page.getByRole('button', { name: 'Step down…' }).click();
  const button = page.getByRole('dialog').getByRole('button', { name: `Step down ${leader}` });
  await expect(button).toBeEnabled();
  const clicked = await button.evaluate((element: HTMLElement) => {
    const at = Date.now();
    element.click();
    return at;
  });
  await expect(page.getByTestId('outcome')).toHaveAttribute('data-state', 'verified', { timeout: 20_000 });
  return clicked;
}
