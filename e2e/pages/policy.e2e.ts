import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { demoCluster } from '#testing/scripted-server/demo-cluster.ts';
import { demoAddress, goTo, openDemo, openHealthy } from '#e2e/support/console.ts';
import { expect, test } from './test.ts';

test('the built app runs without Content Security Policy violations', async ({ page, start }) => {
  const violations: string[] = [];
  page.on('console', (message) => {
    if (/content security policy|trusted type/i.test(message.text())) violations.push(message.text());
  });
  page.on('pageerror', (error) => violations.push(error.message));
  await openHealthy(page, await start(demoCluster()));
  for (const path of ['meta', 'servers', 'servers/n1', 'streams', 'streams/ORDERS/ORDERS', 'overview']) {
    await goTo(page, path);
    await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
  }
  expect(violations).toEqual([]);
});

for (const file of ['index.html', 'wall.html', 'embed.html']) {
  test(`${file} enforces Trusted Types even if the web server sends no policy`, async ({ page, start }) => {
    const address = `${(await start()).url}/${file}`;
    await page.route(address, async (route) => {
      await route.fulfill({ contentType: 'text/html', body: await (await route.fetch()).body() });
    });
    const response = await page.goto(address);
    expect(response?.headers()).not.toHaveProperty('content-security-policy');
    await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
    const written = page.evaluate(() => new DOMParser().parseFromString('<b>text</b>', 'text/html').title);
    await expect(written).rejects.toThrow('TrustedHTML');
  });
}

test('eval and cross-origin fetch are blocked in the background worker', async ({ page, start }) => {
  await openDemo(page, await start());
  const engine = page.workers().find((worker) => worker.url().includes('engine-full'))!;
  // Runs in a separate task, because code that Playwright evaluates directly is exempt from the policy.
  const evaluated = await engine.evaluate(
    () =>
      new Promise<string>((resolve) => {
        setTimeout(() => {
          try {
            // oxlint-disable-next-line no-eval -- the test checks that eval is blocked
            resolve(String((0, eval)('1 + 1')));
          } catch (error) {
            resolve(error instanceof Error ? error.name : 'thrown');
          }
        });
      }),
  );
  expect(evaluated).toBe('EvalError');

  // Allows any origin, like a server's monitoring port, so only the policy can block the request.
  const foreign = createServer((_request, response) => {
    response.setHeader('Access-Control-Allow-Origin', '*').end('{}');
  });
  await new Promise<void>((resolve) => foreign.listen(0, '127.0.0.1', resolve));
  const url = `http://127.0.0.1:${String((foreign.address() as AddressInfo).port)}/varz`;
  expect((await page.request.get(url)).ok()).toBe(true);
  const fetched = await engine.evaluate(
    (address) =>
      fetch(address).then(
        () => 'answered',
        () => 'refused',
      ),
    url,
  );
  foreign.close();
  expect(fetched).toBe('refused');
});

test('the demo code is removed from the URL immediately and never appears in a request URL', async ({
  page,
  start,
}) => {
  const urls: string[] = [];
  page.on('request', (request) => urls.push(request.url()));
  const world = await start();
  await openDemo(page, world);
  const address = await demoAddress(world);
  const code = address.slice(address.indexOf('=') + 1);
  expect(page.url()).not.toContain(code);
  expect(urls.filter((url) => new URL(url).pathname !== '/' && url.includes(code))).toEqual([]);
  await page.reload();
  await expect(page.getByTestId('overview-sentence')).toBeVisible({ timeout: 20_000 });
});

test('reopening the demo URL in the same tab offers both users again and removes the code', async ({ page, start }) => {
  const world = await start();
  await openDemo(page, world, 'observer');
  const { hash } = new URL(world.demoUrl);
  await page.evaluate((code) => {
    location.hash = code;
  }, hash);
  await expect(page.getByRole('button', { name: 'Open as admin' })).toBeVisible();
  expect(page.url()).not.toContain(hash);
});
