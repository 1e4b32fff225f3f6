import { execFileSync, spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { dirname, join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, describe, expect, it, type TestContext } from 'vitest';
import { WebSocket } from 'ws';
import { makeCertificates } from '#scripts/cluster/certificates.ts';
import { startCluster, type Cluster, type ClusterOptions } from '#scripts/cluster/cluster.ts';
import { makeTemporaryFolder } from '#scripts/cluster/folder.ts';
import { choosePort } from '#scripts/cluster/ports.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import type { Thresholds } from '#domain/session/installation/thresholds.ts';
import { Launcher, onSmallDisk } from './launcher.ts';
import { watchFindings, type Failure } from './prove.ts';

const dir = makeTemporaryFolder();
afterAll(() => rmSync(dir, { recursive: true, force: true }));

const { path: binary } = await ensureNatsServer({ line: '2.15' });
const names = ['n1', 'n2', 'n3'];
const timeout = 420_000;
const kB = 1000;
const nothing = () => Promise.resolve();
const atOnce = (step: () => unknown) => () => Promise.resolve(step());

/** Starts servers, an engine that watches them, and a client of `APP` on the first. */
async function start({ onTestFinished }: TestContext, options: Partial<ClusterOptions>, thresholds: Thresholds = {}) {
  const cluster = await startCluster({ binary, ...options });
  onTestFinished(() => cluster.dispose());
  if (options.topology === 'single') await cluster.remove('leaf1');
  await cluster.waitUntilHealthy();
  const first = cluster.servers.slice(0, 1);
  async function watch() {
    const watching = await watchFindings(cluster, { thresholds, urls: first.map(({ wsUrl }) => wsUrl) });
    onTestFinished(() => watching.page.close());
    return watching;
  }
  const app = await connectAs(cluster, 'app', first);
  onTestFinished(() => app.close());
  const api = async (call: string, body: object = {}) =>
    (await app.request(`$JS.API.${call}`, JSON.stringify(body), { timeout: 10_000 })).json<{ error?: unknown }>();
  return {
    ...(await watch()),
    cluster,
    watch,
    app,
    api,
    create: async (name: string, config: object = {}) =>
      expect((await api(`STREAM.CREATE.${name}`, { name, subjects: [name], ...config })).error).toBeUndefined(),
    /** Publishes messages of 100 kB, whether or not they are stored. */
    async publish(subject: string, count: number) {
      for (let sent = 0; sent < count; sent += 1) {
        app.publish(subject, new Uint8Array(100 * kB));
        await app.flush();
      }
    },
  };
}

/** Starts a server that is not part of any test cluster. */
function startStray({ onTestFinished }: TestContext, name: string, config: string) {
  const file = join(dir, `${name}.conf`);
  writeFileSync(file, `server_name: ${name}\n${config}`);
  const child = spawn(binary, ['-c', file], { stdio: 'ignore' });
  onTestFinished(() => void child.kill('SIGKILL'));
  return child;
}

/** Makes one step of several: it runs once, when `count` callers wait for it. */
function together(count: number, step: () => Promise<unknown>): () => Promise<unknown> {
  let go: () => void;
  const done = new Promise<void>((resolve) => (go = resolve)).then(step);
  let waiting = 0;
  return () => {
    if ((waiting += 1) === count) go();
    return done;
  };
}

/** Repeats a request until the returned function is called. */
function keepDoing(pause: number, step: () => Promise<unknown>): () => Promise<void> {
  const state = { isOn: true };
  const running = (async () => {
    while (state.isOn) await step().then(() => delay(pause));
  })();
  return () => ((state.isOn = false), running);
}

/** A client of `APP` that subscribes and never reads. */
async function deafClient(cluster: Cluster, subject: string): Promise<WebSocket> {
  const { user, password: pass } = cluster.logins.app;
  const socket = new WebSocket(cluster.servers[0]!.wsUrl, { perMessageDeflate: false }).on('error', () => {});
  await once(socket, 'message');
  socket.send(`CONNECT ${JSON.stringify({ user, pass, verbose: false })}\r\nSUB ${subject} 1\r\nPING\r\n`);
  await once(socket, 'message');
  socket.pause();
  return socket;
}

describe.concurrent('servers', { timeout }, () => {
  it('stop, crash and lose their disks', async (context) => {
    const launcher = new Launcher(join(dir, 'disks'), binary);
    const world = await start(context, { binary: launcher.binary, names }, { 'restart-grace': 20_000 });
    const { cluster, prove } = world;
    await world.create('R3', { num_replicas: 3 });
    await world.create('R1', { placement: { tags: ['az:b'] } });
    const servers = world.page.watch('servers');
    // A process that ends before any poll has identified it is not counted.
    const back = async (name: string) => {
      await cluster.start(name);
      await cluster.waitUntilHealthy();
      const { server_id: run } = (await cluster.monitor(name, '/varz')) as { server_id: string };
      await servers.until((rows) => rows.some(({ id }) => id === run), `the new process of ${name}`);
    };
    const replace = (name: string) => cluster.kill(name).then(() => back(name));

    await prove({
      ...{ code: 'writeError', severity: 'P1', subject: 'n2' },
      cause: () => {
        execFileSync('prlimit', [`--pid=${cluster.server('n2').pid}`, `--fsize=${500 * kB}`]);
        return world.publish('R1', 10);
      },
      repair: () => replace('n2'),
    });

    launcher.set('n3', onSmallDisk(4));
    await prove({ code: 'serverStopped', severity: 'P2', cause: () => cluster.stop('n3'), repair: () => back('n3') });
    launcher.set('n3');
    let stopWriting = nothing;
    await prove({
      ...{ code: 'outOfStorage', severity: 'P1', subject: 'n3' },
      cause: atOnce(() => {
        const { pid, configPath } = cluster.server('n3');
        const filler = `/proc/${pid}/root${dirname(configPath)}/jetstream/filler`;
        expect(() => writeFileSync(filler, new Uint8Array(5000 * kB))).toThrow('ENOSPC');
        // The stream is flushed in the background, so its error shows at a later write.
        stopWriting = keepDoing(500, () => world.publish('R3', 1));
      }),
      // An engine that connects now has missed the advisory.
      repair: async () => {
        await stopWriting();
        const { prove: proveLate } = await world.watch();
        await proveLate({ code: 'jetStreamDisabled', severity: 'P2', cause: nothing, repair: () => replace('n3') });
      },
    });

    await prove({
      ...{ code: 'serverSilent', severity: 'P2', subject: 'n2' },
      cause: () => cluster.kill('n2'),
      repair: async () => {
        const { prove: proveLate } = await world.watch();
        await proveLate({ code: 'serverAbsent', severity: 'P2', cause: nothing, repair: () => back('n2') });
      },
    });
    // Its third crash. The rule may miss a process that it has known for less than 5 s.
    const knownSince = Date.now();
    await servers.until(
      (rows) => rows.some(({ name, totalsAt }) => name === 'n2' && (totalsAt ?? 0) > knownSince + 5000),
      'a later poll of n2',
    );
    await prove({ code: 'restartLoop', severity: 'P2', subject: 'n2', cause: () => replace('n2'), repair: nothing });
  });

  it('differ in clock, version and settings, and share a name', async (context) => {
    const { path: older } = await ensureNatsServer({ line: '2.14' });
    const launcher = new Launcher(join(dir, 'differences'), older);
    const thresholds = { 'rollout-for': 10_000, 'load-for': 10_000, 'memory-critical': 10 };
    const { cluster, prove } = await start(context, { binary: launcher.binary, names }, thresholds);
    const cause = together(4, async () => {
      const anHourBehind = launcher.withClockOff(older, -3600);
      launcher.set('n2', `server=${binary}`);
      launcher.set('n3', `server=${anHourBehind}`, 'export GOMEMLIMIT=20MiB', 'echo "max_payload: 2MB" >> "$config"');
      for (const name of ['n2', 'n3']) await cluster.restart(name);
    });
    const repair = together(4, async () => {
      for (const name of ['n3', 'n1']) {
        launcher.set(name, `server=${binary}`);
        await cluster.restart(name);
      }
    });
    const failures: readonly Pick<Failure, 'code' | 'severity'>[] = [
      { code: 'clocksApart', severity: 'P2' },
      { code: 'versionsDiffer', severity: 'P3' },
      { code: 'settingsDiffer', severity: 'P3' },
      { code: 'memoryHigh', severity: 'P3' },
    ];
    const [clock] = await Promise.all(failures.map((failure) => prove({ ...failure, subject: 'n3', cause, repair })));
    expect(clock?.values).toMatchObject({ behind: 'n3', apart: { duration: expect.closeTo(3_600_000, -4) as number } });

    const { cluster: routes } = (await cluster.monitor('n1', '/varz')) as { cluster: { cluster_port: number } };
    const twin = `listen: "127.0.0.1:-1"
      jetstream { store_dir: "${join(dir, 'twin')}" }
      cluster { name: C1, listen: "127.0.0.1:-1", routes: ["nats://127.0.0.1:${routes.cluster_port}"] }
      ${readFileSync(join(cluster.dir, 'accounts.conf'), 'utf8')}`;
    let stray: ChildProcess | undefined;
    await prove({
      ...{ code: 'duplicateName', severity: 'P1', subject: 'n3' },
      cause: () => once((stray = startStray(context, 'n3', twin)), 'spawn'),
      repair: atOnce(() => stray?.kill('SIGKILL')),
    });
  });

  it('reach their limits, drop slow consumers and outlive their certificates', async (context) => {
    const certificates = await makeCertificates(join(dir, 'tls'));
    const clientPort = await choosePort();
    const world = await start(
      context,
      {
        topology: 'single',
        clientTls: { certificates },
        jetstream: 'max_file_store: 10000000, max_memory_store: 5000000',
        extraConfig: 'max_connections: 20, write_deadline: "1s"',
      },
      { 'load-for': 10_000, 'slow-consumers-window': 30_000 },
    );
    const { cluster, prove, api } = world;
    const { user, password } = cluster.logins.app;
    const { leaf: listener } = (await cluster.monitor('hub', '/varz')) as { leaf: { port: number } };
    // A leaf node of `APP` alone, which Conclave does not see.
    const remote = `leafnodes { remotes: [{ url: "nats://${user}:${password}@127.0.0.1:${listener.port}" }] }`;
    const leaf = startStray(context, 'edge', `listen: "127.0.0.1:${clientPort}"\n${remote}`);
    const leafz = () => cluster.monitor('hub', '/leafz?subs=true').then(JSON.stringify);
    await expect.poll(leafz, { timeout: 20_000 }).toContain('"edge"');
    connect(clientPort, '127.0.0.1')
      .on('error', () => {})
      .resume()
      .write('CONNECT {"verbose":false}\r\nSUB far 1\r\n');
    await expect.poll(leafz, { timeout: 20_000 }).toContain('"far"');
    // Counters are compared with a first VARZ.
    await world.incidents.until((rows) => rows.some(({ id }) => id === 'lazySync'), 'VARZ', 90_000);

    const load = async (validity: { notAfterDate?: Date }) => {
      await certificates.issue('server', validity);
      process.kill(cluster.server('hub').pid!, 'SIGHUP');
    };
    const end = Date.now() + 85_000;
    const filling = (code: 'storageFull' | 'memoryStoreFull', storage: string, count: number) =>
      prove({
        ...{ code, severity: 'P1' },
        cause: () => world.create(storage, { storage }).then(() => world.publish(storage, count)),
        repair: () => api(`STREAM.DELETE.${storage}`),
      });
    let stopFailing = nothing;
    let idle: readonly WebSocket[] = [];
    await Promise.all([
      prove({
        ...{ code: 'certificateExpiring', severity: 'P1' },
        cause: () => load({ notAfterDate: new Date(end) }),
        repair: () =>
          prove({
            code: 'certificateExpired',
            severity: 'P1',
            cause: () => delay(end - Date.now()),
            repair: () => load({}),
          }),
      }),
      filling('memoryStoreFull', 'memory', 48),
      filling('storageFull', 'file', 96).then(() =>
        prove({
          ...{ code: 'storageReserved', severity: 'P3' },
          cause: () => world.create('RESERVED', { max_bytes: 9500 * kB }),
          repair: () => api('STREAM.DELETE.RESERVED'),
        }),
      ),
      prove({
        ...{ code: 'apiErrors', severity: 'P3' },
        cause: atOnce(() => (stopFailing = keepDoing(300, () => api('STREAM.INFO.MISSING')))),
        repair: () => stopFailing(),
      }),
      prove({
        ...{ code: 'slowConsumers', severity: 'P3' },
        cause: () => deafClient(cluster, 'near').then(() => world.publish('near', 150)),
        repair: nothing,
      }).then(() =>
        prove({
          ...{ code: 'connectionsNearLimit', severity: 'P2' },
          cause: async () => {
            const { connections } = (await cluster.monitor('hub', '/varz')) as { connections: number };
            idle = await Promise.all(Array.from({ length: 19 - connections }, () => deafClient(cluster, 'idle')));
          },
          repair: atOnce(() => idle.forEach((socket) => socket.terminate())),
        }),
      ),
    ]);
    await prove({
      ...{ code: 'slowConsumerLinks', severity: 'P2' },
      cause: () => (leaf.kill('SIGSTOP'), world.publish('far', 150)),
      repair: atOnce(() => leaf.kill('SIGCONT')),
    });
  });

  it('run a version that skips messages of a consumer with the ack policy `all`', async (context) => {
    const { path: faulty } = await ensureNatsServer({ line: '2.12' });
    const { create, api, prove } = await start(context, { binary: faulty, topology: 'single' });
    await create('S');
    const consumer = { stream_name: 'S', config: { durable_name: 'C', ack_policy: 'all' } };
    await prove({
      code: 'versionSkipsMessages',
      severity: 'advice',
      cause: () => api('CONSUMER.DURABLE.CREATE.S.C', consumer),
      repair: () => api('CONSUMER.DELETE.S.C'),
    });
  });

  it('run a version with a known fault, and sync lazily', async (context) => {
    const { path: faulty } = await ensureNatsServer({ line: '2.10' });
    const launcher = new Launcher(join(dir, 'versions'), binary);
    const options = { binary: launcher.binary, topology: 'single', jetstream: 'sync_interval: always' } as const;
    const { cluster, prove } = await start(context, options);
    const restart = (...lines: readonly string[]) =>
      together(2, () => (launcher.set('hub', ...lines), cluster.restart('hub')));
    const steps = { cause: restart(`server=${faulty}`, 'sed -i /sync_interval/d "$config"'), repair: restart() };
    await Promise.all(
      (['versionDiverges', 'lazySync'] as const).map((code) => prove({ code, severity: 'advice', ...steps })),
    );
  });

  it('fill up', async (context) => {
    const world = await start(context, { topology: 'single', jetstream: 'max_file_store: 100000000' });
    let stop = nothing;
    await world.prove({
      ...{ code: 'storageFullSoon', severity: 'P2' },
      cause: async () => {
        await world.create('GROWS');
        stop = keepDoing(2000, () => world.publish('GROWS', 1));
      },
      repair: () => stop().then(() => world.api('STREAM.PURGE.GROWS')),
    });
  });
});
