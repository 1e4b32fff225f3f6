import { setTimeout as delay } from 'node:timers/promises';
import { expect, type Page } from '@playwright/test';
import type { Login } from '#scripts/cluster/accounts.ts';

/** Runs in the page. The wall's state and its most important words, on one line. */
function readWall(): string {
  const all = (id: string) => [...document.querySelectorAll<HTMLElement>(`[data-testid="${id}"]`)];
  const [wall] = all('wall');
  const parts = ['offline', 'message', 'not-live', 'sentence', 'detail', 'subject', 'reason', 'notice'];
  const words = parts.flatMap((part) => all(`wall-${part}`)).map(({ innerText }) => innerText.replace(/\s+/g, ' '));
  return [wall ? `${wall.dataset['liveness'] ?? ''} ${wall.dataset['page'] ?? ''}` : 'none', ...words].join(' | ');
}

/** Runs in the page. */
function reportGreenWhileNotLive(): void {
  new MutationObserver(() => {
    const isLive = document.querySelector('[data-testid="wall"][data-liveness="live"]') !== null;
    const green = document.querySelector('[data-testid^="wall"] [data-tone="ok"]');
    if (!isLive && green !== null) reportError(new Error(`green while not live: ${document.body.innerText}`));
  }).observe(document, { subtree: true, childList: true, attributes: true });
}

export const healthy = /^live verdict \| Healthy/;
export const notLive = (reason: string) =>
  new RegExp(`^stale stale \\| NOT LIVE since (\\d{4}-\\d\\d-\\d\\d )?\\d\\d:\\d\\d:\\d\\d.*${reason}`);
export const notResponding = (server: string) =>
  new RegExp(`^live incident \\|.*is (not responding|stopped) \\| ${server}`);

export interface WallWatch {
  /** Does something, and waits until the wall says this. Fails if anything was ever green while the wall was not live. */
  step(name: string, act: () => unknown, words: RegExp, timeout?: number): Promise<void>;
  /** Fails if the wall says anything else during these seconds. */
  keepsSaying(words: RegExp, seconds: number): Promise<void>;
}

/** Call before the wall is opened. */
export async function watchWall(page: Page): Promise<WallWatch> {
  const errors: string[] = [];
  page.on('pageerror', ({ message }) => errors.push(message));
  await page.addInitScript(reportGreenWhileNotLive);
  return {
    async keepsSaying(words, seconds) {
      const end = Date.now() + seconds * 1000;
      while (Date.now() < end) {
        expect(await page.evaluate(readWall)).toMatch(words);
        await delay(100);
      }
    },
    async step(name, act, words, timeout = 60_000) {
      await act();
      const read = () => page.evaluate(readWall).catch(() => 'loading');
      await expect.poll(read, { message: name, timeout, intervals: [100] }).toMatch(words);
      expect(errors).toEqual([]);
    },
  };
}

/** Fills in the sign-in screen of a wall without the service. */
export async function typeLogin(page: Page, urls: readonly string[], { user, password, inboxPrefix }: Login) {
  await page.getByLabel('Servers').fill(urls.join('\n'));
  await page.getByLabel('User', { exact: true }).fill(user);
  await page.getByLabel('Password').fill(password);
  await page.getByText('Advanced', { exact: true }).click();
  await page.getByLabel('Inbox prefix').fill(inboxPrefix ?? '');
  await page.getByRole('button', { name: 'Connect', exact: true }).click();
}
