import type { Page } from '@playwright/test';
import { realisticName, realisticServers, shardName } from '#scripts/demo/realistic.ts';
import { addStream, nodeOf, type ScriptedCluster } from '#testing/scripted-server/cluster.ts';
import { realisticCluster } from '#testing/scripted-server/realistic-cluster.ts';
import { wallPages } from '#widgets/wall/wall-settings.ts';
import { goTo, openDemo, openHealthy } from '#e2e/support/console.ts';
import { nameFaults, shownTexts } from '#e2e/support/name-faults.ts';
import { realisticPages } from '#e2e/support/realistic-pages.ts';
import { startService } from '#e2e/support/service.ts';
import { measureWall, wallScreens } from '#e2e/support/wall-type.ts';
import { expect, test } from './test.ts';

const laptop = { width: 1366, height: 768 };
const screens = [{ width: 390, height: 844 }, laptop, { width: 1920, height: 1080 }];
const settled = { timeout: 30_000 };

function fiveServers(): ScriptedCluster {
  const servers = [0, 1, 2, 3, 4].map((ordinal) => `${realisticName}-${ordinal}`);
  const cluster = realisticCluster(servers);
  addStream(cluster, '$G', 'PROD_COMMERCE_AUDIT_EVENTS_V2', servers);
  return cluster;
}

/** A follower of every stream is behind, so that the lists of lag have rows. */
function lagging(cluster: ScriptedCluster): ScriptedCluster {
  for (const { copies, behind } of cluster.streams.values()) if (copies[1]) behind.set(copies[1], 40);
  return cluster;
}

/** Keeps what the placement matrix last wrote at its left edge. */
function recordCanvas() {
  const { prototype } = CanvasRenderingContext2D;
  const { fillText, putImageData } = Object.getOwnPropertyDescriptors(prototype);
  prototype.putImageData = function (...args: unknown[]) {
    this.canvas.dataset['rows'] = '';
    Reflect.apply(putImageData.value!, this, args);
  };
  prototype.fillText = function (text, x, y) {
    if (x <= 20) this.canvas.dataset['rows']! += `${text}\n`;
    fillText.value!.call(this, text, x, y);
  };
}

async function expectRowsApart(page: Page, what: string) {
  const rows = new Map<string, string>();
  for (const { row, isName, visible } of await shownTexts(page))
    if (row !== null && isName) rows.set(row, `${rows.get(row) ?? ''} ${visible}`);
  const canvas = page.locator('canvas');
  if (rows.size === 0) await expect(canvas).toHaveAttribute('data-rows', /\n.+\n/);
  const labels = rows.size > 0 ? [...rows.values()] : (await canvas.getAttribute('data-rows'))!.split('\n');
  expect
    .soft(
      labels.filter((label, at) => labels.indexOf(label) < at),
      what,
    )
    .toEqual([]);
}

test(
  'with long names, no two objects look the same in any list or drawing',
  { tag: '@verify' },
  async ({ page, start }) => {
    test.slow();
    const cluster = lagging(fiveServers());
    const servers = [...cluster.nodes.keys()];
    await page.addInitScript(recordCanvas);
    await openDemo(page, await start(cluster));
    await goTo(page, 'lag');
    await expect(page.getByTestId('lag-row').first()).toBeVisible(settled);
    nodeOf(cluster, servers[2]!).up = false;
    await expect(page.getByTestId('answered')).toHaveAttribute('data-state', 'warn', settled);
    const lists = ['streams', 'consumers', 'placement', 'placement-table', 'lag'];
    for (const [name, [path, shown]] of Object.entries(realisticPages(servers))) {
      await goTo(page, path);
      await expect(page.locator(shown).first()).toBeAttached(settled);
      for (const size of screens) {
        await page.setViewportSize(size);
        const what = `${name} at ${size.width} px`;
        await expect
          .configure({ soft: true })
          .poll(() => nameFaults(page), what)
          .toEqual([]);
        if (lists.includes(name)) await expectRowsApart(page, what);
      }
    }
  },
);

test(
  'the wall tells long names apart, and gives the problem before the name',
  { tag: '@verify' },
  async ({ page, start }) => {
    const cluster = lagging(realisticCluster());
    const { address, url } = await startService((await start(cluster)).serviceOptions('admin'));
    await page.goto(address.replace('/#', '/wall.html#'));
    await expect(page.getByTestId('wall')).toBeVisible(settled);
    const check = async (name: string) => {
      await expect(page.getByTestId('wall')).toHaveAttribute('data-page', name, settled);
      await expect(page.getByTestId('wall-sentence')).not.toBeEmpty(settled);
      for (const size of Object.values(wallScreens).toReversed()) {
        await page.setViewportSize(size);
        await expect
          .poll(async () => [...(await measureWall(page)).faults, ...(await nameFaults(page))], name)
          .toEqual([]);
      }
    };
    for (const name of wallPages) {
      await page.goto(`${url}/wall.html?pages=${name}`);
      await check(name);
    }
    nodeOf(cluster, realisticServers[2]!).up = false;
    await expect(page.getByTestId('wall-detail')).toHaveText('A server is not responding', settled);
    await check('incident');
    await expect(page.getByTestId('wall-server').filter({ visible: true })).toHaveCount(3);
  },
);

test(
  'a label stays while the list moves, and a resized column is kept',
  { tag: '@verify' },
  async ({ page, context, start }) => {
    const name = shardName('ORDER_FULFILLMENT', 3);
    const shown = page.getByRole('link', { name, exact: true }).locator('bdi');
    const header = page.getByRole('columnheader').first();
    const width = async () => Math.round((await header.boundingBox())!.width);
    await context.grantPermissions(['clipboard-read']);
    await page.setViewportSize({ width: 1366, height: 1000 });
    await openHealthy(page, await start(), 'streams');
    await expect(shown).toBeVisible();
    await expect(page.locator('[data-measuring]')).toHaveCount(0);
    const before = await width();
    const edge = (await header.getByTestId('resize-column').boundingBox())!;
    await page.mouse.move(edge.x + 4, edge.y + 4);
    await page.mouse.down();
    await page.mouse.move(edge.x + 4 - before + 240, edge.y + 4);
    await page.mouse.up();
    await expect.poll(width).toBe(240);
    await expect(shown).toHaveAttribute('data-label', /ORDER….*_03$/);
    const label = (await shown.getAttribute('data-label'))!;

    await page.getByRole('grid').evaluate((grid) => grid.scrollTo(0, 500));
    await expect(page.getByTestId('stream-row').first()).not.toHaveAttribute('data-index', '0');
    await expect(shown).toHaveAttribute('data-label', label);
    await page.getByPlaceholder('Filter streams').fill(name);
    await expect(page.getByTestId('stream-row')).toHaveCount(1);
    await expect(shown).toHaveAttribute('data-label', label);

    await header.getByRole('button').press('Shift+ArrowRight');
    await shown.evaluate(({ firstChild: text }) => getSelection()!.setBaseAndExtent(text!, 2, text!, 9));
    await page.keyboard.press('ControlOrMeta+c');
    expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(name);
    await page.reload();
    await expect.poll(width, settled).toBe(264);
    await header.getByTestId('resize-column').dblclick();
    await page.getByPlaceholder('Filter streams').clear();
    await expect.poll(width).toBe(before);
  },
);

test('on a laptop, the guide shows what to do without scrolling', { tag: '@verify' }, async ({ page, start }) => {
  const cluster = realisticCluster();
  await page.setViewportSize(laptop);
  await openHealthy(page, await start(cluster));
  nodeOf(cluster, realisticServers[2]!).up = false;
  await page.locator('[data-testid="consequence"][data-code="streamReduced"]').first().waitFor(settled);
  await page.getByTestId('finding').getByRole('link').first().click();
  const guide = page.getByTestId('incident-guide');
  await expect(guide.getByRole('heading', { name: 'Do now' })).toBeInViewport({ ratio: 1 });
  await expect(guide.locator('ol > li').first()).toBeInViewport({ ratio: 1 });
});

test(
  'on a slow machine, a name is not shown cut off while it waits for its label',
  { tag: '@verify' },
  async ({ page, start }) => {
    await page.setViewportSize(laptop);
    await openHealthy(page, await start());
    const inks = await page.evaluateHandle(() => {
      const seen = new Set<string>();
      new MutationObserver(() => {
        for (const name of document.querySelectorAll('[data-fitting]'))
          seen.add(getComputedStyle(name).webkitTextFillColor);
      }).observe(document, { subtree: true, attributeFilter: ['data-fitting'] });
      return seen;
    });
    const devTools = await page.context().newCDPSession(page);
    await devTools.send('Emulation.setCPUThrottlingRate', { rate: 10 });
    await goTo(page, 'streams');
    await expect.poll(() => inks.evaluate((seen) => [...seen]), settled).toEqual(['rgba(0, 0, 0, 0)']);
  },
);
