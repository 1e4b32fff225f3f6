import { expect, test, type Page } from '@playwright/test';
import { report } from '#scripts/test/bench-results.ts';
import { holderOf } from '#testing/monitoring.ts';
import { goTo, openDemo, streamRow } from '#e2e/support/console.ts';
import { after, recordMarks } from '#e2e/support/marks.ts';
import { hearAdvisories, startWorld, type World } from '#e2e/support/world.ts';
import { saidAt } from './seen.ts';

/** Milliseconds. An election after a crash takes up to 9 s. */
const settleTimeout = 60_000;

// Tall enough for all streams and links: rows outside the viewport are not in the DOM.
test.use({ viewport: { width: 1440, height: 2_000 } });

interface Failure {
  readonly what: string;
  readonly by: 'kill' | 'stop' | 'freeze';
  /** Failed one at a time. The page is connected to the first server of the cluster. */
  readonly servers: readonly string[];
  readonly path: string;
  /** Selects the elements that must all show the failure. `key` identifies them; `says` is the expected value. */
  readonly marks: (server: string) => string;
  readonly key: string;
  readonly says: readonly [attribute: string, value: string];
}

const all = ['n1', 'n2', 'n3', 'n4', 'n5'];
const others = ['n2', 'n3', 'n4', 'n5'];
const row = {
  path: 'overview',
  marks: (server: string) => `[data-testid="server-row"][data-server="${server}"]`,
  key: 'data-server',
  says: ['data-presence', 'silent'],
} as const;
/** For the last server by name, every link has that server as its target. */
const links = {
  path: 'topology',
  marks: (server: string) => `[data-testid="topology-link"][data-kind="route"][data-to="${server}"]`,
  key: 'data-from',
  says: ['data-state', 'unknown'],
} as const;
const copies = {
  path: 'placement',
  marks: (server: string) => `[data-testid="placement-cell"][data-server="${server}"]`,
  key: 'data-stream',
  says: ['data-state', 'silent'],
} as const;
const notGreen = { ...row, says: ['data-state', 'unknown'] } as const;
const everybody = {
  ...row,
  marks: () => '[data-testid="server-row"]',
  says: ['data-presence', 'unknown'],
} as const;

const failures: readonly (readonly ['one' | 'super', readonly Failure[]])[] = [
  [
    'one',
    [
      { what: 'server killed (kill -9) until no longer green', by: 'kill', servers: [...all, ...all], ...notGreen },
      { what: 'server killed (kill -9) until shown as down', by: 'kill', servers: [...all, ...all], ...row },
      { what: 'server stopped (SIGTERM) until shown', by: 'stop', servers: others, ...row },
      { what: 'server frozen (SIGSTOP) until no longer green', by: 'freeze', servers: others, ...notGreen },
      { what: 'server frozen (SIGSTOP) until shown as down', by: 'freeze', servers: others, ...row },
      {
        what: 'connected server frozen until no server is shown as healthy',
        by: 'freeze',
        servers: ['n1', 'n1'],
        ...everybody,
      },
      { what: 'server killed until shown on all links', by: 'kill', servers: ['n5', 'n5', 'n5'], ...links },
      { what: 'server killed until shown on all replicas', by: 'kill', servers: ['n3', 'n4', 'n5'], ...copies },
    ],
  ],
  [
    'super',
    [
      {
        what: 'server killed until shown on all links, super-cluster',
        by: 'kill',
        servers: ['n3-c2', 'n3-c2'],
        ...links,
      },
    ],
  ],
];

for (const [topology, each] of failures)
  test.describe(topology, () => {
    let world: World;
    test.beforeAll(async () => {
      world = await startWorld({ topology, traffic: true });
    });
    test.afterAll(() => world.dispose());

    for (const failure of each)
      test(failure.what, async ({ page }) => {
        const took: number[] = [];
        for (const server of failure.servers) took.push(await measure(page, world, failure, server));
        report(failure.what, 'ms', took);
      });

    if (topology === 'one')
      test('a stream leader is killed', async ({ page }) => {
        const fromSignal: number[] = [];
        const fromAdvisory: number[] = [];
        for (let n = 0; n < 5; n += 1) {
          const { signal, advisory } = await replaceStreamLeader(page, world);
          fromSignal.push(signal);
          fromAdvisory.push(advisory);
        }
        report('stream leader killed until no longer shown as leader', 'ms', fromSignal);
        report('election advisory until the new stream leader is shown', 'ms', fromAdvisory);
      });
  });

/** Reloads the page for each failure, so that it connects to the first server. */
async function open(page: Page, world: World, path: string) {
  const { cluster } = world;
  await cluster.waitUntilHealthy(settleTimeout);
  await page.goto('about:blank');
  await openDemo(page, world);
  const answering = page.locator('[data-testid="server-row"][data-presence="answering"]');
  await expect(answering).toHaveCount(cluster.servers.length, { timeout: settleTimeout });
  await goTo(page, path, new URL(page.url()).hash.split('/')[2]);
}

/** Milliseconds from the signal until every element shows the failure. */
async function measure(page: Page, world: World, { by, path, marks, key, says }: Failure, server: string) {
  await open(page, world, path);
  const [attribute, value] = says;
  const found = page.locator(marks(server));
  await expect(found.first()).toBeAttached();
  await expect(page.locator(`${marks(server)}[${attribute}="${value}"]`)).toHaveCount(0, { timeout: settleTimeout });
  const keys = await found.evaluateAll((elements, name) => elements.map((one) => one.getAttribute(name) ?? ''), key);
  const record = await recordMarks(page, marks(server), key, [attribute]);
  const since = Date.now();
  await world.cluster[by](server);
  const said = await saidAt(record, keys, since, { [attribute]: value });
  await (by === 'freeze' ? world.cluster.thaw(server) : world.cluster.start(server));
  return said - since;
}

async function replaceStreamLeader(page: Page, world: World) {
  await open(page, world, 'streams');
  const leader = await holderOf(world.cluster, 'ORDERS', 'ORDERS_1');
  await expect(streamRow(page, 'ORDERS', 'ORDERS_1')).toHaveAttribute('data-leader', leader);
  const marks = await recordMarks(page, '[data-testid="stream-row"][data-stream="ORDERS_1"]', 'data-stream', [
    'data-leader',
  ]);
  const advisories = await hearAdvisories(world.cluster);
  const elected = () => advisories.heard.find(({ subject }) => subject.endsWith('STREAM.LEADER_ELECTED.ORDERS_1'));
  const since = Date.now();
  await world.cluster.kill(leader);
  await expect.poll(elected, { timeout: settleTimeout }).toBeDefined();
  const { at, leader: next } = elected()!;
  const shown = await saidAt(marks, ['ORDERS_1'], since, { 'data-leader': next });
  // The election may be over before the server is down, so that the stream is never shown without a leader.
  const lost = after(await marks.entries(), 'ORDERS_1', since).find(
    ({ values }) => values['data-leader'] !== leader,
  )!.at;
  await advisories.close();
  await world.cluster.start(leader);
  // The page may receive the advisory before the test does.
  return { signal: lost - since, advisory: Math.max(0, shown - at) };
}
