import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import AxeBuilder from '@axe-core/playwright';
import { expect, type Frame, type Page } from '@playwright/test';

type Theme = 'light' | 'dark';

const builderFile = createRequire(import.meta.url).resolve('@axe-core/playwright');
const script = readFileSync(createRequire(builderFile).resolve('axe-core/axe.min.js'), 'utf8');

/** The WCAG 2.1 A and AA rules about colour, which is all that differs between the themes. */
const ofColours = ['color-contrast', 'link-in-text-block'];

/** Expects axe to find no WCAG 2.1 AA violation on the current page. `what` labels a failure. */
export async function expectClean(page: Page, what?: string): Promise<void> {
  await expectNone((await axe(page)).withTags(['wcag2a', 'wcag2aa', 'wcag21aa']), what);
}

export async function expectCleanIn(theme: Theme, page: Page, what: string): Promise<void> {
  await show(page, theme);
  await expectClean(page, `${what} ${theme}`);
}

export async function expectCleanInBothThemes(page: Page, what = ''): Promise<void> {
  await expectCleanIn('light', page, what);
  await show(page, 'dark');
  await expectNone((await axe(page)).withRules(ofColours), `${what} dark`);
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

/**
 * Loads axe once for each document, where the builder would load it twice for each check. Legacy mode reaches the frames
 * of the same origin, and opens no extra page to merge results.
 */
async function axe(page: Page): Promise<AxeBuilder> {
  await load(page.mainFrame());
  // A frame may be replaced at any moment.
  await Promise.allSettled(page.mainFrame().childFrames().map(load));
  return new AxeBuilder({ page, axeSource: 'undefined' }).setLegacyMode().options({ resultTypes: ['violations'] });
}

async function load(frame: Frame): Promise<void> {
  if (!(await frame.evaluate(() => 'axe' in window))) await frame.evaluate(script);
}

async function show(page: Page, colorScheme: Theme): Promise<void> {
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
