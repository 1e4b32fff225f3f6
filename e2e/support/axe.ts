import AxeBuilder from '@axe-core/playwright';
import { expect, type Page } from '@playwright/test';

/** The WCAG 2.1 A and AA rules about colour, which is all that differs between the themes. */
const ofColours = ['color-contrast', 'link-in-text-block'];

/** Expects axe to find no WCAG 2.1 AA violation on the current page. `what` labels a failure. */
export async function expectClean(page: Page, what?: string): Promise<void> {
  await expectNone(axe(page).withTags(['wcag2a', 'wcag2aa', 'wcag21aa']), what);
}

export async function expectCleanInBothThemes(page: Page, what = ''): Promise<void> {
  await show(page, 'light');
  await expectClean(page, `${what} light`);
  await show(page, 'dark');
  await expectNone(axe(page).withRules(ofColours), `${what} dark`);
}

/** Moves the pointer away first, because a hovered button is paler. */
export async function expectCleanAtRest(page: Page): Promise<void> {
  await page.mouse.move(0, 0);
  await expectClean(page);
}

/** For a host's page: checks only the frame in it. */
export async function expectCleanFrame(page: Page, what: string): Promise<void> {
  await expectNone(
    new AxeBuilder({ page }).include(['iframe', 'html']).withTags(['wcag2a', 'wcag2aa', 'wcag21aa']),
    what,
  );
}

/** The page has no frames, so legacy mode works and avoids opening an extra page to merge results. */
function axe(page: Page): AxeBuilder {
  return new AxeBuilder({ page }).setLegacyMode();
}

async function show(page: Page, colorScheme: 'light' | 'dark'): Promise<void> {
  await page.emulateMedia({ colorScheme });
  await expect(page.locator('html')).toHaveAttribute('data-theme', colorScheme);
}

async function expectNone(builder: AxeBuilder, what: string | undefined): Promise<void> {
  const { violations } = await builder.analyze();
  expect(
    violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(' | ')}`),
    what,
  ).toEqual([]);
}
