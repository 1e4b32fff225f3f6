import { afterEach, expect, it } from 'vitest';
import { startCluster, type Cluster, type ClusterOptions } from '#scripts/cluster/cluster.ts';
import { request } from '#scripts/cluster/request.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';
import { isProblem, type Incident } from '#domain/cluster/diagnosis/incident.ts';
import type { Thresholds } from '#domain/session/installation/thresholds.ts';
import { watchFindings } from './prove.ts';

const timeout = 300_000;
const cleanUps: (() => unknown)[] = [];

afterEach(async () => {
  for (const cleanUp of cleanUps.splice(0).reverse()) await cleanUp();
});

async function start(options: Omit<ClusterOptions, 'binary'>): Promise<Cluster> {
  const { path: binary } = await ensureNatsServer({ line: '2.15' });
  // The same object, so that a test can change the configuration before a restart.
  const cluster = await startCluster(Object.assign(options, { binary }));
  cleanUps.push(() => cluster.dispose());
  await cluster.waitUntilHealthy();
  return cluster;
}

/** Connects to one server only. */
async function watch(cluster: Cluster, server: string, thresholds: Thresholds = {}) {
  const urls = [cluster.server(server).wsUrl];
  const watched = await watchFindings(cluster, { urls, thresholds: { 'restart-grace': 0, ...thresholds } });
  cleanUps.push(() => watched.page.close());
  return watched;
}

/** Repeats a request until it succeeds. */
async function ask(cluster: Cluster, server: string, login: 'admin' | 'app', subject: string, body?: unknown) {
  const succeeds = async () => {
    const reply = (await request(cluster.server(server).clientPort, cluster.logins[login], subject, body)) as object;
    return !('error' in reply);
  };
  await waitFor(succeeds, { what: subject, timeoutMs: 60_000 });
}

async function leaderAt(cluster: Cluster, server: string): Promise<string | undefined> {
  return ((await cluster.monitor(server, '/jsz')) as { meta_cluster?: { leader?: string } }).meta_cluster?.leader;
}

async function elect(cluster: Cluster, preferred: string): Promise<void> {
  const leads = async () => {
    if ((await leaderAt(cluster, preferred)) === preferred) return true;
    await ask(cluster, preferred, 'admin', '$JS.API.META.LEADER.STEPDOWN', { placement: { preferred } });
    return false;
  };
  await waitFor(leads, { what: `${preferred} leads the meta group` });
}

const createStream = (cluster: Cluster, server: string, name: string, replicas: number) =>
  ask(cluster, server, 'app', `$JS.API.STREAM.CREATE.${name}`, {
    name,
    subjects: [`${name}.>`],
    num_replicas: replicas,
  });

const causes = (rows: readonly Incident[]) => rows.filter(isProblem).map(({ findings: [{ code }] }) => code);
const isOpen = (code: FindingCode) => (rows: readonly Incident[]) =>
  rows.some(({ findings }) => findings.some((one) => one.code === code && one.phase === 'open'));

/** A promise and the function that resolves it, for a failure that is repaired or caused by another's steps. */
function signal() {
  let resolve = () => {};
  const promise = new Promise<void>((done) => (resolve = done));
  return { promise, resolve };
}

it('a broken route, one-way traffic, a peer behind, an unstable leader and dropped requests', { timeout }, async () => {
  const cluster = await start({
    names: ['n1', 'n2', 'n3'],
    separateRoutes: true,
    jetstream: 'request_queue_limit: 20',
    tags: { n1: ['pair'], n2: ['pair'] },
  });
  for (const name of ['A', 'B', 'C', 'D', 'E', 'F']) await createStream(cluster, 'n1', name, name < 'D' ? 3 : 1);
  // Every other group may elect n3, which reaches both ends. Then no leader is cut off, and the finding is a P2.
  const pair = { name: 'PAIR', num_replicas: 2, placement: { tags: ['pair'] } };
  await ask(cluster, 'n1', 'app', '$JS.API.STREAM.CREATE.PAIR', pair);
  await elect(cluster, 'n1');

  const atOneEnd = await watch(cluster, 'n1');
  const found = await atOneEnd.prove({
    code: 'routeMissing',
    severity: 'P1',
    cause: () => cluster.cutRoute('n1', 'n2'),
    repair: () => {
      expect(causes(atOneEnd.incidents.rows())).toEqual(['routeMissing']);
      cluster.joinRoute('n1', 'n2');
    },
  });
  expect(found.subjects.map(({ name }) => name)).toEqual(['n1', 'n2']);
  atOneEnd.page.close();

  await cluster.waitUntilHealthy();
  await ask(cluster, 'n1', 'app', '$JS.API.STREAM.DELETE.PAIR');
  await elect(cluster, 'n1');
  const { prove } = await watch(cluster, 'n3', {
    'meta-lag-critical': 2,
    'meta-lag-for': 5000,
    'meta-leader-changes': 3,
    'meta-leader-changes-window': 25_000,
    'api-dropped-within': 5000,
  });
  const [oneWay, behind] = [signal(), signal()];
  const release = async (own: ReturnType<typeof signal>) => {
    own.resolve();
    await Promise.all([oneWay.promise, behind.promise]);
    cluster.releaseRoute('n2', 'n1');
  };
  await Promise.all([
    prove({
      code: 'routeOneWay',
      severity: 'P1',
      cause: () => cluster.holdRoute('n2', 'n1'),
      repair: () => release(oneWay),
    }),
    prove({
      code: 'metaPeerBehind',
      severity: 'P2',
      cause: async () => {
        for (const name of ['A', 'B', 'C'])
          await request(cluster.server('n3').clientPort, cluster.logins.app, `$JS.API.CONSUMER.CREATE.${name}.C`, {
            stream_name: name,
            config: { durable_name: 'C' },
          });
      },
      repair: () => release(behind),
    }),
  ]);

  await prove({
    code: 'metaLeaderUnstable',
    severity: 'P2',
    cause: async () => {
      const { page } = await watch(cluster, 'n3');
      for (const leader of ['n2', 'n3', 'n1', 'n2']) {
        await elect(cluster, leader);
        const elected = Date.now();
        // The rules look once per liveness poll.
        await page
          .watch('cluster')
          .until(([row]) => (row?.metas[0]?.asOf ?? 0) > elected + 2000, `${leader} as the leader`);
      }
    },
    repair: () => undefined,
  });
  await prove({
    code: 'apiLimitReached',
    severity: 'P1',
    cause: async () => {
      const app = await connectAs(cluster, 'app');
      for (let sent = 0; sent < 3000; sent += 1) app.publish('$JS.API.STREAM.NAMES', undefined, { reply: 'nobody' });
      await app.drain();
    },
    repair: () => undefined,
  });
});

it('no leader although all peers respond, and two leaders', { timeout }, async () => {
  const cluster = await start({ names: ['n1', 'n2', 'n3', 'n4'], separateRoutes: true });
  await createStream(cluster, 'n1', 'A', 1);
  await elect(cluster, 'n2');
  const { prove, incidents } = await watch(cluster, 'n4');
  // Out of the meta group, n4 reaches all of its peers when they no longer reach each other.
  await ask(cluster, 'n1', 'admin', '$JS.API.SERVER.REMOVE', { peer: 'n4' });
  await prove({
    code: 'metaLeaderless',
    severity: 'P1',
    cause: () => {
      for (const [a, b] of [
        ['n1', 'n2'],
        ['n1', 'n3'],
        ['n2', 'n3'],
      ] as const)
        cluster.cutRoute(a, b);
    },
    repair: () => cluster.joinRoute('n2', 'n3'),
  });
  await prove({
    code: 'metaSplit',
    severity: 'P1',
    cause: async () => {
      await ask(cluster, 'n1', 'admin', '$JS.API.META.RESCUE', { quorum_needed: 1 });
      await waitFor(async () => (await leaderAt(cluster, 'n1')) === 'n1', { what: 'n1 leads alone' });
    },
    repair: () => {
      expect(isOpen('routeMissing')(incidents.rows())).toBe(true);
      for (const other of ['n2', 'n3']) cluster.joinRoute('n1', other);
    },
  });
});

it(
  'a removed server that runs, a peer that is gone, a long API queue, a lost quorum and the rescue',
  { timeout },
  async () => {
    const cluster = await start({ names: ['n1', 'n2', 'n3', 'n4'] });
    await createStream(cluster, 'n1', 'A', 3);
    await elect(cluster, 'n1');
    const { prove } = await watch(cluster, 'n1', { 'meta-peer-gone-for': 10_000 });
    const remove = (peer: string) => ask(cluster, 'n1', 'admin', '$JS.API.SERVER.REMOVE', { peer });
    await remove('n4');
    const [killed, back] = [signal(), signal()];
    await Promise.all([
      prove({
        code: 'metaNotPeer',
        severity: 'P2',
        cause: () => cluster.restart('n4'),
        repair: () => cluster.kill('n4'),
      }),
      prove({ code: 'metaOneShort', severity: 'P2', cause: () => killed.promise, repair: () => back.promise }),
      prove({
        code: 'metaPeerGone',
        severity: 'P2',
        cause: () => cluster.kill('n3').then(killed.resolve),
        repair: () => cluster.start('n3').then(back.resolve),
      }),
    ]);
    const app = await connectAs(cluster, 'app');
    const isFilled = async () => (await (await app.jetstreamManager()).streams.info('WIDE')).state.messages === 10_000;
    await prove({
      code: 'apiQueueLong',
      severity: 'P1',
      cause: async () => {
        await createStream(cluster, 'n1', 'WIDE', 3);
        for (let subject = 0; subject < 10_000; subject += 1) app.publish(`WIDE.${subject}`);
        // Each request sorts all subjects of the stream, and is repeated as soon as it is answered.
        const body = JSON.stringify({ subjects_filter: '>', offset: 1_000_000 });
        const send = () => app.publish('$JS.API.STREAM.INFO.WIDE', body, { reply: 'answers' });
        await waitFor(isFilled, { what: 'all subjects' });
        app.subscribe('answers', { callback: send });
        for (let sent = 0; sent < 7000; sent += 1) send();
      },
      repair: async () => {
        await app.close();
        await ask(cluster, 'n1', 'app', '$JS.API.STREAM.DELETE.WIDE');
      },
    });
    const rescue = signal();
    await Promise.all([
      prove({
        code: 'metaNoQuorum',
        severity: 'P1',
        cause: () => Promise.all([cluster.kill('n2'), cluster.kill('n3')]),
        repair: async () => {
          await ask(cluster, 'n1', 'admin', '$JS.API.META.RESCUE', { quorum_needed: 1 });
          rescue.resolve();
        },
      }),
      prove({
        code: 'metaRescue',
        severity: 'P1',
        cause: () => rescue.promise,
        repair: async () => {
          for (const peer of ['n2', 'n3']) await remove(peer);
        },
      }),
    ]);
  },
);

it('a missing gateway, a missing leaf node and a slow route', { timeout }, async () => {
  const cluster = await start({
    topology: 'super',
    names: ['n1-c1', 'n2-c1', 'n1-c2', 'leaf1'],
    separateRoutes: true,
    extraConfig: 'ping_interval: "3s"\nping_max: 10',
  });
  const { prove, page } = await watch(cluster, 'n1-c1', {
    'leaf-expected-after': 0,
    'route-rtt-critical': 100,
    'route-slow-for': 5000,
  });
  // The Topology page is open, so that the links are known sooner than after a minute.
  const topology = page.watch('topology');
  const isKnown = (kind: string) => topology.rows()[0]?.links.some((link) => link.kind === kind) === true;
  await topology.until(() => isKnown('leaf') && isKnown('gateway'), 'the links');
  let jitter: NodeJS.Timeout | undefined;
  cleanUps.push(() => clearInterval(jitter));
  const slow = signal();
  const restarted = (server: string) => ({
    // By now the rules have seen the links.
    cause: () => slow.promise.then(() => cluster.kill(server)),
    repair: () => cluster.start(server),
  });
  await Promise.all([
    prove({
      code: 'routeSlow',
      severity: 'P2',
      cause: () => {
        jitter = setInterval(() => {
          cluster.releaseRoute('n1-c1', 'n2-c1');
          cluster.holdRoute('n1-c1', 'n2-c1');
        }, 700);
      },
      repair: () => {
        clearInterval(jitter);
        cluster.releaseRoute('n1-c1', 'n2-c1');
        slow.resolve();
      },
    }),
    prove({ code: 'gatewayMissing', severity: 'P2', ...restarted('n1-c2') }),
    prove({ code: 'leafMissing', severity: 'P2', ...restarted('leaf1') }),
  ]);
});

it('a leaf node in the domain of its hub', { timeout }, async () => {
  const options: Omit<ClusterOptions, 'binary'> = { topology: 'single', jetstream: 'domain: "hub"' };
  const cluster = await start(options);
  const restartLeaf = (jetstream: string) => {
    options.jetstream = jetstream;
    return cluster.restart('leaf1');
  };
  await restartLeaf('');
  const { prove } = await watch(cluster, 'hub');
  await prove({
    code: 'metaDomainShared',
    severity: 'P2',
    cause: () => restartLeaf('domain: "hub"'),
    repair: () => restartLeaf(''),
  });
});
