import type { Page } from '@playwright/test';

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
