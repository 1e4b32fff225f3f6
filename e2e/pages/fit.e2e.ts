import type { Locator } from '@playwright/test';
import { demoCluster } from '../../src/testing/scripted-server/demo-cluster';
import { goTo, openHealthy } from '../support/console';
import { expect, test } from './test';

/** The text of each element that is wider than its box. */
const cutOff = (elements: Locator) =>
  elements.evaluateAll((all) => all.filter((one) => one.scrollWidth > one.clientWidth).map((one) => one.textContent));

test(
  'the consumers and placement tables fit a laptop screen, and the placement toolbar a phone',
  { tag: '@verify' },
  async ({ page, start }) => {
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
    }

    await goTo(page, 'placement');
    await page.setViewportSize({ width: 390, height: 844 });
    await expect(page.getByTestId('placement-matrix')).toBeVisible();
    await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
  },
);
