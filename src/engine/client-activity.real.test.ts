import '../testing/engine/websocket';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { startCluster, type Cluster } from '../../scripts/cluster/cluster.mjs';
import { request } from '../../scripts/cluster/request.mjs';
import { waitFor } from '../../scripts/cluster/wait.mjs';
import { askUntilAnswered } from '../../scripts/demo/ask.mjs';
import { connectAs } from '../../scripts/demo/client.mjs';
import { describeLines } from '../../scripts/nats-server/describe-lines.mjs';
import { ensureNatsServer } from '../../scripts/nats-server/ensure.mjs';
import type { Line } from '../../scripts/nats-server/lines.mjs';
import { createCommands } from '../commands/create-commands';
import { isRoutine, type ActivityRow } from '../domain/actions/audit/activity';
import { accountId } from '../domain/base/ids';
import type { Credentials } from '../domain/session/access/credentials';
import { accessSnippet } from '../domain/session/access/snippet';
import { configuredAccounts, signedAccounts, type AccountSetup } from '../testing/account-worlds';
import { startTestPage, type TestPage } from '../testing/engine/test-page';
import { connectTransport } from '../transport/connect';
import { subject, tokens } from '../transport/subject';
import { systemClock } from './system-clock';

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

/** The entries of these kinds that are not routine, in the order of the kinds, once there is one of each. */
async function listed(...kinds: readonly string[]) {
  const of = (rows: readonly ActivityRow[], kind: string) => rows.filter((row) => row.kind === kind && !isRoutine(row));
  const hasAll = (rows: readonly ActivityRow[]) => kinds.every((kind) => of(rows, kind).length > 0);
  const rows = await page.watch('activity').until(hasAll, kinds.join(), 60_000);
  return kinds.flatMap((kind) => of(rows, kind));
}

describeLines('2.10', '2.9')('who did what, on %s', (line) => {
  beforeAll(() => start(line));
  afterAll(stop);

  it('names the client of each change, or on 2.9 says that the advisories are missing', async () => {
    await covered('APP', line === '2.9' ? 'missing' : 'received');
    const client = await connectAs(cluster, 'app', undefined, 'deployer');
    const { streams, consumers } = await client.jetstreamManager({ timeout: 20_000 });
    await askUntilAnswered('the stream', () => streams.add({ name: 'S', subjects: ['s'], num_replicas: 3 }), 120_000);
    if (line === '2.9') {
      await client.close();
      expect(await listed('streamCreated')).toContainEqual(
        expect.objectContaining({ subject: 'APP/S', isPolled: true }),
      );
      return;
    }
    // Up to 2.10, a stream can be confirmed before the meta leader knows of it.
    await waitFor(async () => (await streams.names().next()).includes('S'), { what: 'the meta leader knows S' });
    await streams.update('S', { max_age: 3600e9 });
    await consumers.add('S', { durable_name: 'C' });
    await consumers.update('S', 'C', { description: 'new' });
    await consumers.delete('S', (await consumers.add('S', {})).name);
    await streams.purge('S');
    await streams.delete('S');
    await client.close();
    const by = { client: { account: 'APP', name: 'deployer', user: 'app', address: '127.0.0.1' } };
    const expected = [
      { kind: 'streamCreated', subject: 'APP/S', ...by },
      { kind: 'streamChanged', ...by, changes: [{ field: 'max_age', from: 'unlimited', to: '1h' }] },
      { kind: 'consumerCreated', subject: 'APP/S/C', ...by },
      { kind: 'consumerChanged', ...by, changes: [{ field: 'description', from: null, to: 'new' }] },
      { kind: 'streamPurged', ...by },
      { kind: 'streamDeleted', ...by },
    ];
    expect(await listed(...expected.map(({ kind }) => kind))).toMatchObject(expected);
  });

  it('lists a refused token without keeping it anywhere', async () => {
    const token = 'the-token-of-this-test';
    await page.watch('advisoryCoverage').until((rows) => rows.length > 0, 'the subscriptions');
    expect(await dial({ kind: 'token', token })).toMatchObject({ ok: false });
    expect((await listed('loginRefused'))[0]).toMatchObject({
      from: 'Authentication Failure',
      client: { user: null, isUserWithheld: true, address: '127.0.0.1' },
    });
    expect(await page.call('recording', null)).toMatchObject({ ok: true });
    const sent = JSON.stringify(page.messages, (_, value: unknown) => (typeof value === 'bigint' ? 0 : value));
    expect(sent.includes(token)).toBe(false);
  });
});

describeLines()('an account in operator mode that exports no advisories, on %s', (line) => {
  let setup: AccountSetup;
  beforeAll(async () => start(line, (setup = await signedAccounts())));
  afterAll(stop);

  it('is heard once it is signed in to, and a restore names its client', async () => {
    const account = accountId(setup.ids.ORDERS);
    const dialled = await dial(setup.of.ORDERS);
    if (!dialled.ok) throw new Error(dialled.error.code);
    const ask = (what: string, body: object = {}) =>
      dialled.value.request(subject(...tokens(`$JS.API.${what}`)), JSON.stringify(body), { deadlineMs: 20_000 });
    await ask('STREAM.CREATE.S', { name: 'S' });
    await page.call('refresh', null);
    await covered(account, 'missing');
    await page.call('connectAccount', { account, urls: [], credentials: setup.of.ORDERS, inboxPrefix: null });
    await covered(account, 'received');
    await ask('STREAM.PURGE.S');
    await ask('STREAM.RESTORE.R', { config: { name: 'R', storage: 'file', num_replicas: 1 }, state: {} });
    dialled.value.close();
    const by = { client: { account, address: '127.0.0.1', user: expect.stringMatching(/^U/) as string } };
    expect(await listed('streamPurged', 'restoreBegun')).toMatchObject([
      { kind: 'streamPurged', subject: 'ORDERS/S', ...by },
      { kind: 'restoreBegun', subject: 'ORDERS/R', ...by },
    ]);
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
