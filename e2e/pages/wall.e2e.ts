import type { Page } from '@playwright/test';
import { addStream, generateCluster, nodeOf } from '#testing/scripted-server/cluster.ts';
import { demoCluster } from '#testing/scripted-server/demo-cluster.ts';
import { wallPages } from '#widgets/wall/wall-settings.ts';
import type { ScriptedWorld } from '#e2e/support/scripted.ts';
import { startService } from '#e2e/support/service.ts';
import { measureWall, wallScreens } from '#e2e/support/wall-type.ts';
import { expect, test } from './test.ts';

const settled = { timeout: 30_000 };
const longName = (index: number) => `<b>nats-production-eu-central-1-statefulset-${String(index)}`;

/** Twelve servers whose names are long and look like markup. */
function crowdedCluster() {
  const servers = Array.from({ length: 12 }, (_, index) => longName(index + 1));
  const cluster = generateCluster({ servers, streams: 24, accounts: ['APP'], imports: ['APP'] });
  addStream(cluster, 'APP', 'ALONE', [longName(12)]);
  return cluster;
}

async function openWall(page: Page, world: ScriptedWorld, query: string) {
  const { address } = await startService(world.serviceOptions('admin'));
  await page.goto(address.replace('/#', `/wall.html?${query}#`));
}

async function expectReadable(page: Page, what: string) {
  for (const [screen, size] of Object.entries(wallScreens)) {
    await page.setViewportSize(size);
    await expect
      .poll(() => measureWall(page), { ...settled, message: `${what} on ${screen}` })
      .toMatchObject({ smallest: screen === '4k' ? 80 : 40, faults: [] });
  }
}

test(
  'every page is readable on every screen, and the pages take turns',
  { tag: '@verify' },
  async ({ page, start }) => {
    const wall = page.getByTestId('wall');
    await openWall(page, await start(demoCluster()), 'pages=verdict');
    await expect(page.getByTestId('wall-sentence')).toHaveText('Healthy', settled);
    const show = (query: string) => page.goto(new URL(`wall.html?${query}`, page.url()).href);
    for (const name of wallPages) {
      await show(`pages=${name}`);
      await expect(wall).toHaveAttribute('data-page', name, settled);
      await expect(page.getByTestId('wall-sentence')).not.toBeEmpty(settled);
      await expectReadable(page, name);
    }
    await show('pages=lag,events&rotate=5s');
    for (const name of ['events', 'lag']) await expect(wall).toHaveAttribute('data-page', name, settled);
  },
);

test(
  'a long list turns by itself, and an incident takes the screen until it is over',
  { tag: '@verify' },
  async ({ page, start }) => {
    const cluster = crowdedCluster();
    await page.setViewportSize(wallScreens['1080p']);
    await openWall(page, await start(cluster), 'rotate=5s&pages=servers&tz=Asia/Kolkata');
    const shown = page.getByTestId('wall-server').filter({ visible: true });
    await expect(shown.first()).toContainText(longName(1), settled);
    await expect(shown.last()).toContainText(longName(12), settled);
    await expectReadable(page, 'long names');
    const there = (ago: number) => new Date(Date.now() - ago + 5.5 * 3_600_000).toISOString().slice(11, 16);
    const clock = await page.locator('header time').innerText();
    expect([there(0), there(60_000)]).toContain(clock.slice(0, 5));

    nodeOf(cluster, longName(12)).up = false;
    await expect(page.getByTestId('wall-sentence')).toHaveText('Outage', settled);
    await expect(page.getByTestId('wall-detail')).toHaveText('A server is not responding', settled);
    await expect(page.getByTestId('wall-subject').first()).toHaveText(longName(12));
    await expect(page.getByTestId('wall-server').first()).toContainText('not responding');
    await expect(page.getByTestId('wall-fact').first()).toContainText('ALONE', settled);
    await expectReadable(page, 'incident');

    nodeOf(cluster, longName(12)).up = true;
    await expect(page.getByTestId('wall')).toHaveAttribute('data-page', 'servers', settled);
  },
);
