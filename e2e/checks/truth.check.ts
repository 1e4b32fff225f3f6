import { expect, test } from '#e2e/support/test.ts';
import { startWorld } from '#e2e/support/world.ts';
import { Facts } from './truth/facts.ts';
import { scenarios } from './truth/scenarios.ts';
import { noFaults, watchPages, type Row } from './truth/watch.ts';
import { loadavg } from 'node:os';

const rows: (Row & { readonly name: string; readonly load: number })[] = [];

test.afterAll(() => {
  console.table(rows);
});

for (const scenario of scenarios) {
  test(scenario.name, async ({ browser }) => {
    const world = await startWorld({ traffic: true, ...scenario.options });
    const facts = new Facts(world.cluster);
    try {
      await scenario.prepare?.(world, facts);
      const watched = await watchPages(browser, world, scenario.consumersOf ?? null);
      await scenario.run({
        world,
        facts,
        pages: watched.pages,
        look: (seconds) => new Promise((resolve) => setTimeout(resolve, seconds * 1_000)),
        async end(server, how) {
          watched.ended.push({ at: Date.now(), value: server });
          await world.cluster[how](server);
        },
      });
      await facts.stop();
      const row = await watched.finish(facts, scenario.floor);
      rows.push({ name: scenario.name, ...row, load: Math.round(loadavg()[0] ?? 0) });
      expect(row).toMatchObject(noFaults);
    } finally {
      await facts.stop();
      await world.dispose();
    }
  });
}
