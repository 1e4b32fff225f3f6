import { expect, type Browser, type Page } from '@playwright/test';
import { forWork, report } from '#testing/bench-results.ts';
import { goTo } from '#e2e/support/console.ts';
import { mainThreadTasks } from './trace.ts';

/** When the page first showed all servers and streams (Unix time in ms). */
export async function fullPicture(page: Page, whole: { servers: number; streams: number }): Promise<number> {
  const shown = await page.waitForFunction(({ servers, streams }) => {
    const answering = document.querySelectorAll('[data-testid="server-row"][data-presence="answering"]').length;
    const leader = document.querySelector('[data-testid="meta-leader"]')?.getAttribute('data-leader') ?? '';
    const known = document.querySelector('[data-testid="overview-sentence"]')?.getAttribute('data-streams');
    return answering === servers && leader !== '' && known === String(streams) ? Date.now() : 0;
  }, whole);
  return shown.jsonValue();
}

/** Reports the main thread's tasks during 30 seconds on the stream list. */
export async function reportMainThread(browser: Browser, page: Page, streams: number) {
  await goTo(page, 'streams');
  await expect(page.locator('[data-testid="stream-row"]').first()).toBeVisible();
  await browser.startTracing(page, { categories: ['toplevel', 'disabled-by-default-devtools.timeline'] });
  // A fixed measurement window, not a wait for a condition.
  await new Promise((resolve) => setTimeout(resolve, 30_000));
  const tasks = mainThreadTasks(await browser.stopTracing());
  report(`task time, stream list, ${streams} streams`, 'ms', tasks, forWork({ max: 100 }));
}
