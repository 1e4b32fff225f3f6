import { test } from '@playwright/test';
import { report } from '#scripts/test/bench-results.ts';
import { generateCluster } from '#testing/scripted-server/cluster.ts';
import { chooseRole } from '#e2e/support/console.ts';
import { startScriptedWorld, type ScriptedWorld } from '#e2e/support/scripted.ts';
import { fullPicture } from './screen.ts';

const servers = 9;
const tries = 10;

let world: ScriptedWorld;
test.afterEach(() => world.dispose());

for (const streams of [1_000, 10_000]) {
  test(`sign-in to complete view, ${streams} streams`, async ({ browser }) => {
    world = await startScriptedWorld(
      generateCluster({ servers, streams, accounts: 20, r3Share: 1, consumersPerStream: 1 }),
    );
    const took: number[] = [];
    for (let n = 0; n < tries; n++) {
      const context = await browser.newContext();
      const page = await context.newPage();
      await page.goto(world.demoUrl);
      await page.getByRole('button', { name: /admin/i }).waitFor();
      const clicked = Date.now();
      const chosen = chooseRole(page, 'admin');
      took.push((await fullPicture(page, { servers, streams })) - clicked);
      await chosen;
      await context.close();
    }
    report(`sign-in to complete view, ${streams} streams`, 'ms', took);
  });
}
