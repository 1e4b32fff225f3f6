import type { Token } from '#sdk/protocol.ts';
import { expect } from '#e2e/support/test.ts';
import { expectProblem, prepareDeletion, problem, streamLink, test, type Stage } from './rig.ts';
import { wireHost } from './wire-host.ts';

const never = () => new Promise<never>(() => undefined);

function deferred<Value>() {
  let resolve: (value: Value) => void = () => undefined;
  const promise = new Promise<Value>((settle) => (resolve = settle));
  return { promise, resolve };
}

export function tokenFailures(stage: Stage): void {
  const { rig, issue, mount, open } = stage;

  test('a token that expires without a successor takes the data with it', { tag: '@verify' }, async ({ page }) => {
    const [short, next] = [deferred<Token>(), deferred<Token>()];
    // The first token only claims to be short, so that a slow start cannot outlast it.
    const first = { ...(await issue()), expiresAt: Date.now() + 5000 };
    const answers = [Promise.resolve(first), short.promise];
    const embedded = await open(page, { getToken: () => answers.shift() ?? next.promise });
    await expect.poll(() => embedded.requests.length, { timeout: 30_000 }).toBeGreaterThan(1);
    short.resolve(await issue({ expiresIn: 5 }));
    await expectProblem(embedded, 'token-expired', 'Your access has expired');
    await expect(embedded.frame.locator('body')).not.toContainText('NEW');
    await expect.poll(() => [embedded.state(), embedded.requests.at(-1)?.reason]).toEqual(['auth', 'expired']);
    next.resolve(await issue());
    await expect(streamLink(embedded.frame)).toBeVisible();
  });

  test('a token that has already expired is named so', { tag: '@verify' }, async ({ page }) => {
    const token = await issue({ expiresIn: 1 });
    await expect.poll(Date.now).toBeGreaterThan(token.expiresAt);
    await expectProblem(await mount(page, { getToken: () => token }), 'token-expired', 'has expired');
  });

  test('a token that the back end revokes takes the data with it', async ({ page }) => {
    const token = await issue();
    const embedded = await open(page, {
      getToken: ({ reason }) => (reason === 'start' ? token : { reason: 'denied' }),
    });
    await expect(streamLink(embedded.frame)).toBeVisible();
    await rig.service.revoke(token);
    await expectProblem(embedded, 'token-revoked', 'Your access was revoked');
    await expectProblem(embedded, 'token-denied', 'You do not have access');
    await expect(embedded.frame.locator('body')).not.toContainText('NEW');
  });

  for (const [code, change, text] of [
    ['token-refused', { value: 'made-up' }, 'not accepted'],
    ['token-wrong-kind', { kind: 'nats-jwt' }, 'needs a token issued by its service'],
  ] as const)
    test(`${code} has its own message, which does not quote the token`, async ({ page }) => {
      const token = { ...(await issue()), ...change };
      const embedded = await mount(page, { getToken: () => token });
      await expectProblem(embedded, code, text);
      expect(JSON.stringify(embedded.errors)).not.toContain(token.value);
    });

  test('a renewal for another tenant is refused, and the first one stays', async ({ page }) => {
    const host = await wireHost(page, stage);
    await host.init();
    await host.send('token', await issue());
    await expect(streamLink(host.frame)).toBeVisible();
    await host.send('token', await issue({ account: 'APP' }));
    await expect.poll(host.codes).toEqual(['token-other-holder']);
    await expect(streamLink(host.frame)).toBeVisible();
  });

  for (const minutes of [-5, 5])
    test(
      `a browser whose clock is off by ${String(minutes)} minutes renews in time`,
      { tag: '@verify' },
      async ({ page }) => {
        await page.clock.setSystemTime(Date.now() + minutes * 60_000);
        const { requests, errors } = await open(page, { getToken: () => issue({ expiresIn: 10 }) });
        await expect.poll(() => requests.slice(1, 3).map(({ reason }) => reason)).toEqual(['expiring', 'expiring']);
        expect(errors).toEqual([]);
      },
    );

  test('after a token-error the frame says so in its language, and asks again', async ({ page }) => {
    let isBack = false;
    const embedded = await mount(page, {
      locale: { lang: 'zh-CN' },
      getToken: () => (isBack ? issue() : Promise.reject(new Error('the back end is down'))),
    });
    await expectProblem(embedded, 'token-unavailable', '暂时无法获取访问权限');
    isBack = true;
    await expect(streamLink(embedded.frame)).toBeVisible();
    expect(embedded.codes()).toEqual(['token-unavailable']);
  });

  test('login-required waits as long as the host asks, or for the user', async ({ page }) => {
    let isBack = false;
    const embedded = await mount(page, {
      getToken: () => (isBack ? issue() : { reason: 'login-required', retryAfterMs: 600_000 }),
    });
    await expectProblem(embedded, 'login-required', 'Sign in again');
    isBack = true;
    await embedded.frame.getByRole('button').click();
    await expect(streamLink(embedded.frame)).toBeVisible();
    expect(embedded.requests).toHaveLength(2);
  });

  test('a host that never hands over a token is named', async ({ page }) => {
    await page.clock.install();
    const embedded = await mount(page, { getToken: never });
    await expect.poll(() => embedded.requests).toHaveLength(1);
    await page.clock.runFor(10_000);
    await expectProblem(embedded, 'token-timeout', 'Waiting for access');
  });

  test('a closed port ends the frame with its token', { tag: '@verify' }, async ({ page }) => {
    const host = await wireHost(page, stage);
    await host.init();
    await host.send('token', await issue());
    await expect(streamLink(host.frame)).toBeVisible();
    await host.send('token', await issue({ expiresIn: 5 }));
    await host.closePorts();
    await expect(problem(host.frame, 'token-expired')).toBeVisible();
  });

  test('a frame that is moved or destroyed in mid-request does no harm', { tag: '@verify' }, async ({ page }) => {
    const failures: Error[] = [];
    page.on('pageerror', (error) => failures.push(error));
    const late = deferred<Token>();
    const doomed = await mount(page, { getToken: () => late.promise, height: 0 });
    const moved = await mount(page, { getToken: () => (moved.requests.length === 1 ? late.promise : issue()) });
    await expect.poll(() => [doomed.requests.length, moved.requests.length]).toEqual([1, 1]);
    await doomed.call('destroy');
    await page.locator(moved.box).evaluate((box) => document.body.prepend(box));
    await expect.poll(moved.state).toBe('live');
    late.resolve(await issue({ account: 'APP' }));
    await streamLink(moved.frame).click();
    await expect.poll(moved.route).toBe('/streams/ORDERS/NEW');
    expect([...failures, ...doomed.errors, ...moved.errors]).toEqual([]);
    await expect(page.locator('iframe')).toHaveCount(1);
  });

  test('revoke during a confirmation leaves nothing, and does nothing', async ({ page }) => {
    const [asked, answer] = [deferred<null>(), deferred<boolean>()];
    const embedded = await open(page, {
      scopes: ['read', 'stream-delete'],
      route: '/streams/ORDERS/NEW',
      confirmAction: () => (asked.resolve(null), answer.promise),
    });
    await (await prepareDeletion(embedded.frame, 'NEW')).click();
    await asked.promise;
    await embedded.call('revoke');
    answer.resolve(true);
    await expectProblem(embedded, 'signed-out', 'You are signed out');
    const left = await embedded.frame
      .locator('html')
      .evaluate((html) => JSON.stringify([html.outerHTML, location.hash, localStorage, sessionStorage]));
    expect(left).not.toMatch(/NEW|ORDERS/);
    expect([embedded.withdrawn, embedded.audits]).toEqual([['streamDelete'], []]);
  });
}
