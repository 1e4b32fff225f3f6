import '#testing/engine/websocket.ts';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { request } from '#scripts/cluster/request.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { askUntilAnswered } from '#scripts/demo/ask.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import type { Line } from '#scripts/nats-server/lines.ts';
import { createCommands } from '#commands/create-commands.ts';
import { isRoutine, type ActivityRow } from '#domain/actions/audit/activity.ts';
import { accountId } from '#domain/base/ids.ts';
import type { Credentials } from '#domain/session/access/credentials.ts';
import { accessSnippet } from '#domain/session/access/snippet.ts';
import { configuredAccounts, signedAccounts, type AccountSetup } from '#testing/account-worlds.ts';
import { startTestPage, type TestPage } from '#testing/engine/test-page.ts';
import { connectTransport } from '#transport/connect.ts';
import { subject, tokens } from '#transport/subject.ts';
import { systemClock } from '#engine/system-clock.ts';

let cluster: Cluster;
let page: TestPage;

const urls = () => cluster.servers.map(({ wsUrl }) => wsUrl);
const dial = (credentials: Credentials) =>
  connectTransport({ urls: urls(), credentials, inboxPrefix: null }, systemClock(), new AbortController().signal);

async function start(line: Line, setup?: AccountSetup) {
  const binary = (await ensureNatsServer({ line })).path;
  cluster = await startCluster({ binary, names: ['n1', 'n2', 'n3'], ...(setup && { accounts: setup.accounts }) });
  await cluster.waitUntilHealthy();
  page = startTestPage({ commands: () => Promise.resolve(createCommands) });
  const credentials = setup?.system ?? { kind: 'password', ...cluster.logins.admin };
  const login = { urls: urls(), credentials, inboxPrefix: null, accountPrefix: '{account}.$JS.API' };
  expect(await page.call('connect', login)).toMatchObject({ ok: true });
}

async function stop() {
  page.close();
  await cluster.dispose();
}

const covered = (account: string, state: string) =>
  page
    .watch('advisoryCoverage')
    .until((rows) => rows.some((row) => row.account === account && row.state === state), `${account} ${state}`, 60_000);

type Entry = Pick<ActivityRow, 'kind'> & { readonly subject?: string };

/**
 * Expects that what `act` does to a stream of the given name is listed as one entry each, besides routine ones. A page
 * whose server stalls connects to another and misses advisories meanwhile. Only then is `act` repeated, with a new name.
 */
async function expectListed(act: (name: string) => Promise<unknown>, entriesOf: (name: string) => readonly Entry[]) {
  const activity = page.watch('activity');
  await activity.until(() => true, 'the timeline');
  const linkChanges = () => activity.rows().filter(({ kind }) => kind === 'link').length;
  const rowsOf = ({ kind, subject: about }: Entry) =>
    activity.rows().filter((row) => row.kind === kind && (about ?? row.subject) === row.subject && !isRoutine(row));
  for (let attempt = 1; ; attempt += 1) {
    const [name, before] = [`S${String(attempt)}`, linkChanges()];
    const entries = entriesOf(name);
    await act(name);
    const missing = () => entries.filter((entry) => rowsOf(entry).length === 0);
    await expect.poll(() => (linkChanges() === before ? missing() : [])).toEqual([]);
    if (linkChanges() > before) continue;
    expect(entries.flatMap(rowsOf)).toMatchObject(entries);
    return;
  }
}

/** Longer than the waits within, which say what is missing. */
const patient = { timeout: 180_000 };

describeLines('2.10', '2.9')('who did what, on %s', (line) => {
  beforeAll(() => start(line));
  afterAll(stop);

  it('names the client of each change, or on 2.9 says that the advisories are missing', patient, async () => {
    const client = await connectAs(cluster, 'app', undefined, 'deployer');
    onTestFinished(() => client.close());
    const { streams, consumers } = await client.jetstreamManager({ timeout: 20_000 });
    const create = async (name: string) => {
      await covered('APP', line === '2.9' ? 'missing' : 'received');
      await askUntilAnswered('the stream', () => streams.add({ name, subjects: [name], num_replicas: 3 }), 120_000);
    };
    if (line === '2.9')
      return expectListed(create, (name) => [{ kind: 'streamCreated', subject: `APP/${name}`, isPolled: true }]);
    const change = async (name: string) => {
      await create(name);
      // Up to 2.10, a stream can be confirmed before the meta leader knows of it.
      await waitFor(async () => (await streams.names().next()).includes(name), { what: 'the stream’s name' });
      await streams.update(name, { max_age: 3600e9 });
      await consumers.add(name, { durable_name: 'C' });
      await consumers.update(name, 'C', { description: 'new' });
      await consumers.delete(name, (await consumers.add(name, {})).name);
      await streams.purge(name);
      await streams.delete(name);
    };
    const by = { client: { account: 'APP', name: 'deployer', user: 'app', address: '127.0.0.1' } };
    await expectListed(change, (name) => {
      const stream = { subject: `APP/${name}`, ...by };
      const consumer = { subject: `APP/${name}/C`, ...by };
      return [
        { kind: 'streamCreated', ...stream },
        { kind: 'streamChanged', ...stream, changes: [{ field: 'max_age', from: 'unlimited', to: '1h' }] },
        { kind: 'consumerCreated', ...consumer },
        { kind: 'consumerChanged', ...consumer, changes: [{ field: 'description', from: null, to: 'new' }] },
        { kind: 'streamPurged', ...stream },
        { kind: 'streamDeleted', ...stream },
      ];
    });
  });

  it('lists a refused token without keeping it anywhere', async () => {
    const token = 'the-token-of-this-test';
    await page.watch('advisoryCoverage').until((rows) => rows.length > 0, 'the subscriptions');
    const activity = page.watch('activity');
    const refused = async () => {
      expect(await dial({ kind: 'token', token })).toMatchObject({ ok: false });
      return activity.rows().find(({ kind }) => kind === 'loginRefused');
    };
    expect(await waitFor(refused, { what: 'a refused login', intervalMs: 1000 })).toMatchObject({
      from: 'Authentication Failure',
      client: { user: null, isUserWithheld: true, address: '127.0.0.1' },
    });
    expect(await page.call('recording', null)).toMatchObject({ ok: true });
    const sent = JSON.stringify(page.messages, (_, value: unknown) => (typeof value === 'bigint' ? 0 : value));
    expect(sent.includes(token)).toBe(false);
  });

  it('lists the report’s connection without credentials as Conclave’s own test', async () => {
    await page.watch('advisoryCoverage').until((rows) => rows.length > 0, 'the subscriptions');
    const activity = page.watch('activity');
    page.watch('readiness');
    await activity.until((rows) => rows.some(({ kind }) => kind === 'anonymousCheck'), 'the test');
    const refused = activity.rows().filter(({ kind }) => kind === 'loginRefused');
    expect(refused.filter(({ client }) => client?.user === null && !client.isUserWithheld)).toEqual([]);
  });
});

describeLines()('an account in operator mode that exports no advisories, on %s', (line) => {
  let setup: AccountSetup;
  beforeAll(async () => start(line, (setup = await signedAccounts())));
  afterAll(stop);

  it('is heard once it is signed in to, and a restore names its client', patient, async () => {
    const account = accountId(setup.ids.ORDERS);
    const dialled = await dial(setup.of.ORDERS);
    if (!dialled.ok) throw new Error(dialled.error.code);
    const ask = (what: string, body: object = {}) =>
      dialled.value.request(subject(...tokens(`$JS.API.${what}`)), JSON.stringify(body), { deadlineMs: 20_000 });
    await ask('STREAM.CREATE.S', { name: 'S' });
    await page.call('refresh', null);
    await covered(account, 'missing');
    await page.call('connectAccount', { account, urls: [], credentials: setup.of.ORDERS, inboxPrefix: null });
    const purgeAndRestore = async (name: string) => {
      await covered(account, 'received');
      await ask(`STREAM.CREATE.${name}`, { name });
      await ask(`STREAM.PURGE.${name}`);
      await ask(`STREAM.RESTORE.R${name}`, {
        config: { name: `R${name}`, storage: 'file', num_replicas: 1 },
        state: {},
      });
    };
    const by = { client: { account, address: '127.0.0.1', user: expect.stringMatching(/^U/) as string } };
    await expectListed(purgeAndRestore, (name) => [
      { kind: 'streamPurged', subject: `ORDERS/${name}`, ...by },
      { kind: 'restoreBegun', subject: `ORDERS/R${name}`, ...by },
    ]);
    dialled.value.close();
  });
});

describeLines('2.10')('an account that is given the configuration on its page, on %s', (line) => {
  beforeAll(() => start(line, configuredAccounts()));
  afterAll(stop);

  it('is heard after a reload, on the same connection', async () => {
    await covered('ORDERS', 'missing');
    const facts = { account: accountId('ORDERS'), name: 'ORDERS', pattern: '', system: '$SYS' };
    const { text } = accessSnippet({ ...facts, parts: ['advisories'] })!;
    const [exported, imported] = [...text.matchAll(/ports: \[\n([^]*?)\n {4}\]/g)].map(([, entry]) => entry);
    const file = join(cluster.dir, 'accounts.conf');
    const merged = readFileSync(file, 'utf8')
      .replace('imports: [', () => `imports: [ ${imported!}, `)
      .replace('ORDERS { ', () => `ORDERS { exports: [ ${exported!} ], `);
    writeFileSync(file, merged);
    for (const { pid } of cluster.servers) process.kill(pid!, 'SIGHUP');
    const coverage = page.watch('advisoryCoverage');
    const isHeard = async () => {
      await request(cluster.server('n1').clientPort, cluster.logins.orders, '$JS.API.INFO');
      return coverage.rows().some(({ account, state }) => account === facts.account && state === 'received');
    };
    expect(await waitFor(isHeard, { what: 'an advisory of ORDERS' })).toBe(true);
  });
});
