/** One tenant takes all that it can, while another reads. */
import { randomBytes } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';
import { expect, test } from '@playwright/test';
import { AckPolicy } from 'nats.ws';
import { waitFor } from '#scripts/cluster/wait.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import type { KeysReport } from '#domain/buckets/buckets.ts';
import type { JobReport, JobUpdate } from '#domain/account/client-queries.ts';
import type { FetchResult } from '#domain/account/consume.ts';
import type { ConsumerModel } from '#domain/cluster/model/cluster-model.ts';
import type { Visitor } from '#e2e/support/operations.ts';
import { afterServices, stopServices } from '#e2e/support/service.ts';
import { alpha, bravo, keyIn, startTwoAccounts, type TwoAccounts } from '#e2e/support/two-accounts.ts';
import { memoryLimit } from '#e2e/support/memory-limit.ts';

const MiB = 2 ** 20;
const keys = 200_000;
const times = <T>(count: number, make: (n: number) => Promise<T>) =>
  Promise.all(Array.from({ length: count }, (_, n) => make(n)));
const query = <Value>(page: Visitor, name: string, args: unknown) => page.value<Value>('accountQuery', { name, args });

let world: TwoAccounts;
let memory: ReturnType<typeof memoryLimit>;

test.beforeAll(async () => {
  memory = memoryLimit(512 * MiB);
  world = await startTwoAccounts(newestLine, [], memory.env);
  afterServices(() => world.stop());
  const stream = world.clients.app.jetstream({ timeout: 60_000 });
  await world.clients.orders.jetstream().publish('bravo_subject', 'the small message');
  for (let n = 0; n < 100; n += 1) await stream.publish('shared.large', randomBytes(1e6));
  for (let done = 0; done < keys; done += 2000)
    await times(2000, (n) => stream.publish(`$KV.keys.a.b.c.d.${done + n}`, '1'));
  await (await world.clients.app.jetstreamManager()).streams.purge('KV_keys', { filter: '$KV.keys.key' });
});
test.afterAll(stopServices);

/** Reads one small message over and over, within a page's rate of requests. */
async function readUntil(page: Visitor, isDone: () => boolean) {
  const args = { stream: keyIn(bravo.account, 'bravo_only'), at: { kind: 'sequence', seq: 1 } };
  do {
    page.received.length = 0;
    await query(page, 'message', args);
    expect(Buffer.concat(page.received).includes('the small message')).toBe(true);
    await pause(100);
  } while (!isDone());
}

/** Runs `use` on so many pages of one tenant. A refusal for its budget is a result. */
async function beside<T>(pages: number, use: (page: Visitor, n: number) => Promise<T>) {
  const other = await world.visitFrame({ account: bravo.account });
  const own = await times(pages, () => world.visitFrame({ account: alpha.account }));
  const refused = (error: Error) => (error.message.includes('overBudget') ? 'refused' : Promise.reject(error));
  let isDone = false;
  const [results] = await Promise.all([
    Promise.all(own.map((page, n) => use(page, n).catch(refused))).finally(() => (isDone = true)),
    readUntil(other, () => isDone),
  ]);
  for (const page of [other, ...own]) page.socket.close();
  console.log(`${test.info().title}: peak so far ${Math.round(memory.peak() / MiB)} MiB`);
  expect(memory.peak()).toBeGreaterThan(50 * MiB);
  expect(other.messages.filter((one) => one.type === 'status' && one.status.link !== 'live')).toEqual([]);
  expect(world.service.output()).not.toMatch(/Lost the connection|Reconnected|Internal error/);
  return results;
}

/** Reads a job until it ends or `take` has had enough. */
async function follow(page: Visitor, kind: string, args: object, take = (_report: JobReport) => false) {
  const job = await query<number>(page, 'startJob', { kind, args });
  for (let after = 0; ;) {
    const { revision, report, end } = await query<JobUpdate>(page, 'readJob', { job, after });
    page.messages.length = page.received.length = 0;
    if (end?.kind === 'failed') throw new Error(end.failure.kind);
    if (take(report) || end !== null) return report;
    after = revision;
  }
}

async function countKeys(page: Visitor, filter: string) {
  let count = 0;
  await follow(page, 'keys', { stream: keyIn(alpha.account, 'KV_keys'), filter }, (report) => {
    count += (report as KeysReport).changed.length;
    return (report as KeysReport).complete;
  });
  return count;
}

async function fetchAll(page: Visitor, name: string) {
  const { consumers } = await world.clients.app.jetstreamManager();
  await consumers.add('shared', { durable_name: name, ack_policy: AckPolicy.Explicit, ack_wait: 3600e9 });
  const args = { consumer: keyIn(alpha.account, 'shared', name), batch: 100, wait: 5000, group: null };
  let received = 0;
  while (received < 100) {
    const { deliveries } = await query<FetchResult>(page, 'fetchNext', { ...args, batch: 100 - received });
    expect(deliveries.map(({ times }) => times)).toEqual([1, 1, 1, 1]);
    page.messages.length = page.received.length = 0;
    received += deliveries.length;
    expect((await consumers.info('shared', name)).num_ack_pending).toBe(received);
  }
  return received;
}

function publish(page: Visitor, count: number) {
  const series = { subject: 'alpha_subject', body: 'x'.repeat(900_000), headers: [], id: null, from: 1, every: 0 };
  return follow(page, 'publishMany', { ...series, count, stream: keyIn(alpha.account, 'alpha_only') });
}

test('three pages fetch 100 messages of 1 MB each', async () => {
  expect(await beside(3, (page, n) => fetchAll(page, `own${n}`))).toEqual([100, 100, 100]);
});

test('a fetch that does not wait gets the last messages of a replicated consumer', async () => {
  const page = await world.visitFrame({ account: bravo.account });
  const args = { consumer: keyIn(bravo.account, 'shared', 'reader'), batch: 100, wait: 0, group: null };
  for (let count = 1; count < 10; count += 1) {
    await times(count, () => world.clients.orders.jetstream().publish('shared.a'));
    const { consumers } = await world.clients.orders.jetstreamManager();
    await expect.poll(async () => (await consumers.info('shared', 'reader')).num_pending).toBe(count);
    expect((await query<FetchResult>(page, 'fetchNext', args)).deliveries).toHaveLength(count);
  }
});

test('three pages publish 300 messages of 900 kB each', async () => {
  expect(await beside(3, (page) => publish(page, 300))).toMatchObject(Array(3).fill({ stored: 300 }));
});

test('thirty pages publish such messages', async () => {
  expect(await beside(30, (page) => publish(page, 60))).toContain('refused');
});

test('ten pages list 200,000 keys', async () => {
  expect(await beside(10, (page) => countKeys(page, '>'))).toEqual(Array(10).fill(keys));
});

test('ten pages list them with ten patterns', async () => {
  const pattern = (n: number) =>
    `${['a', 'b', 'c', 'd'].map((token, at) => ((n >> at) & 1 ? '*' : token)).join('.')}.*`;
  expect(new Set(await beside(10, (page, n) => countKeys(page, pattern(n))))).toEqual(new Set([keys, 'refused']));
});

test('a viewer does not learn which key an operator watches', async () => {
  const [operator, viewer] = [await world.visitFrame({}), await world.visitFrame({ role: 'viewer' })];
  await countKeys(operator, 'salary.ann');
  await viewer.watch('consumers', { stream: keyIn(alpha.account, 'KV_keys') });
  await operator.watch('consumers', { stream: keyIn(alpha.account, 'KV_keys') });
  const watcher = () =>
    operator.rows<ConsumerModel>('consumers').find(({ config }) => config?.filterSubjects.join().includes('salary'));
  const { key } = await waitFor(watcher, { what: 'the consumer of the watch' });
  await waitFor(() => viewer.rows<ConsumerModel>('consumers').find((one) => one.key === key && one.config), {
    what: 'its row',
  });
  await query(viewer, 'consumerDetail', { consumer: key });
  expect(Buffer.concat(viewer.received).includes('salary')).toBe(false);
});

test('three pages fetch those messages through an import', async () => {
  const owner = await world.visitAs('administrator');
  for (const { account } of [alpha, bravo]) await owner.value('disconnectAccount', account);
  expect(await beside(3, (page, n) => fetchAll(page, `imported${n}`))).toEqual([100, 100, 100]);
});
