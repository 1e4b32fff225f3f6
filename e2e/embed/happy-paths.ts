import type { ConclaveConsoleElement, ConfirmRequest } from '#sdk/conclave-embed.ts';
import { expect } from '#e2e/support/test.ts';
import { addStream, prepareDeletion, streamLink, test, type Stage } from './rig.ts';
import { wireHost } from './wire-host.ts';

export function happyPaths(stage: Stage): void {
  const { rig, variant, issue, open } = stage;

  test('a host without the SDK signs a frame in', async ({ page }) => {
    const host = await wireHost(page, stage);
    expect((await host.next('hello')).p).toEqual({
      versions: [1],
      nonce: expect.any(String),
      build: expect.any(String),
    });
    await host.init();
    expect((await host.next('ready')).p).toMatchObject({ version: 1, capabilities: expect.any(Array) });
    expect((await host.next('token-request')).p).toEqual({ reason: 'start', scopes: ['read'] });
    await host.send('token', await issue());
    await expect(streamLink(host.frame)).toBeVisible();
    const id = await host.send('navigate', { route: '/consumers' });
    expect(await host.next('navigated', 2)).toMatchObject({ re: id, p: { route: '/consumers', replace: true } });
    expect(new Set(host.received.map(({ via, data }) => via === 'window' && data.type))).toEqual(
      new Set(['hello', false]),
    );
  });

  test(
    'the SDK shows the tenant its streams, reports the status, and loads no code that writes',
    { tag: '@quick' },
    async ({ page }) => {
      const [addresses, complaints]: [string[], string[]] = [[], []];
      page.on('request', (request) => addresses.push(request.url()));
      page.on('console', (message) => {
        if (/Policy|Trusted/.test(message.text())) complaints.push(message.text());
      });
      page.on('pageerror', (error) => complaints.push(error.message));
      const token = await issue();
      const { frame, statuses, errors } = await open(page, { getToken: () => token });
      await expect(streamLink(frame)).toBeVisible();
      await expect(frame.getByText('SECRET')).toHaveCount(0);
      await expect(frame.getByRole('navigation')).toHaveCount(0);
      expect(statuses[0]).toEqual({ state: 'connecting', sinceMs: expect.any(Number) });
      await expect.poll(() => statuses.at(-1)).toMatchObject({ cluster: rig.world.cluster.clusterName, worst: 'ok' });
      expect(addresses.filter((url) => /flows-|engine-full/.test(url) || url.includes(token.value))).toEqual([]);
      expect([...errors, ...complaints]).toEqual([]);
    },
  );

  test('routes go both ways, without echo and without entries in the history', async ({ page }) => {
    const embedded = await open(page, { route: '/streams?filter=NE', chrome: 'full' });
    const { frame, navigated, route } = embedded;
    const entries = await page.evaluate(() => history.length);
    await streamLink(frame).click();
    await expect.poll(route).toBe('/streams/ORDERS/NEW');
    await page.locator('#before').focus();
    await embedded.call('navigate', '/consumers');
    await expect(frame.getByRole('heading', { level: 1 })).toHaveText(/Consumers/);
    await expect(page.locator('#before')).toBeFocused();
    await frame.getByRole('link', { name: 'Activity' }).click();
    await expect.poll(route).toBe('/activity');
    expect(navigated).toEqual([
      { route: '/streams?filter=NE', title: 'Streams', replace: true },
      { route: '/streams/ORDERS/NEW', title: 'NEW · Streams', replace: false },
      { route: '/activity', title: 'Activity', replace: false },
    ]);
    expect(await page.evaluate(() => history.length)).toBe(entries);
  });

  test("a link that is opened in a new tab leads to the host's page, and to no other site", async ({ page }) => {
    const { frame } = await open(page, { linkBase: '/jetstream/' });
    const opened = page.context().waitForEvent('page');
    await streamLink(frame).click({ modifiers: ['ControlOrMeta'] });
    const tab = await opened;
    await expect(tab).toHaveURL(`${rig.host.origin(variant)}/jetstream/streams/ORDERS/NEW`);

    const unlisted = new URLSearchParams({ embed: '1', 'link-base': `${rig.service.url}/elsewhere` });
    await tab.goto(`${rig.service.url}/embed.html?${String(unlisted)}`);
    await expect(tab.getByRole('alert')).toContainText('This page belongs inside another page');
  });

  test('theme and locale follow the host', async ({ page }) => {
    const embedded = await open(page, { theme: { mode: 'dark', accent: '#7c3aed' }, route: '/streams/ORDERS/NEW' });
    const html = embedded.frame.locator('html');
    await expect(html).toHaveAttribute('data-theme', 'dark');
    await expect(html).toHaveAttribute('data-host-accent');
    await embedded.call('setTheme', 'light');
    await expect(html).toHaveAttribute('data-theme', 'light');
    await embedded.call('setLocale', { lang: 'zh-Hans', timeZone: 'Asia/Shanghai', hour12: true });
    await expect(html).toHaveAttribute('lang', 'zh-CN');
    await expect(html).toContainText(/[上下]午\d\d:\d\d/);
    await expect.poll(() => embedded.navigated.at(-1)?.title).toBe('NEW · 流');
  });

  test('with autoHeight the frame grows and shrinks with its content', { tag: '@verify' }, async ({ page }) => {
    const embedded = await open(page, { autoHeight: true, route: '/streams/ORDERS/NEW' });
    const height = () => page.locator('iframe').evaluate((frame) => frame.clientHeight);
    const overflow = () => embedded.frame.locator('body').evaluate((body) => body.scrollHeight - innerHeight);
    await expect.poll(height).toBeGreaterThan(600);
    await expect.poll(overflow).toBe(0);
    await embedded.call('navigate', '/kv');
    await expect.poll(height).toBeLessThan(600);
  });

  test('a frame that the host hides tells its engine', { tag: '@verify' }, async ({ page }) => {
    let told = 0;
    page.on('websocket', (socket) =>
      socket.on('framesent', ({ payload }) => (told += Number(payload.includes('visible')))),
    );
    const embedded = await open(page);
    await expect(streamLink(embedded.frame)).toBeVisible();
    for (const change of [
      () => page.locator(embedded.box).evaluate((box: HTMLElement) => (box.hidden = true)),
      () => page.locator(embedded.box).evaluate((box: HTMLElement) => (box.hidden = false)),
      () => embedded.call('setVisible', false),
    ]) {
      const before = told;
      await change();
      await expect.poll(() => told).toBeGreaterThan(before);
    }
    expect(embedded.errors).toEqual([]);
  });

  test('the focus is handed in and out at both ends', { tag: '@verify' }, async ({ page }) => {
    const embedded = await open(page, { chrome: 'full' });
    await expect(streamLink(embedded.frame)).toBeVisible();
    await embedded.call('focus', 'first');
    await expect(embedded.frame.getByRole('link').first()).toBeFocused();
    await page.keyboard.press('Shift+Tab');
    await expect(page.locator('#before')).toBeFocused();
    await embedded.call('focus', 'last');
    await expect(embedded.frame.locator(':focus')).toHaveCount(1);
    await page.keyboard.press('Tab');
    await expect(page.locator('#after')).toBeFocused();
    await expect.poll(() => embedded.focusExits).toEqual(['first', 'last']);
  });

  test('the host confirms an action, and gets its audit copies', async ({ page }) => {
    const name = 'DOOMED';
    await addStream(rig.world, 'orders', name);
    const questions: ConfirmRequest[] = [];
    const { frame, audits } = await open(page, {
      scopes: ['read', 'stream-delete'],
      route: `/streams/ORDERS/${name}`,
      confirmAction: (request) => questions.push(request) > 0,
    });
    await (await prepareDeletion(frame, name)).click();
    const action = { v: 1, actor: 'alice', action: 'streamDelete', target: `ORDERS/${name}` };
    await expect
      .poll(() => audits)
      .toMatchObject([
        { ...action, phase: 'intent' },
        { ...action, phase: 'result', outcome: 'verified' },
      ]);
    expect(questions).toMatchObject([{ action: 'streamDelete', summary: expect.stringContaining(name) }]);
  });

  test(
    'tokens are renewed across their expiry, without a break or a new socket',
    { tag: '@verify' },
    async ({ page }) => {
      let sockets = 0;
      page.on('websocket', () => (sockets += 1));
      const expiries: number[] = [];
      const { frame, requests, statuses, errors } = await open(page, {
        async getToken() {
          const token = await issue({ expiresIn: 14 });
          expiries.push(token.expiresAt);
          return token;
        },
      });
      const breaks = await streamLink(frame).evaluateHandle((link) => {
        const seen: string[] = [];
        new MutationObserver(() => {
          if (!link.isConnected || link.closest('[hidden]') !== null) seen.push('the row is gone');
          const alert = document.querySelector('[role=alert], [data-problem]');
          if (alert !== null) seen.push(alert.textContent);
        }).observe(document, { subtree: true, childList: true, attributes: true });
        return seen;
      });
      await expect.poll(() => Date.now() > (expiries[1] ?? Infinity), { timeout: 45_000 }).toBe(true);
      await addStream(rig.world, 'orders', 'LATER');
      await expect(streamLink(frame, 'LATER')).toBeVisible();
      expect(await breaks.jsonValue()).toEqual([]);
      expect(requests.slice(0, 3).map(({ reason }) => reason)).toEqual(['start', 'expiring', 'expiring']);
      expect(new Set(statuses.slice(1).map(({ state }) => state))).toEqual(new Set(['live']));
      expect({ sockets, errors }).toEqual({ sockets: 1, errors: [] });
    },
  );

  test('revoke signs out until the host reloads the frame', async ({ page }) => {
    const embedded = await open(page);
    await embedded.call('revoke');
    await expect.poll(embedded.state).toBe('auth');
    await embedded.frame.locator('html').evaluate(() => location.reload());
    await expect.poll(embedded.codes).toEqual(['signed-out', 'signed-out']);
    expect(embedded.requests).toHaveLength(1);
    await embedded.call('reload');
    await expect(streamLink(embedded.frame)).toBeVisible();
  });

  test('the element takes early properties and attributes, and survives a move', async ({ page }) => {
    await page.goto(rig.host.origin(variant));
    await page.exposeFunction('issue', () => issue());
    const events = await page.evaluateHandle(
      async ({ src, sdk }) => {
        const seen: string[] = [];
        const element = document.createElement('conclave-console');
        for (const [name, value] of Object.entries({ src, theme: 'dark', route: '/streams', 'auto-height': 'false' }))
          element.setAttribute(name, value);
        element.getToken = Reflect.get(window, 'issue') as ConclaveConsoleElement['getToken'];
        document.body.addEventListener('conclave-navigated', ({ detail }) => seen.push(detail.route));
        document.querySelector('main')!.append(element);
        await import(sdk);
        return seen;
      },
      { src: rig.service.url, sdk: '/conclave-embed.js' },
    );
    const [element, frame] = [page.locator('conclave-console'), page.frameLocator('iframe')];
    await expect(page.locator('iframe')).toHaveAttribute('part', 'frame');
    await expect(page.locator('iframe')).toHaveAttribute('sandbox', /allow-scripts allow-same-origin/);
    await expect(page.locator('iframe')).toHaveCSS('height', '600px');
    await streamLink(frame).click();
    await element.evaluate((self) => self.setAttribute('theme', 'light'));
    await expect.poll(() => events.jsonValue()).toEqual(['/streams', '/streams/ORDERS/NEW']);
    await element.evaluate((self) => document.body.append(self));
    await expect.poll(() => events.jsonValue()).toEqual(['/streams', '/streams/ORDERS/NEW', '/streams/ORDERS/NEW']);
    await expect(frame.locator('html')).toHaveAttribute('data-theme', 'light');
  });

  test('two frames on one page are two tenants', async ({ page }) => {
    const orders = await open(page, { height: 400 });
    const app = await open(page, { height: 400, getToken: () => issue({ name: 'bob', account: 'APP' }) });
    await expect(streamLink(orders.frame)).toBeVisible();
    await orders.call('revoke');
    await expect.poll(orders.state).toBe('auth');
    await expect(streamLink(app.frame, 'SECRET')).toBeVisible();
    await expect(streamLink(app.frame)).toHaveCount(0);
    expect([app.state(), app.errors, app.requests.length]).toEqual(['live', [], 1]);
  });
}
