import { test } from '@playwright/test';
import { report } from '#scripts/test/bench-results.ts';
import { demoCluster } from '#testing/scripted-server/demo-cluster.ts';
import { openHealthy } from '#e2e/support/console.ts';
import { recordMarks } from '#e2e/support/marks.ts';
import { startScriptedWorld } from '#e2e/support/scripted.ts';
import { saidAt } from './seen.ts';

test('the background worker crashes', async ({ browser }) => {
  const took: number[] = [];
  const world = await startScriptedWorld(demoCluster());
  try {
    for (let n = 0; n < 5; n += 1) {
      const context = await browser.newContext();
      const page = await context.newPage();
      await openHealthy(page, world);
      const marks = await recordMarks(page, '[data-testid="overview-sentence"]', 'data-testid', ['data-state']);
      const died = Date.now();
      // A closed worker never responds.
      void page
        .workers()[0]!
        .evaluate(() => {
          self.close();
        })
        .catch(() => undefined);
      took.push((await saidAt(marks, ['overview-sentence'], died, { 'data-state': 'unknown' })) - died);
      await context.close();
    }
  } finally {
    await world.dispose();
  }
  report('background worker crashed until nothing is shown as healthy', 'ms', took);
});
