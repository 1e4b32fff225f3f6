import '#testing/engine/websocket.ts';
import { describe, expect, test } from 'vitest';
import { createCommands } from '#commands/create-commands.ts';
import { err } from '#lib/result.ts';
import { cleanUpAfterEach } from '#testing/clean-up.ts';
import { only, startTestPage, type TestPage } from '#testing/engine/test-page.ts';
import { addStream, generateCluster, restart, type ScriptedCluster } from '#testing/scripted-server/cluster.ts';
import { startScriptedServer, type ScriptedServer } from '#testing/scripted-server/scripted-server.ts';
import { connectTransport } from '#transport/connect.ts';
import type { EngineDeps } from '#engine/deps.ts';
import { memoryAuditStore } from './audit-store.ts';
import { memoryInventoryStore } from './inventory-store.ts';
import { memoryKnownClusterStore } from './known-cluster-store.ts';

// These tests mostly wait for real polls, so those of a group run side by side.
const it = test.concurrent;
const atEnd = cleanUpAfterEach();

/** The storage of one browser, shared by all its pages. */
const browser = () => ({
  clusters: memoryKnownClusterStore(),
  inventory: memoryInventoryStore(),
  audit: memoryAuditStore(),
});

/** Servers, accounts and streams have the same names in all these clusters. */
async function cluster(created: number): Promise<ScriptedServer> {
  const shape = generateCluster({ servers: 3, streams: 0, accounts: ['APP'], name: 'PROD' });
  const server = await startScriptedServer({ cluster: shape });
  atEnd(() => server.close());
  become(shape, created);
  return server;
}

/** From now on a different cluster with the same uptime responds. */
function become(shape: ScriptedCluster, created: number): void {
  for (const node of shape.nodes.values()) node.id = `N${node.name}${String(created)}`;
  addStream(shape, 'APP', 'ORDERS', ['n1', 'n2', 'n3']).created = created;
}

async function visit(server: ScriptedServer, stores: Partial<EngineDeps>): Promise<TestPage> {
  const page = startTestPage(stores);
  atEnd(() => page.close());
  const credentials = { kind: 'password', user: 'admin', password: 'x' } as const;
  const login = { urls: server.urls, credentials, inboxPrefix: null, accountPrefix: '{account}.$JS.API' };
  expect(await page.call('connect', login)).toMatchObject({ ok: true });
  return page;
}

async function keyIn(page: TestPage): Promise<string> {
  const rows = await page.watch('cluster').until(([row]) => (row?.store ?? null) !== null, 'the key of the cluster');
  return only(rows).store ?? '';
}

/** The storage keys of the clusters that a server was seen in. */
async function keysOf({ clusters }: ReturnType<typeof browser>, server: string): Promise<readonly string[]> {
  const keys: string[] = [];
  await clusters.settle((known) => {
    for (const { store, runs } of known) if (runs.some((id) => id === server)) keys.push(store);
    return null;
  });
  return keys;
}

describe('the stored data of a cluster', () => {
  it('has its own key, which is found again after all servers restart', async ({ expect }) => {
    const stores = browser();
    const [one, other] = [await cluster(1000), await cluster(2000)];
    const first = await visit(one, stores);
    const key = await keyIn(first);
    const second = await visit(one, stores);
    await second.watch('streams').until((rows) => rows.length === 1, 'the stream');
    expect(await keyIn(await visit(other, stores))).not.toBe(key);
    await expect.poll(async () => (await stores.inventory.load(key)).blocks.size, { timeout: 10_000 }).toBe(1);
    // No real connection outlives all servers. A page whose connection did would mix old uptimes with new ids.
    for (const page of [first, second]) page.close();
    for (const name of ['n1', 'n2', 'n3']) restart(one.cluster, name);
    expect(await keyIn(await visit(one, stores))).toBe(key);
  });

  it('is also saved for an idle cluster, however slowly the browser storage loads', async ({ expect }) => {
    const stores = browser();
    let answer = () => {};
    const late = new Promise<void>((resolve) => (answer = resolve));
    const inventory: typeof stores.inventory = {
      ...stores.inventory,
      load: (key) => late.then(() => stores.inventory.load(key)),
    };
    const page = await visit(await cluster(1000), { ...stores, inventory });
    await page.watch('streams').until((rows) => rows.length === 1, 'the stream');
    answer();
    const key = await keyIn(page);
    await expect.poll(async () => (await stores.inventory.load(key)).blocks.size, { timeout: 10_000 }).toBe(1);
  });

  it('has one key when two pages first see the cluster at the same time', async () => {
    const stores = browser();
    const server = await cluster(1000);
    const pages = await Promise.all([visit(server, stores), visit(server, stores)]);
    const [one, other] = await Promise.all(pages.map(keyIn));
    expect(one).toBe(other);
  });
});

describe('a URL that now points to a different cluster', () => {
  it('triggers a new sign-in and keeps nothing from the first cluster', async () => {
    const server = await cluster(1000);
    addStream(server.cluster, 'APP', 'LONELY', ['n3']);
    const page = await visit(server, browser());
    const key = await keyIn(page);
    const streams = page.watch('streams');
    await streams.until((rows) => rows.length === 2, 'both streams');
    server.cluster.streams.clear();
    become(server.cluster, 2000);
    server.drop(0);
    await page.watch('cluster').until(([row]) => (row?.store ?? key) !== key, 'another key');
    await streams.until((rows) => rows.length === 1 && rows[0]?.created === 2000, 'the streams of the other one');
    expect(page.watch('activity').rows()).toEqual([]);
  });

  it('reports the reason if the new sign-in fails', async () => {
    const server = await cluster(1000);
    const problem = { code: 'wrongPassword', url: server.urls[0] ?? null, detail: null } as const;
    let logins = 0;
    const connect: typeof connectTransport = (...args) => {
      logins += 1;
      return logins === 1 ? connectTransport(...args) : Promise.resolve(err(problem));
    };
    const page = await visit(server, { ...browser(), connectTransport: connect });
    await keyIn(page);
    server.cluster.streams.clear();
    become(server.cluster, 2000);
    server.drop(0);
    const failed = await page.message((it) => it.type === 'status' && it.status.problem?.code === problem.code, 'why');
    expect(failed).toMatchObject({ status: { link: 'closed', identity: null, problem } });
    await page.call('disconnect', null);
    expect(page.messages.findLast(({ type }) => type === 'status')).toMatchObject({ status: { problem: null } });
  });

  it('is distinguished from a cluster whose servers all restarted', async ({ expect }) => {
    const server = await cluster(1000);
    const stores = browser();
    const page = await visit(server, stores);
    const key = await keyIn(page);
    await page.watch('streams').until((rows) => rows.length === 1, 'the stream');
    await expect.poll(async () => (await stores.inventory.load(key)).blocks.size, { timeout: 10_000 }).toBe(1);
    for (const name of ['n1', 'n2', 'n3']) restart(server.cluster, name);
    for (const stream of server.cluster.streams.values()) stream.lastSeq += 1;
    server.drop(0);
    const logins = () => page.messages.filter((it) => it.type === 'status' && it.status.identity === null).length;
    const before = logins();
    const { id = '' } = server.cluster.nodes.get('n1') ?? {};
    await expect.poll(() => keysOf(stores, id), { timeout: 30_000 }).toEqual([key]);
    expect(await keyIn(page)).toBe(key);
    expect(logins()).toBe(before);
  });
});

it('a read-only service asks about servers that it does not know, and records the answer', async ({ expect }) => {
  const server = await cluster(1000);
  const stores = { ...browser(), isLabelled: true, commands: () => Promise.resolve(createCommands) };
  const page = await visit(server, stores);
  await page.call('settings', { accountPrefix: '{account}.$JS.API', readOnly: true });
  const key = await keyIn(page);
  await expect.poll(async () => (await stores.inventory.load(key)).blocks.size, { timeout: 10_000 }).toBe(1);
  become(server.cluster, 2000);
  server.drop(0);
  await page.watch('incidents').until((rows) => rows.some(({ id }) => id === 'clusterUnrecognised'), 'the question');
  expect(await page.call('triage', { cluster: 'rebuilt' })).toMatchObject({ ok: true });
  expect(await keyIn(page)).toBe(key);
  await expect.poll(() => stores.audit.load(key)).toMatchObject([{ command: { kind: 'clusterRebuilt' } }]);
});
