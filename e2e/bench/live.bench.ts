import { test } from '@playwright/test';
import { report } from '#scripts/test/bench-results.ts';
import { openHealthy } from '#e2e/support/console.ts';
import { startWorld, type World } from '#e2e/support/world.ts';

let world: World;
test.beforeEach(async () => {
  world = await startWorld({ traffic: true });
});
test.afterEach(() => world.dispose());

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

interface Connection {
  readonly type?: string;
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
