import { expect, test } from '@playwright/test';
import { languages } from '#text/locale.ts';
import { goTo, openHealthy, openUserMenu } from '#e2e/support/console.ts';
import { mainPages } from '#e2e/support/main-pages.ts';
import { startWorld } from '#e2e/support/world.ts';
import { saveInBothThemes } from './save.ts';

const viewports = [
  { width: 1440, height: 900 },
  { width: 390, height: 844 },
];

test('the main pages, in each language, theme and width', async ({ page }) => {
  const world = await startWorld({ traffic: true });
  try {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await openHealthy(page, world);
    await expect(page.getByTestId('overview-sentence')).toHaveText('Healthy', { timeout: 60_000 });
    for (const language of languages) {
      await page.setViewportSize(viewports[0]!);
      await openUserMenu(page);
      await page.getByRole('combobox', { name: /^(Language|语言)$/ }).selectOption(language);
      await page.keyboard.press('Escape');
      await expect(page.locator('html')).toHaveAttribute('lang', language);
      for (const viewport of viewports) {
        await page.setViewportSize(viewport);
        for (const [name, [path, shown]] of Object.entries(mainPages)) {
          await goTo(page, path);
          await expect(page.locator(shown).first()).toBeAttached();
          await saveInBothThemes(page, `${name}-${language}-${viewport.width}`);
        }
      }
    }
  } finally {
    await world.dispose();
  }
});
