import { demoCluster } from '#testing/scripted-server/demo-cluster.ts';
import { openHealthy } from '#e2e/support/console.ts';
import { expect, test } from './test.ts';

/** Texts that must not appear before the data has loaded. */
const empty = ['No servers found yet', 'Servers0'];

test('no empty state is shown before the data has loaded', async ({ page, start }) => {
  await page.addInitScript((texts) => {
    const said: string[] = [];
    Object.assign(window, { said });
    const look = () => said.push(...texts.filter((text) => document.documentElement.textContent.includes(text)));
    new MutationObserver(look).observe(document, { childList: true, characterData: true, subtree: true });
  }, empty);
  await openHealthy(page, await start(demoCluster()), 'overview');
  await expect(page.locator('[data-tile="servers"]')).toContainText('5 of 5 responding');
  expect(await page.evaluate(() => (window as unknown as { readonly said: readonly string[] }).said)).toEqual([]);
});
