import { expect, type Browser, type BrowserContext, type Page } from '@playwright/test';
import type { Subject } from './subjects.ts';

/** A browser that is signed in to the service and has nothing in its cache. */
export async function signedInBrowser(browser: Browser, { service }: Subject): Promise<BrowserContext> {
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 } });
  await context.request.post(`${service.url}/session`, { data: service.code, headers: { Origin: service.url } });
  return context;
}

export async function open(context: BrowserContext, { service }: Subject, path: string): Promise<Page> {
  const page = await context.newPage();
  await page.goto(`${service.url}/#/c/C1/${path}`);
  await expect(page.locator('[data-state="live"][data-as-of]').first()).toBeVisible({ timeout: 60_000 });
  return page;
}
