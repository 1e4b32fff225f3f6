/** A watch on `>` while 100,000 messages a second are published. */
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import type { Page } from '@playwright/test';
import type { Cluster } from '#scripts/cluster/cluster.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import type { JobUpdate } from '#domain/account/client-queries.ts';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import type { SubjectWatchReport } from '#domain/live-subjects/watch.ts';
import { Codec } from '#engine/codec.ts';
import { excessOf, forWork, report, type Limit } from '#testing/bench-results.ts';
import { mainThreadTasks } from '#e2e/bench/trace.ts';
import { openUnwatched } from '#e2e/bench/unwatched-page.ts';
import { openDemo, waitForOverview } from '#e2e/support/console.ts';
import { bearer } from '#e2e/support/frame-tokens.ts';
import { openFromPalette, startWatching, watchCounts } from '#e2e/support/live-subjects.ts';
import { addConnection } from '#e2e/support/login.ts';
import type { Visitor } from '#e2e/support/operations.ts';
import { afterServices } from '#e2e/support/service.ts';
import { expect, test } from '#e2e/support/test.ts';
import { alpha, bravo, keyIn, serviceMark, startTwoAccounts, type TwoAccounts } from '#e2e/support/two-accounts.ts';
import { startWorld } from '#e2e/support/world.ts';
import { flood, floodRate, floodSeconds, sentToWatches } from './flood.ts';

const published = floodRate * floodSeconds;
const query = <Value>(page: Visitor, name: string, args: unknown) => page.value<Value>('accountQuery', { name, args });

function expectTimes(what: string, values: readonly number[], limit: Limit) {
  const result = report(`${test.info().title}: ${what}`, 'ms', values, limit);
  console.log(`${what}: median ${result.median.toFixed(1)} ms, longest ${result.max.toFixed(0)} ms, of ${result.n}`);
  expect(values.length, what).toBeGreaterThan(5);
  expect.soft(excessOf(result)).toBeNull();
}

async function floodAtFullRate(cluster: Cluster) {
  const rate = await flood(cluster);
  console.log(`published ${published} messages, ${rate} a second`);
  expect(rate).toBeGreaterThan(0.95 * floodRate);
}

/** Runs in the page. Notes in an attribute each state that the count of responding servers takes. */
function noteStates(chip: HTMLElement) {
  const seen = new Set<string | undefined>();
  const note = () => document.body.setAttribute('data-seen', [...seen.add(chip.dataset['state'])].join());
  new MutationObserver(note).observe(chip, { attributes: true });
  note();
}

/** Runs in the page. */
function listState(): Promise<string> {
  const isFull = document.querySelector('[data-count="displaced"]') !== null;
  return Promise.resolve(isFull ? 'full' : document.querySelector('[data-testid="watch-status"]')!.textContent);
}

/** Floods the watch that `open` prepares, and types into its filter meanwhile. */
async function expectPageKeepsUp(cluster: Cluster, open: (page: Page) => Promise<void>) {
  const unwatched = await openUnwatched(async (page) => {
    await open(page);
    await startWatching(page);
    await page.getByTestId('answered').evaluate(noteStates);
    await page.getByLabel('Filter by text').focus();
  });
  afterServices(() => unwatched.close());
  const keys: number[] = [];
  const typeIntoFullList = async () => {
    await expect.poll(() => unwatched.run(listState), { timeout: floodSeconds * 1000 }).toBe('full');
    for (const key of 'readings.1') {
      const start = performance.now();
      await unwatched.type(key);
      await unwatched.run(() => new Promise(requestAnimationFrame));
      keys.push(performance.now() - start);
    }
  };
  const trace = await unwatched.trace(['toplevel', 'disabled-by-default-devtools.timeline'], async () => {
    await Promise.all([floodAtFullRate(cluster), typeIntoFullList()]);
  });
  expectTimes('tasks of the page', mainThreadTasks(trace), forWork({ max: 100 }));
  expectTimes('from a key to the next frame', keys, forWork({ max: 300 }));
  await unwatched.watch((page) => expectAllCounted(page, cluster));
}

async function expectAllCounted(page: Page, cluster: Cluster) {
  await expect(page.getByLabel('Filter by text')).toHaveValue('readings.1');
  await expect(page.locator('body'), 'all servers were in time').toHaveAttribute('data-seen', 'ok');
  await expect(async () => {
    expect([(await watchCounts(page)).received]).toEqual(await sentToWatches(cluster));
  }).toPass({ timeout: 15_000 });
  const { received, ...parts } = await watchCounts(page);
  console.log({ received, ...parts });
  expect(received).toBeGreaterThanOrEqual(published);
  expect(Object.values(parts).reduce((sum, count) => sum + count)).toBe(received);
  await page.getByRole('button', { name: 'Stop', exact: true }).click();
  await expect.poll(() => sentToWatches(cluster)).toEqual([]);
}

/** Runs `use` while another tenant reads a message again and again, and an administrator follows the servers. */
async function besideOthers(world: TwoAccounts, use: () => Promise<unknown>) {
  const administrator = await world.visitAs('administrator');
  await administrator.watch('servers');
  await world.clients.orders.jetstream().publish('bravo_subject', 'the small message');
  const args = { stream: keyIn(bravo.account, 'bravo_only'), at: { kind: 'sequence', seq: 1 } };
  const request = new Codec().encode({ type: 'req', id: 1, op: 'accountQuery', args: { name: 'message', args } });
  const headers = bearer(world.tokens.get(`operator@${bravo.account}`)!);
  const reads: number[] = [];
  const reader = new Worker(new URL('../service/steady-reader.ts', import.meta.url), {
    workerData: { url: administrator.socket.url, headers, request, expected: 'the small message' },
  }).on('message', (ms: number) => reads.push(ms));
  afterServices(() => reader.terminate());
  const nextRead = () => once(reader, 'message', { signal: AbortSignal.timeout(20_000) });
  await nextRead();
  await use();
  // The reader stops at a read that fails.
  await nextRead();
  const servers = administrator.rows<ServerModel>('servers');
  const polls = servers.flatMap(({ responseTime }) => responseTime ?? []);
  expectTimes('reads of another tenant', reads, forWork({ max: 500 }));
  expectTimes('liveness polls', polls, forWork({ max: 500 }));
  expect(servers.filter(({ presence }) => presence.kind !== 'answering' || presence.late)).toEqual([]);
  expect(world.service.output()).not.toMatch(/Lost the connection|Reconnected|Internal error/);
}

async function startTenants() {
  const world = await startTwoAccounts(newestLine, [`operator@${bravo.account}`]);
  afterServices(() => world.stop());
  return world;
}

test('a flooded watch without the service', async () => {
  const world = await startWorld({ fill: false, names: ['n1', 'n2', 'n3'] });
  afterServices(() => world.dispose());
  await expectPageKeepsUp(world.cluster, async (page) => {
    await openDemo(page, world);
    await openFromPalette(page, 'watch readings.>', 'Watch readings.>');
    await addConnection(page, 'APP', world.cluster.logins.app);
  });
});

test('a flooded watch through the service', async () => {
  const world = await startTenants();
  const open = async (page: Page) => {
    await page.goto(world.service.address);
    await waitForOverview(page);
    await openFromPalette(page, 'watch readings.>', 'Watch readings.>');
    await page.getByRole('combobox', { name: 'Account' }).selectOption(alpha.account);
  };
  await besideOthers(world, () => expectPageKeepsUp(world.cluster, open));
});

test('a tenant with as many flooded watches as its budget allows', async () => {
  const world = await startTenants();
  const openPage = () => world.visitFrame({ account: alpha.account });
  const order = { kind: 'watch', args: { account: alpha.account, subject: 'readings.>', duration: 300_000 } };
  const start = async () => {
    const tenant = await openPage();
    return { tenant, job: await query<number>(tenant, 'startJob', order) };
  };
  const jobs = await Promise.all(Array.from({ length: 5 }, start));
  await expect(start()).rejects.toThrow('overBudget');
  await expect.poll(async () => (await sentToWatches(world.cluster)).length).toBe(jobs.length);

  const subjects = new Set<string>();
  const follow = async ({ tenant, job }: (typeof jobs)[number]) => {
    for (let after = 0, listed = 0, newest = 0; ;) {
      const update = await query<JobUpdate>(tenant, 'readJob', { job, after });
      const { received, dropped, withheld, isOverrun, messages } = update.report as SubjectWatchReport;
      expect(Buffer.concat(tenant.received.splice(0)).includes(serviceMark)).toBe(false);
      tenant.messages.length = 0;
      for (const { subject } of messages) subjects.add(subject.split('.')[0]!);
      // The last report of a job can repeat the messages of the one before.
      listed += messages.filter(({ number }) => number > newest).length;
      [after, newest] = [update.revision, messages.at(-1)?.number ?? newest];
      if (update.end === null && received - withheld < published) continue;
      expect(listed + dropped + withheld).toBe(received);
      // Together they may be more than the service can count. A watch then ends, and says so.
      expect(isOverrun || listed + dropped === published).toBe(true);
      return { listed, dropped, withheld, isOverrun };
    }
  };
  await besideOthers(world, async () => {
    const [counts] = await Promise.all([Promise.all(jobs.map(follow)), floodAtFullRate(world.cluster)]);
    console.log(counts);
  });
  expect([...subjects]).toEqual(['readings']);
});

test('a tenant is not shown the service’s requests to JetStream', async () => {
  const world = await startTenants();
  const tenant = await world.visitFrame({ account: alpha.account });
  const args = { account: alpha.account, subject: '$JS.>', duration: 300_000 };
  const job = await query<number>(tenant, 'startJob', { kind: 'watch', args });
  const read = async () => (await query<JobUpdate>(tenant, 'readJob', { job, after: 0 })).report as SubjectWatchReport;
  await expect
    .poll(async () => {
      // This request and its advisory name the service's user.
      await query(tenant, 'streamConfig', { stream: keyIn(alpha.account, 'shared') });
      return (await read()).withheld;
    })
    .toBeGreaterThan(0);
  expect((await read()).messages).toEqual([]);
  expect(Buffer.concat(tenant.received).includes(serviceMark)).toBe(false);
});
