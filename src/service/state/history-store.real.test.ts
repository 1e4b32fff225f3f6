import '#testing/engine/websocket.ts';
import { expect, it, onTestFinished } from 'vitest';
import { startCluster } from '#scripts/cluster/cluster.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { createCommands } from '#commands/create-commands.ts';
import { memoryInventoryStore } from '#engine/storage/inventory-store.ts';
import { memoryKnownClusterStore } from '#engine/storage/known-cluster-store.ts';
import { operate } from '#testing/engine/operate.ts';
import { startTestPage } from '#testing/engine/test-page.ts';
import { temporaryFolder } from '#testing/state-folder.ts';
import { fileHistoryStore } from './history-store.ts';

const line = '2.15';
/** Milliseconds. */
const settle = 60_000;

it('an engine shows the outage that an earlier one saw, and the time between them', { timeout: 180_000 }, async () => {
  const folder = temporaryFolder();
  const cluster = await startCluster({ binary: (await ensureNatsServer({ line })).path, names: ['n1', 'n2', 'n3'] });
  onTestFinished(() => cluster.dispose());
  await cluster.waitUntilHealthy(settle);
  const { api } = operate(
    line,
    () => cluster,
    () => Promise.resolve(createCommands),
  );
  await api('STREAM.CREATE.ONE', { name: 'ONE', num_replicas: 1 });
  await api('STREAM.CREATE.THREE', { name: 'THREE', num_replicas: 3 });
  await cluster.waitUntilHealthy(settle);

  const warnings: string[] = [];
  const stores = { clusters: memoryKnownClusterStore(), inventory: memoryInventoryStore() };
  async function start() {
    const history = fileHistoryStore(folder, (text) => warnings.push(text));
    const page = startTestPage({ ...stores, history });
    const stop = () => {
      page.close();
      return history.settled();
    };
    onTestFinished(stop);
    const { user, password } = cluster.logins.admin;
    const urls = cluster.servers.map(({ wsUrl }) => wsUrl);
    const credentials = { kind: 'password', user, password } as const;
    const login = { urls, credentials, inboxPrefix: null, accountPrefix: '{account}.$JS.API' };
    expect(await page.call('connect', login)).toMatchObject({ ok: true });
    return { page, stop, incidents: page.watch('incidentRecords') };
  }

  const first = await start();
  await first.page.watch('cluster').until(([row]) => (row?.store ?? null) !== null, 'the cluster', settle);
  const streams = await first.page
    .watch('streams')
    .until((rows) => rows.length === 2 && rows.every(({ health }) => health === 'healthy'), 'the streams', settle);
  const holder = streams.find(({ name }) => name === 'ONE')!.replicas[0]!.server!;
  await cluster.kill(holder);
  await first.incidents.until(
    (rows) => rows.some(({ unavailable, degraded }) => unavailable.count > 0 && unavailable.count + degraded.count > 1),
    'the outage',
    settle,
  );
  const restartedAt = Date.now();
  await cluster.start(holder);
  const seen = await first.incidents.until((rows) => rows.every(({ end }) => end !== null), 'its end', settle);
  const outage = seen.at(-1)!;
  expect(outage.servers).toContainEqual({ name: holder, announced: false });
  expect(outage.unavailable.named).toContainEqual({ key: '\nAPP\nONE', accountName: 'APP' });
  expect(outage.begin.at).toBeLessThan(restartedAt);
  expect(outage.end?.at).toBeGreaterThan(restartedAt);
  const stoppedAt = Date.now();
  await first.stop();

  const { page, incidents } = await start();
  const isGap = ({ kind }: { readonly kind: string }) => kind === 'notRunning';
  const activity = await page.watch('activity').until((rows) => rows.some(isGap), 'the gap', settle);
  const gap = activity.find(isGap)!;
  expect(activity).toContainEqual(expect.objectContaining({ kind: 'return', subject: holder }));
  expect(await incidents.until((rows) => rows.length > 0, 'the incidents', settle)).toContainEqual(outage);
  expect(gap.since).toBeGreaterThanOrEqual(stoppedAt);
  const [leaders] = await page.watch('leaderships').until((rows) => rows.length > 0, 'the leaders', settle);
  expect(leaders?.spans).toContainEqual(expect.objectContaining({ kind: 'unseen', from: gap.since }));
  const [board] = await page.watch('lag').until((rows) => rows.length > 0, 'the lag', settle);
  expect(board?.startedAt).toBeLessThan(restartedAt);
  expect(warnings).toEqual([]);
});
