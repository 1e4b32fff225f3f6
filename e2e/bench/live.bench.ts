import { test } from '@playwright/test';
import { report } from '#testing/bench-results.ts';
import { openHealthy } from '#e2e/support/console.ts';
import { startWorld, type World } from '#e2e/support/world.ts';
import { fullPicture, reportMainThread } from './screen.ts';

const tries = 12;

let world: World;
test.beforeEach(async () => {
  world = await startWorld({ traffic: true });
});
test.afterEach(() => world.dispose());

test('sign-in to complete view', async ({ browser }) => {
  const fromClick: number[] = [];
  const fromSocket: number[] = [];
  for (let n = 0; n < tries; n++) {
    const context = await browser.newContext();
    const page = await context.newPage();
    await page.goto(world.demoUrl);
    const button = page.getByRole('button', { name: /admin/i });
    await button.waitFor();
    const clicked = Date.now();
    await button.click();
    const shown = await fullPicture(page, { servers: 5, streams: 30 });
    fromClick.push(shown - clicked);
    const opened = (await browserConnections()).map(({ start }) => Date.parse(start)).filter((at) => at >= clicked);
    fromSocket.push(shown - Math.min(...opened));
    await context.close();
  }
  report('sign-in to complete view, 30 streams', 'ms', fromClick);
  report('socket open to complete view, 30 streams', 'ms', fromSocket);
});

test('bytes on the wire', async ({ page }) => {
  await openHealthy(page, world, 'streams');
  const perMinute: number[] = [];
  for (let n = 0; n < 3; n++) {
    const [before] = await browserConnections();
    const from = Date.now();
    // A fixed measurement window, not a wait for a condition.
    await new Promise((resolve) => setTimeout(resolve, 20_000));
    const [after] = await browserConnections();
    const minutes = (Date.now() - from) / 60_000;
    perMinute.push((after!.out_bytes - before!.out_bytes) / 1024 / minutes);
  }
  report('received while idle, 30 streams, before compression', 'KiB/min', perMinute);
});

test('main thread during polling', async ({ browser, page }) => {
  await openHealthy(page, world);
  await reportMainThread(browser, page, 30);
});

interface Connection {
  readonly type?: string;
  /** When the server accepted the socket. */
  readonly start: string;
  /** Payload sent to the client so far. */
  readonly out_bytes: number;
}

/** WebSocket connections as reported by the servers. */
async function browserConnections(): Promise<readonly Connection[]> {
  const replies = await Promise.all(
    world.cluster.servers.map(({ name }) => world.cluster.monitor(name, '/connz') as Promise<Connz>),
  );
  return replies.flatMap(({ connections }) => connections.filter(({ type }) => type === 'websocket'));
}

interface Connz {
  readonly connections: readonly Connection[];
}
