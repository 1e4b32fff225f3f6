import { setTimeout as measureFor } from 'node:timers/promises';
import { expect, test } from '@playwright/test';
import { generateCluster, type ScriptedStream } from '#testing/scripted-server/cluster.ts';
import { goTo, openDemo } from '#e2e/support/console.ts';
import { startScriptedWorld, type ScriptedWorld } from '#e2e/support/scripted.ts';
import { shows } from './gestures.ts';
import { measured } from './measured.ts';

const streams = 10_000;
const servers = 9;

let world: ScriptedWorld;
test.beforeEach(async ({ page }) => {
  world = await startScriptedWorld(
    generateCluster({ servers, streams, accounts: 20, r3Share: 1, consumersPerStream: 1 }),
  );
  await openDemo(page, world);
  await expect(page.getByTestId('overview-sentence')).toHaveAttribute('data-streams', String(streams), {
    timeout: 60_000,
  });
});
test.afterEach(() => world.dispose());

test('replica lag page: main thread while opening and polling', async ({ browser, page }) => {
  const written = [...world.server.cluster.streams.values()].filter((_, index) => index % 4 === 0);
  for (const stream of written) stream.lastSeq += 100_000;
  const writing = setInterval(() => written.forEach(write), 1_000);
  await measured(browser, page, `opening the replica lag page, ${streams} streams`, async () => {
    await goTo(page, 'lag');
    await shows(page, '[data-testid="lag-chart"] .recharts-line-curve');
  });
  // A fixed measurement window that covers two rounds of polls.
  await measured(browser, page, `replica lag page, ${streams} streams`, () => measureFor(65_000));
  clearInterval(writing);
  await expect(page.getByTestId('lag-sentence')).toHaveAttribute('data-behind', String(written.length));
});

/** Adds 300 messages and varies the lag of the last replica. */
function write(stream: ScriptedStream) {
  stream.lastSeq += 300;
  const last = stream.copies.at(-1);
  if (last !== undefined) stream.behind.set(last, 1 + ((stream.lastSeq * 7) % 90_000));
}
