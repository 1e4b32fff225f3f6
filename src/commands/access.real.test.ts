import '#testing/engine/websocket.ts';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { startCluster, type Cluster, type ClusterOptions } from '#scripts/cluster/cluster.ts';
import { isAtLeast } from '#scripts/cluster/version.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import type { Line } from '#scripts/nats-server/lines.ts';
import type { Command, Plan } from '#domain/actions/commands/command.ts';
import { isTransientRefusal } from '#domain/actions/commands/refusal.ts';
import { accountId, type AccountId } from '#domain/base/ids.ts';
import { routeOf, type AccountReachability } from '#domain/session/access/account-route.ts';
import type { Credentials } from '#domain/session/access/credentials.ts';
import { systemClock } from '#engine/system-clock.ts';
import {
  configuredAccounts,
  defaultAccountClosed,
  defaultAccountOnly,
  signedAccounts,
  type AccountSetup,
} from '#testing/account-worlds.ts';
import { startTestPage, type TestPage } from '#testing/engine/test-page.ts';
import { connectTransport } from '#transport/connect.ts';
import { subject } from '#transport/subject.ts';
import type { Transport } from '#transport/transport.ts';
import { createCommands } from './create-commands.ts';

const anonymous: Credentials = { kind: 'anonymous' };

/** The response of a server's monitoring port, which is independent of the code under test. */
interface Jsz {
  readonly account_details?: readonly {
    readonly id: string;
    readonly stream_detail?: readonly { readonly name: string; readonly cluster?: { readonly leader?: string } }[];
  }[];
}

let cluster: Cluster;
const pages: TestPage[] = [];
const connections: Transport[] = [];

async function start(line: Line, options: Omit<ClusterOptions, 'binary'>): Promise<void> {
  cluster = await startCluster({ binary: (await ensureNatsServer({ line })).path, ...options });
  await cluster.waitUntilHealthy();
}

const urls = () => cluster.servers.filter(({ kind }) => kind === 'member').map(({ wsUrl }) => wsUrl);

async function clientOf(credentials: Credentials, at: readonly string[] = urls()): Promise<Transport> {
  const options = { urls: at, credentials, inboxPrefix: null };
  const opened = await connectTransport(options, systemClock(), new AbortController().signal);
  if (!opened.ok) throw new Error(opened.error.code);
  connections.push(opened.value);
  return opened.value;
}

/** Retries, because the cluster may be newly started or under load. */
async function makeStream(client: Transport, name: string, replicas: number): Promise<void> {
  const body = JSON.stringify({ name, subjects: [`${name}.>`], num_replicas: replicas });
  await waitFor(
    async () => {
      const reply = await client.request(subject('$JS', 'API', 'STREAM', 'CREATE', name), body, { deadlineMs: 4000 });
      return reply.ok && !('error' in (JSON.parse(new TextDecoder().decode(reply.value.payload)) as object));
    },
    { what: `stream ${name}`, timeoutMs: 60_000 },
  );
}

async function connected(credentials: Credentials): Promise<TestPage> {
  const page = startTestPage({ commands: () => Promise.resolve(createCommands) });
  pages.push(page);
  const login = { urls: urls(), credentials, inboxPrefix: null, accountPrefix: '{account}.$JS.API' };
  expect(await page.call('connect', login)).toMatchObject({ ok: true });
  return page;
}

async function reachOf(page: TestPage, account: string): Promise<AccountReachability | undefined> {
  const report = await page.call('accountAccess', null);
  return report.ok ? report.value.accounts.find(({ id }) => id === accountId(account)) : undefined;
}

/** Waits until the account has the expected kind of route. */
async function untilRoute(page: TestPage, account: string, kind: string): Promise<AccountReachability> {
  let last: AccountReachability | undefined;
  await waitFor(
    async () => {
      last = await reachOf(page, account);
      return last !== undefined && last.probes.length > 0 && routeOf(last).kind === kind;
    },
    { what: `${account} reached by ${kind}`, timeoutMs: 20_000 },
  );
  return last!;
}

const add = (page: TestPage, account: string | null, credentials: Credentials, at: readonly string[] = []) =>
  page.call('connectAccount', {
    account: account === null ? null : accountId(account),
    urls: at,
    credentials,
    inboxPrefix: null,
  });

/** Streams can be known before the first liveness poll ends, and every action is refused until then. */
function planOf(page: TestPage, command: Command): Promise<Plan> {
  return waitFor(
    async () => {
      const plan = await page.call('planCommand', command);
      if (!plan.ok) throw new Error(plan.error.code);
      const { permit } = plan.value;
      if (permit.kind === 'refused' && isTransientRefusal(permit.reason)) throw new Error(permit.reason);
      return plan.value;
    },
    { what: 'a plan based on fresh responses', timeoutMs: 30_000 },
  );
}

async function streamIn(page: TestPage, account: string, name: string) {
  const streams = page.watch('streams');
  const rows = await streams.until(
    (all) => all.some((row) => row.account === accountId(account) && row.name === name && row.health === 'healthy'),
    `a healthy ${name}`,
    60_000,
  );
  return rows.find((row) => row.account === accountId(account) && row.name === name)!;
}

/** The stream's leader, as reported by the servers themselves. */
async function leaderOf(account: string, name: string): Promise<string | undefined> {
  for (const { name: server } of cluster.servers) {
    const jsz = (await cluster.monitor(server, '/jsz?accounts=true&streams=true')) as Jsz;
    const details = jsz.account_details?.find(({ id }) => id === account)?.stream_detail;
    const leader = details?.find((stream) => stream.name === name)?.cluster?.leader;
    if (leader === server) return leader;
  }
  return undefined;
}

/** Expects a step-down to be refused without the account connection and to succeed over it, then checks the servers. */
async function expectStepDownOverOwn(page: TestPage, account: string, credentials: Credentials, name: string) {
  const { key } = await streamIn(page, account, name);
  const command: Command = { kind: 'streamStepDown', stream: key, preferred: null };
  expect((await planOf(page, command)).permit).toEqual({ kind: 'refused', reason: 'noAccess' });
  expect(await add(page, account, credentials)).toMatchObject({ ok: true, value: { account, state: 'live' } });
  await untilRoute(page, account, 'connection');
  let plan: Plan | null = null;
  await waitFor(
    async () => {
      plan = await planOf(page, command);
      return plan.permit.kind === 'allowed';
    },
    { what: 'a permit', timeoutMs: 30_000 },
  );
  const before = await leaderOf(account, name);
  const outcome = await page.call('runCommand', plan!);
  expect(plan!.request).toMatchObject({ over: account, subject: ['$JS', 'API', 'STREAM', 'LEADER', 'STEPDOWN', name] });
  if (!outcome.ok || outcome.value.kind !== 'verified' || outcome.value.result.kind !== 'leads')
    throw new Error(JSON.stringify(outcome));
  expect(outcome.value.result.leader).not.toBe(before);
  expect(await leaderOf(account, name)).toBe(outcome.value.result.leader);
}

/** Expects no credentials in the engine's messages or its recording. */
async function expectSecret(page: TestPage, credentials: Credentials) {
  const secrets =
    credentials.kind === 'password'
      ? [credentials.password]
      : credentials.kind === 'creds'
        ? credentials.text.split(/\s+/).filter((word) => word.length > 40)
        : [];
  expect(secrets).not.toEqual([]);
  const recording = await page.call('recording', null);
  const reported = JSON.stringify(page.messages) + JSON.stringify(recording);
  for (const secret of secrets) expect(reported.includes(secret)).toBe(false);
}

afterEach(() => {
  pages.splice(0).forEach((page) => page.close());
  connections.splice(0).forEach((one) => one.close());
});

const kinds = ['configuration', 'operator mode'] as const;

describeLines('2.10')('access to accounts on %s', (line) => {
  describe.each(kinds)('in %s', (kind) => {
    let world: AccountSetup;
    beforeAll(async () => {
      world = kind === 'configuration' ? configuredAccounts() : await signedAccounts();
      await start(line, { accounts: world.accounts, names: ['n1', 'n2', 'n3'] });
      await makeStream(await clientOf(world.of.ORDERS), 'THREE', 3);
      await makeStream(await clientOf(world.of.IMPORTED), 'OTHER', 1);
    }, 90_000);
    afterAll(() => cluster.dispose());

    it('an account that is not imported is inaccessible until a connection is added, which then carries its actions', async () => {
      const page = await connected(world.system);
      const { ORDERS, IMPORTED } = world.ids;
      await streamIn(page, IMPORTED, 'OTHER');
      expect(await untilRoute(page, IMPORTED, 'prefix')).toMatchObject({
        name: 'IMPORTED',
        probes: [{ subject: 'IMPORTED.$JS.API.INFO', answer: 'answered' }],
      });
      const none = await untilRoute(page, ORDERS, 'none');
      expect(none.name).toBe('ORDERS');
      expect(routeOf(none)).toEqual({ kind: 'none', reason: 'notImported' });
      expect(await add(page, ORDERS, world.of.IMPORTED)).toMatchObject({ error: { code: 'wrongAccount' } });
      expect(await add(page, null, world.system)).toMatchObject({ error: { code: 'wrongAccount' } });
      await expectStepDownOverOwn(page, ORDERS, world.of.ORDERS, 'THREE');
      await expectSecret(page, world.of.ORDERS);
    }, 90_000);

    it('a connection leaves nothing behind when it is removed or its session ends', async () => {
      const page = await connected(world.system);
      const { ORDERS } = world.ids;
      await streamIn(page, ORDERS, 'THREE');
      await untilRoute(page, ORDERS, 'none');
      const own = await add(page, ORDERS, world.of.ORDERS);
      // In operator mode, older servers identify users and accounts only by their keys.
      const isNamed = kind === 'configuration' || isAtLeast(line, 2, 12);
      expect(own).toMatchObject({
        ok: true,
        value: isNamed ? { name: 'ORDERS', user: kind === 'configuration' ? 'orders' : 'ada' } : { name: ORDERS },
      });
      await untilRoute(page, ORDERS, 'connection');
      const names = page.watch('cluster');
      const isReached =
        (access: string) => (rows: readonly { accounts: readonly { id: AccountId; access: string }[] }[]) =>
          rows[0]?.accounts.some((one) => one.id === accountId(ORDERS) && one.access === access) ?? false;
      await names.until(isReached('connection'), 'access in the model');
      expect(await connectionsOf('ORDERS', ORDERS)).toBe(1);
      expect(await page.call('disconnectAccount', accountId(ORDERS))).toMatchObject({ ok: true });
      await untilRoute(page, ORDERS, 'none');
      await waitFor(async () => (await connectionsOf('ORDERS', ORDERS)) === 0, { what: 'no connection' });
      expect(await add(page, ORDERS, world.of.ORDERS)).toMatchObject({ ok: true });
      expect(await connectionsOf('ORDERS', ORDERS)).toBe(1);
      await page.call('disconnect', null);
      await waitFor(async () => (await connectionsOf('ORDERS', ORDERS)) === 0, { what: 'no connection' });
    }, 90_000);

    /** The number of clients in an account, as reported by the servers themselves. */
    async function connectionsOf(name: string, id: string): Promise<number> {
      let count = 0;
      for (const server of cluster.servers) {
        const connz = (await cluster.monitor(server.name, `/connz?acc=${kind === 'configuration' ? name : id}`)) as {
          readonly connections?: readonly unknown[];
        };
        count += connz.connections?.length ?? 0;
      }
      return count;
    }
  });

  describe('with only the default account', () => {
    const world = defaultAccountOnly();
    beforeAll(async () => {
      await start(line, { accounts: world.accounts, names: ['n1', 'n2', 'n3'] });
      await makeStream(await clientOf(anonymous), 'THREE', 3);
    }, 90_000);
    afterAll(() => cluster.dispose());

    it('the account is accessed over an anonymous connection', async () => {
      const page = await connected(world.system);
      await streamIn(page, '$G', 'THREE');
      expect(routeOf(await untilRoute(page, '$G', 'none'))).toEqual({ kind: 'none', reason: 'notImportable' });
      await expectStepDownOverOwn(page, '$G', anonymous, 'THREE');
    }, 90_000);
  });

  describe('with users in the default account, as the console recommends', () => {
    const world = defaultAccountClosed();
    beforeAll(async () => {
      await start(line, { accounts: world.accounts, names: ['n1', 'n2', 'n3'] });
      await makeStream(await clientOf(world.app), 'THREE', 3);
    }, 90_000);
    afterAll(() => cluster.dispose());

    it('anonymous connections are refused and the streams stay in the account', async () => {
      const page = await connected(world.system);
      await streamIn(page, '$G', 'THREE');
      expect(await add(page, '$G', anonymous)).toMatchObject({ ok: false, error: { code: 'connect' } });
      expect(await add(page, '$G', world.app)).toMatchObject({ ok: true, value: { account: '$G', anonymous: false } });
      expect(routeOf(await untilRoute(page, '$G', 'connection'))).toEqual({ kind: 'connection' });
    }, 90_000);
  });

  describe('with a leaf node in its own domain', () => {
    const login = ({ user, password }: { readonly user: string; readonly password: string }): Credentials => ({
      kind: 'password',
      user,
      password,
    });
    beforeAll(() => start(line, { topology: 'super' }), 120_000);
    afterAll(() => cluster.dispose());

    it('its streams are accessed by domain name over an account connection', async () => {
      const leaf = cluster.servers.find(({ kind }) => kind === 'leaf')!;
      await makeStream(await clientOf(login(cluster.logins.app), [leaf.wsUrl]), 'EDGE', 1);
      const page = await connected(login(cluster.logins.admin));
      const { key, domain } = await streamIn(page, 'APP', 'EDGE');
      expect(domain).toBe('edge1');
      await untilRoute(page, 'APP', 'prefix');
      const command: Command = { kind: 'streamStepDown', stream: key, preferred: null };
      expect((await planOf(page, command)).permit).toEqual({ kind: 'refused', reason: 'noAccess' });
      // From the hub through the leaf node connection, and from the leaf node itself.
      for (const [at, prefix] of [
        [[], ['$JS', 'edge1', 'API']],
        [[leaf.wsUrl], ['$JS', 'API']],
      ] as const) {
        expect(await add(page, 'APP', login(cluster.logins.app), at)).toMatchObject({ ok: true });
        const plan = await planOf(page, command);
        expect(plan.permit).toEqual({ kind: 'refused', reason: 'oneCopy' });
        expect(plan.request).toMatchObject({
          over: 'APP',
          subject: [...prefix, 'STREAM', 'LEADER', 'STEPDOWN', 'EDGE'],
        });
        const client = await clientOf(login(cluster.logins.app), at.length === 0 ? urls() : at);
        const info = await client.request(subject(...prefix, 'STREAM', 'INFO', 'EDGE'), '', { deadlineMs: 4000 });
        expect(info.ok && JSON.parse(new TextDecoder().decode(info.value.payload))).toMatchObject({
          config: { name: 'EDGE' },
        });
      }
    }, 120_000);
  });
});
