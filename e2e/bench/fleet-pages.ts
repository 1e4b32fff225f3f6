import { setTimeout as measureFor } from 'node:timers/promises';
import type { Page } from '@playwright/test';
import { Fleet } from '#testing/fleet.ts';
import { goTo } from '#e2e/support/console.ts';
import { scroll, shows, sortBy } from './gestures.ts';

type Measure = (what: string, run: () => Promise<unknown>) => Promise<void>;

/** Uses every page that shows the consumers of a fleet. */
export async function tourOfConsumers(page: Page, consumers: number, measure: Measure, stream = Fleet.streamOf(0)) {
  const rows = (count: number) => shows(page, `[role="grid"][aria-rowcount="${count + 1}"]`);
  const watch = async (path: string, isShown: () => Promise<unknown>) => {
    await goTo(page, path);
    await isShown();
    await measureFor(12_000);
  };
  const path = `streams/APP/${stream}`;
  await measure('a stream', () => watch(path, () => shows(page, '[data-testid="consumer-row"]')));
  await measure('its consumers', () => watch(`${path}/consumers`, () => rows(consumers / (Fleet.streams - 1))));
  await measure('a consumer', () =>
    watch(`${path}/consumers/device-0`, () => shows(page, '[data-lane="outstanding"]')),
  );
  await measure('their list', () => watch('consumers', () => rows(consumers)));
  await measure('using their list', async () => {
    await scroll(page);
    await sortBy(page, 'Consumer');
    await page.keyboard.type(`/device-${consumers - 1}`, { delay: 100 });
    await rows(1);
  });
  await measure('the palette', async () => {
    await goTo(page, 'overview');
    await page.keyboard.press('Control+k');
    await shows(page, '[role="option"]');
    await page.keyboard.type(`device-${consumers - 1}`, { delay: 100 });
    await page.waitForFunction(
      (name) => document.querySelector('[role="option"]')?.textContent.includes(name),
      `device-${consumers - 1}`,
      { polling: 100, timeout: 90_000 },
    );
    await page.keyboard.press('Escape');
  });
}
