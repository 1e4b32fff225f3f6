/** Losses and outages that no restart of a cluster shows: accounts that lose JetStream, and leaf nodes without their hub. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, type TestContext } from 'vitest';
import { startCluster, type Cluster, type ClusterOptions } from '#scripts/cluster/cluster.ts';
import { Relay } from '#scripts/cluster/relay.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { createCommands } from '#commands/create-commands.ts';
import { isProblem } from '#domain/cluster/diagnosis/incident.ts';
import { describeFinding } from '#text/findings/finding-text.ts';
import { englishTranslator } from '#testing/messages.ts';
import { watchFindings } from './prove.ts';
import { workClient } from './work-client.ts';

const three = { names: ['n1', 'n2', 'n3'] };
const withCommands = { commands: () => Promise.resolve(createCommands) };
const thresholds = { 'restart-grace': 0, 'seen-critical': 20_000 };

async function start({ onTestFinished }: TestContext, options: Omit<ClusterOptions, 'binary'>) {
  const { path: binary } = await ensureNatsServer({ line: '2.15' });
  const cluster = await startCluster(Object.assign(options, { binary }));
  onTestFinished(() => cluster.dispose());
  await cluster.waitUntilHealthy();
  return cluster;
}

async function watch({ onTestFinished }: TestContext, cluster: Cluster, server = cluster.servers[0]!.name) {
  const watched = await watchFindings(cluster, { thresholds, urls: [cluster.server(server).wsUrl] }, withCommands);
  onTestFinished(() => watched.page.close());
  return watched;
}

async function application({ onTestFinished }: TestContext, cluster: Cluster, replicas: number) {
  const app = await workClient(cluster, replicas);
  onTestFinished(() => app.close());
  return app;
}

describe('on real servers', { concurrent: true, timeout: 300_000 }, () => {
  it.for([1, 3])('a reload takes JetStream from an account on %i servers', async (replicas, context) => {
    const cluster = await start(context, replicas === 1 ? { topology: 'single', names: ['hub'] } : { ...three });
    const app = await application(context, cluster, replicas);
    await app.stream('KEPT');
    await app.publish('KEPT', 300);
    const { page, incidents, prove } = await watch(context, cluster);
    await page.watch('streams').until((rows) => rows[0]?.config != null, 'the stream');
    const path = join(cluster.dir, 'accounts.conf');
    const accounts = readFileSync(path, 'utf8');
    const reload = (text: string) => {
      writeFileSync(path, text);
      for (const { pid } of cluster.servers) process.kill(pid!, 'SIGHUP');
    };
    const { values } = await prove({
      code: 'streamsVanished',
      severity: 'P1',
      cause: () => reload(accounts.replace(/(\bAPP:? \{[^}]*?)jetstream: enabled/, '$1')),
      repair: () => {
        expect(incidents.rows().filter(isProblem)).toHaveLength(1);
        reload(accounts);
      },
    });
    expect(values).toMatchObject({ accounts: ['APP'], messages: 300 });
    // As the guide says.
    if (replicas > 1) for (const name of three.names) await cluster.restart(name);
    const info = await waitFor(() => app.api('STREAM.INFO.KEPT'), { what: 'the stream', timeoutMs: 90_000 });
    expect(info).toMatchObject({ state: { messages: 300 } });
  });

  it('an application takes a stream down to one replica', async (context) => {
    const cluster = await start(context, { ...three });
    const app = await application(context, cluster, 3);
    await app.stream('ORDERS', { max_bytes: 1e6 });
    const { page, prove } = await watch(context, cluster);
    await page.watch('streams').until((rows) => rows[0]?.config != null && rows[0].health === 'healthy', 'the stream');
    const { values } = await prove({
      code: 'replicasRemoved',
      severity: 'P2',
      cause: () => app.api('STREAM.UPDATE.ORDERS', { name: 'ORDERS', subjects: ['ORDERS'] }),
      repair: () => app.edit('ORDERS', { num_replicas: 3 }),
    });
    expect(values['fields']).toEqual(['num_replicas', 'max_bytes']);
  });

  it.for([1, 3])('a restart of one of %i servers empties a stream in its memory', async (servers, context) => {
    const cluster = await start(context, servers === 1 ? { topology: 'single', names: ['hub'] } : { ...three });
    const app = await application(context, cluster, 1);
    await app.stream('ON_DISK', { num_replicas: servers });
    await app.stream('VOLATILE', { storage: 'memory' });
    await app.consumer('VOLATILE');
    await app.publish('VOLATILE', 300);
    const { page, prove } = await watch(context, cluster);
    const streams = await page.watch('streams').until((rows) => rows.length === 2, 'the streams');
    const { key, replicas } = streams.find(({ name }) => name === 'VOLATILE')!;
    await page
      .watch('balances', { stream: key })
      .until(([one]) => one?.waiting.least === 300 && one.asOf > one.since, 'the backlog');
    const code = servers === 1 ? 'streamsDropped' : 'streamRewound';
    const close = { reason: 'Sent again', seenAt: Number.MAX_SAFE_INTEGER as never };
    const { values } = await prove({
      code,
      severity: 'P1',
      cause: () => cluster.restart(replicas[0]!.server!),
      repair: () => page.call('triage', { incident: `${code}:`, close }),
    });
    expect(values).toMatchObject({ messages: 300, storage: 'memory' });
  });

  it('a leaf node that has never reached its hub', async (context) => {
    const cluster = await start(context, { topology: 'single', separateUplinks: true });
    cluster.uplinks!.cut('leaf1');
    const { prove } = await watch(context, cluster, 'leaf1');
    const { values } = await prove({
      code: 'leafRemoteDown',
      severity: 'P2',
      cause: () => undefined,
      repair: () => cluster.uplinks!.join('leaf1'),
    });
    expect(values).toMatchObject({ connected: 0, remotes: 2 });
    expect(JSON.stringify(values)).not.toContain(cluster.logins.admin.password);
  });

  it('a cluster that waits for its hub elects a leader after the step of the guide', async (context) => {
    const options: Omit<ClusterOptions, 'binary'> = { ...three };
    const cluster = await start(context, options);
    const restart = async () => {
      await Promise.all(three.names.map((name) => cluster.kill(name)));
      await Promise.all(three.names.map((name) => cluster.start(name)));
    };
    const uplink = new Relay(cluster.servers[0]!.clientPort);
    context.onTestFinished(() => uplink.close());
    const url = `nats://127.0.0.1:${await uplink.port}`;
    uplink.shut();
    options.extraConfig = `leafnodes { remotes: [{ url: "${url}", account: "$SYS" }] }`;
    await restart();
    const { incidents } = await watch(context, cluster);
    const rows = await incidents.until(
      (all) =>
        all.some(
          ({ findings }) =>
            findings[0].code === 'leafRemoteDown' && findings.some(({ code }) => code === 'metaLeaderless'),
        ),
      'the remote as the cause',
      120_000,
    );
    const [cause] = rows.find(({ findings }) => findings[0].code === 'leafRemoteDown')!.findings;
    expect(describeFinding(await englishTranslator(), cause).steps.join()).toContain('extension_hint: no_extend');
    options.jetstream = 'extension_hint: no_extend';
    await restart();
    await cluster.waitForMetaLeader(60_000);
  });

  it('a hub has its own name, and mirrors that miss the domain of an edge are told it', async (context) => {
    const cluster = await start(context, { topology: 'single', hubDomain: 'hub' });
    const app = await application(context, cluster, 1);
    const create = (domain: string, name: string, config: object) =>
      waitFor(() => app.request(`$JS.${domain}.API.STREAM.CREATE.${name}`, { name, ...config }), { what: name });
    await create('edge1', 'ORDERS', {});
    const { page, prove } = await watch(context, cluster);
    expect(await page.watch('cluster').until((rows) => rows[0]?.summary.servers === 2, 'both')).toMatchObject([
      { name: 'hub' },
    ]);
    const mistakes = [
      ['upstreamMissing', 'FORGOT', null],
      ['streamStalled', 'TYPO', { api: '$JS.EDGE1.API' }],
    ] as const;
    const findings = mistakes.map(([code, subject, external]) =>
      prove({
        code,
        severity: 'P2',
        subject,
        cause: () => create('hub', subject, { mirror: { name: 'ORDERS', external } }),
        repair: () => app.request(`$JS.hub.API.STREAM.DELETE.${subject}`, ''),
      }),
    );
    for (const { values } of await Promise.all(findings)) expect(values).toMatchObject({ api: '$JS.edge1.API' });
  });
});
