import '#testing/engine/websocket.ts';
import { describe, expect, test } from 'vitest';
import { periods } from '#collect/rounds/periods.ts';
import { createCommands } from '#commands/create-commands.ts';
import type { ClusterRow } from '#contract/features/cluster.ts';
import type { ConnectRequest } from '#contract/features/sign-in.ts';
import { cleanUpAfterEach } from '#testing/clean-up.ts';
import { only, startTestPage, type TestPage } from '#testing/engine/test-page.ts';
import { memoryKeyStore } from '#testing/fakes/memory-key-store.ts';
import { addStream, generateCluster, nodeOf, type ClusterShape } from '#testing/scripted-server/cluster.ts';
import { hostile } from '#testing/scripted-server/hostile.ts';
import {
  startScriptedServer,
  type ScriptedServer,
  type ScriptedServerOptions,
} from '#testing/scripted-server/scripted-server.ts';
import { memoryKnownClusterStore } from './storage/known-cluster-store.ts';

/** Milliseconds from one ordinary poll of streams or of the meta group to the next. */
const leisurely = periods.summary;
/** In ms, from the engine's beats, so that a stalled process adds a second at most. */
const runningTime = ({ messages }: TestPage) => messages.filter(({ type }) => type === 'beat').length * 1000;

// These tests mostly wait for real polls, so those of a group run side by side.
const it = test.concurrent;
const atEnd = cleanUpAfterEach();

async function scripted(shape: Partial<ClusterShape> = {}, options: Partial<ScriptedServerOptions> = {}) {
  const cluster = generateCluster({ servers: 5, streams: 20, accounts: ['APP', 'ORDERS'], r3Share: 0.5, ...shape });
  const server = await startScriptedServer({ cluster, ...options });
  atEnd(() => server.close());
  return server;
}

function page(...args: Parameters<typeof startTestPage>): TestPage {
  const started = startTestPage(...args);
  atEnd(() => started.close());
  return started;
}

function login(server: ScriptedServer, password = 'x'): ConnectRequest {
  return {
    urls: server.urls,
    credentials: { kind: 'password', user: 'admin', password },
    inboxPrefix: null,
    accountPrefix: '{account}.$JS.API',
  };
}

async function connected(server: ScriptedServer, ...args: Parameters<typeof startTestPage>): Promise<TestPage> {
  const one = page(...args);
  const answer = await one.call('connect', login(server));
  expect(answer).toMatchObject({ ok: true });
  return one;
}

describe('connecting', () => {
  it("sends hello, signs in and returns the user's identity", async () => {
    const server = await scripted();
    const one = page();
    await one.message(({ type }) => type === 'hello', 'hello');
    const answer = await one.call('connect', login(server));
    expect(answer).toEqual({
      ok: true,
      value: { user: 'admin', account: '$SYS', role: 'system', missing: [], expires: null, permissions: null },
    });
  });

  it('reports a wrong password without including it in any message', async () => {
    const server = await scripted({}, { login: { user: 'admin', password: 'right' } });
    const one = page();
    const answer = await one.call('connect', login(server, 'wr0ng-secret'));
    expect(answer).toMatchObject({ ok: false, error: { code: 'connect', problem: { code: 'wrongPassword' } } });
    expect(JSON.stringify(one.messages)).not.toContain('wr0ng-secret');
  });

  it('reports that the user is not in the system account when there are no responders', async () => {
    const server = await scripted();
    server.switches.noResponders = ['$SYS.REQ.SERVER.>'];
    const answer = await page().call('connect', login(server));
    expect(answer).toMatchObject({ ok: false, error: { code: 'connect', problem: { code: 'notSystemAccount' } } });
  });

  it('reports missing permissions when requests are denied', async () => {
    const server = await scripted();
    server.switches.denyPublish = ['$SYS.REQ.SERVER.>'];
    const answer = await page().call('connect', login(server));
    expect(answer).toMatchObject({ ok: false, error: { code: 'connect', problem: { code: 'permissionsMissing' } } });
  });

  it('reports that the user needs an inbox prefix when replies are denied, and succeeds with one', async () => {
    const server = await scripted();
    server.switches.denySubscribe = ['_INBOX.>'];
    const refused = await page().call('connect', login(server));
    expect(refused).toMatchObject({ ok: false, error: { code: 'connect', problem: { code: 'inboxRefused' } } });
    const answer = await page().call('connect', { ...login(server), inboxPrefix: '_INBOX_ada' });
    expect(answer).toMatchObject({ ok: true });
  });

  it('reports that JetStream is disabled when it is disabled on every server', async () => {
    const server = await scripted();
    server.cluster.jetstream = false;
    const answer = await page().call('connect', login(server));
    expect(answer).toMatchObject({ ok: false, error: { code: 'connect', problem: { code: 'jetstreamDisabled' } } });
  });

  it('reports unreadable replies with the reason, instead of JetStream being disabled', async () => {
    const server = await scripted();
    server.switches.spoil.push({ pattern: '$SYS.REQ.SERVER.PING.JSZ', spoiler: hostile.wrongTypes });
    const answer = await page().call('connect', login(server));
    expect(answer).toMatchObject({
      ok: false,
      error: {
        code: 'connect',
        problem: { code: 'unreadable', detail: expect.stringContaining('JSZ of n') as string },
      },
    });
  });

  it.each([
    ['SYS', ['ACCOUNTZ'], 'system', undefined],
    ['MON', ['ACCOUNTZ'], 'observer', undefined],
    ['SYS', ['ACCOUNTZ', 'VARZ'], 'observer', true],
  ])('takes a user of %s who is denied %j as %s, by assumption: %s', async (account, denied, role, isRoleAssumed) => {
    const cluster = { ...generateCluster({ servers: 3, streams: 1, accounts: 1, r3Share: 1 }), systemAccount: 'SYS' };
    const server = await scripted({}, { cluster, account });
    server.switches.denyPublish = denied.map((what) => `$SYS.REQ.SERVER.PING.${what}`);
    const answer = await page().call('connect', login(server));
    expect(answer.ok && [answer.value.role, answer.value.isRoleAssumed]).toEqual([role, isRoleAssumed]);
  });

  it('treats a user of another account who gets responses as an observer, and continues without the denied subjects', async () => {
    const server = await scripted({}, { account: 'MON' });
    server.switches.denySubscribe = ['$JS.EVENT.ADVISORY.>', '$SYS.SERVER.*.LAMEDUCK'];
    server.switches.denyPublish = ['$SYS.REQ.SERVER.PING.ACCOUNTZ'];
    const one = await connected(server);
    const status = await one.message(
      (message) =>
        message.type === 'status' && (message.status.identity?.missing.includes('$SYS.SERVER.*.LAMEDUCK') ?? false),
      'the refused subscription',
    );
    expect(status).toMatchObject({ status: { identity: { role: 'observer', account: 'MON' } } });
    const cluster = one.watch('cluster');
    await cluster.until((rows) => only(rows).metas.length === 1, 'the meta group');
  });

  it('publishes no model until the cluster name is known', async ({ expect }) => {
    const server = await scripted();
    server.switches.delayMs = 500;
    const one = page();
    const cluster = one.watch('cluster');
    const answer = one.call('connect', login(server));
    await expect.poll(() => server.requests.length).toBeGreaterThan(2);
    const json = { server: { name: 'n9', id: 'N9', cluster: '', jetstream: true, time: '2026-01-01T00:00:00Z' } };
    server.publish({ subject: '$SYS.SERVER.N9.SHUTDOWN', json });
    await answer;
    await cluster.until((rows) => rows.length === 1, 'the cluster');
    const reported = cluster.patches.flatMap(({ rows }) => rows.map(({ row }) => (row as ClusterRow).key));
    expect(new Set(reported)).toEqual(new Set(['C1']));
  });

  it('connects to a 2.9 cluster, which supports neither IDZ nor USER.INFO', async () => {
    const server = await scripted({ version: '2.9.10' });
    const one = await connected(server);
    const rows = await one
      .watch('servers')
      .until((all) => all.every(({ presence }) => presence.kind === 'answering') && all.length === 5, 'all servers');
    expect(rows[0]?.version).toBe('2.9.10');
    expect(server.requests.some(({ subject }) => subject.endsWith('.IDZ'))).toBe(false);
  });

  it('decrypts saved credentials in another engine that has the key', async () => {
    const server = await scripted();
    const keys = memoryKeyStore();
    const first = await connected(server, { keys });
    const sealed = await first.call('seal', null);
    if (!sealed.ok || !sealed.value) throw new Error('not sealed');
    expect(new TextDecoder().decode(sealed.value.data)).not.toContain('admin');
    const again = await page({ keys }).call('reconnectSealed', sealed.value);
    expect(again).toMatchObject({ ok: true, value: { user: 'admin' } });
    const unnamedPeer = await page().call('reconnectSealed', sealed.value);
    expect(unnamedPeer).toMatchObject({ ok: false, error: { code: 'notAvailable' } });
  });

  it('signing out invalidates the saved credentials of that page only, even after a crash', async () => {
    const server = await scripted();
    const keys = memoryKeyStore();
    const sealedLogin = async () => {
      const sealed = await (await connected(server, { keys })).call('seal', null);
      if (!sealed.ok || !sealed.value) throw new Error('not sealed');
      return sealed.value;
    };
    const [leaving, staying] = [await sealedLogin(), await sealedLogin()];
    const successor = page({ keys });
    expect(await successor.call('reconnectSealed', leaving)).toMatchObject({ ok: true });
    await successor.call('disconnect', null);
    expect(await page({ keys }).call('reconnectSealed', leaving)).toMatchObject({ ok: false });
    expect(await page({ keys }).call('reconnectSealed', staying)).toMatchObject({ ok: true });
  });
});

describe('browser storage that does not respond', () => {
  it('blocks neither signing out nor signing in after a crash', async () => {
    const never = () => new Promise<never>(() => undefined);
    const one = page({ keys: { load: never, save: never, clear: never } });
    const sealed = { keyName: 'any', iv: new Uint8Array(12), data: new Uint8Array(1) };
    const answers = await Promise.all([one.call('disconnect', null), one.call('reconnectSealed', sealed)]);
    expect(answers).toEqual([
      { ok: true, value: null },
      { ok: false, error: { code: 'notAvailable' } },
    ]);
  });
});

describe('the model', () => {
  it('shows every stream with its replicas, leader and configuration', async () => {
    const server = await scripted();
    const one = await connected(server);
    const streams = await one
      .watch('streams')
      .until((rows) => rows.length === 20 && rows.every(({ config }) => config !== null), 'all streams, configured');
    expect(streams.filter(({ replicas }) => replicas.length === 3)).toHaveLength(10);
    expect(streams.every(({ health }) => health === 'healthy')).toBe(true);
  });

  it('names a super-cluster after all its clusters', async () => {
    const server = await scripted({ name: 'EAST' });
    for (const name of ['n4', 'n5']) nodeOf(server.cluster, name).cluster = 'WEST';
    const one = await connected(server);
    const rows = await one.watch('cluster').until((all) => all.length === 1, 'the cluster');
    expect(only(rows)).toMatchObject({ name: 'EAST+WEST', key: 'EAST_WEST' });
  });

  it('stops showing a server as healthy while it is not responding, until it returns', async () => {
    const server = await scripted();
    const one = await connected(server);
    const servers = one.watch('servers');
    const activity = one.watch('activity');
    await servers.until((rows) => rows.filter(({ presence }) => presence.kind === 'answering').length === 5, 'five');
    nodeOf(server.cluster, 'n3').up = false;
    await servers.until(
      (rows) => rows.some(({ name, presence }) => name === 'n3' && presence.kind === 'silent'),
      'silence',
    );
    nodeOf(server.cluster, 'n3').up = true;
    await servers.until((rows) => rows.every(({ presence }) => presence.kind === 'answering'), 'return');
    const rows = await activity.until(
      (all) => all.some(({ kind }) => kind === 'return'),
      'the return in the time line',
    );
    expect(rows.map(({ kind, subject }) => [kind, subject])).toContainEqual(['silence', 'n3']);
  });

  it('shows a new meta leader on the advisory, without waiting for the next poll', async () => {
    const server = await scripted();
    const one = await connected(server);
    const cluster = one.watch('cluster');
    await cluster.until((rows) => only(rows).metas[0]?.leadership.kind === 'led', 'a leader');
    const before = runningTime(one);
    server.stepDownMeta();
    await cluster.until((rows) => ledBy(rows) === 'n2', 'the new leader');
    expect(runningTime(one) - before).toBeLessThan(leisurely / 2);
    const [row] = await one.watch('activity').until((rows) => rows.length > 0, 'the election');
    expect(row).toMatchObject({ kind: 'metaElection', from: 'n1', to: 'n2' });
  });

  it('shows a new stream leader on the advisory, without waiting for the next poll', async () => {
    const server = await scripted();
    const one = await connected(server);
    const streams = one.watch('streams');
    const stream = [...server.cluster.streams.values()].find(({ copies: replicas }) => replicas.length === 3);
    if (!stream) throw new Error('no R3 stream');
    await streams.until((rows) => rows.length === 20, 'all streams');
    const before = runningTime(one);
    server.moveStreamLeader(stream.account, stream.name, stream.copies[1] ?? '');
    await streams.until(
      (rows) =>
        rows.some(
          ({ name, group }) =>
            name === stream.name && group.leadership.kind === 'led' && group.leadership.by === stream.copies[1],
        ),
      'the new leader',
    );
    expect(runningTime(one) - before).toBeLessThan(leisurely / 2);
  });

  it('keeps showing an R1 stream on a dead server, even after a reload', async () => {
    const server = await scripted({ r3Share: 0 });
    addStream(server.cluster, 'APP', 'LONELY', ['n5']);
    const { memoryInventoryStore } = await import('./storage/inventory-store.ts');
    const memory = memoryInventoryStore();
    let resolve = () => {};
    const saved = new Promise<void>((done) => (resolve = done));
    const inventory: typeof memory = {
      load: (cluster) => memory.load(cluster),
      save: (...args) => memory.save(...args).then(resolve),
    };
    const clusters = memoryKnownClusterStore();
    const first = await connected(server, { clusters, inventory });
    await first.watch('streams').until((rows) => rows.some(({ name }) => name === 'LONELY'), 'the stream');
    await saved;
    first.close();
    nodeOf(server.cluster, 'n5').up = false;
    const second = await connected(server, { clusters, inventory });
    const rows = await second
      .watch('streams')
      .until((all) => all.some(({ name, health }) => name === 'LONELY' && health === 'unreachable'), 'the lost stream');
    expect(rows.find(({ name }) => name === 'LONELY')).toMatchObject({ source: 'remembered' });
  });

  it('lists the streams of a dead server through an accessible account', async () => {
    const server = await scripted({ r3Share: 0, imports: ['APP'] });
    addStream(server.cluster, 'APP', 'LONELY', ['n5']);
    nodeOf(server.cluster, 'n5').up = false;
    const one = await connected(server);
    const cluster = one.watch('cluster');
    const rows = await one
      .watch('streams')
      // The account may list the stream before all servers have been polled; its health is unknown until then.
      .until((all) => all.some(({ name, health }) => name === 'LONELY' && health !== 'unknown'), 'the named stream');
    expect(rows.find(({ name }) => name === 'LONELY')).toMatchObject({ source: 'named', health: 'unreachable' });
    const accounts = await cluster.until(
      (all) => only(all).accounts.every(({ access }) => access !== 'unknown'),
      'access of both accounts',
    );
    expect(only(accounts).accounts).toMatchObject([
      { id: 'APP', access: 'prefix', streams: 'complete' },
      { id: 'ORDERS', access: 'none', streams: 'unknown' },
    ]);
  });

  it('polls the consumers of a watched stream', async () => {
    const server = await scripted({ consumersPerStream: 2 });
    const one = await connected(server);
    const streams = await one.watch('streams').until((rows) => rows.length === 20, 'all streams');
    const key = streams[0]?.key;
    if (!key) throw new Error('no stream');
    await one.watch('consumers', { stream: key }).until((rows) => rows.length === 2, 'its consumers');
    const details = await one.message(() => detailRequests(server) >= 2, 'two polls of details');
    expect(details).toBeDefined();
  });

  it('polls the consumers of all streams if no stream is given', async () => {
    const server = await scripted({ consumersPerStream: 2 });
    const one = await connected(server);
    await one.watch('consumers').until((rows) => rows.length === 40, 'the consumers of twenty streams');
  });
});

describe('the connection', () => {
  it('switches to another server when the connected one freezes', async () => {
    const server = await scripted({}, { listeners: 2 });
    const one = await connected(server);
    const cluster = one.watch('cluster');
    await cluster.until((rows) => only(rows).link === 'live', 'live');
    server.freeze(0);
    await cluster.until((rows) => only(rows).link !== 'live', 'doubt');
    await cluster.until((rows) => only(rows).link === 'live', 'live again');
    const status = await one.message(
      (message) => message.type === 'status' && message.status.connectedTo === 'n2',
      'n2',
    );
    expect(status).toBeDefined();
  });

  it('shows nothing as healthy while it is down, and everything again once it recovers', async () => {
    const server = await scripted();
    const one = await connected(server);
    const servers = one.watch('servers');
    await servers.until((rows) => rows.filter(({ mark }) => mark === 'ok').length === 5, 'all well');
    server.freeze(0);
    await servers.until((rows) => rows.every(({ presence }) => presence.kind === 'unknown'), 'unknown');
    server.thaw(0);
    await servers.until((rows) => rows.every(({ mark }) => mark === 'ok'), 'all well again');
  });
});

describe('patches', () => {
  it('arrive in batches of 250 with the count first, small topics before large ones', async () => {
    const server = await scripted({ streams: 1300 });
    const one = await connected(server);
    // The servers respond one by one, so only a watch started afterwards gets all rows at once.
    await one.watch('cluster').until((rows) => only(rows).summary.streams === 1300, 'the complete model');
    const streams = one.watch('streams');
    await streams.until((rows) => rows.length === 1300, '1,300 streams');
    const full = streams.patches.filter(({ rows }) => rows.length === 250);
    expect(full.length).toBeGreaterThan(1);
    expect(Math.max(...streams.patches.map(({ rows }) => rows.length))).toBe(250);
    expect(full[0]?.count).toBe(1300);
    expect(full[0]?.last).toBe(false);
  });

  it('run at most two ahead of the page, which then gets the latest state', async () => {
    const server = await scripted();
    const one = await connected(server);
    const cluster = one.watch('cluster');
    await one.watch('servers').until((rows) => rows.length > 0, 'the first patches');
    one.setAcknowledging(false);
    const sentBefore = one.patches.length;
    await one.message(() => one.patches.length - sentBefore >= 2, 'two patches');
    const before = summaries(server);
    server.stepDownMeta();
    await one.message(() => summaries(server) > before, 'a refreshed meta group');
    await one.call('refresh', null);
    expect(one.patches.length - sentBefore).toBe(2);
    one.setAcknowledging(true);
    await cluster.until((rows) => ledBy(rows) === 'n2', 'the present leader');
  });

  it('stop for rows while the page is hidden and catch up when it is visible again', async () => {
    const server = await scripted();
    const one = await connected(server);
    const streams = one.watch('streams');
    await streams.until((rows) => rows.length === 20 && rows.every(({ config }) => config !== null), 'all streams');
    one.setVisible(false);
    // Patches sent before the engine learned that the page is hidden arrive before its next response.
    await one.call('accountAccess', null);
    addStream(server.cluster, 'APP', 'NEW', ['n1']);
    const before = streams.patches.length;
    const beats = one.messages.filter(({ type }) => type === 'beat').length;
    await one.message(() => one.messages.filter(({ type }) => type === 'beat').length > beats + 3, 'three seconds');
    expect(streams.patches.length).toBe(before);
    one.setVisible(true);
    await streams.until((rows) => rows.some(({ name }) => name === 'NEW'), 'the new stream');
  });
});

describe('malformed replies', () => {
  for (const [name, spoiler] of Object.entries(hostile)) {
    it(`survives ${name} from one server and still shows the others`, async () => {
      const server = await scripted();
      server.switches.spoil = [{ pattern: '$SYS.REQ.>', server: 'n2', spoiler }];
      const one = await connected(server);
      const servers = await one
        .watch('servers')
        .until((rows) => rows.filter(({ presence }) => presence.kind === 'answering').length >= 4, 'the others');
      expect(servers.some(({ name: own }) => own === 'n1')).toBe(true);
      expect(one.messages.filter(({ type }) => type === 'fault')).toEqual([]);
      expect(Object.hasOwn(Object.prototype, 'polluted')).toBe(false);
    });
  }

  it('are counted as undecodable', async () => {
    const server = await scripted();
    server.switches.spoil = [{ pattern: '$SYS.REQ.>', server: 'n2', spoiler: hostile.wrongTypes }];
    const one = await connected(server);
    await one.message((message) => message.type === 'status' && message.status.traffic.undecodable > 0, 'the count');
    const rows = await one
      .watch('cluster')
      .until((all) => only(all).rounds.some(({ undecodable }) => undecodable.length > 0), 'the round');
    expect(only(rows).rounds.flatMap(({ undecodable }) => undecodable)[0]?.server).toBe('n2');
  });
});

describe('commands', () => {
  it('plan, send and verify a meta leader step-down', async () => {
    const server = await scripted();
    const one = await connected(server, { commands: () => Promise.resolve(createCommands) });
    const cluster = one.watch('cluster');
    const ready = await cluster.until((rows) => ledBy(rows) === 'n1' && hasLiveness(rows), 'a leader, and liveness');
    const domain = only(ready).metas[0]!.domain;
    const plan = await one.call('planCommand', { kind: 'metaStepDown', domain, preferred: null });
    if (!plan.ok) throw new Error(plan.error.code);
    expect(plan.value).toMatchObject({ permit: { kind: 'allowed' }, basis: { leader: 'n1' } });
    const outcome = await one.call('runCommand', plan.value);
    expect(outcome).toMatchObject({ ok: true, value: { kind: 'verified', result: { leader: 'n2' } } });
    const sent = server.requests.filter(({ subject }) => subject === '$JS.API.META.LEADER.STEPDOWN');
    expect(sent).toEqual([{ subject: '$JS.API.META.LEADER.STEPDOWN', body: '', gzip: false }]);
    const words = one.messages.flatMap((message) => (message.type === 'sent' || message.type === 'res' ? message : []));
    const answered = words.at(-1);
    expect(words.at(-2)).toEqual({ type: 'sent', id: answered?.id });
  });

  it('send nothing if the leader has changed by the time they run', async () => {
    const server = await scripted();
    const one = await connected(server, { commands: () => Promise.resolve(createCommands) });
    const cluster = one.watch('cluster');
    const ready = await cluster.until((rows) => ledBy(rows) === 'n1' && hasLiveness(rows), 'a leader, and liveness');
    const plan = await one.call('planCommand', {
      kind: 'metaStepDown',
      domain: only(ready).metas[0]!.domain,
      preferred: null,
    });
    if (!plan.ok) throw new Error(plan.error.code);
    server.stepDownMeta();
    const outcome = await one.call('runCommand', plan.value);
    expect(outcome).toMatchObject({ ok: true, value: { kind: 'aborted', reason: 'planChanged' } });
    expect(server.requests.some(({ subject }) => subject.endsWith('STEPDOWN'))).toBe(false);
    expect(one.messages.some(({ type }) => type === 'sent')).toBe(false);
  });

  it('follow the deployment settings, even if those arrive only after sign-in', async () => {
    const server = await scripted();
    const one = page({ commands: () => Promise.resolve(createCommands) });
    const { accountPrefix, ...request } = login(server);
    await one.call('connect', { ...request, accountPrefix, readOnly: true });
    const command = { kind: 'metaStepDown', domain: '' as never, preferred: null } as const;
    const refused = { ok: false, error: { code: 'notAvailable' } };
    expect(await one.call('planCommand', command)).toEqual(refused);
    // These settings use a different account prefix than this session does.
    await one.call('settings', { accountPrefix: 'other.{account}', readOnly: false });
    expect(await one.call('planCommand', command)).toEqual(refused);
    await one.call('settings', { accountPrefix, readOnly: false });
    expect(await one.call('planCommand', command)).toMatchObject({ ok: true });
    const reported = one.messages.flatMap((message) =>
      message.type === 'status' ? (message.status.identity ?? []) : [],
    );
    expect([reported[0]?.readOnly, reported.at(-1)?.readOnly]).toEqual([true, false]);
  });

  it('do not exist in the read-only engine', async () => {
    const server = await scripted();
    const one = await connected(server, { entry: 'read', commands: null });
    const [row] = await one.watch('cluster').until((rows) => ledBy(rows) === 'n1', 'a leader');
    const answer = await one.call('planCommand', {
      kind: 'metaStepDown',
      domain: row!.metas[0]!.domain,
      preferred: null,
    });
    expect(answer).toEqual({ ok: false, error: { code: 'notAvailable' } });
  });
});

function ledBy(rows: Parameters<typeof only>[0]): string | null {
  const leadership = rows[0]?.metas[0]?.leadership;
  return leadership?.kind === 'led' ? leadership.by : null;
}

function hasLiveness(rows: Parameters<typeof only>[0]): boolean {
  return rows[0]?.rounds.some(({ request }) => request === 'liveness') ?? false;
}

function detailRequests(server: ScriptedServer): number {
  return server.requests.filter(({ subject, body }) => subject.includes('.ACCOUNT.') && body.includes('consumer'))
    .length;
}

function summaries(server: ScriptedServer): number {
  return server.requests.filter(({ subject, body }) => subject.endsWith('PING.JSZ') && body === '').length;
}
