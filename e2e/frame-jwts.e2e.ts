import { request as httpRequest } from 'node:http';
import { createUser } from '@nats-io/nkeys';
import type { Page } from '@playwright/test';
import { natsJwts } from '#examples/embed/nats-jwts.ts';
import { startHost, type Person, type Tokens } from '#examples/embed/server.ts';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { operatorAccounts, type OperatorAccounts } from '#scripts/cluster/operator-accounts.ts';
import { choosePort } from '#scripts/cluster/ports.ts';
import { askUntilAnswered } from '#scripts/demo/ask.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { servePages } from '#scripts/serve/page-server.ts';
import { demoBuild } from '#scripts/setup/build.ts';
import { answerHost, expectHostState, frameOf, hostErrors, hostLink } from './support/example-host.ts';
import { expect, test } from './support/test.ts';

let pages: Awaited<ReturnType<typeof servePages>>;
let operator: OperatorAccounts;
let cluster: Cluster;
let orders: Awaited<ReturnType<typeof connectAs>>;
let port: number;
let host: Awaited<ReturnType<typeof startHost>>;

test.beforeAll(async () => {
  const { path: binary } = await ensureNatsServer({ line: newestLine });
  pages = await servePages({ root: demoBuild.directory, wsOrigins: [] });
  operator = await operatorAccounts();
  const { accounts } = operator;
  cluster = await startCluster({ binary, accounts, names: ['n1', 'n2', 'n3'], allowedOrigins: [pages.url] });
  port = await choosePort();
  const urls = cluster.servers.map(({ wsUrl }) => wsUrl);
  pages.setWsOrigins(urls);
  pages.setConfig({ servers: [{ name: 'C1', urls }], embed: { origins: [`http://localhost:${String(port)}`] } });
  await cluster.waitUntilHealthy();
  orders = await connectAs(cluster, 'orders');
  const manager = await askUntilAnswered('the API', () => orders.jetstreamManager({ timeout: 2000 }));
  await askUntilAnswered('the stream', () => manager.streams.add({ name: 'SERIES', subjects: ['series'] }));
  await askUntilAnswered('the bucket', async () => (await settings()).put('before', 'x'));
});
test.afterEach(() => host.close());
test.afterAll(async () => {
  await orders.close();
  await cluster.dispose();
  await pages.close();
});

const settings = () => orders.jetstream({ timeout: 2000 }).views.kv('settings');

const jwts = (lifetime = 600) => natsJwts({ signingKeyOf: () => operator.orders.signingKey, lifetime });

async function serve(tokens: Tokens, conclave = pages.url) {
  const scopes = ['read', 'messages', 'publish'];
  const { account } = operator.orders;
  const person: Person = { name: 'ada', project: 'Orders', account, role: 'operator', scopes, subjects: ['series'] };
  host = await startHost({ port, conclave, tokens, person });
}

async function open(page: Page, issue: Tokens['issue'], route = '/streams', conclave = pages.url) {
  await serve({ issue }, conclave);
  await page.goto(host.address.replace('/#', `/jetstream${route}#`));
}

/** Only the first request gets a JWT. */
function onlyOnce(issue: Tokens['issue']): Tokens['issue'] {
  let asked = 0;
  return (person, key) => (++asked === 1 ? issue(person, key) : new Promise(() => undefined));
}

const series = (page: Page) => frameOf(page).getByRole('link', { name: 'SERIES', exact: true });

async function expectTold(page: Page, errors: readonly string[], code: string) {
  await expect(frameOf(page).locator(`[data-problem="${code}"]`)).toBeVisible({ timeout: 30_000 });
  await expect.poll(() => errors).toContain(code);
  await expect(series(page)).toHaveCount(0);
}

/** How many connections the servers have closed because their JWT expired. */
async function expiries(): Promise<number> {
  type Closed = { readonly connections: readonly { readonly reason: string }[] };
  const lists = cluster.servers.map(({ name }) => cluster.monitor(name, '/connz?state=closed') as Promise<Closed>);
  const closed = (await Promise.all(lists)).flatMap(({ connections }) => connections);
  return closed.filter(({ reason }) => reason === 'Authentication Expired').length;
}

test(
  'across the expiry of two JWTs, the page shows no break and its jobs go on',
  { tag: '@verify' },
  async ({ page }) => {
    const errors = hostErrors(page);
    await open(page, jwts(12).issue);
    const frame = frameOf(page);
    await series(page).click();
    await frame.getByRole('link', { name: 'Publish…' }).click();
    await frame.getByRole('button', { name: 'Many messages' }).click();
    await frame.getByLabel('Count', { exact: true }).fill('5000');
    await frame.getByLabel('Interval (ms)').fill('50');
    await frame.getByTestId('publish-send').click();
    await answerHost(page, 'SERIES');
    await expect(frame.getByTestId('publish-progress')).toHaveAttribute('data-state', 'running');
    const publishing = page.url();
    await hostLink(page, 'Key-value').click();
    await frame.getByRole('link', { name: 'settings' }).click();
    await expect(frame.getByTestId('key-row')).toHaveCount(1);
    await expectHostState(page, 'live');

    const breaks: string[] = [];
    await page.exposeFunction('noteBreak', (what: string) => breaks.push(what));
    await frame.getByTestId('key-row').evaluate((row) => {
      const note = Reflect.get(window, 'noteBreak') as (what: string) => void;
      new MutationObserver(() => {
        if (!row.isConnected) note('the row was removed');
        for (const alert of document.querySelectorAll('[role="alert"], [data-problem]'))
          if (alert.textContent !== '') note(alert.textContent);
      }).observe(document.body, { subtree: true, childList: true, attributes: true, characterData: true });
    });
    await page.locator('conclave-console').evaluate((element: HTMLElement) => {
      const note = Reflect.get(window, 'noteBreak') as (what: string) => void;
      element.addEventListener('conclave-status', ({ detail }) => detail.state !== 'live' && note(detail.state));
    });
    // The second one from now is that of the connection on which the keys are being watched, or a later one.
    const seen = await expiries();
    await expect.poll(expiries, { timeout: 40_000, intervals: [500] }).toBeGreaterThanOrEqual(seen + 2);
    await (await settings()).put('after', 'x');
    await expect(frame.getByTestId('key-row')).toHaveCount(2);
    expect([breaks, errors]).toEqual([[], []]);

    await page.goBack();
    await page.goBack();
    await expect(page).toHaveURL(publishing);
    const progress = frame.getByTestId('publish-progress');
    await expect(progress).toHaveAttribute('data-state', 'running');
    await frame.getByTestId('publish-stop').click();
    await expect(progress).toHaveAttribute('data-state', 'stopped');
    const { state } = await (await orders.jetstreamManager()).streams.info('SERIES');
    await expect(progress).toHaveAttribute('data-stored', String(state.messages));
    await hostLink(page, 'Activity').click();
    await expect(frame.getByRole('heading', { level: 1 })).toHaveText('Activity');
    await expect(frame.getByText(/not responding|connection (was )?lost/i)).toHaveCount(0);
    expect(await frame.locator('html').evaluate(() => indexedDB.databases())).toEqual([]);
  },
);

test('an upload that outlasts its JWT says so, and leaves nothing', { tag: '@verify' }, async ({ page }) => {
  const files = await askUntilAnswered('the store', () => orders.jetstream({ timeout: 2000 }).views.os('files'));
  const scopes = ['read', 'messages', 'publish', 'stream-delete'];
  await open(page, (person, key) => jwts(16).issue({ ...person, scopes }, key), '/objects');
  const frame = frameOf(page);
  await frame.getByRole('link', { name: 'files' }).click();
  await frame.getByRole('button', { name: 'Upload file…' }).click();
  // The second read of the file never ends.
  await page.workers()[0]!.evaluate(() => {
    const read = Reflect.get(Blob.prototype, 'arrayBuffer');
    Blob.prototype.arrayBuffer = function () {
      return this.size === 1234 ? new Promise(() => undefined) : read.call(this);
    };
  });
  const file = { name: 'slow.bin', mimeType: 'text/plain', buffer: Buffer.alloc(256 * 1024 + 1234) };
  await frame.getByRole('dialog').getByLabel('File').setInputFiles(file);
  await frame.getByRole('dialog').getByRole('button', { name: 'Upload', exact: true }).click();
  await answerHost(page, 'slow.bin');
  await expect.poll(async () => (await files.status()).size).toBeGreaterThan(0);
  await expect(frame.getByTestId('upload-state')).toContainText('expired before the transfer', { timeout: 40_000 });
  expect((await files.status()).size).toBe(0);
});

test('a JWT for another key is refused', async ({ page }) => {
  const errors = hostErrors(page);
  await open(page, (person) => jwts().issue(person, createUser().getPublicKey()));
  await expectTold(page, errors, 'token-wrong-key');
});

test('a JWT that has expired is refused, and the next one signs in', async ({ page }) => {
  const errors = hostErrors(page);
  let lifetime = -60;
  await open(page, (person, key) => jwts(lifetime).issue(person, key));
  await expectTold(page, errors, 'token-expired');
  lifetime = 600;
  await expect(series(page)).toBeVisible();
});

test('a JWT that expires without a renewal takes the data with it', async ({ page }) => {
  const errors = hostErrors(page);
  await open(page, onlyOnce(jwts(18).issue));
  await expect(series(page)).toBeVisible();
  await expectTold(page, errors, 'token-expired');
});

test('a revoked user is signed out at once', async ({ page }) => {
  const errors = hostErrors(page);
  let user = '';
  await open(
    page,
    onlyOnce((person, key = '') => jwts().issue(person, (user = key))),
  );
  await expect(series(page)).toBeVisible();
  const loadedAt = () =>
    frameOf(page)
      .locator('html')
      .evaluate(() => performance.timeOrigin);
  const loaded = await loadedAt();
  const admin = await connectAs(cluster, 'admin');
  const claims = await operator.ordersJwt({ [user]: Math.ceil(Date.now() / 1000) });
  await admin.request(`$SYS.REQ.ACCOUNT.${operator.orders.account}.CLAIMS.UPDATE`, claims, { timeout: 10_000 });
  await admin.close();
  await expectTold(page, errors, 'token-revoked');
  expect(await loadedAt()).toBe(loaded);
});

test('servers that refuse the origin are not taken for a bad token', async ({ page }) => {
  const errors = hostErrors(page);
  await open(page, jwts().issue, '/streams', pages.url.replace('127.0.0.1', 'localhost'));
  await expectTold(page, errors, 'websocket-failed');
  await expect(frameOf(page).getByRole('alert')).toContainText('allowed_origins');
});

test('a policy that forbids the WebSocket is named', async ({ page }) => {
  const errors = hostErrors(page);
  pages.setWsOrigins([]);
  try {
    await open(page, jwts().issue);
    await expectTold(page, errors, 'websocket-blocked');
  } finally {
    pages.setWsOrigins(cluster.servers.map(({ wsUrl }) => wsUrl));
  }
});

test(
  'a worker that stops responding is replaced, with a new key and a new JWT',
  { tag: '@verify' },
  async ({ page }) => {
    const keys = new Set<string | undefined>();
    await open(page, (person, key) => jwts().issue(person, [...keys.add(key)].at(-1)));
    await expect(series(page)).toBeVisible();
    await page.workers()[0]!.evaluate(() => void setTimeout(() => self.close()));
    await expect.poll(() => keys.size, { timeout: 30_000 }).toBe(2);
    await expectHostState(page, 'live');
    await expect(series(page)).toBeVisible();
  },
);

test('the back end issues tokens only to its own page, with the rights of the session, until it ends', async () => {
  const issued: Person[] = [];
  const revoked: string[] = [];
  await serve({
    issue: async (person, key) => ({ id: String(issued.push(person)), ...(await jwts().issue(person, key)) }),
    revoke: (id) => Promise.resolve(revoked.push(id)),
  });
  const { origin, hash } = new URL(host.address);
  const post = (path: string, headers: Record<string, string>) =>
    new Promise<{ status: number; cookie: string }>((resolve, reject) => {
      const all = { host: new URL(origin).host, origin, ...headers };
      httpRequest({ host: '127.0.0.1', port, path, method: 'POST', headers: all, agent: false }, (reply) => {
        resolve({ status: reply.resume().statusCode!, cookie: reply.headers['set-cookie']?.[0]?.split(';')[0] ?? '' });
      })
        .on('error', reject)
        .end();
    });
  const status = async (path: string, headers: Record<string, string>) => (await post(path, headers)).status;
  const token = `/api/token?key=${createUser().getPublicKey()}`;
  expect(await status('/api/sign-in', { authorization: 'Bearer wrong' })).toBe(401);
  const { cookie } = await post('/api/sign-in', { authorization: `Bearer ${hash.slice('#code='.length)}` });
  expect(await status(token, {})).toBe(401);
  expect(await status(token, { cookie, origin: pages.url })).toBe(403);
  expect(await status(token, { cookie, host: `127.0.0.1:${String(port)}` })).toBe(421);
  expect(await status('/api/token?key=*', { cookie })).toBe(400);
  expect(issued).toEqual([]);
  expect(await status(`${token}&account=APP&scopes=stream-delete`, { cookie })).toBe(200);
  expect(issued).toMatchObject([{ account: operator.orders.account, scopes: ['read', 'messages', 'publish'] }]);
  await post('/api/sign-out', { cookie });
  expect([await status(token, { cookie }), revoked]).toEqual([401, ['1']]);
});
