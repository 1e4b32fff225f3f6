import { test as base, expect, type Page } from '@playwright/test';
import { heal, startWorld, type World } from '#e2e/support/world.ts';
import { Keys } from './keys.ts';

/** The most keys of one journey, apart from typed text. */
const maxKeysPerJourney = 60;

export const patient = { timeout: 60_000 };

/** All journeys share one cluster of five real servers with the demo's data. Each starts on a new page. */
export const test = base.extend<{ keys: Keys }, { world: World }>({
  world: [
    async ({}, use) => {
      const world = await startWorld();
      await use(world);
      await world.dispose();
    },
    { scope: 'worker' },
  ],
  keys: async ({ page, world }, use, { title }) => {
    await heal(world.cluster);
    const keys = new Keys(page);
    await use(keys);
    await keys.expectFocus();
    const { pressed, typed } = keys;
    console.log(`${String(pressed.length).padStart(3)} keys, ${String(typed).padStart(3)} characters: ${title}`);
    expect(pressed.length, pressed.join(' ')).toBeLessThanOrEqual(maxKeysPerJourney);
  },
});

/** A journey of the demo's administrator, from the connect page on. */
export function journey(title: string, steps: (given: { page: Page; keys: Keys; world: World }) => Promise<void>) {
  test(title, async ({ page, keys, world }) => {
    await page.goto(world.demoUrl);
    await keys.activate(page.getByRole('button', { name: /administrator/i }));
    await expect(page.locator('[data-testid="server-row"][data-presence="answering"]')).toHaveCount(5, patient);
    await steps({ page, keys, world });
  });
}
