/** The image beside real servers, with what Compose and the chart give it. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { expect, test, type Page } from '@playwright/test';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { ensureFromConda } from '#scripts/setup/conda.ts';
import { outputOf } from '#e2e/support/programs.ts';
import { stopServices } from '#e2e/support/service.ts';
import { password } from '#e2e/support/team.ts';
import { renderPod } from './chart.ts';
import { startHosts, type ContainerOrder } from './containers.ts';
import { buildImage, ensureContainerTools, type BuiltImage } from './image.ts';

type Hosts = Awaited<ReturnType<typeof startHosts>>;
interface ComposeService {
  readonly entrypoint: readonly string[];
  readonly command: readonly string[];
  readonly environment: Record<string, string>;
  readonly volumes: readonly [{ readonly target: string }];
}

const patient = { timeout: 120_000 };
const url = 'http://localhost:4280';
const volume = '/var/lib/conclave';
const pods = ['bus-nats-0', 'bus-nats-1', 'bus-nats-2'];
const podNames = pods.map((pod) => `${pod}.bus-nats-headless bus-nats-headless`);
const responding = (page: Page) => page.locator('[data-testid="server-row"][data-presence="answering"]');
let folder: string;
let image: BuiltImage;
let programs: Record<string, string>;

test.beforeAll(async () => {
  folder = mkdtempSync(`${tmpdir()}/conclave-image-`);
  await ensureContainerTools();
  await ensureFromConda('helm', 'docker-compose');
  image = await buildImage(folder);
  programs = { '/usr/bin/nats-server': (await ensureNatsServer({ line: newestLine })).path };
});
test.use({ actionTimeout: patient.timeout });
test.afterEach(stopServices);
test.afterAll(() => rmSync(folder, { recursive: true }));

async function serve(hosts: Hosts, order: Omit<ContainerOrder, 'volume'>) {
  const conclave = await hosts.run(0, { ...order, volume });
  await expect.poll(conclave.output, patient).toContain(`Conclave is ready at ${url}.`);
  expect(await hosts.status(0, '4280/livez')).toBe('200');
  return conclave;
}

async function signIn(hosts: Hosts, page: Page, { env = {}, files = {} }: Partial<ContainerOrder>) {
  await hosts.publish(0, 4280);
  await page.goto(url);
  await page.getByLabel('Name').fill('admin');
  await page.getByLabel('Password').fill(files[env['CONCLAVE_ADMIN_PASSWORD_FILE']!]!);
  await page.keyboard.press('Enter');
}

/** With the settings of the NATS chart 2.14.2. Its defaults are one server without JetStream. */
function startPod(hosts: Hosts, n: number, isCluster = true, more = {}) {
  const routes = pods.map((pod) => `nats://${pod}.bus-nats-headless:6222`);
  const cluster = { name: 'bus-nats', no_advertise: true, port: 6222, routes };
  const jetstream = { max_file_store: 10 * 2 ** 30, max_memory_store: 0, store_dir: '/data' };
  const config = {
    server_name: pods[n],
    port: 4222,
    http_port: 8222,
    ...(isCluster && { cluster, jetstream }),
    ...more,
  };
  const files = { '/etc/nats.conf': JSON.stringify(config, null, 2) };
  return hosts.run(n + 1, { args: ['nats-server', '--config', '/etc/nats.conf'], files, programs, volume: '/data' });
}

const expectHealth = (hosts: Hosts, status: string, host = 1) =>
  expect.poll(() => hosts.status(host, '8222/healthz'), patient).toBe(status);

test('does not start without a way to sign in', async () => {
  const hosts = await startHosts(folder, image, ['conclave']);
  const conclave = await hosts.run(0, { volume, env: { CONCLAVE_ALLOW_HTTP: 'true' } });
  expect([await conclave.exited, conclave.output()]).toEqual([
    1,
    expect.stringContaining('CONCLAVE_ADMIN_PASSWORD_FILE'),
  ]);
});

test('as in the Compose file', async ({ page }) => {
  const config = await outputOf('docker-compose', '--file=deploy/compose.yaml', 'config', '--format=json');
  const { conclave: own, ...servers } = (JSON.parse(config) as { services: Record<string, ComposeService> }).services;
  const hosts = await startHosts(folder, image, ['conclave', ...Object.keys(servers)]);
  const order = { env: own!.environment, files: { '/run/secrets/admin-password': password } };
  const conclave = await serve(hosts, order);
  for (const [at, { entrypoint, command, volumes }] of Object.values(servers).entries())
    await hosts.run(at + 1, { args: [...entrypoint, ...command], programs, volume: volumes[0].target });
  await signIn(hosts, page, order);
  await expect(responding(page)).toHaveCount(3, patient);
  await expect.poll(conclave.output, patient).toContain('Signed in to the account $G.');
  expect((await fetch(`${url}/api/v1/verdict`)).status).toBe(403);
  expect(await conclave.exec('node', '-p', 'process.getuid()')).toBe('1000');
  await expect(conclave.exec('sh', '-c', ': > /tmp/file')).rejects.toThrow('Read-only file system');
  expect((await conclave.exec('conclave', 'open')).startsWith(`${url}/#code=`)).toBe(true);
  expect(await conclave.stop()).toBe(0);
  expect(conclave.output()).not.toMatch(/#code=|horse/);

  await (await serve(hosts, order)).stop('KILL');
  await serve(hosts, order);
  await page.reload();
  await expect(responding(page)).toHaveCount(3, patient);
});

test("as in the chart, beside the NATS chart's defaults", async ({ page }) => {
  const hosts = await startHosts(folder, image, ['conclave', podNames[0]!]);
  const plain = await startPod(hosts, 0, false);
  await expectHealth(hosts, '200');
  const order = await renderPod({ nats: { release: 'bus' } });
  await serve(hosts, order);
  await signIn(hosts, page, order);
  await expect(page.getByTestId('service-screen')).toContainText('JetStream', patient);
  await plain.stop();
  await startPod(hosts, 0, false, { jetstream: { store_dir: '/data' } });
  await expect(responding(page)).toHaveCount(1, patient);
});

for (const user of ['', 'sys'])
  test(`as in the chart, with and without quorum, ${user ? 'as' : 'without'} a system user`, async ({ page }) => {
    const hosts = await startHosts(folder, image, ['conclave', ...podNames]);
    const accounts = user ? { accounts: { SYS: { users: [{ user, password }] } }, system_account: 'SYS' } : {};
    const servers = await Promise.all(pods.map((_, n) => startPod(hosts, n, true, accounts)));
    await expectHealth(hosts, '200');
    const secretFiles = user ? { 'password-file': { secret: 'sys', key: 'password' } } : {};
    const order = await renderPod(
      { nats: { release: 'bus' }, options: { user, 'log-format': 'json' }, secretFiles },
      { password },
    );
    const conclave = await serve(hosts, order);
    await signIn(hosts, page, order);
    await expect(responding(page)).toHaveCount(3, patient);

    const own = /Connected to ([\w-]+)/.exec(conclave.output())![1]!;
    await servers[pods.indexOf(own)]!.signal('STOP');
    await expect.poll(conclave.output, patient).toContain(`${own} is not responding`);
    await page.getByTestId('finding').getByRole('link').first().click();
    await page.getByLabel('How the servers are run').selectOption('kubernetes');
    await page.getByLabel('serverNamePrefix').fill('bus-');
    await expect(page.getByText(/^kubectl describe pod nats-\d/).first()).toBeVisible();

    await Promise.all(servers.map((server) => server.stop('KILL')));
    await expect.poll(conclave.output, patient).toContain('"code":"clusterUnreachable"');
    await conclave.stop();
    for (const line of conclave.output().trim().split('\n')) expect(JSON.parse(line)).toHaveProperty('time');

    // Such a pod is not ready, so only the headless Service lists it.
    await startPod(hosts, 2, true, accounts);
    await expectHealth(hosts, '503', 3);
    const restarted = await serve(hosts, order);
    await expect.poll(restarted.output, patient).toContain('"code":"metaNoQuorum"');
    await expect(responding(page)).toHaveCount(1, patient);
    await expect(page.getByTestId('answered')).toContainText('1/3 responding');
    await expect(page.getByRole('main')).toContainText('No server reports the names of the others');
  });
