import type { Locator, Page } from '@playwright/test';
import { report } from '#testing/bench-results.ts';
import { expect } from '#e2e/support/test.ts';

export const patient = { timeout: 120_000 };

/**
 * Works a page with mouse and keyboard, and counts the effort. A step is a click, a scroll to something that is out of
 * view, or one entry with the key that ends it.
 */
export function startTally(page: Page) {
  const count = { steps: 0, clicks: 0, keys: 0, scrolls: 0 };
  const start = performance.now();
  const see = async (target: Locator) => {
    await expect(target).toBeVisible(patient);
    const isInView = await target.evaluate((element) => {
      const { x, y, width, height } = element.getClientRects()[0]!;
      return element.contains(document.elementFromPoint(x + width / 2, y + height / 2));
    });
    if (isInView) return;
    await target.evaluate((element) => element.scrollIntoView({ block: 'center' }));
    count.scrolls += 1;
    count.steps += 1;
  };
  const click = async (target: Locator) => {
    await see(target);
    await target.click(patient);
    count.clicks += 1;
  };
  return {
    see,
    async click(target: Locator) {
      await click(target);
      count.steps += 1;
    },
    /** Types where the focus is, or clicks into `field` first if it does not have the focus. */
    async enter(text: string, { field, end }: { readonly field?: Locator; readonly end?: string } = {}) {
      if (field) await see(field);
      if (field && !(await field.evaluate((element) => element === document.activeElement))) await click(field);
      await page.keyboard.type(text);
      if (end !== undefined) await page.keyboard.press(end);
      count.keys += text.length + (end === undefined ? 0 : 1);
      count.steps += 1;
    },
    async jump(query: string, first: RegExp) {
      await page.keyboard.press('Control+k');
      await page.keyboard.type(query);
      await expect(page.getByRole('dialog').getByRole('option').first()).toHaveText(first);
      await page.keyboard.press('Enter');
      count.keys += query.length + 2;
      count.steps += 1;
    },
    /** Prints the effort, and fails if the job took more steps than it may. */
    end(job: string, maxSteps: number) {
      const seconds = ((performance.now() - start) / 1000).toFixed(1);
      const figures = Object.entries(count).map(([unit, value]) => `${unit} ${String(value)}`);
      console.log(`${job}: ${figures.join(', ')}, ${seconds} s`);
      for (const [what, value] of Object.entries(count)) report(`${job}: ${what}`, '', [value]);
      expect(count.steps, job).toBeLessThanOrEqual(maxSteps);
    },
  };
}

export const navLink = (page: Page, name: string) =>
  page
    .getByRole('navigation')
    .getByRole('link', { name: new RegExp(`^${name}`) })
    .first();
