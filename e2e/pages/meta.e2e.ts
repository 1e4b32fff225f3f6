import type { Locator, Page } from '@playwright/test';
import { generateCluster, nodeOf } from '#testing/scripted-server/cluster.ts';
import { demoCluster } from '#testing/scripted-server/demo-cluster.ts';
import { goTo, openDemo, openHealthy } from '#e2e/support/console.ts';
import { expect, test } from './test.ts';

const drawing = (page: Page) => page.getByTestId('meta-drawing');
const member = (page: Page, name: string): Locator =>
  drawing(page).locator(`[data-testid="meta-peer"][data-server="${name}"]`);

test(
  'peers, zones and clusters can be selected by mouse and keyboard, and the URL keeps the selection',
  { tag: '@verify' },
  async ({ page, start }) => {
    await openHealthy(page, await start(demoCluster()), 'meta');
    await member(page, 'n2').click();
    await expect(page).toHaveURL(/meta\?servers=n2$/);
    await expect(member(page, 'n2')).toHaveAttribute('aria-checked', 'true');
    await member(page, 'n3').click();
    const bar = page.getByTestId('consequence-bar');
    await expect(bar).toHaveAttribute('data-servers', 'n2,n3');
    await expect(bar).toHaveAttribute('data-stops', /^[1-9]/);
    await expect(bar).toContainText(/2 servers selected · \d+ streams would stop/);

    // Continues from the focused peer. Space deselects it.
    await page.keyboard.press(' ');
    await expect(page).toHaveURL(/servers=n2$/);
    await page.keyboard.press('ArrowRight');
    await page.keyboard.press('ArrowLeft');
    await expect(member(page, 'n3')).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(member(page, 'n3')).toHaveAttribute('aria-checked', 'true');

    await expect(bar).toHaveAttribute('data-servers', 'n2,n3');
    const stops = (await bar.getAttribute('data-stops'))!;
    await goTo(page, 'overview');
    await goTo(page, 'meta?servers=n2,n3');
    await expect(bar).toHaveAttribute('data-stops', stops);
    await bar.getByRole('link', { name: 'Open failure impact' }).click();
    await expect(page).toHaveURL(/what-if\?servers=n2%2Cn3|what-if\?servers=n2,n3/);
    await expect(page.getByTestId('what-if')).toHaveAttribute('data-stops', stops);

    await goTo(page, 'meta');
    await drawing(page).locator('[data-testid="meta-place"][data-place="az:a"]').click();
    await expect(bar).toHaveAttribute('data-servers', 'n1,n4');
    await bar.getByRole('button', { name: 'Clear' }).click();
    await expect(bar).toHaveCount(0);
  },
);

test(
  'shows unnamed peers, servers outside the meta group, and about a hundred peers by cluster and zone',
  { tag: '@verify' },
  async ({ page, start }) => {
    const nameless = 'Server name unknown at this time (peerID: Zx9YwV21)';
    const names = Array.from({ length: 98 }, (_, index) => `nats-${String(index)}`);
    const cluster = generateCluster({ servers: [...names, nameless, 'outsider'], streams: 50, accounts: ['APP'] });
    for (const [index, name] of names.entries()) {
      nodeOf(cluster, name).tags = [`az:${'abc'[index % 3] ?? ''}`];
      nodeOf(cluster, name).cluster = index < 49 ? 'east' : 'west';
    }
    nodeOf(cluster, nameless).up = false;
    cluster.metaMembers = cluster.metaMembers.filter((name) => name !== 'outsider');
    await openDemo(page, await start(cluster));
    await goTo(page, 'meta', new URL(page.url()).hash.split('/')[2]);
    await expect(drawing(page).getByTestId('meta-peer')).toHaveCount(99, { timeout: 20_000 });
    await expect(drawing(page).locator('[data-ghost="true"]')).toHaveText(/peer .*no such server/);
    await expect(page.locator('[data-testid="meta-outsider"][data-server="outsider"]')).toHaveAttribute(
      'data-why',
      'notMember',
    );
    await drawing(page).locator('[data-testid="meta-place"][data-place="west"]').click();
    await expect(page.getByTestId('consequence-bar')).toContainText('49 servers selected');
    await expect(page.getByTestId('consequence-bar')).toContainText('the meta group would lose quorum');
  },
);
