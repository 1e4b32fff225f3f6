import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from '@playwright/test';
import type { LoginName } from '#scripts/cluster/accounts.ts';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { fillDemo } from '#scripts/fixture/fill.ts';
import { startTraffic } from '#scripts/fixture/traffic.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { launchService } from '#scripts/service/process.ts';
import { root } from '#scripts/setup/run.ts';
import { waitForHealthy } from '#e2e/support/console.ts';
import { pack, runNpm } from '#e2e/support/package.ts';
import { collectErrors, visitEveryScreen } from '#e2e/support/every-screen.ts';

let scratch: string;
let cluster: Cluster;
let traffic: Awaited<ReturnType<typeof startTraffic>>;

test.beforeAll(async () => {
  scratch = mkdtempSync(join(tmpdir(), 'conclave-package-'));
  cluster = await startCluster({ binary: (await ensureNatsServer({ line: newestLine })).path, websocket: false });
  await fillDemo(cluster);
  traffic = await startTraffic(cluster);
  for (const login of ['admin', 'orders', 'app'] as const) saveContext(login);
});
test.afterAll(async () => {
  await traffic.stop();
  await cluster.dispose();
  rmSync(scratch, { recursive: true, force: true });
});

async function packedFile() {
  const { filename } = await pack('--pack-destination', scratch);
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
    await runNpm('install', ...flags, '--prefix', folder, from);

    const errors = await collectErrors(page);
    const service = await launchService(
      ['--context', 'admin', '--account-context', 'orders', '--account-context', 'app', '--port', '0'],
      { program: join(folder, bin, 'conclave'), env: { XDG_CONFIG_HOME: scratch, XDG_STATE_HOME: folder } },
    );
    try {
      await page.goto(service.oneTimeAddress);
      await waitForHealthy(page);
      await visitEveryScreen(page);
      await page.goto(`${service.url}/wall.html`);
      await expect(page.getByTestId('wall')).toHaveAttribute('data-liveness', 'live');
      expect(errors).toEqual([]);
    } finally {
      await service.stop();
    }
  });
}

/** Saves a context under the login's name. */
function saveContext(login: LoginName) {
  const { user, password } = cluster.logins[login];
  const url = `nats://127.0.0.1:${String(cluster.server('n1').clientPort)}`;
  mkdirSync(join(scratch, 'nats/context'), { recursive: true });
  writeFileSync(join(scratch, `nats/context/${login}.json`), JSON.stringify({ url, user, password }));
}
