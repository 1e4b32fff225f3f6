import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { NatsConnection } from 'nats.ws';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { startCluster, type Cluster, type ClusterOptions } from '#scripts/cluster/cluster.ts';
import { makeTemporaryFolder } from '#scripts/cluster/folder.ts';
import { request } from '#scripts/cluster/request.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { createCommands } from '#commands/create-commands.ts';
import { localMs } from '#domain/base/time.ts';
import type { Incident } from '#domain/cluster/diagnosis/incident.ts';
import { watchFindings, type Failure } from './prove.ts';
import { ReplicaLab, smallBlocks } from './replica-lab.ts';

const names = ['n1', 'n2', 'n3'];
const tags = { n1: ['n1'], n2: ['pair'], n3: ['pair', 'n3'] };
const passwords = { admin: 'admin', app: 'app', orders: 'orders', observer: 'observer' };
const thresholds = {
  'restart-grace': 0,
  'catch-up-stuck-for': 45_000,
  'peer-lag-critical': 20,
  'peer-lag-for': 5000,
  'reconfiguration-stuck-for': 10_000,
  'leader-changes': 3,
  'leader-changes-window': 45_000,
  'ha-assets': 13,
};
const nothing = () => Promise.resolve();

/** A read-only engine cannot close an incident. */
const withCommands = { commands: () => Promise.resolve(createCommands) };

let cluster: Cluster;
let lab: ReplicaLab;
let client: NatsConnection;
let watch: Awaited<ReturnType<typeof watchFindings>>;

async function start(line: typeof newestLine | '2.12' | '2.11', options: Partial<ClusterOptions> = {}) {
  cluster = await startCluster({ binary: (await ensureNatsServer({ line })).path, names, tags, passwords, ...options });
  await cluster.waitUntilHealthy();
  lab = new ReplicaLab(cluster);
}

/** Everything goes through `n1`, which no failure cuts off. */
async function connect(consumers: number) {
  watch = await watchFindings(cluster, { urls: [cluster.server('n1').wsUrl], thresholds }, withCommands);
  await watch.page.watch('consumers').until((rows) => rows.length === consumers, 'the consumers');
}

async function closeLoss(code: string) {
  const close = { reason: 'No backup', seenAt: localMs(Date.now()) };
  expect(await watch.page.call('triage', { incident: `${code}:`, close })).toMatchObject({ ok: true });
}

async function end() {
  watch.page.close();
  await client.close();
  await cluster.dispose();
}

async function publish(stream: string, count: number) {
  for (let sent = 0; sent < count; sent += 1) await client.jetstream().publish(`${stream}.x`, new Uint8Array(1000));
}

async function breakStore(server: string, stream: string) {
  lab.blockStore(server, stream);
  await publish(stream, 80);
}

/** Proves the findings of one failure, which is repaired when all have been raised. `next` follows the common cause. */
function proveAll(
  failures: readonly (Omit<Failure, 'cause' | 'repair'> & { readonly next?: Failure['cause'] })[],
  { cause, repair }: { readonly cause: () => unknown; readonly repair: () => unknown },
) {
  const caused = nothing().then(cause);
  let waiting = failures.length;
  let allRaised: () => void;
  const repaired = new Promise<void>((resolve) => (allRaised = resolve)).then(repair);
  const raised = () => {
    waiting -= 1;
    if (waiting === 0) allRaised();
    return repaired;
  };
  return Promise.all(
    failures.map(({ next, ...failure }) => watch.prove({ ...failure, cause: () => caused.then(next), repair: raised })),
  );
}

describe('replicas on the newest servers', { timeout: 300_000 }, () => {
  const damaged = ['IDLE', 'WRITTEN'];
  const healthy = ['LIMITED', 'EXPIRING'];

  beforeAll(async () => {
    await start(newestLine);
    client = await connectAs(cluster, 'app', [cluster.server('n1')]);
    for (const name of [...damaged, 'BROKEN', 'RESTLESS']) await lab.create(name, 3, null, smallBlocks);
    await lab.create('LIMITED', 3, null, { max_msgs: 50 });
    await lab.create('EXPIRING', 3, null, { max_age: 2e9 });
    await lab.create('PAIR', 2, 'pair');
    await lab.create('SINGLE', 1, 'n3');
    await lab.create('MOVING', 1, 'n1');
    await lab.consumerOn('RESTLESS', 'single', ['n3']);
    for (const name of [...damaged, 'SINGLE', 'MOVING']) await publish(name, 80);
    for (const name of [...damaged, 'BROKEN', 'RESTLESS']) await lab.lead(name, 'n1');
    await connect(1);
  });

  afterAll(end);

  it('a server crashes', async () => {
    const move = () => lab.update('MOVING', { placement: { tags: ['n3'] } });
    const findings = await proveAll(
      [
        { code: 'streamUnreachable', severity: 'P1', subject: 'SINGLE' },
        { code: 'streamNoQuorum', severity: 'P1', subject: 'PAIR' },
        { code: 'streamReduced', severity: 'P2', subject: 'IDLE' },
        { code: 'consumerUnavailable', severity: 'P2', subject: 'single' },
        { code: 'reconfigurationStuck', severity: 'P2', subject: 'MOVING', next: move },
      ],
      { cause: () => cluster.kill('n3'), repair: () => cluster.start('n3') },
    );
    for (const { causedBy } of findings) expect(causedBy).toEqual(['serverDown:n3']);
  });

  it('a server returns with damaged stores, under writes', async () => {
    const writing = setInterval(() => ['WRITTEN', ...healthy].forEach((name) => client.publish(`${name}.x`)), 200);
    onTestFinished(() => clearInterval(writing));
    await cluster.stop('n3');
    rmSync(lab.blocks('n3', 'SINGLE'), { recursive: true });
    for (const name of damaged) lab.loseBlock('n3', name);
    await cluster.start('n3');
    await cluster.waitUntilHealthy();
    const extra = Array.from({ length: 9 }, (_, index) => `EXTRA${index}`);

    const [differing] = await Promise.all([
      proveAll(
        damaged.map((subject) => ({ code: 'replicasDiffer', severity: 'P1', subject })),
        { cause: nothing, repair: () => Promise.all(damaged.map((name) => lab.rebuild(name))) },
      ),
      watch.prove({
        code: 'streamRewound',
        severity: 'P1',
        subject: 'SINGLE',
        cause: nothing,
        repair: () => closeLoss('streamRewound'),
      }),
      watch.prove({
        code: 'replicaDetached',
        severity: 'P2',
        subject: 'BROKEN',
        cause: () => breakStore('n2', 'BROKEN'),
        repair: () => lab.rebuild('BROKEN'),
      }),
      watch.prove({
        code: 'leaderUnstable',
        severity: 'P3',
        subject: 'RESTLESS',
        // The rule counts one change in each of its runs.
        cause: async () => {
          for (const server of ['n2', 'n1', 'n2']) await sleep(13_000).then(() => lab.lead('RESTLESS', server));
        },
        repair: nothing,
      }),
      proveAll(
        [
          { code: 'leadersUneven', severity: 'advice', subject: 'n1' },
          { code: 'haAssetsMany', severity: 'advice' },
        ],
        {
          cause: () => Promise.all(extra.map((name) => lab.create(name, 3).then(() => lab.lead(name, 'n1')))),
          repair: async () => {
            for (const name of extra) await lab.api(`STREAM.DELETE.${name}`);
            for (const name of healthy) await lab.lead(name, 'n3');
          },
        },
      ),
    ]);
    for (const { values } of differing) expect(values).toMatchObject({ fullest: 'n1', servers: ['n3'] });
    const everNamed = watch.incidents.patches
      .flatMap(({ rows }) => rows.flatMap(({ row }) => (row as Incident).findings))
      .flatMap(({ code, subjects }) => (code === 'replicasDiffer' ? subjects.map(({ name }) => name) : []));
    expect(new Set(everNamed)).toEqual(new Set(damaged.map((name) => `APP / ${name}`)));
  });

  it('the meta group loses its log', async () => {
    const streams = await watch.page.watch('streams').until((rows) => rows.length > 0, 'the streams');
    await watch.prove({
      code: 'streamsDropped',
      severity: 'P1',
      cause: async () => {
        await Promise.all(names.map((name) => cluster.stop(name)));
        for (const name of names) rmSync(join(cluster.dir, name, 'jetstream/$SYS/_js_/_meta_'), { recursive: true });
        await Promise.all(names.map((name) => cluster.start(name)));
      },
      repair: async () => {
        await watch.page.watch('losses').until((rows) => rows.length === streams.length, 'every stream', 90_000);
        await closeLoss('streamsDropped');
      },
    });
  });
});

/** This version still follows the Raft log after a write error, and drops a peer that it cannot replace. */
describe('replicas on 2.12', { timeout: 300_000 }, () => {
  const dir = makeTemporaryFolder();

  beforeAll(async () => {
    await start('2.12', { dir, separateRoutes: true });
    client = await connectAs(cluster, 'app', [cluster.server('n1')]);
    for (const name of ['STUCK', 'SHORT', 'WIDE']) await lab.create(name, 3, null, smallBlocks);
    await lab.create('COUNTER', 3, null, { allow_msg_counter: true });
    await lab.create('PAIR', 2, 'pair');
    await lab.consumerOn('WIDE', 'pair', ['n2', 'n3']);
    for (const name of ['STUCK', 'SHORT', 'WIDE', 'COUNTER']) await lab.lead(name, 'n1');
    await connect(1);
  });

  afterAll(async () => {
    await end();
    rmSync(dir, { recursive: true, force: true });
  });

  it('a route breaks, a store fails and a peer is removed', async () => {
    const { clientPort } = cluster.server('n1');
    await Promise.all([
      proveAll(
        [
          { code: 'streamLeaderless', severity: 'P1', subject: 'PAIR' },
          { code: 'consumerLeaderless', severity: 'P2', subject: 'pair' },
        ],
        { cause: () => cluster.cutRoute('n2', 'n3'), repair: () => cluster.joinRoute('n2', 'n3') },
      ),
      proveAll(
        [
          { code: 'replicaBehind', severity: 'P3', subject: 'STUCK' },
          { code: 'catchUpStuck', severity: 'P2', subject: 'STUCK' },
        ],
        { cause: () => breakStore('n3', 'STUCK'), repair: () => lab.rebuild('STUCK') },
      ),
      watch.prove({
        code: 'replicaCountShort',
        severity: 'P2',
        subject: 'SHORT',
        cause: () => request(clientPort, cluster.logins.app, '$JS.API.STREAM.PEER.REMOVE.SHORT', { peer: 'n3' }),
        repair: () => lab.rebuild('SHORT'),
      }),
    ]);
  });

  it('a downgrade leaves a stream offline', async () => {
    const ports = { websocket: Number(new URL(cluster.server('n1').wsUrl).port) };
    const replace = (line: '2.12' | '2.11') => cluster.dispose().then(() => start(line, { dir, ports }));
    await watch.prove({
      code: 'streamOffline',
      severity: 'P1',
      cause: () => replace('2.11'),
      repair: () => replace('2.12'),
    });
  });
});
