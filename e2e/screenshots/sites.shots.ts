import { expect, test, type Page } from '@playwright/test';
import { addStream, generateCluster, nodeOf } from '#testing/scripted-server/cluster.ts';
import { expectClean } from '#e2e/support/axe.ts';
import { chooseRole, goTo, waitForOverview } from '#e2e/support/console.ts';
import { startScriptedWorld } from '#e2e/support/scripted.ts';
import { startWorld } from '#e2e/support/world.ts';
import { saveInBothThemes } from './save.ts';

const patiently = { timeout: 120_000 };

async function openFlows(page: Page, { demoUrl }: { demoUrl: string }, cluster: string) {
  await page.setViewportSize({ width: 1440, height: 900 });
  await page.goto(demoUrl);
  await chooseRole(page, 'admin');
  await waitForOverview(page);
  await goTo(page, 'topology?view=flows', cluster);
  await expect(page.getByTestId('flows-headline')).toContainText('has caught up', patiently);
  return page.getByTestId('site-pair').first();
}

test('an edge that is cut off, and what it has lost when it is back', async ({ page }) => {
  test.setTimeout(720_000);
  const world = await startWorld({ topology: 'edge', traffic: true });
  try {
    const worst = await openFlows(page, world, 'central');
    await saveInBothThemes(page, 'flows-calm-1440');
    await goTo(page, 'streams?filter=sales.edge2.x', 'central');
    await expect(page.getByTestId('subject-route')).toContainText('Copied to');
    await saveInBothThemes(page, 'flows-subject-1440');
    await goTo(page, 'topology?view=flows', 'central');
    world.cluster.uplinks!.cut('leaf2');
    await expect(worst).toContainText(/edge2.*cut off.*Loss begins: in about \d.*Waiting: about \d{3}/, patiently);
    await expectClean(page);
    await saveInBothThemes(page, 'flows-cut-1440');
    await expect(worst).toContainText(/Loss begins: now/, { timeout: 240_000 });
    await goTo(page, 'overview', 'central');
    await saveInBothThemes(page, 'flows-cut-overview-1440');
    await goTo(page, 'topology?view=flows', 'central');
    world.cluster.uplinks!.join('leaf2');
    await expect(worst).toContainText(/edge2.*in sync.*Skipped: \d+/, { timeout: 180_000 });
    await saveInBothThemes(page, 'flows-skipped-1440');
    await page.getByTestId('flow-row').first().click();
    await expect(page.getByTestId('balance')).toContainText('will never arrive');
    await page.setViewportSize({ width: 1440, height: 1500 });
    await saveInBothThemes(page, 'flows-stream-1440');
  } finally {
    await world.dispose();
  }
});

test('200 edge sites, of which three are cut off', async ({ page }) => {
  test.setTimeout(360_000);
  const shops = Array.from({ length: 200 }, (_, at) => `shop${at + 1}`);
  const hub = ['n1', 'n2', 'n3'];
  const cluster = generateCluster({ servers: [...hub, ...shops], streams: 0, accounts: ['APP'] });
  cluster.metaMembers = hub;
  const sites = shops.map((shop, at) => {
    Object.assign(nodeOf(cluster, shop), { domain: shop, cluster: shop });
    cluster.links.leafs.add(`${shop} n1`);
    const upstream = addStream(cluster, 'APP', `SALES_${shop}`, [shop], { config: { max_msgs: 2000 + 40 * at } });
    return {
      shop,
      upstream,
      report: { name: upstream.name, external: { api: `$JS.${shop}.API` }, seq: 100, active: 1e8 },
    };
  });
  const all = addStream(cluster, 'APP', 'ALL_SALES', ['n1'], { config: { subjects: [] } });
  Object.assign(all, { lastSeq: 20_000, sources: sites.map(({ report }) => report) });
  const traffic = setInterval(() => {
    for (const { shop, upstream, report } of sites) {
      upstream.lastSeq += 2;
      if (!nodeOf(cluster, shop).up) report.active += 1e9;
      else [report.seq, all.lastSeq] = [upstream.lastSeq, all.lastSeq + 2];
    }
  }, 1000);
  const world = await startScriptedWorld(cluster);
  try {
    const worst = await openFlows(page, world, 'C1');
    for (const shop of ['shop17', 'shop88', 'shop190']) nodeOf(cluster, shop).up = false;
    await expect(page.getByTestId('flows-headline')).toContainText('3 of 200 flows', patiently);
    await expect(worst).toContainText(/shop17.*cut off.*Loss begins/, patiently);
    await saveInBothThemes(page, 'flows-200-sites-1440');
    await page.setViewportSize({ width: 390, height: 844 });
    await saveInBothThemes(page, 'flows-200-sites-390');
  } finally {
    clearInterval(traffic);
    await world.dispose();
  }
});
