import { lstatSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from '@playwright/test';
import type { LoginName } from '#scripts/cluster/accounts.ts';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { fillDemo } from '#scripts/fixture/fill.ts';
import { startTraffic } from '#scripts/fixture/traffic.ts';
import { ensureNatsCli } from '#scripts/nats-cli/ensure.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { launchService } from '#scripts/service/process.ts';
import { root, run } from '#scripts/setup/run.ts';
import { waitForHealthy } from '#e2e/support/console.ts';
import { pack, runNpm } from '#e2e/support/package.ts';
import { collectErrors, visitEveryScreen } from './every-screen.ts';

let scratch: string;
let cluster: Cluster;
let traffic: Awaited<ReturnType<typeof startTraffic>>;

test.beforeAll(async () => {
  scratch = mkdtempSync(join(tmpdir(), 'conclave-package-'));
  cluster = await startCluster({ binary: (await ensureNatsServer({ line: newestLine })).path, websocket: false });
  await fillDemo(cluster);
  traffic = await startTraffic(cluster);
  const cli = await ensureNatsCli().catch(() => null);
  console.log(`contexts written ${cli === null ? 'without the nats CLI' : `by the nats CLI ${cli.version}`}`);
  for (const login of ['admin', 'orders', 'app'] as const) await saveContext(login, cli?.path);
});
test.afterAll(async () => {
  await traffic.stop();
  await cluster.dispose();
  rmSync(scratch, { recursive: true, force: true });
});

async function packedFile() {
  const { filename, size, files } = await pack('--pack-destination', scratch);
  console.log(`${filename}: ${String(files.length)} files, ${megabytes(size)} packed`);
  return join(scratch, filename);
}

/** Installs the last commit, not the working tree. */
const gitUrl = () => Promise.resolve(`git+${pathToFileURL(root).href}`);

const installations = [
  { title: 'the packed file', source: packedFile, flags: [], bin: 'node_modules/.bin' },
  { title: 'the git URL', source: gitUrl, flags: [], bin: 'node_modules/.bin' },
  { title: 'the git URL, globally', source: gitUrl, flags: ['--global'], bin: 'bin' },
];

for (const { title, source, flags, bin } of installations) {
  test(`installed from ${title}, conclave shows every screen`, async ({ page }) => {
    const folder = mkdtempSync(join(scratch, 'installed-'));
    const from = await source();
    const installing = performance.now();
    await runNpm('install', ...flags, '--prefix', folder, from);
    console.log(`installed in ${secondsSince(installing)}, ${megabytes(sizeOnDisk(folder))} on disk`);

    const errors = await collectErrors(page);
    const starting = performance.now();
    const service = await launchService(
      ['--context', 'admin', '--account-context', 'orders', '--account-context', 'app', '--port', '0'],
      { program: join(folder, bin, 'conclave'), env: { XDG_CONFIG_HOME: scratch, XDG_STATE_HOME: folder } },
    );
    try {
      const ready = secondsSince(starting);
      await page.goto(service.oneTimeAddress);
      await waitForHealthy(page);
      console.log(`from the command: ${ready} to the address, ${secondsSince(starting)} to the complete overview`);
      console.log(`${String(await visitEveryScreen(page))} screens shown`);
      await page.goto(`${service.url}/wall.html`);
      await expect(page.getByTestId('wall')).toHaveAttribute('data-liveness', 'live');
      expect(errors).toEqual([]);
    } finally {
      await service.stop();
    }
  });
}

/** Saves a context under the login's name. */
async function saveContext(login: LoginName, cli: string | undefined) {
  const { user, password } = cluster.logins[login];
  const url = `nats://127.0.0.1:${String(cluster.server('n1').clientPort)}`;
  if (cli === undefined) {
    mkdirSync(join(scratch, 'nats/context'), { recursive: true });
    writeFileSync(join(scratch, `nats/context/${login}.json`), JSON.stringify({ url, user, password }));
    return;
  }
  const env = { XDG_CONFIG_HOME: scratch, NATS_URL: url, NATS_USER: user, NATS_PASSWORD: password };
  expect((await run(cli, ['context', 'add', login], { env })).code, 'exit code of the nats CLI').toBe(0);
}

function sizeOnDisk(path: string): number {
  const found = lstatSync(path);
  const inside = found.isDirectory() ? readdirSync(path) : [];
  return inside.reduce((sum, name) => sum + sizeOnDisk(join(path, name)), found.blocks * 512);
}

const megabytes = (bytes: number) => `${(bytes / 1e6).toFixed(1)} MB`;
const secondsSince = (start: number) => `${((performance.now() - start) / 1000).toFixed(1)} s`;
