import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { addStream, generateCluster } from '#testing/scripted-server/cluster.ts';
import { demoCluster } from '#testing/scripted-server/demo-cluster.ts';
import { goTo, openDemo, openHealthy, pressChord } from '#e2e/support/console.ts';
import { expect, test } from './test.ts';

// Tall enough for all demo rows: only visible rows have labels.
test.use({ viewport: { width: 1440, height: 1_400 } });

test(
  'cells can be reached, explained and linked with the keyboard alone, including empty ones',
  { tag: '@verify' },
  async ({ page, start }) => {
    const world = await start(demoCluster());
    await openHealthy(page, world);
    await pressChord(page, 'p');
    await expect(page).toHaveURL(/#\/c\/C1\/placement/);
    const grid = page.getByTestId('placement-matrix');
    await expect(grid).toBeVisible();
    await page.keyboard.press('j');
    await expect(grid).toBeFocused();
    await page.keyboard.press('ArrowDown');
    const said = page.getByTestId('placement-explanation');
    await expect(said).toHaveAttribute('data-server', 'n1');
    const seen = new Set<string>();
    for (let column = 0; column < 5; column += 1) {
      await expect(said).toHaveAttribute('data-server', `n${column + 1}`);
      await expect(said).toHaveAttribute('data-state', /^(leader|follower|empty)$/);
      const state = (await said.getAttribute('data-state'))!;
      seen.add(state);
      await expect(said).toContainText(
        state === 'empty'
          ? /is eligible for a replica|No replica on n\d/
          : /Matches the stream’s placement|has no placement constraints/,
      );
      await expect(said).toContainText('The meta leader may choose differently');
      await page.keyboard.press('ArrowRight');
    }
    expect([...seen]).toEqual(expect.arrayContaining(['leader', 'empty']));
    await expect(page).toHaveURL(/at=n5/);

    await page.keyboard.press('s');
    await expect(page).toHaveURL(/servers=n5/);
    await expect(page.getByTestId('consequence-bar')).toHaveAttribute('data-servers', 'n5');
    const zone = page.locator('[data-testid="zone-pick"][data-zone="az:a"]');
    await zone.click();
    await expect(page).toHaveURL(/servers=n1%2Cn4%2Cn5/);
    await expect(page.getByTestId('consequence-bar')).toContainText('the meta group would lose quorum');
    await zone.click();
    await expect(page).toHaveURL(/servers=n5/);
    const address = page.url();
    await page.goto('about:blank');
    await openDemo(page, world);
    await page.evaluate((hash) => {
      location.hash = hash;
    }, new URL(address).hash);
    await expect(said).toHaveAttribute('data-server', 'n5');
    await page.getByTestId('consequence-bar').getByRole('link', { name: 'Open failure impact' }).click();
    await expect(page.getByTestId('what-if')).toHaveAttribute('data-servers', 'n5');
    const affected = page.getByTestId('what-if-streams').getByTestId('stream-row').first();
    await expect(affected).toBeVisible();
    await page.keyboard.press('j');
    await expect(affected).toBeFocused();
  },
);

test('PNG and CSV exports contain all rows, and names cannot become formulas', async ({ page, start }) => {
  const cluster = generateCluster({ servers: 9, streams: 2_000, accounts: 20, r3Share: 1 });
  addStream(cluster, 'ACC1', '=cmd()', ['n1', 'n2', 'n3']);
  await openDemo(page, await start(cluster));
  await goTo(page, 'placement');
  await expect(page.getByRole('heading', { level: 1 })).toContainText('2,001 streams on 9 servers', {
    timeout: 20_000,
  });

  const csv = (await readFile(await download(page, 'CSV'), 'utf8')).split('\r\n');
  expect(csv).toHaveLength(2_001 + 2);
  expect(csv.find((line) => line.includes('cmd()'))).toMatch(/^ACC1,'=cmd\(\),.*,leader,follower,follower,/);

  const png = await readFile(await download(page, 'PNG'));
  const { width, height, colours } = await page.evaluate(
    async (data) => {
      const bitmap = await createImageBitmap(new Blob([new Uint8Array(data)], { type: 'image/png' }));
      const context = Object.assign(document.createElement('canvas'), {
        width: bitmap.width,
        height: bitmap.height,
      }).getContext('2d')!;
      context.drawImage(bitmap, 0, 0);
      const bottom = context.getImageData(0, bitmap.height - 40, bitmap.width, 40);
      return {
        width: bitmap.width,
        height: bitmap.height,
        colours: new Set(new Uint32Array(bottom.data.buffer)).size,
      };
    },
    [...png],
  );
  expect(width).toBeGreaterThan(600);
  // Rows are scaled down so that the last ones still fit.
  expect(height).toBeLessThanOrEqual(16_000);
  expect(height).toBeGreaterThan(2_001);
  expect(colours).toBeGreaterThan(2);
});

test('a stream can be expanded to show its consumers’ replicas', { tag: '@verify' }, async ({ page, start }) => {
  await openHealthy(page, await start(demoCluster()), 'placement');
  await page.getByTestId('placement-matrix').focus();
  await page.keyboard.press('/');
  await page.keyboard.type('ORDERS_0');
  await expect(page.getByTestId('placement-row')).toHaveCount(1);
  await page.getByTestId('placement-matrix').focus();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Space');
  await expect(page.locator('[data-testid="placement-consumer"][data-consumer="worker"]')).toHaveCount(1);
  const leader = page.locator('[data-testid="placement-consumer-cell"][data-state="leader"]');
  await expect(leader.first()).toBeAttached({ timeout: 15_000 });
});

async function download(page: Page, name: string): Promise<string> {
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name, exact: true }).click(),
  ]);
  return file.path();
}
