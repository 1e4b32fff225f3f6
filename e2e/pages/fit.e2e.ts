import type { Locator, Page } from '@playwright/test';
import { demoCluster } from '#testing/scripted-server/demo-cluster.ts';
import { goTo, openHealthy } from '#e2e/support/console.ts';
import { nameFaults } from '#e2e/support/name-faults.ts';
import { expect, test } from './test.ts';

/** The text of each element that is wider than its box. */
const cutOff = (elements: Locator) =>
  elements.evaluateAll((all) => all.filter((one) => one.scrollWidth > one.clientWidth).map((one) => one.textContent));

/** A column is at its narrowest just after an optional one has appeared, which few fixed widths would miss. */
async function expectWholeNames(page: Page, what: string) {
  const size = page.viewportSize()!;
  for (let width = 1140; width <= 1700; width += 20) {
    await page.setViewportSize({ ...size, width });
    await expect.poll(() => nameFaults(page), `${what} at ${width} px`).toEqual([]);
  }
  await page.setViewportSize(size);
}

test(
  'the consumers and placement tables fit a laptop screen with whole names, and the placement toolbar a phone',
  { tag: '@verify' },
  async ({ page, start }) => {
    test.slow();
    await page.setViewportSize({ width: 1_280, height: 1_400 });
    await openHealthy(page, await start(demoCluster()));
    for (const [path, header] of [
      ['streams/ORDERS/ORDERS/consumers', 'Outstanding acks'],
      ['placement?view=table', 'Messages behind'],
    ] as const) {
      await goTo(page, path);
      const table = page.getByRole('grid').filter({ hasText: header });
      await expect(table.getByRole('gridcell').first()).toBeVisible();
      expect(await cutOff(table.getByRole('row'))).toEqual([]);
      expect(await cutOff(table.getByRole('columnheader').locator('span'))).toEqual([]);
      await expectWholeNames(page, path);
    }

    for (const [path, header] of [
      ['streams', 'Replicas'],
      ['placement?view=zones', 'Zone failure'],
    ] as const) {
      await goTo(page, path);
      await expect(page.getByRole('grid').filter({ hasText: header }).getByRole('gridcell').first()).toBeVisible();
      await expectWholeNames(page, path);
    }

    await goTo(page, 'placement');
    await page.setViewportSize({ width: 390, height: 844 });
    await expect(page.getByTestId('placement-matrix')).toBeVisible();
    await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
  },
);
