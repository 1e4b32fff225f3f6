import type { Page } from '@playwright/test';
import { readCatalogues } from '#scripts/messages/catalogues.ts';
import { demoCluster } from '#testing/scripted-server/demo-cluster.ts';
import { expectClean } from '#e2e/support/axe.ts';
import { goTo, openHealthy, openUserMenu } from '#e2e/support/console.ts';
import { mainPages } from '#e2e/support/main-pages.ts';
import { expect, test } from './test.ts';

const catalogues = await readCatalogues();
const chinese = new Set(catalogues.get('zh-CN')!.values());

/** English messages that are not also Chinese ones. Single lower-case words are left out: data can be spelled like them. */
const english = new Set(
  [...catalogues.get('en')!.values()].filter((text) => !chinese.has(text) && /[A-Z ]/.test(text)),
);

/** The texts on the page that are English messages, message keys or unfilled placeholders. */
async function untranslated(page: Page): Promise<string[]> {
  const texts = await page
    .locator('body *')
    .evaluateAll((elements) =>
      elements.flatMap((element) => [
        ...[...element.childNodes]
          .filter(({ nodeType }) => nodeType === Node.TEXT_NODE)
          .map((node) => node.textContent ?? ''),
        element.getAttribute('aria-label') ?? '',
        element.getAttribute('title') ?? '',
      ]),
    );
  return texts.map((text) => text.trim()).filter((text) => english.has(text) || text.includes('{{'));
}

test.describe('in a Chinese browser', () => {
  test.use({ locale: 'zh-CN' });

  test('every main page is Chinese and fits a phone', { tag: '@verify' }, async ({ page, start }) => {
    await page.goto((await start(demoCluster())).demoUrl);
    await expect(page.getByRole('combobox', { name: '语言' })).toHaveValue('zh-CN');
    await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
    expect(await untranslated(page)).toEqual([]);
    await page.getByRole('button', { name: '以管理员身份打开' }).click();
    await expect(page.getByTestId('overview-sentence')).toHaveText('健康');
    await expectClean(page);
    await page.keyboard.press('Control+k');
    for (const [typed, key] of [
      ['topology', 'shell:nav.topology'],
      ['purge orders', 'actions:button.streamPurge'],
    ] as const) {
      await page.getByRole('dialog').getByRole('combobox').fill(typed);
      await expect(page.getByRole('option').first()).toContainText(catalogues.get('zh-CN')!.get(key)!);
    }
    await page.keyboard.press('Escape');
    await page.setViewportSize({ width: 390, height: 844 });
    for (const [path, shown] of Object.values(mainPages)) {
      await goTo(page, path);
      await expect(page.locator(shown).first()).toBeAttached();
      expect(await untranslated(page), path).toEqual([]);
      await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth), path).toBe(390);
    }
  });

  test(
    'the console starts in English when the Chinese messages cannot be loaded',
    { tag: '@verify' },
    async ({ page, start }) => {
      await page.route('**/assets/chinese-*.js', (route) => route.fulfill({ status: 404 }));
      await page.goto((await start(demoCluster())).demoUrl);
      const language = page.getByRole('combobox', { name: 'Language' });
      await expect(language).toHaveValue('en');
      await language.selectOption('zh-CN');
      await expect(page.getByRole('alert')).toHaveText(catalogues.get('en')!.get('shell:languageFailed')!);
      await expect(language).toHaveValue('en');
    },
  );
});

test(
  'the language changes without ending the session, and the choice is remembered',
  { tag: '@verify' },
  async ({ page, start }) => {
    const loaded: string[] = [];
    page.on('request', (request) => loaded.push(request.url()));
    await openHealthy(page, await start(demoCluster()));
    const headline = page.getByTestId('overview-sentence');
    await expect(headline).toHaveText('Healthy');
    expect(await untranslated(page)).toContain('Overview');
    expect(loaded.filter((url) => url.includes('/chinese-'))).toEqual([]);
    const [worker] = page.workers();

    await openUserMenu(page);
    await page.getByRole('combobox', { name: 'Language' }).selectOption('zh-CN');
    await expect(headline).toHaveText('健康');
    await expect.poll(() => untranslated(page)).toEqual([]);
    expect(page.workers()[0]).toBe(worker);

    await page.reload();
    await page.getByRole('combobox', { name: '语言' }).selectOption('en');
    await expect(page.locator('html')).toHaveAttribute('lang', 'en');
  },
);
