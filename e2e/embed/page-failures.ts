import { dirname, join } from 'node:path';
import { serveCluster } from '#scripts/service/for-cluster.ts';
import { expectClean } from '#e2e/support/axe.ts';
import { startFrameService } from '#e2e/support/frame-tokens.ts';
import { writeNextBuild } from '#e2e/support/next-build.ts';
import { afterServices } from '#e2e/support/service.ts';
import { expect } from '#e2e/support/test.ts';
import { expectProblem, problem, streamLink, test, type Stage } from './rig.ts';

export function pageFailures(stage: Stage): void {
  const { rig, issue, open } = stage;

  test('routes outside the table are refused, and /connect leads nowhere', async ({ page }) => {
    const embedded = await open(page);
    const { frame } = embedded;
    await expect(streamLink(frame)).toBeVisible();
    for (const [index, route] of ['/connect', 'https://elsewhere.example/', '/../../connect', '/streams/a'].entries()) {
      await embedded.call('navigate', route);
      await expect.poll(() => embedded.errors).toHaveLength(index + 1);
    }
    await expectProblem(embedded, 'bad-route', 'That page does not exist');
    await expect(streamLink(frame)).toBeVisible();
    expect(new Set(embedded.navigated.map(({ route }) => route))).toEqual(new Set(['/streams']));
    await frame.locator('html').evaluate(() => (location.hash = '#/connect'));
    await expect.poll(embedded.route).toBe('/overview');
    await expect(problem(frame, 'bad-route')).toHaveCount(0);
  });

  test('a frame of 200 px says so, and recovers when it is widened', async ({ page }) => {
    const embedded = await open(page);
    const resize = (width: string) =>
      page.locator(embedded.box).evaluate((box: HTMLElement, width) => (box.style.width = width), width);
    await resize('200px');
    await expectProblem(embedded, 'too-narrow', 'Too narrow');
    expect(await embedded.frame.locator('html').evaluate((html) => html.scrollWidth)).toBe(200);
    await resize('900px');
    await expect(streamLink(embedded.frame)).toBeVisible();
    expect([embedded.errors[0]?.fatal, embedded.requests.length]).toEqual([false, 1]);
  });

  test('storage that throws is named, and everything else works', async ({ page }) => {
    await page.addInitScript(() => {
      for (const name of ['localStorage', 'sessionStorage', 'indexedDB'])
        Object.defineProperty(window, name, {
          get() {
            throw new DOMException('denied', 'SecurityError');
          },
        });
    });
    const failures: Error[] = [];
    page.on('pageerror', (error) => failures.push(error));
    const embedded = await open(page, { scopes: ['read', 'stream-create'], route: '/create/stream' });
    await embedded.frame.getByLabel('Name', { exact: true }).fill('DRAFT');
    await expect(problem(embedded.frame, 'storage-blocked')).toHaveCount(0);
    await embedded.call('navigate', '/streams');
    await expect(embedded.frame.getByTestId('stream-row').first()).toBeVisible();
    await embedded.frame.getByRole('button', { name: 'Columns' }).click();
    await expect(embedded.frame.getByText('your choice lasts until a reload')).toBeVisible();
    await embedded.call('revoke');
    await expect.poll(embedded.codes).toEqual(['storage-blocked', 'signed-out']);
    expect([embedded.errors[0]?.fatal, failures]).toEqual([false, []]);
  });

  test('a draft is in no storage, and the next person does not see it', async ({ page }) => {
    const options = { scopes: ['read', 'stream-create'], route: '/create/stream' } as const;
    const first = await open(page, options);
    await first.frame.getByLabel('Name', { exact: true }).fill('TAKEOVER');
    await first.call('navigate', '/streams');
    await expect(streamLink(first.frame)).toBeVisible();
    await first.call('destroy');
    const next = await open(page, { ...options, getToken: () => issue({ name: 'bob' }) });
    await expect(next.frame.getByLabel('Name', { exact: true })).toHaveValue('');
    const stored = await next.frame.locator('html').evaluate(() => JSON.stringify([localStorage, sessionStorage]));
    expect(stored).not.toContain('TAKEOVER');
  });

  test('a screen that says why has no accessibility violation', { tag: '@verify' }, async ({ page }) => {
    await page.goto(`${rig.service.url}/embed.html?embed=1`);
    await expect(page.getByRole('alert')).toBeVisible();
    await expectClean(page);
  });

  test('after an upgrade the frame reloads, with its route and its drafts', { tag: '@verify' }, async ({ page }) => {
    const options = rig.world.serviceOptions('admin');
    const service = await startFrameService(options, rig.host.origins);
    const embedded = await open(page, {
      src: service.url,
      scopes: ['read', 'stream-create', 'publish'],
      route: '/streams/ORDERS/NEW/publish',
      getToken: () => service.issue({ account: 'ORDERS', role: 'administrator' }),
    });
    const body = embedded.frame.getByLabel('Body', { exact: true });
    await body.fill('half a message');
    await embedded.call('navigate', '/create/stream');
    const name = embedded.frame.getByLabel('Name', { exact: true });
    await name.fill('HALF');
    const starts = () => embedded.requests.filter(({ reason }) => reason === 'start').length;
    await service.stop();
    await expect.poll(() => embedded.statuses.at(-1)).toMatchObject({ state: 'offline', worst: 'unknown' });
    const folder = dirname(service.stateFolder);
    const upgraded = await serveCluster({
      ...{ ...options, ...writeNextBuild(join(folder, 'next')), folder, port: Number(new URL(service.url).port) },
      args: ['--auth-tokens', service.tokensFile, '--config', join(folder, 'config.json')],
    });
    afterServices(() => upgraded.stop('SIGKILL'));
    await expect.poll(embedded.codes, { timeout: 60_000 }).toContain('new-build');
    await expect.poll(starts).toBe(2);
    await expect(name).toHaveValue('HALF');
    expect(await name.evaluate(() => sessionStorage.length)).toBe(0);
    await embedded.call('navigate', '/streams/ORDERS/NEW/publish');
    await expect(body).toHaveValue('half a message');
  });
}
