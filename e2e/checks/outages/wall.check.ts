import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { makeTemporaryFolder } from '#scripts/cluster/folder.ts';
import { choosePort, releasePort } from '#scripts/cluster/ports.ts';
import { servePages } from '#scripts/serve/page-server.ts';
import { serveCluster } from '#scripts/service/for-cluster.ts';
import { demoBuild } from '#scripts/setup/build.ts';
import { chooseTriage } from '#e2e/support/action-menu.ts';
import { writeNextBuild } from '#e2e/support/next-build.ts';
import { test as base, expect } from '#e2e/support/test.ts';
import { wallScreens } from '#e2e/support/wall-type.ts';
import { healthy, notLive, notResponding, typeLogin, watchWall, type WallWatch } from '#e2e/support/wall-watch.ts';
import { createWall } from '#e2e/support/walls.ts';
import { startWorld, type Cluster, type World } from '#e2e/support/world.ts';
import { startCoreServer } from './core-server.ts';
import { startNetwork, type Network } from './network.ts';

const names = ['n1', 'n2', 'n3'];
const recovered = 120_000;

interface Fixtures {
  readonly network: Network;
  readonly wall: WallWatch;
  /** For files and a web server of the test's own. */
  readonly place: { readonly folder: string; readonly port: number };
  readonly world: World;
}

const test = base.extend<Fixtures>({
  network: async ({}, use) => {
    const network = await startNetwork();
    await use(network);
    network.close();
  },
  proxy: ({ network }, use) => use(network.proxy),
  wall: async ({ page }, use) => use(await watchWall(page)),
  place: async ({}, use) => {
    const place = { folder: makeTemporaryFolder(), port: await choosePort() };
    await use(place);
    releasePort(place.port);
    rmSync(place.folder, { recursive: true });
  },
  world: async ({ place }, use) => {
    const world = await startWorld({ names, fill: false, allowedOrigins: [`http://127.0.0.1:${String(place.port)}`] });
    await use(world);
    await world.dispose();
  },
});

test.use({ actionTimeout: 30_000 });

test('a wall that starts without quorum counts the servers that it cannot name', async ({ page, place, world }) => {
  await world.cluster.waitUntilHealthy();
  await Promise.all(names.map((name) => world.cluster.kill(name)));
  await world.cluster.start('n1');
  const service = await serveCluster({ ...world.serviceOptions('admin'), pages: demoBuild.directory, ...place });
  try {
    await page.setViewportSize(wallScreens['1080p']);
    await page.goto((await createWall(service, { query: 'pages=verdict' })).address);
    await expect(page.getByTestId('wall-sentence')).toHaveText('Outage', { timeout: recovered });
    await expect(page.getByTestId('wall-server')).toContainText(['2 of unknown name', 'n1']);
  } finally {
    await service.stop();
  }
});

test('a wall with the service', async ({ page, browser, wall, network, place, world }) => {
  const options = {
    ...world.serviceOptions('admin'),
    pages: demoBuild.directory,
    ...place,
    code: 'the-code-of-this-test-run',
  };
  let service = await serveCluster(options);
  const restart = async (change = {}) => {
    await service.stop();
    service = await serveCluster({ ...options, ...change });
  };
  try {
    const { address } = await createWall(service, { query: 'pages=verdict' });
    await wall.step('opened', () => page.goto(address), healthy);
    await failServers(wall, world.cluster, 'service cannot reach the cluster', restart);

    await wall.step('service killed', () => service.stop('SIGKILL'), notLive('service is unreachable'));
    await wall.step('reloaded meanwhile', () => page.reload(), /^none \| NOT LIVE This screen cannot reach/);
    await wall.step('service started', restart, healthy);
    await wall.step('service frozen', () => process.kill(service.pid, 'SIGSTOP'), notLive('is not responding'));
    await wall.step('service thawed', () => process.kill(service.pid, 'SIGCONT'), healthy);
    await wall.step('network silent', () => network.cut(), notLive('is not responding'));
    await wall.step('network back', () => network.mend(), healthy);
    await rejectCredentials(wall, world.cluster, 'admin');

    const console = await browser.newPage();
    await console.goto(service.address);
    await loseCoreServer(wall, world.cluster, restart, console);

    // Otherwise the wall may reload before its notice is read.
    await page.route('**/assets/next/**', (route) => route.abort());
    await wall.step('service upgraded', () => restart(writeNextBuild(place.folder)), /another version/);
    await page.unrouteAll();
    await wall.step('new version taken', () => waitForNextBuild(page), healthy);
    await expect(page).toHaveURL(address.replace(/#.*/, ''));
  } finally {
    await service.stop('SIGKILL');
  }
});

test('a wall without the service', async ({ page, wall, network, place, world }) => {
  const { cluster } = world;
  const urls = cluster.servers.map(({ wsUrl }) => wsUrl);
  let pages = await servePages({ root: demoBuild.directory, port: place.port, wsOrigins: urls });
  try {
    await page.goto(`${pages.url}/wall.html?pages=verdict`);
    await wall.step('signed in', () => typeLogin(page, urls, cluster.logins.observer), healthy);
    await failServers(wall, cluster, 'cluster is unreachable', () => page.reload());

    await wall.step('network silent', () => network.cut(), notLive('cluster is unreachable'));
    await wall.step('network back', () => network.mend(), healthy);
    await rejectCredentials(wall, cluster, 'observer');

    await pages.close();
    pages = await servePages({ root: writeNextBuild(place.folder).pages, port: place.port, wsOrigins: urls });
    await wall.step('new version taken when calm', () => waitForNextBuild(page), healthy);
  } finally {
    await pages.close();
  }
});

/** `restart` starts the wall's engine anew. */
async function failServers(wall: WallWatch, cluster: Cluster, unreachable: string, restart: () => Promise<unknown>) {
  await wall.keepsSaying(healthy, 15);
  await wall.step('n3 killed', () => cluster.kill('n3'), notResponding('n3'));
  await wall.step('engine restarted', restart, notResponding('n3'));
  await wall.step('n3 started', () => cluster.start('n3'), healthy, recovered);
  await wall.step('n2 frozen', () => cluster.freeze('n2'), notResponding('n2'));
  await wall.step('n2 thawed', () => cluster.thaw('n2'), healthy, recovered);
  await wall.step('n1 stopped cleanly', () => cluster.stop('n1'), notResponding('n1'));
  await wall.step('engine restarted', restart, /^live incident.*is not responding.*n1/);
  await wall.step(
    'all servers gone',
    () => Promise.all(['n2', 'n3'].map((n) => cluster.kill(n))),
    notLive(unreachable),
  );
  await wall.step('engine restarted', restart, new RegExp(`NOT LIVE.*${unreachable}`));
  await wall.step('all servers started', () => Promise.all(names.map((n) => cluster.start(n))), healthy, recovered);
}

async function rejectCredentials(wall: WallWatch, cluster: Cluster, login: 'admin' | 'observer') {
  const file = join(cluster.dir, 'accounts.conf');
  const accounts = readFileSync(file, 'utf8');
  const reload = (text: string) => {
    writeFileSync(file, text);
    for (const { pid } of cluster.servers) process.kill(pid!, 'SIGHUP');
  };
  const changed = accounts.replace(cluster.logins[login].password, 'another');
  await wall.step('password changed', () => reload(changed), /NOT LIVE.*The cluster rejects/);
  // Long enough for the connection to give up.
  await wall.keepsSaying(/NOT LIVE.*The cluster rejects/, 15);
  await wall.step('password changed back', () => reload(accounts), healthy);
}

async function loseCoreServer(wall: WallWatch, cluster: Cluster, restart: () => Promise<unknown>, console: Page) {
  const stop = await startCoreServer(cluster);
  try {
    await wall.step('core added, without JetStream', () => undefined, /^live verdict \| Healthy.*4/);
    await wall.step('core stopped', stop, notResponding('core'));
  } finally {
    await stop();
  }
  await wall.step('engine restarted', restart, /^live incident.*is not responding.*core/);
  const accept = async () => {
    await console
      .getByTestId('finding')
      .filter({ hasText: /^core\S* is (stopped|not responding)/ })
      .getByRole('link')
      .click();
    await chooseTriage(console, 'Accept…');
    await console.getByLabel('Reason').fill('retired');
    await console.getByRole('button', { name: 'Accept', exact: true }).click();
  };
  await wall.step('its incident accepted', accept, healthy);
  await console.close();
}

async function waitForNextBuild(page: Page) {
  await expect(page.locator('script[src*="assets/next/"]')).toBeAttached({ timeout: recovered });
}
