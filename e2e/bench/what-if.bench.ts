import { expect, test } from '@playwright/test';
import { forWork, report } from '#testing/bench-results.ts';
import { generateCluster } from '#testing/scripted-server/cluster.ts';
import { goTo, openDemo } from '#e2e/support/console.ts';
import { startScriptedWorld, type ScriptedWorld } from '#e2e/support/scripted.ts';
import { mainThreadTasks } from './trace.ts';

const streams = 10_000;

let world: ScriptedWorld;
test.afterEach(() => world.dispose());

for (const servers of [9, 60]) {
  test(`failure impact: main thread, ${streams} streams on ${servers} servers`, async ({ browser, page }) => {
    world = await startScriptedWorld(
      generateCluster({ servers, streams, accounts: 20, r3Share: 1, consumersPerStream: 1 }),
    );
    await openDemo(page, world);
    await expect(page.getByTestId('overview-sentence')).toHaveAttribute('data-streams', String(streams), {
      timeout: 60_000,
    });
    // Every fourth stream is written to, so that its row changes with each poll.
    const busy = [...world.server.cluster.streams.values()].filter((_, index) => index % 4 === 0);
    const writing = setInterval(() => busy.forEach((stream) => (stream.lastSeq += 10)), 1_000);
    await browser.startTracing(page, { categories: ['toplevel', 'disabled-by-default-devtools.timeline'] });
    await goTo(page, 'what-if');
    await expect(page.getByTestId('stopping-set').first()).toBeVisible({ timeout: 20_000 });
    for (const index of [0, 1, 2, 3, 4, 5]) {
      await page.getByTestId('what-if-server').nth(index).getByRole('checkbox').click();
      // A fixed measurement window during which polls arrive.
      await new Promise((resolve) => setTimeout(resolve, 2_500));
    }
    const tasks = mainThreadTasks(await browser.stopTracing());
    clearInterval(writing);
    report(`task time, failure impact, ${streams} streams on ${servers} servers`, 'ms', tasks, forWork({ max: 100 }));
    const worst = tasks.toSorted((a, b) => b - a).slice(0, 5);
    console.log(`longest tasks: ${worst.map((ms) => ms.toFixed(1)).join(', ')} ms`);
  });
}
