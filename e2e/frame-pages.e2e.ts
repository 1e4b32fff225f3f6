import type { Page } from '@playwright/test';
import { accountUsersOf } from '#scripts/demo/users.ts';
import { scopes } from '#domain/session/access/scopes.ts';
import { expectCleanFrame } from './support/axe.ts';
import { startFrameService } from './support/frame-tokens.ts';
import { embed, startHost, type EmbedOptions, type Host } from './support/host.ts';
import { expect, test } from './support/test.ts';
import { heal, startWorld, type World } from './support/world.ts';

let world: World;
let host: Host;
test.beforeAll(async () => {
  [world, host] = await Promise.all([startWorld(), startHost()]);
});
test.afterAll(() => Promise.all([world.dispose(), host.close()]));

async function openTenant(page: Page, options: Partial<EmbedOptions>) {
  const accounts = accountUsersOf(world.cluster);
  const service = await startFrameService({ ...world.serviceOptions('admin'), accounts }, host.origins);
  const getToken = () => service.issue({ account: 'ORDERS' });
  const embedded = await embed(page, host, { src: service.url, getToken, scopes, ...options });
  await expect.poll(embedded.state).toBe('live');
  return embedded;
}

const tenantPages = {
  '/overview': '[data-testid="server-row"]',
  '/streams': '[data-testid="stream-row"]',
  '/streams/ORDERS/ORDERS': '[data-testid="consumer-row"]',
  '/streams/ORDERS/ORDERS/consumers/billing': '[data-testid="consumer-title"]',
  '/consumers': '[data-testid="consumer-row"]',
  '/placement': '[data-testid="placement-matrix"]',
  '/placement?view=balance': '[data-testid="placement-totals"]',
  '/activity': '[role="grid"][aria-label="Audit log"]',
  '/accounts': '[data-testid="account-title"]',
  '/servers': '[data-testid="server-row"]',
  '/servers/n1': '[data-testid="server-title"]',
  '/what-if?servers=n1,n4': '[data-testid="what-if-streams"]',
};
const clusterPages = ['meta', 'topology', 'access', 'expected', 'walls', 'rolling-restart', 'servers/n1/take-out'];

const scrollingSideways = (grids: readonly Element[]) =>
  grids.filter((grid) => grid.scrollWidth > grid.clientWidth).map(({ ariaLabel }) => ariaLabel);

test("a tenant's pages finish loading, and lead to no page that it lacks", async ({ page }) => {
  await page.setViewportSize({ width: 1060, height: 800 });
  const { frame, call } = await openTenant(page, { chrome: 'full', theme: { mode: 'light', accent: '#ffd400' } });
  for (const [route, shown] of Object.entries(tenantPages)) {
    await call('navigate', route);
    await expect(frame.locator(shown).first(), route).toBeVisible();
    await expect(frame.locator('[aria-busy="true"], .appear-late'), route).toHaveCount(0);
    await expect(frame.locator(clusterPages.map((path) => `a[href*="/C1/${path}"]`).join()), route).toHaveCount(0);
    await expect(frame.locator('body'), route).not.toContainText(
      /\bCPU\b|HA assets|All accounts|webhook|this browser|sign-ins/iu,
    );
    const grids = frame.getByRole('grid');
    await expect.poll(() => grids.evaluateAll(scrollingSideways), route).toEqual([]);
    if (route === '/overview' || route === '/streams/ORDERS/ORDERS') await expectCleanFrame(page, route);
  }
  for (const path of clusterPages) {
    await call('navigate', '/streams');
    await expect(frame.getByRole('heading', { level: 1 })).toHaveText('Streams');
    await call('navigate', `/${path}`);
    await expect(frame.getByText('This page is about the whole cluster'), path).toBeVisible();
  }
});

test('a tenant is not told to repair a server', { tag: '@verify' }, async ({ page }) => {
  const { frame, call, route } = await openTenant(page, {});
  await expect(frame.getByTestId('server-row')).toHaveCount(5);
  await world.cluster.kill('n3');
  try {
    const finding = frame.getByTestId('finding').filter({ hasText: 'n3 is not responding' });
    await expect(finding).toContainText('Only whoever runs the cluster can repair this.');
    await finding.getByRole('link').first().click();
    await expect(frame.getByTestId('incident-guide')).toContainText('Tell them if it lasts');

    // A guide that the host opens leaves the focus in the host.
    await expect.poll(route).toContain('?');
    const guide = route()!;
    await call('navigate', '/streams');
    await expect(frame.getByTestId('incident-guide')).toBeHidden();
    await page.locator('#before').focus();
    await call('navigate', guide);
    await expect(frame.getByTestId('incident-guide')).toBeVisible();
    // Effects run after the frame that shows the guide.
    await frame.locator('html').evaluate(() => new Promise((done) => requestAnimationFrame(() => setTimeout(done))));
    await expect(frame.getByTestId('incident-guide').locator(':focus')).toHaveCount(0);
    await expect(page.locator('#before')).toBeFocused();
  } finally {
    await heal(world.cluster);
  }
});

test(
  'a frame has no navigation unless asked, and as tall as its content it stops growing',
  { tag: '@verify' },
  async ({ page }) => {
    const { frame, call, box } = await openTenant(page, { autoHeight: true });
    await expect(frame.getByRole('navigation', { name: 'Main' })).toHaveCount(0);
    for (const [route, shown] of Object.entries(tenantPages)) {
      await call('navigate', route);
      await expect(frame.locator(shown).first(), route).toBeVisible();
      const content = () => frame.locator('#root').evaluate((root) => root.getBoundingClientRect().height);
      const iframe = page.locator(`${box} iframe`);
      const gap = async () => Math.abs((await iframe.boundingBox())!.height - Math.max(await content(), 200));
      await expect.poll(gap, route).toBeLessThan(2);
      // Content that depends on the frame's height would make each report larger than the last.
      const limit = (height: string) =>
        iframe.evaluate(({ style }, to) => (style.minHeight = style.maxHeight = to), height);
      const contentIn = async (height: number) => {
        await limit(`${String(height)}px`);
        await expect.poll(() => frame.locator('html').evaluate(() => innerHeight)).toBe(height);
        return content();
      };
      // Data that arrives in between changes the height too, but for good.
      const [before, tall, after] = [await contentIn(800), await contentIn(4000), await contentIn(800)];
      expect(tall, route).toBeLessThan(Math.max(before, after) + 200);
      await limit('');
    }
  },
);

test(
  'accents of six hues can be read on every background, and what is no colour is ignored',
  { tag: '@verify' },
  async ({ page }) => {
    const { frame, call } = await openTenant(page, { route: '/streams' });
    const root = frame.locator('html');
    const hues = Array.from({ length: 6 }, (_, step) => `hsl(${String(step * 60)} 100% 50%)`);
    for (const mode of ['light', 'dark'] as const) {
      for (const accent of [...hues, 'white', 'black', 'navy', '#ff000010', 'oklch(0.5 0.4 145)']) {
        await call('setTheme', { mode, accent });
        await expect.poll(() => root.evaluate((html) => html.style.getPropertyValue('--host-accent'))).toBe(accent);
        await expect(root).toHaveAttribute('data-theme', mode);
        expect(await root.evaluate(lowestContrast), `${accent} in ${mode}`).toBeGreaterThanOrEqual(4.5);
      }
    }
    for (const accent of ['inherit', 'var(--crit)', 'url(/x)', 'red; color: blue', 'no-colour']) {
      await call('setTheme', { mode: 'dark', accent: 'red' });
      await expect(root).toHaveAttribute('data-host-accent');
      await call('setTheme', { mode: 'dark', accent });
      await expect(root, accent).not.toHaveAttribute('data-host-accent');
    }
  },
);

/** WCAG's ratio for each use of the accent, from the pixels that the browser draws. */
function lowestContrast(html: Element): number {
  const canvas = new OffscreenCanvas(1, 1).getContext('2d', { willReadFrequently: true })!;
  const probe = html.appendChild(document.createElement('i'));
  const luminance = (token: string) => {
    probe.style.color = `var(--${token})`;
    canvas.fillStyle = getComputedStyle(probe).color;
    canvas.fillRect(0, 0, 1, 1);
    const [red, green, blue] = [...canvas.getImageData(0, 0, 1, 1).data]
      .map((byte) => byte / 255)
      .map((value) => (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4));
    return 0.2126 * red! + 0.7152 * green! + 0.0722 * blue! + 0.05;
  };
  const pairs = [...['canvas', 'panel', 'raised', 'on-accent'].map((one) => ['accent', one]), ['text', 'accent-tint']];
  const ratios = pairs.map((pair) => pair.map(luminance)).map((both) => Math.max(...both) / Math.min(...both));
  probe.remove();
  return Math.min(...ratios);
}
