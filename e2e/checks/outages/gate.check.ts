import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { expect, test } from '@playwright/test';
import type { Accounts } from '#scripts/cluster/accounts.ts';
import { startCluster } from '#scripts/cluster/cluster.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { serviceProgram } from '#scripts/setup/build.ts';
import { askApp, createStream } from '#testing/account-api.ts';
import { startReceiver } from '#testing/webhook-receiver.ts';
import { churnConsumers, interestStream } from '#e2e/support/churn.ts';
import { goTo, waitForHealthy } from '#e2e/support/console.ts';
import { proceedTo, verdict } from '#e2e/support/maintenance.ts';
import { startCountedTraffic, startPublishers } from '#testing/traffic.ts';
import { afterServices, clientUrl, stopServices } from '#e2e/support/service.ts';
import { startWorld, type Cluster } from '#e2e/support/world.ts';
import { serveForScripts } from '#e2e/support/scripted-service.ts';

const patient = { timeout: 60_000 };

const leaderOf = async (cluster: Cluster, stream: string) =>
  ((await askApp(cluster, `STREAM.INFO.${stream}`)) as { cluster: { leader: string } }).cluster.leader;

test.afterEach(() => stopServices());

/** Runs an example as it is. Its `ssh` and `kubectl` only ask for a restart and return, as `--no-block` would. */
async function runExample(words: readonly string[], env: object, restart: (server: string) => Promise<void>) {
  const folder = mkdtempSync(test.info().outputPath('bin-'));
  const programs = {
    conclave: `exec '${process.execPath}' '${serviceProgram}' "$@" 2>&1`,
    ssh: 'echo "restart $1"',
    kubectl: 'if [ "$1" = get ]; then echo 3; else echo "restart $3"; fi',
  };
  for (const [name, line] of Object.entries(programs))
    writeFileSync(`${folder}/${name}`, `#!/bin/sh\n${line}\n`, { mode: 0o755 });
  const PATH = `${folder}:${process.env['PATH']}`;
  const script = spawn('sh', words, { cwd: 'docs/operate/examples', env: { ...env, PATH } });
  const exit = once(script, 'close');
  for await (const line of createInterface(script.stdout)) {
    console.log(line);
    if (line.startsWith('restart ')) await restart(line.slice('restart '.length));
  }
  expect((await exit)[0]).toBe(0);
}

async function serveWithWebhook(cluster: Cluster) {
  const receiver = await startReceiver();
  afterServices(receiver.close);
  const file = test.info().outputPath('url');
  writeFileSync(file, receiver.url);
  const served = await serveForScripts(cluster, { accounts: [cluster.logins.app], args: ['--webhook-file', file] });
  return { ...served, receiver, env: { ...served.env, SERVICE: served.service.url } };
}

test('the shell example upgrades five servers under traffic', async () => {
  const binary = test.info().outputPath('nats-server');
  symlinkSync((await ensureNatsServer({ line: '2.14' })).path, binary);
  const cluster = await startCluster({ binary });
  afterServices(() => cluster.dispose());
  await cluster.waitUntilHealthy();
  const expectEachOnce = await startCountedTraffic(cluster, { A: 3, B: 3, C: 3, WIDE: 5, PAIR: 2, LONE: 1 });
  await askApp(cluster, 'CONSUMER.CREATE.WIDE.reader', { stream_name: 'WIDE', config: { durable_name: 'reader' } });
  const { env, receiver, conclave } = await serveWithWebhook(cluster);
  const names = cluster.servers.map(({ name }) => name);
  rmSync(binary);
  symlinkSync((await ensureNatsServer({ line: '2.15' })).path, binary);

  await runExample(
    ['rolling-upgrade.sh', ...names],
    { ...env, ACCEPT: '--accept PAIR --accept APP/LONE' },
    async (name) => {
      await cluster.stop(name);
      // Long enough for an incident.
      await expect.poll(async () => (await conclave('check')).output, patient).toContain('(muted)');
      await cluster.start(name);
    },
  );

  for (const name of names)
    expect(await cluster.monitor(name, '/varz')).toHaveProperty('version', expect.stringMatching(/^2\.15/));
  await expectEachOnce();
  expect(receiver.requests.map(({ body }) => body)).toEqual([]);
  await cluster.kill('n5');
  await expect.poll(() => receiver.requests.length, patient).toBeGreaterThan(0);
});

test('the StatefulSet example upgrades servers without a system user, beside short-lived consumers', async () => {
  const binary = test.info().outputPath('nats-server');
  symlinkSync((await ensureNatsServer({ line: '2.14' })).path, binary);
  // As the NATS chart has them by default: no accounts and no users, but a monitoring port.
  const nobody = { user: '', password: '' };
  const accounts = { text: '', logins: { admin: nobody, app: nobody } } as Accounts;
  const cluster = await startCluster({
    binary,
    accounts,
    names: ['nats-0', 'nats-1', 'nats-2'],
    websocket: false,
    hasZones: false,
  });
  afterServices(() => cluster.dispose());
  await cluster.waitUntilHealthy();
  const expectEachOnce = await startCountedTraffic(cluster, { A: 3 });
  await createStream(cluster, interestStream('BUSY'));
  const app = await connectAs(cluster, 'app');
  afterServices(() => app.close());
  const stopChurn = churnConsumers(app, 'BUSY');
  const monitors = cluster.servers.map(({ monitorUrl }) => monitorUrl);
  const { env, service, conclave } = await serveForScripts(cluster, { args: ['--monitor', monitors.join()] });
  rmSync(binary);
  symlinkSync((await ensureNatsServer({ line: '2.15' })).path, binary);
  const refusal = await conclave(`maintenance begin ${await cluster.waitForMetaLeader()}`);
  expect(refusal).toEqual({ code: 2, output: expect.stringMatching(/is the meta leader.*--accept-meta-election/s) });

  await runExample(['statefulset-upgrade.sh', 'nats'], { ...env, SERVICE: service.url }, (name) =>
    cluster.restart(name),
  );

  await stopChurn();
  for (const { name } of cluster.servers)
    expect(await cluster.monitor(name, '/varz')).toHaveProperty('version', expect.stringMatching(/^2\.15/));
  await expectEachOnce();
});

test('no second server is released', async ({ page }) => {
  const world = await startWorld({ fill: false, separateRoutes: true });
  afterServices(() => world.dispose());
  const { cluster } = world;
  const expectEachOnce = await startCountedTraffic(cluster, { A: 3, WIDE: 5 });
  const { service, env, conclave } = await serveForScripts(cluster, { urls: [clientUrl(cluster.server('n5'))] });
  const succeeds = async (words: string) => expect(await conclave(`maintenance ${words}`)).toMatchObject({ code: 0 });
  const waits = async (words: string, reason: string, seconds = 8) =>
    expect(await conclave(`maintenance ${words} --timeout ${seconds}`)).toEqual({
      code: 3,
      output: expect.stringContaining(reason),
    });
  await page.goto(service.address);
  await waitForHealthy(page);

  await test.step('after a script was killed while its leaders moved', async () => {
    const words = ['maintenance', 'begin', await leaderOf(cluster, 'WIDE'), '--service', service.url];
    const script = spawn(process.execPath, [serviceProgram, ...words], { env });
    const exit = once(script, 'exit');
    for await (const line of createInterface(script.stderr))
      if (line.startsWith('Moving leaders')) script.kill('SIGKILL');
    expect(await exit).toEqual([null, 'SIGKILL']);
    await succeeds('begin n1 --timeout 90');
    await waits('begin n2', 'n1 is in maintenance');
    await succeeds('cancel n1');
  });
  await test.step('after a script has ended between begin and end', async () => {
    await succeeds('begin n1');
    await Promise.all([
      waits('begin n2', 'n1 is in maintenance'),
      waits('begin n1', 'n1 is in maintenance'),
      waits('end n1', 'has not restarted'),
    ]);
    await goTo(page, 'servers/n2/maintenance');
    await expect(verdict(page)).toContainText('n1 is in maintenance, which a script of deploy began');
  });
  await test.step('after the service was killed', async () => {
    await service.stop('SIGKILL');
    await Promise.all([waits('begin n2', 'n1 is in maintenance', 35), service.start()]);
    await succeeds('cancel n1');
  });
  await test.step('while a page has the grant', async () => {
    await proceedTo(page, 'safe');
    await waits('begin n3', 'n2 is in maintenance');
    await page.getByRole('button', { name: 'Cancel', exact: true }).click();
  });
  await test.step('after a grant has expired while its server is away', async () => {
    await succeeds('begin n1 --for 10s');
    await cluster.kill('n1');
    await waits('begin n2', 'n1 is in maintenance', 15);
    await waits('begin n2', 'n1 is in maintenance', 4);
    await cluster.start('n1');
    await succeeds('end n1');
  });
  await test.step('while a replica lags', async () => {
    // On n1, n3 and n4. With both routes held, no election lets n4 catch up.
    await createStream(cluster, { name: 'LAGS', subjects: ['LAGS'], num_replicas: 3, placement: { tags: ['!az:b'] } });
    const leader = () => leaderOf(cluster, 'LAGS');
    if ((await leader()) !== 'n3')
      await askApp(cluster, 'STREAM.LEADER.STEPDOWN.LAGS', { placement: { preferred: 'n3' } });
    await expect.poll(leader, patient).toBe('n3');
    const traffic = await startPublishers(cluster, ['LAGS']);
    await succeeds('begin n1');
    await succeeds('cancel n1');
    for (const from of ['n1', 'n3']) cluster.holdRoute(from, 'n4');
    await waits('begin n1', 'not in sync', 15);
    for (const from of ['n1', 'n3']) cluster.releaseRoute(from, 'n4');
    await succeeds('begin n1');
    await traffic.close();
  });
  await expectEachOnce();
});
