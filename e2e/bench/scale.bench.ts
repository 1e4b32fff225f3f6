import { test } from '@playwright/test';
import { forWork, report } from '#testing/bench-results.ts';
import { generateCluster } from '#testing/scripted-server/cluster.ts';
import { chooseRole, openDemo } from '#e2e/support/console.ts';
import { startScriptedWorld, type ScriptedWorld } from '#e2e/support/scripted.ts';
import { fullPicture, reportMainThread } from './screen.ts';

const servers = 9;
const tries = 10;

let world: ScriptedWorld;
test.afterEach(() => world.dispose());

const start = (streams: number) =>
  startScriptedWorld(generateCluster({ servers, streams, accounts: 20, r3Share: 1, consumersPerStream: 1 }));

for (const [streams, limit] of [
  [1_000, forWork({ p95: 2_000 })],
  [10_000, {}],
] as const) {
  test(`sign-in to complete view, ${streams} streams`, async ({ browser }) => {
    world = await start(streams);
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
    report(`sign-in to complete view, ${streams} streams`, 'ms', took, limit);
  });

  test(`main thread during polling, ${streams} streams`, async ({ browser, page }) => {
    world = await start(streams);
    await openDemo(page, world);
    await fullPicture(page, { servers, streams });
    // Every fourth stream is written to, so that its row changes with each poll.
    const busy = [...world.server.cluster.streams.values()].filter((_, index) => index % 4 === 0);
    const writing = setInterval(() => busy.forEach((stream) => (stream.lastSeq += 10)), 1_000);
    await reportMainThread(browser, page, streams);
    clearInterval(writing);
  });
}
