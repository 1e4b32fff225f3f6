import '#testing/engine/websocket.ts';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { NatsConnection } from 'nats.ws';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { accountId, consumerKey, consumerName, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import { allFailures, type FailureFilter } from '#domain/failures/listing.ts';
import type { ResendSource } from '#domain/failures/resend.ts';
import { plainJson } from '#lib/plain-json.ts';
import { askAs, createStream } from '#testing/account-api.ts';
import { failureQuery, startEchoWorker } from '#testing/engine/failing.ts';
import { valueOf } from '#testing/nats-home.ts';
import { retryingPublishOptions } from '#testing/new-stream.ts';
import { expectRows } from '#testing/released-service.ts';
import { startSharedService } from '#testing/shared-service.ts';
import { temporaryFolder } from '#testing/state-folder.ts';

const choices = { isDirect: false, removesOriginals: false, rate: null };
const limits = { maxAge: 0, maxBytes: 1024 * 1024 };
const everything = { filter: allFailures, only: null, until: localMs(8e15), isDismissed: true };
const keyOf = (account: string, name: string) => streamKey(domainName(''), accountId(account), streamName(name));

let cluster: Cluster;
let clients: Record<'app' | 'orders', NatsConnection>;

beforeAll(async () => {
  cluster = await startCluster({
    binary: (await ensureNatsServer({ line: newestLine })).path,
    names: ['n1', 'n2', 'n3'],
  });
  await cluster.waitUntilHealthy();
  clients = { app: await connectAs(cluster, 'app'), orders: await connectAs(cluster, 'orders') };
});
afterAll(async () => {
  await Promise.all(Object.values(clients).map((client) => client.close()));
  await cluster.dispose();
});

/** Creates a stream with a worker, and returns the function that has one more of its messages fail. */
async function failingStream(login: keyof typeof clients, name: string) {
  await createStream(cluster, { name, subjects: [`${name}.>`] }, login);
  await askAs(cluster, login, ...startEchoWorker(clients[login], name));
  const jetstream = clients[login].jetstream();
  return () =>
    jetstream.publish(`${name}.private`, `private of ${login}|+TERM ${login} says no`, retryingPublishOptions);
}

/** The service, once it hears the advisories of both accounts. */
async function start(folder: string) {
  const service = await startSharedService(cluster, folder);
  const withList = (page: typeof service.ann) => ({
    ...page,
    list: (filter: Partial<FailureFilter> = {}) => page.value('listFailures', failureQuery(filter)),
  });
  await expectRows(
    service.ann.watch('advisoryCoverage'),
    ...['APP', 'ORDERS'].map((account) => ({ account, state: 'received' })),
  );
  return { ...service, open: (name: 'tess' | 'vera') => service.open(name).then(withList), ann: withList(service.ann) };
}

it('keeps the list and goes on copying across a restart, names the gap, fills it from a stream, and saves no contents', async () => {
  const [folder, stream] = [temporaryFolder(), keyOf('APP', 'KEPT')];
  const fail = await failingStream('app', 'KEPT');
  await createStream(cluster, { name: 'ADVISORIES', subjects: ['$JS.EVENT.ADVISORY.CONSUMER.MSG_TERMINATED.KEPT.*'] });
  onTestFinished(async () => {
    await askAs(cluster, 'app', 'STREAM.DELETE.ADVISORIES');
  });
  const first = await start(folder);
  await expect.poll(() => first.ann.value('keepFailures', { stream, limits })).toEqual({ kind: 'done' });
  await fail();
  await expect.poll(() => first.ann.list({ text: 'private of' })).toMatchObject({ rows: [{ kept: 1 }] });
  expect(await first.ann.value('dismissFailures', everything)).toBe(1);
  await first.stop();
  const stoppedAt = Date.now();
  // Only the application's own stream hears of this one.
  await fail();

  const second = await start(folder);
  const { rows, gaps } = await second.ann.list();
  expect(rows.at(-1)).toMatchObject({ sequence: 1, why: 'app says no', state: 'dismissed', kept: 1 });
  expect(gaps.map(({ from, to }) => from <= stoppedAt && to >= stoppedAt)).toContain(true);
  await expect.poll(() => second.ann.list()).toMatchObject({ rows: [{ id: 2, kept: 2 }, { id: 1 }] });
  await fail();
  await expect.poll(() => second.ann.list({ state: 'open' })).toMatchObject({ rows: [{ kept: 3 }, { kept: 2 }] });
  await second.stop();
  const files = readdirSync(second.stateFolder, { recursive: true, encoding: 'utf8' }).map((name) =>
    join(second.stateFolder, name),
  );
  const saved = files.flatMap((path) => (statSync(path).isFile() ? readFileSync(path, 'utf8') : [])).join();
  expect([saved.includes('app says no'), saved.includes('private')]).toEqual([true, false]);
});

it('gives a tenant only its own failed messages, within its budget, and a viewer no contents', async () => {
  const [own, foreign] = [keyOf('APP', 'SAME'), keyOf('ORDERS', 'SAME')];
  const failing = [await failingStream('app', 'SAME'), await failingStream('orders', 'SAME')];
  const { ann, open } = await start(temporaryFolder());
  const [tess, vera] = [await open('tess'), await open('vera')];
  for (const fail of failing) await fail();
  await expect.poll(async () => (await ann.list()).total).toBe(2);
  await expect.poll(() => ann.value('keepFailures', { stream: foreign, limits })).toEqual({ kind: 'done' });
  const request = (source: ResendSource) => ({ draft: 'draft', source, choices });
  const ofFilter = (filter: Partial<FailureFilter>) =>
    request({ kind: 'failures', filter: { ...allFailures, ...filter }, only: null });
  const planned = async (page: typeof ann, asked: ReturnType<typeof request>) => {
    await expect.poll(() => page.value('planResend', asked)).toMatchObject({ kind: 'ready' });
    const planning = await page.value('planResend', asked);
    return planning.kind === 'ready' ? planning.plan : expect.unreachable();
  };
  const startRun = async () => {
    const { basis } = await planned(ann, ofFilter({ stream: foreign }));
    return { basis, run: valueOf(await ann.value('startResend', { ...ofFilter({ stream: foreign }), basis })) };
  };
  const { basis, run } = await waitFor(startRun, { what: 'a run' });
  expect(await ann.list({ run })).toMatchObject({ total: 1 });

  // A failure that arrives while the service still reads its disk is numbered again afterwards.
  const refsOf = async (name: string) =>
    (await ann.list({ account: accountId(name) })).rows.map(({ account, id }) => ({ account, id }));
  const refs = await refsOf('ORDERS');
  const filters = [
    { account: accountId('ORDERS') },
    { stream: foreign },
    { consumer: consumerKey(foreign, consumerName('worker')) },
  ];
  const requests = [
    ...filters.map(ofFilter),
    request({ kind: 'failures', filter: allFailures, only: refs }),
    request({ kind: 'replay', stream: foreign, from: 1, to: 1, filter: '', only: null, target: { kind: 'original' } }),
  ];
  const refusals = await Promise.all([
    ...filters.map((filter) => tess.ask('listFailures', failureQuery(filter))),
    tess.ask('previewFailures', refs),
    tess.ask('dismissFailures', { ...everything, only: refs }),
    ...[limits, null].map((one) => tess.ask('keepFailures', { stream: foreign, limits: one })),
    ...requests.flatMap((one) => [tess.ask('planResend', one), tess.ask('startResend', { ...one, basis })]),
  ]);
  expect(new Set(refusals.map((one) => one.ok || one.error.code))).toEqual(new Set(['notAvailable']));
  const aboutRun = async (id: string) => {
    const rest = request({ kind: 'rest', run: id });
    const listing = { ...(await tess.list({ run: id })), at: 0 };
    return [listing, await tess.value('planResend', rest), await tess.value('startResend', { ...rest, basis })];
  };
  expect(await aboutRun(run)).toEqual(await aboutRun('unknown'));
  const seen = [
    await tess.list(),
    await tess.list({ text: 'private' }),
    await tess.value('listFailures', failureQuery({}, 'reason')),
    await planned(tess, ofFilter({})),
  ];
  expect(seen[0]).toMatchObject({ total: 1, kept: [] });
  expect(plainJson(seen)).not.toMatch(/orders/i);
  expect(await tess.value('dismissFailures', { ...everything, filter: { ...allFailures, stream: own } })).toBe(1);
  expect(await tess.value('dismissFailures', everything)).toBe(0);
  expect((await vera.list()).states).toMatchObject({ dismissed: 1 });

  const dismissal = { command: { kind: 'failuresDismiss', stream: own }, end: { tally: { messages: 1 } } };
  await expectRows(tess.watch('audit'), dismissal);
  await expectRows(
    ann.watch('audit'),
    { ...dismissal, actor: { person: 'tess', tenant: 'APP' } },
    ...['failuresKeep', 'failuresResend'].map((kind) => ({
      command: { kind, stream: foreign },
      actor: { person: 'ann' },
    })),
  );
  expect(plainJson(await ann.list())).toContain('app says no');
  expect(plainJson(await vera.list())).not.toContain('says no');
  for (const query of [
    failureQuery({ text: 'private' }),
    failureQuery({ subject: 'SAME.private' }),
    failureQuery({}, 'subject'),
    failureQuery({}, 'reason'),
    failureQuery({ reason: { event: 'messageTerminated', why: 'app says no' } }),
  ])
    expect(await vera.ask('listFailures', query)).toMatchObject({ error: { code: 'notAvailable' } });

  // Ten of these series take all that the tenants of an account may hold.
  const series = {
    stream: own,
    subject: 'SAME.large',
    body: `|+ACK|${'x'.repeat(1e6)}`,
    headers: [],
    id: null,
    count: 9,
    every: 60_000,
  };
  for (let n = 0; n < 10; n += 1)
    await tess.value('accountQuery', { name: 'startJob', args: { kind: 'publishMany', args: { ...series, from: n } } });
  const ownRefs = await refsOf('APP');
  await expect
    .poll(() => tess.value('previewFailures', ownRefs))
    .toMatchObject({ previews: [], problem: { kind: 'overBudget' } });
  await expect
    .poll(() => ann.value('previewFailures', ownRefs))
    .toMatchObject({ previews: [{ subject: 'SAME.private' }] });
});
