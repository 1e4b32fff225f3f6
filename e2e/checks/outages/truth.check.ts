import { openDemo } from '#e2e/support/console.ts';
import { expect, test } from '#e2e/support/test.ts';
import { startWorld } from '#e2e/support/world.ts';
import { Facts } from '#e2e/support/truth/facts.ts';
import { scenarios } from './truth-scenarios.ts';
import { noFaults, watchPages } from '#e2e/support/truth/watch.ts';

for (const scenario of scenarios) {
  test(scenario.name, async ({ browser }) => {
    const world = await startWorld({ traffic: true, ...scenario.options });
    const facts = new Facts(world.cluster);
    try {
      await scenario.prepare?.(world, facts);
      const watched = await watchPages(browser, (page) => openDemo(page, world), scenario.consumersOf ?? null);
      await scenario.run({
        world,
        facts,
        look: (seconds) => new Promise((resolve) => setTimeout(resolve, seconds * 1_000)),
        async end(server, how) {
          watched.noteStop();
          await world.cluster[how](server);
        },
      });
      await facts.stop();
      expect(await watched.finish(facts, scenario.floor)).toMatchObject(noFaults);
    } finally {
      await facts.stop();
      await world.dispose();
    }
  });
}
