import { readdirSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { runConclave } from '#scripts/service/process.ts';
import { demoCluster } from '#testing/scripted-server/demo-cluster.ts';
import { expect, test } from './pages/test.ts';
import { addressFor, signInAs } from './support/people.ts';
import { startService, type TestService } from './support/service.ts';
import { ask, knock, openSocket, redeem, signIn, type RequestHeaders } from './support/service-client.ts';

let service: TestService;
test.beforeEach(async ({ start }) => {
  service = await startService((await start(demoCluster())).serviceOptions('admin'));
});

/** The statuses of the page's socket and of a request that needs a signed-in browser. */
const statuses = async (headers: RequestHeaders, of = service) => [
  (await knock(of, headers)).status,
  (await ask(of, 'GET', '/session', headers)).status,
];
const admitted = [101, 200];
const notSignedIn = [401, 401];
const forbidden = [403, 403];

async function newAddress(): Promise<string> {
  const { code, stdout } = await runConclave(['open', '--state', service.stateFolder]);
  expect(code).toBe(0);
  return stdout.trim();
}

/** Makes all secrets of one kind look as if they were issued that many hours ago. */
function age(kind: 'codes' | 'browsers', hours: number) {
  const folder = join(service.stateFolder, 'access', kind);
  const then = new Date(Date.now() - hours * 3_600_000);
  for (const name of readdirSync(folder)) utimesSync(join(folder, name), then, then);
}

test('a foreign or missing Origin is refused, also with a valid cookie or code', async () => {
  const { origin, cookie } = await signIn(service, service.address);
  const port = Number(new URL(origin).port);
  const foreign = [
    'https://evil.example',
    `http://127.0.0.1:${String(port + 1)}`,
    `http://127.0.0.1:${String(port)}.evil.example`,
    `https://127.0.0.1:${String(port)}`,
    'null',
  ];
  for (const headers of [...foreign.map((other) => ({ origin: other })), {}, { 'sec-fetch-site': 'same-site' }]) {
    const what = JSON.stringify(headers);
    expect(await statuses({ ...headers, cookie }), what).toEqual(forbidden);
    expect((await ask(service, 'DELETE', '/session', { ...headers, cookie })).status, what).toBe(403);
    expect((await redeem(service, service.oneTimeAddress, headers)).status, what).toBe(403);
  }
  // The refused requests have neither signed the browser out nor used up the address.
  expect(await statuses({ origin, cookie })).toEqual(admitted);
  expect((await redeem(service, service.oneTimeAddress)).status).toBe(200);
  // Browsers send no Origin with a page's own GET, but always with a socket.
  expect(await statuses({ cookie, 'sec-fetch-site': 'same-origin' })).toEqual([403, 200]);
});

test('a foreign Host is refused except by the probes, also with a matching Origin and a valid cookie', async () => {
  const { cookie } = await signIn(service, service.address);
  const { port } = new URL(service.url);
  const statusesAs = async (host: string) => {
    const headers = { host, origin: `http://${host}`, cookie };
    const replies = await Promise.all([
      ...['/', '/livez', '/session'].map((path) => ask(service, 'GET', path, headers)),
      redeem(service, service.address, headers),
      knock(service, headers),
    ]);
    return replies.map(({ status }) => status);
  };
  for (const host of [`evil.example:${port}`, `localhost.evil.example:${port}`, '127.0.0.1', '127.0.0.1:1'])
    expect(await statusesAs(host), host).toEqual([403, 200, 403, 403, 403]);
  for (const host of [`127.0.0.1:${port}`, `localhost:${port}`])
    expect(await statusesAs(host), host).toEqual([200, 200, 200, 200, 101]);
});

test('a missing, forged, revoked or expired cookie is refused, and a valid one survives a restart', async () => {
  const [kept, revoked] = [await signIn(service, service.address), await signIn(service, service.address)];
  const { origin } = kept;
  const [name] = kept.cookie.split('=');
  expect(await statuses({ origin })).toEqual(notSignedIn);
  // Whoever can only read the state folder learns no cookie from it.
  const fileNames = readdirSync(join(service.stateFolder, 'access', 'browsers'));
  for (const value of ['', 'A'.repeat(32), '..', ...fileNames])
    expect(await statuses({ origin, cookie: `${name}=${value}` }), value).toEqual(notSignedIn);

  expect(await statuses(revoked)).toEqual(admitted);
  expect((await ask(service, 'DELETE', '/session', revoked)).status).toBe(200);
  expect(await statuses(revoked)).toEqual(notSignedIn);
  await service.stop('SIGKILL');
  await service.start();
  expect(await statuses(revoked)).toEqual(notSignedIn);
  expect(await statuses(kept)).toEqual(admitted);

  age('browsers', 29 * 24);
  expect(await statuses(kept)).toEqual(admitted);
  age('browsers', 31 * 24);
  expect(await statuses(kept)).toEqual(notSignedIn);
});

test('a one-time address opens once and for a day, also after a restart; "conclave open" prints another', async () => {
  const replies = await Promise.all([1, 2, 3].map(() => redeem(service, service.oneTimeAddress)));
  expect(replies.map(({ status }) => status).sort()).toEqual([200, 403, 403]);
  expect(replies.flatMap(({ headers }) => headers['set-cookie'] ?? [])).toEqual([
    expect.stringMatching(/; HttpOnly; SameSite=Strict$/),
  ]);
  const [fresh, late] = [await newAddress(), await newAddress()];
  expect(new URL(fresh).origin).toBe(service.url);
  await service.stop('SIGKILL');
  await service.start();
  expect(await redeem(service, service.oneTimeAddress)).toMatchObject({
    status: 403,
    body: expect.stringContaining('Run "conclave open"'),
  });

  age('codes', 23);
  expect(await statuses(await signIn(service, fresh))).toEqual(admitted);
  age('codes', 25);
  expect((await redeem(service, late)).status).toBe(403);

  expect(await service.stop()).toBe(0);
  expect(await runConclave(['open', '--state', service.stateFolder])).toMatchObject({
    code: 1,
    stdout: '',
    stderr: expect.stringContaining('No service is running'),
  });
});

test('two services on one machine accept only their own cookies and addresses', async ({ start }) => {
  const other = await startService((await start(demoCluster())).serviceOptions('admin'));
  const [ours, theirs] = [await signIn(service, service.address), await signIn(other, other.address)];
  const [[ourName], [theirName, theirToken]] = [ours.cookie.split('='), theirs.cookie.split('=')];
  // Browsers ignore the port, so cookies of the same name would replace each other.
  expect(ourName).not.toBe(theirName);
  for (const cookie of [theirs.cookie, `${ourName}=${theirToken}`])
    expect(await statuses({ ...ours, cookie })).toEqual(notSignedIn);
  expect((await redeem(service, other.oneTimeAddress)).status).toBe(403);
  const cookie = `${theirs.cookie}; ${ours.cookie}`;
  expect(await statuses({ ...ours, cookie })).toEqual(admitted);
  expect(await statuses({ ...theirs, cookie }, other)).toEqual(admitted);
});

test('every response has the security headers, and none allows another origin to read it', async () => {
  const browser = await signIn(service, service.address);
  const index = await ask(service, 'GET', '/');
  const replies = [
    index,
    await ask(service, 'GET', /\/assets\/[^"]+\.js/.exec(index.body)?.[0] ?? '/no-script'),
    await ask(service, 'GET', '/session', browser),
    await ask(service, 'GET', '//'),
    await ask(service, 'GET', '/session', { origin: browser.origin }),
    await ask(service, 'GET', '/', { host: 'evil.example' }),
    await ask(service, 'OPTIONS', '/session', { origin: 'https://evil.example' }),
    await ask(service, 'GET', '/../package.json'),
    await ask(service, 'PUT', '/'),
    await ask(service, 'POST', '/session', browser, 'x'.repeat(2000)),
    await knock(service, { origin: browser.origin }),
    await knock(service, browser, '/elsewhere'),
  ];
  expect(replies.map(({ status }) => status)).toEqual([200, 200, 200, 400, 401, 403, 403, 404, 405, 413, 401, 404]);
  for (const [at, { headers }] of replies.entries()) {
    expect(headers, `response ${String(at)}`).toMatchObject({
      'content-security-policy': expect.stringMatching(/^default-src 'none'; .*frame-ancestors 'none'$/),
      'x-content-type-options': 'nosniff',
      'x-frame-options': 'DENY',
      'referrer-policy': 'no-referrer',
    });
    expect(headers).not.toHaveProperty('access-control-allow-origin');
    expect(JSON.stringify(headers)).not.toContain('evil.example');
  }
});

test('an address for another person replaces the session of a browser, whose pages close', async () => {
  const viewer = await signInAs(service, 'viewer');
  const testWebhook = async (headers: RequestHeaders) => (await ask(service, 'POST', '/webhook', headers)).status;
  expect(await testWebhook(viewer)).toBe(403);
  const page = await openSocket(service, viewer, 'any');
  const { headers } = await redeem(service, await addressFor(service, 'administrator'), viewer);
  expect(await page.closeCode).toBe(1008);
  expect(await statuses(viewer)).toEqual(notSignedIn);
  expect(await testWebhook({ ...viewer, cookie: headers['set-cookie']?.[0]?.split(';')[0] ?? '' })).toBe(200);
});
