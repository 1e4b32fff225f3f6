import type { Browser, Page } from '@playwright/test';
import { report } from '#scripts/test/bench-results.ts';
import { mainThreadTasks } from './trace.ts';

/** Reports the main thread's tasks while a function runs. */
export async function measured(browser: Browser, page: Page, what: string, run: () => Promise<unknown>) {
  await browser.startTracing(page, { categories: ['toplevel', 'disabled-by-default-devtools.timeline'] });
  await run();
  report(`task time, ${what}`, 'ms', mainThreadTasks(await browser.stopTracing()));
}
