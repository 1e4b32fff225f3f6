import type { Page } from '@playwright/test';
import { servePages } from '#scripts/serve/page-server.ts';
import { demoBuild } from '#scripts/setup/build.ts';
import type * as Sdk from '#sdk/conclave-embed.ts';
import { embed, startHost } from '#e2e/support/host.ts';
import { expect } from '#e2e/support/test.ts';
import { expectProblem, problem, streamLink, test, type Stage } from './rig.ts';
import { wireHost } from './wire-host.ts';

/** The frame's own list then differs from the header, as on a web server that sends none. */
const serveConfig = (page: Page, json: object) => page.route('**/config.json', (route) => route.fulfill({ json }));

export function handshakeFailures(stage: Stage): void {
  const { rig, variant, issue, mount, open } = stage;

  test('a host that never answers gets 20 hellos, and may still answer later', async ({ page }) => {
    await page.clock.install();
    const host = await wireHost(page, stage);
    await host.next('hello');
    await page.clock.runFor(20_000);
    await expect(problem(host.frame, 'host-silent')).toContainText('not embedded correctly');
    await expect.poll(host.codes).toEqual(['host-silent']);
    expect(host.all('hello')).toHaveLength(20);
    await host.init();
    await host.next('token-request');
    await expect(problem(host.frame, 'host-silent')).toHaveCount(0);
  });

  test('the SDK names its origin when the header blocks the frame', async ({ page }) => {
    const stranger = await startHost();
    try {
      await page.clock.install();
      const { codes, requests } = await embed(page, stranger, {
        variant,
        src: rig.service.url,
        getToken: () => issue(),
      });
      await expect.poll(() => page.clock.runFor(10_000).then(codes)).toContain('no-hello');
      await expect(page.getByRole('alert')).toContainText(
        `embed.origins in its config.json lists ${stranger.origin(variant)}`,
      );
      expect(requests).toEqual([]);
    } finally {
      await stranger.close();
    }
  });

  test('the SDK refuses an address that is not https', async ({ page }) => {
    const { codes } = await mount(page, { src: 'ws://127.0.0.1:1' });
    await expect.poll(codes).toEqual(['bad-src']);
    await expect(page.getByRole('alert')).toContainText('https');
    await expect(page.locator('iframe')).toHaveCount(0);
  });

  test('a foreign origin is refused by the frame too', async ({ page }) => {
    await serveConfig(page, { embed: { origins: ['https://console.example'] } });
    const embedded = await mount(page);
    await expectProblem(embedded, 'foreign-origin', `adds ${rig.host.origin(variant)} to embed.origins`);
    expect([embedded.errors[0]?.fatal, embedded.requests, embedded.statuses]).toEqual([true, [], []]);
  });

  for (const isListed of [false, true])
    test(`a host in a frame of ${isListed ? 'a listed site works' : 'another site is refused'}`, async ({ page }) => {
      const inner = rig.host.origin(variant);
      const outer = rig.host.origins.find((origin) => origin !== inner)!;
      if (!isListed) await serveConfig(page, { embed: { origins: [inner] } });
      await page.goto(outer);
      await page.evaluate(
        (src) =>
          document.body.append(Object.assign(document.createElement('iframe'), { src, width: 900, height: 600 })),
        inner,
      );
      const middle = page.frameLocator('iframe');
      await middle.locator('main').evaluate(
        async (main, { src, token, sdk }) => {
          ((await import(sdk)) as typeof Sdk).mount(main, {
            src,
            getToken: () => token,
            route: '/streams',
            autoHeight: true,
          });
        },
        { src: rig.service.url, token: await issue(), sdk: '/conclave-embed.js' },
      );
      const frame = middle.frameLocator('iframe');
      await expect(isListed ? streamLink(frame) : problem(frame, 'nested-frame')).toBeVisible();
    });

  test('a wrong nonce, a second init and bad messages are ignored and counted', async ({ page }) => {
    const host = await wireHost(page, stage);
    await host.init({ nonce: 'of an earlier page' });
    await host.expectIgnored(1);
    await host.init();
    await host.next('token-request');
    await host.send('token', await issue());
    const bad = [
      null,
      'revoke',
      { conclave: 2, type: 'revoke', id: 'a', p: {} },
      { conclave: 1, type: 'self-destruct', id: 'b', p: {} },
      { conclave: 1, type: 'theme', id: 'c', p: { mode: 7 } },
      { conclave: 1, type: 'revoke', id: 'd', p: { padding: 'x'.repeat(65_536) } },
    ];
    for (const message of bad) await host.sendRaw(message);
    await host.init({ config: { scopes: ['read', 'stream-delete'], chrome: 'full', servers: [] } });
    await host.send('revoke', {});
    await host.expectIgnored(2 + bad.length);
    await expect(streamLink(host.frame)).toBeVisible();
    expect([host.all('ready').length, host.codes()]).toEqual([1, []]);
  });

  for (const [version, code, text] of [
    [0, 'host-too-old', 'update conclave-embed.js'],
    [2, 'host-too-new', 'upgrade it'],
  ] as const)
    test(`a host of version ${String(version)} learns which side is behind`, async ({ page }) => {
      const host = await wireHost(page, stage);
      await host.init({ version, config: 'of another shape' });
      await expect(problem(host.frame, code)).toContainText(text);
      expect((await host.next('error')).p).toEqual({ code, message: expect.stringContaining(text), fatal: true });
      expect(host.all('ready')).toEqual([]);
    });

  test('fields and scopes of a later version are left out', async ({ page }) => {
    const host = await wireHost(page, stage);
    await host.init({ later: 1, config: { scopes: ['teleport', 'messages'], chrome: 'none', servers: [], later: 1 } });
    expect((await host.next('token-request')).p['scopes']).toEqual(['read', 'messages']);
  });

  test('settings of the wrong type are refused', async ({ page }) => {
    const host = await wireHost(page, stage);
    await host.init({ config: { scopes: 'read' } });
    await expect(problem(host.frame, 'bad-config')).toBeVisible();
    await expect.poll(host.codes).toEqual(['bad-config']);
  });

  test('a sandbox without allow-same-origin is named', async ({ page }) => {
    const host = await wireHost(page, stage, 'allow-scripts');
    await expect(problem(host.frame, 'sandboxed')).toContainText('Add allow-same-origin');
    await expect.poll(host.codes).toEqual(['sandboxed']);
  });

  test('opened without a host, it says where it belongs', { tag: '@verify' }, async ({ page }) => {
    await page.goto(`${rig.service.url}/embed.html?embed=1`);
    await expect(page.getByRole('alert')).toContainText('This page belongs inside another page');
  });

  test('a server that config.json does not list gets no token', async ({ page }) => {
    const pages = await servePages({ root: demoBuild.directory, wsOrigins: [] });
    try {
      const [listed, other] = rig.world.cluster.servers.map(({ wsUrl }) => wsUrl);
      pages.setConfig({ embed: { origins: rig.host.origins }, servers: [{ name: 'C1', urls: [listed] }] });
      const embedded = await mount(page, { src: pages.url, servers: [other!] });
      await expectProblem(embedded, 'server-not-listed', 'not on Conclave’s list');
      expect(embedded.requests).toEqual([]);
    } finally {
      await pages.close();
    }
  });

  test('a reloaded frame has a new nonce, and its old port is dead', async ({ page }) => {
    const host = await wireHost(page, stage);
    await host.init();
    await host.next('token-request');
    const { nonce } = host.all('hello')[0]!.p;
    await host.frame.locator('html').evaluate(() => location.reload());
    await expect.poll(() => host.all('hello').at(-1)?.p['nonce']).not.toBe(nonce);
    await host.init({ nonce });
    await host.expectIgnored(1);
    await host.init();
    await host.next('token-request', 2);
    await host.send('revoke', {}, 0);
    await host.send('token', await issue());
    await expect(streamLink(host.frame)).toBeVisible();
  });

  test('the SDK takes a reloaded frame back to its route', { tag: '@verify' }, async ({ page }) => {
    const { frame, route, requests } = await open(page);
    await streamLink(frame).click();
    await expect.poll(route).toBe('/streams/ORDERS/NEW');
    await frame.locator('html').evaluate(() => location.reload());
    await expect.poll(() => requests.length).toBe(2);
    await expect(frame.getByRole('heading', { level: 1 })).toContainText('NEW');
  });
}
