import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { NatsConnection } from 'nats.ws';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import type { Credentials } from '#domain/session/access/credentials.ts';
import type { Thresholds } from '#domain/session/installation/thresholds.ts';
import { anOperator, limitedAccounts, passwordOf, refuseAll, startWith } from './account-clusters.ts';
import { watchFindings } from './prove.ts';

vi.setConfig({ maxConcurrency: 10 });

const timeout = 300_000;
const KiB = 1024;
/** Smaller limits raise nothing. */
const ten = Array.from({ length: 10 }, (_, index) => `N${index}`);

let world: Awaited<ReturnType<typeof startWith>>;
let watcher: Awaited<ReturnType<typeof watchFindings>>;
const watchers: (typeof watcher)[] = [];

async function watchAs(credentials: Credentials, thresholds: Thresholds) {
  const watching = await watchFindings(world.cluster, { credentials, thresholds });
  watchers.push(watching);
  const urls = world.cluster.servers.map(({ wsUrl }) => wsUrl);
  const signIn = (other: Credentials) =>
    watching.page.call('connect', {
      urls,
      credentials: other,
      inboxPrefix: null,
      accountPrefix: '{account}.$JS.API',
      thresholds,
    });
  return { ...watching, signIn };
}

async function stop() {
  for (const { page } of watchers.splice(0)) page.close();
  await world.dispose();
}

/** Repeats `step` until the returned function is called. */
function repeat(every: number, step: (index: number) => Promise<unknown>): () => Promise<void> {
  const end = new AbortController();
  const running = (async () => {
    for (let index = 0; !end.signal.aborted; index += 1) await Promise.all([step(index), delay(every)]);
  })();
  return () => (end.abort(), running);
}

const isRefused = (user: string) => expect(world.client({ user, pass: 'mistyped' })).rejects.toThrow();

async function withStream(connection: NatsConnection, name = 'S') {
  const { streams, consumers } = await connection.jetstreamManager();
  await streams.add({ name, subjects: [name], num_replicas: 3 });
  const publish = (bytes: number) => connection.jetstream().publish(name, new Uint8Array(bytes));
  return { streams, consumers, publish };
}

/** Publishes until the servers refuse. They learn of each other's usage with a delay. */
async function fill(publish: (bytes: number) => Promise<unknown>) {
  await expect(async () => {
    for (;;) await Promise.all([publish(10 * KiB), delay(300)]);
  }).rejects.toThrow(/resource limits exceeded for account/);
}

describe('accounts in a configuration file', () => {
  const limits = {
    FULL: '{ max_file: 600KB }',
    NEAR: '{ max_file: 1MB }',
    RESERVED: '{ max_file: 3MB }',
    SOON: '{ max_file: 10MB }',
    STREAMS: '{ max_streams: 10 }',
    CONSUMERS: '{ max_consumers: 10 }',
  };
  const password = (user: string) => ({ kind: 'password', ...passwordOf(user) }) as const;
  let callout: NatsConnection;

  beforeAll(async () => {
    world = await startWith(limitedAccounts(limits, 'singleton'));
    callout = await refuseAll(await world.as('callout'));
    watcher = await watchAs(password('admin'), { 'account-growth-window': 55_000, 'refused-sign-ins-window': 35_000 });
  }, timeout);
  afterAll(stop);

  it.concurrent('accountFull', { timeout }, async () => {
    const { streams, publish } = await withStream(await world.as('FULL'));
    const repair = () => streams.purge('S');
    await watcher.prove({ code: 'accountFull', severity: 'P1', subject: 'FULL', cause: () => fill(publish), repair });
    await publish(10 * KiB);
  });

  it.concurrent('accountNearlyFull', { timeout }, async () => {
    const { streams, publish } = await withStream(await world.as('NEAR'));
    await watcher.prove({
      ...{ code: 'accountNearlyFull', severity: 'P3', subject: 'NEAR' },
      cause: () => Promise.all(Array.from({ length: 32 }, () => publish(10 * KiB))),
      repair: () => streams.purge('S'),
    });
  });

  it.concurrent('accountReserved', { timeout }, async () => {
    const { streams } = await withStream(await world.as('RESERVED'));
    await watcher.prove({
      ...{ code: 'accountReserved', severity: 'P3', subject: 'RESERVED' },
      cause: async () => {
        await streams.update('S', { max_bytes: 1024 * KiB });
        await expect(streams.add({ name: 'MORE', max_bytes: KiB })).rejects.toThrow(/insufficient storage/);
      },
      repair: () => streams.update('S', { max_bytes: 100 * KiB }),
    });
  });

  it.concurrent('accountFullSoon', { timeout }, async () => {
    const { streams, publish } = await withStream(await world.as('SOON'));
    const end = repeat(1000, () => publish(2 * KiB));
    await watcher.prove({
      ...{ code: 'accountFullSoon', severity: 'P3', subject: 'SOON' },
      cause: () => publish(KiB),
      repair: () => streams.update('S', { max_bytes: 1024 * KiB }),
    });
    await end();
  });

  it.concurrent('accountStreams', { timeout }, async () => {
    const connection = await world.as('STREAMS');
    await watcher.prove({
      ...{ code: 'accountStreams', severity: 'P2', subject: 'STREAMS' },
      async cause() {
        for (const name of ten) await withStream(connection, name);
        await expect(withStream(connection, 'T')).rejects.toThrow(/maximum number of streams/);
      },
      async repair() {
        const { streams } = await connection.jetstreamManager();
        for (const name of ten) await streams.delete(name);
      },
    });
  });

  it.concurrent('accountConsumers', { timeout }, async () => {
    const { consumers } = await withStream(await world.as('CONSUMERS'));
    const add = (name: string) => consumers.add('S', { durable_name: name });
    const finding = await watcher.prove({
      ...{ code: 'accountConsumers', severity: 'P2', subject: 'CONSUMERS' },
      async cause() {
        for (const name of ten) await add(name);
        await expect(add('B')).rejects.toThrow(/maximum consumers/);
      },
      repair: () => Promise.all(ten.map((name) => consumers.delete('S', name))),
    });
    expect(finding.values).toMatchObject({ streams: ['S'], used: 10, limit: 10 });
  });

  it.concurrent('signInsRefused, then authCalloutDown', { timeout }, async () => {
    const repair = repeat(1100, () => isRefused('ada'));
    const refused = await watcher.prove({
      code: 'signInsRefused',
      severity: 'P3',
      cause: () => Promise.resolve(),
      repair,
    });
    expect(refused.values).toMatchObject({ addresses: ['127.0.0.1'] });
    await callout.close();
    const end = repeat(2000, (index) => Promise.all([isRefused(`bob${index}`), isRefused(`eve${index}`)]));
    await watcher.prove({
      ...{ code: 'authCalloutDown', severity: 'P1' },
      cause: () => Promise.resolve(),
      repair: () => end().then(async () => refuseAll(await world.as('callout'))),
    });
  });

  it.concurrent('requestsDenied', { timeout }, async () => {
    const { prove, signIn } = await watchAs(password('admin'), {});
    const finding = await prove({
      ...{ code: 'requestsDenied', severity: 'advice' },
      cause: () => signIn(password('restricted')),
      repair: () => signIn(password('admin')),
    });
    expect(finding.values).toEqual({ requests: ['HEALTHZ'] });
  });

  it.concurrent('pollsFailing', { timeout }, async () => {
    const { prove, signIn } = await watchAs(password('admin'), { 'poll-failing-for': 20_000, 'restart-grace': 0 });
    const admin = await world.as('admin');
    const repair = async () => {
      writeFileSync(join(world.cluster.dir, 'accounts.conf'), limitedAccounts(limits, 'stream'));
      for (const { name } of world.cluster.servers) {
        const { server_id: id } = (await world.cluster.monitor(name, '/varz')) as { server_id: string };
        const reply = await admin.request(`$SYS.REQ.SERVER.${id}.RELOAD`, '', { timeout: 10_000 });
        expect(reply.json()).not.toHaveProperty('error');
      }
    };
    // Its import lets only the first server's response through.
    const cause = () => signIn(password('monitor'));
    const finding = await prove({ code: 'pollsFailing', severity: 'P3', cause, repair });
    expect(finding.values).toMatchObject({ requests: ['HEALTHZ'] });
  });

  it('clusterUnreachable', { timeout }, async () => {
    const { cluster } = world;
    const all = (act: (name: string) => Promise<void>) => Promise.all(cluster.servers.map(({ name }) => act(name)));
    await watcher.prove({
      ...{ code: 'clusterUnreachable', severity: 'P1' },
      cause: () => all((name) => cluster.kill(name)),
      repair: () => all((name) => cluster.start(name)),
    });
  });
});

describe('accounts in operator mode', () => {
  const { account, system, config } = anOperator();
  const [crowded, ending, ended] = [account('CROWDED'), account('ENDING'), account('ENDED')];
  const [users, cutOff, tiered] = [account('USERS'), account('CUT'), account('TIERED')];
  const creds = async (seconds?: number) => ({ kind: 'creds', text: await system.creds('ops', seconds) }) as const;
  const thresholds = { 'jwt-short-lived': 1000 };
  const day = 86_400;
  let admin: NatsConnection;
  let doomed: NatsConnection;
  const push = async ({ id }: { id: string }, jwt: string) => {
    const reply = await admin.request(`$SYS.REQ.ACCOUNT.${id}.CLAIMS.UPDATE`, jwt, { timeout: 10_000 });
    expect(reply.json()).not.toHaveProperty('error');
  };

  beforeAll(async () => {
    const jwts = {
      [crowded.id]: await crowded.jwt({ conn: 10 }),
      [ending.id]: await ending.jwt({}, 10 * day),
      [ended.id]: await ended.jwt(),
      [users.id]: await users.jwt(),
      [cutOff.id]: await cutOff.jwt(),
      [tiered.id]: await tiered.jwt({ tiered_limits: { R3: { disk_storage: 200 * KiB, streams: -1, consumer: -1 } } }),
    };
    world = await startWith(await config(jwts));
    admin = await world.withCreds((await creds()).text);
    doomed = await world.withCreds(await cutOff.creds('bob', 40));
    watcher = await watchAs(await creds(), thresholds);
  }, timeout);
  afterAll(stop);

  it.concurrent('accountFull in a tier, without account access', { timeout }, async () => {
    const { streams, publish } = await withStream(await world.withCreds(await tiered.creds('ada')));
    const repair = () => streams.purge('S');
    await watcher.prove({ code: 'accountFull', severity: 'P1', subject: 'TIERED', cause: () => fill(publish), repair });
  });

  it.concurrent('accountConnections', { timeout }, async () => {
    const own = await crowded.creds('ada');
    await watcher.prove({
      ...{ code: 'accountConnections', severity: 'P2', subject: 'CROWDED' },
      async cause() {
        await Promise.all(ten.map(() => world.withCreds(own)));
        await expect(world.withCreds(own)).rejects.toThrow(/maximum account.* connections/i);
      },
      repair: async () => push(crowded, await crowded.jwt({ conn: 100 })),
    });
  });

  it.concurrent('accountJwtExpiring', { timeout }, async () => {
    await watcher.prove({
      ...{ code: 'accountJwtExpiring', severity: 'P3', subject: 'ENDING' },
      cause: async () => world.withCreds(await ending.creds('ada')),
      repair: async () => push(ending, await ending.jwt({}, 365 * day)),
    });
  });

  it.concurrent('accountJwtExpired', { timeout }, async () => {
    const own = await ended.creds('ada');
    await watcher.prove({
      ...{ code: 'accountJwtExpired', severity: 'P1', subject: 'ENDED' },
      async cause() {
        const client = await world.withCreds(own);
        await push(ended, await ended.jwt({}, 5));
        await client.closed();
      },
      repair: async () => push(ended, await ended.jwt()),
    });
    await world.withCreds(own);
  });

  it.concurrent('userJwtExpiring, and no JWT reaches the page or the recording', { timeout }, async () => {
    let client: NatsConnection | undefined;
    const finding = await watcher.prove({
      ...{ code: 'userJwtExpiring', severity: 'P2', subject: 'USERS' },
      cause: async () => (client = await world.withCreds(await users.creds('ada', 2 * day))),
      repair: () => Promise.all([client?.close(), users.creds('ada', 365 * day).then(world.withCreds)]),
    });
    expect(finding.values).toMatchObject({ users: ['ada'] });
    await watcher.page.call('recording', null);
    expect(/eyJ[\w-]+\.[\w-]+\./.test(JSON.stringify(watcher.page.messages))).toBe(false);
  });

  it.concurrent('userJwtExpired', { timeout }, async () => {
    await watcher.prove({
      ...{ code: 'userJwtExpired', severity: 'P2', subject: 'CUT' },
      cause: () => doomed.closed(),
      repair: async () => world.withCreds(await cutOff.creds('bob')),
    });
  });

  it.concurrent('signInsFailing', { timeout }, async () => {
    const unknown = account('UNKNOWN');
    const strangers = await Promise.all(['a', 'b', 'c'].map((name) => unknown.creds(name)));
    const end = repeat(300, (index) => expect(world.withCreds(strangers[index % 3]!)).rejects.toThrow());
    await watcher.prove({ code: 'signInsFailing', severity: 'P1', cause: () => Promise.resolve(), repair: end });
  });

  it.concurrent('conclaveJwtExpiring, then conclaveRefused', { timeout }, async () => {
    const { prove, signIn } = await watchAs(await creds(), thresholds);
    const repair = async () => signIn(await creds());
    const cause = async () => signIn(await creds(2 * day));
    await prove({ code: 'conclaveJwtExpiring', severity: 'P2', cause, repair });
    await prove({
      ...{ code: 'conclaveRefused', severity: 'P1', repair },
      async cause() {
        const shortLived = await creds(10);
        const [client] = await Promise.all([world.withCreds(shortLived.text), signIn(shortLived)]);
        await client.closed();
      },
    });
  });
});
