import { once } from 'node:events';
import { appendFileSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { waitFor } from '#scripts/cluster/wait.ts';
import { runConclave } from '#scripts/service/process.ts';
import { hashToken, newToken } from '#service/access/credentials.ts';
import type { IssuedToken } from '#service/frames/frame-tokens.ts';
import { demoCluster } from '#testing/scripted-server/demo-cluster.ts';
import { expect, test } from './pages/test.ts';
import { bearer, issueToken, openFrameSocket, startFrameService, type FrameService } from './support/frame-tokens.ts';
import { scriptedLogin, type ScriptedWorld } from './support/scripted.ts';
import { ask, knock, openSocket, signIn, type RequestHeaders } from './support/service-client.ts';

const hostOrigins = ['https://cloud.example.com', 'http://localhost:3000'];
const tenant = { name: 'alice', role: 'operator', account: 'ORDERS', scopes: ['read', 'publish'] } as const;

let world: ScriptedWorld;
let service: FrameService;
let build: string;

test.beforeEach(async ({ start }) => {
  world = await start(demoCluster());
});

async function serve(...args: readonly string[]) {
  service = await startFrameService({ ...world.serviceOptions('admin'), args }, hostOrigins);
  ({ build } = await helloOf(await openSocket(service, bearer(service.adminToken), 'unknown')));
}

type Page = Awaited<ReturnType<typeof openSocket>>;
const helloOf = ({ messages }: Page) => waitFor(() => messages.find((one) => one.type === 'hello'), { what: 'hello' });

const open = (token: IssuedToken, page = token.id) => openFrameSocket(service, token, build, page);

/** Asks as a frame does, which also renews the page's socket. Returns the reason of a refusal. */
async function present({ value }: IssuedToken, page = 'none', path = '') {
  const { status, headers } = await ask(service, 'GET', `${path}/session?frame&page=${page}`, bearer(value));
  return headers['conclave-reason'] ?? status;
}

async function expectOpen(page: Page) {
  expect(await page.call('accountAccess')).toMatchObject({ ok: true });
}

const post = (headers: RequestHeaders, body: object) =>
  ask(service, 'POST', '/frame-tokens', headers, JSON.stringify(body));
const revoke = async (query: string, token = service.adminToken) => {
  const { status, body } = await ask(service, 'DELETE', `/frame-tokens${query}`, bearer(token));
  return status === 200 ? (JSON.parse(body) as unknown) : status;
};

function addToken(nameAndRole: string): string {
  const token = newToken();
  appendFileSync(service.tokensFile, `${nameAndRole}:${hashToken(token)}\n`);
  return token;
}

test('a token admits its person alone, whatever else the request carries, and shows up nowhere', async () => {
  await serve();
  const browser = await signIn(service, service.oneTimeAddress);
  const token = await service.issue(tenant);
  expect(token.expiresAt - Date.now()).toBeGreaterThan(570_000);
  const page = await openSocket(service, browser, 'unknown', [token.value, 'conclave-frame']);
  expect((await helloOf(page)).person).toEqual(tenant);
  expect(page.socket.protocol).toBe('conclave-frame');

  const refused = [
    await knock(service, browser, '/engine?frame'),
    await knock(service, browser, `/engine?frame=${token.value}`),
    await knock(service, { ...browser, 'sec-websocket-protocol': 'conclave-frame' }),
    await knock(service, { ...browser, ...bearer(`${token.value}x`) }),
    await knock(service, bearer(service.adminToken), '/engine?frame'),
  ];
  expect(refused.map(({ status }) => status)).toEqual([401, 401, 401, 401, 401]);
  // Only the frame may use it, and not the host's own page.
  expect(await knock(service, { origin: hostOrigins[0]!, ...bearer(token.value) })).toMatchObject({ status: 403 });

  const frame = await open(token);
  await expectOpen(frame);
  await service.stop();
  const stored = readdirSync(service.stateFolder, { recursive: true, encoding: 'utf8' })
    .map((name) => join(service.stateFolder, name))
    .map((path) => `${path}\n${statSync(path).isFile() ? readFileSync(path, 'utf8') : ''}`);
  const sent = inspect([frame.messages, refused], { depth: null, maxArrayLength: null, maxStringLength: null });
  expect(service.output()).toContain(`Frame token issued: id=${token.id} `);
  const everything = [service.output(), sent, ...stored].join('\n');
  expect([token.value, service.adminToken].some((secret) => everything.includes(secret))).toBe(false);

  await service.start();
  expect(await present(token)).toBe('unknown');
});

test('an issuer gives no more than it has, and a frame token makes no other secret', async () => {
  await serve();
  const [ofOrders, operator] = [addToken('orders:administrator@ORDERS'), addToken('ci:operator')];
  const { value } = await service.issue({ role: 'administrator' });
  const statusOf = async (headers: RequestHeaders, account: string | null) =>
    (await post(headers, { ...tenant, account })).status;
  expect(await statusOf(bearer(ofOrders), 'ORDERS')).toBe(201);
  expect([await statusOf(bearer(ofOrders), 'BILLING'), await statusOf(bearer(ofOrders), null)]).toEqual([403, 403]);
  expect([await statusOf(bearer(operator), 'ORDERS'), await statusOf(bearer(value), 'ORDERS')]).toEqual([403, 403]);
  for (const path of ['/walls', '/clusters'])
    expect(await ask(service, 'GET', path, bearer(value)), path).toMatchObject({ status: 403 });
  expect(await ask(service, 'GET', '/metrics', bearer(value))).toMatchObject({ status: 401 });
  expect(await post({}, tenant)).toMatchObject({ status: 403, body: expect.stringContaining('--auth-tokens') });
  expect(await post(bearer(service.adminToken), { name: 'alice', role: 'viewer', acount: 'ORDERS' })).toMatchObject({
    status: 400,
    body: expect.stringContaining('There is no field "acount"'),
  });
  expect(await revoke('?name=alice', ofOrders)).toEqual({ revoked: 1 });
  expect(await ask(service, 'GET', '/session', bearer(value))).toMatchObject({ status: 200 });
});

test('a socket closes when its token expires, unless a token for the same rights has taken over', async () => {
  await serve();
  const changes = [{ name: 'bob' }, { role: 'viewer' }, { account: 'BILLING' }, { scopes: ['read'] }] as const;
  const others = await Promise.all(changes.map((change) => service.issue({ ...tenant, ...change })));
  const next = await service.issue({ ...tenant, scopes: ['publish', 'read'] });
  const first = await service.issue({ ...tenant, expiresIn: 10 });
  const [renewed, left] = await Promise.all([open(first, 'renewed'), open(first, 'left')]);
  expect(await present(next, 'renewed')).toBe(200);
  for (const other of others) expect(await present(other, 'left')).toBe(200);

  expect(await left.closeCode).toBe(1008);
  expect(Date.now()).toBeGreaterThanOrEqual(first.expiresAt);
  expect(await present(first)).toBe('expired');
  await expectOpen(renewed);
  await service.revoke(next);
  expect(await renewed.closeCode).toBe(1008);
});

test('tokens are revoked by id, by person and with their issuer', async () => {
  await serve();
  const byOther = await issueToken(service, addToken('other:administrator'), { name: 'carol' });
  const [one, two] = [await service.issue(tenant), await service.issue(tenant)];
  const namesake = await service.issue({ ...tenant, account: 'BILLING' });
  const bob = await service.issue({ name: 'bob' });
  const [first, second, third, ofBob, ofCarol] = await Promise.all([
    open(one),
    open(two),
    open(namesake),
    open(bob),
    open(byOther),
  ]);
  for (const query of ['', '?nam=alice', '?name=alice&acount=ORDERS']) expect(await revoke(query), query).toBe(400);

  expect([await revoke(`/${one.id}`), await revoke(`/${one.id}`)]).toEqual([{ revoked: 1 }, { revoked: 0 }]);
  expect([await first.closeCode, await present(one)]).toEqual([1008, 'revoked']);
  await expectOpen(second);
  expect(await revoke('?name=alice&account=ORDERS')).toEqual({ revoked: 1 });
  await second.closeCode;
  await expectOpen(third);
  expect(await revoke('?name=alice')).toEqual({ revoked: 1 });
  await third.closeCode;
  await expectOpen(ofBob);

  await runConclave(['token', 'remove', 'backend', '--auth-tokens', service.tokensFile]);
  expect([await ofBob.closeCode, await present(bob)]).toEqual([1008, 'revoked']);
  await expectOpen(ofCarol);
});

test("a person's 200 pages leave room for a namesake in an account", async () => {
  await serve();
  const [own, namesake] = [await service.issue({ ...tenant, account: null }), await service.issue(tenant)];
  await Promise.all(Array.from({ length: 200 }, () => openFrameSocket(service, own, 'unknown')));
  expect(await knock(service, bearer(own.value))).toMatchObject({ status: 503 });
  expect(await knock(service, bearer(namesake.value))).toMatchObject({ status: 101 });
});

test('each cluster has its own tokens and origins', async ({ start }) => {
  const [context, config] = [test.info().outputPath('us.json'), test.info().outputPath('config.json')];
  writeFileSync(context, JSON.stringify({ url: (await start(demoCluster())).server.urls.join(), ...scriptedLogin }));
  writeFileSync(config, JSON.stringify({ embed: { origins: ['https://us.example.com'] } }));
  await serve('--context', context, '--config', `us=${config}`);
  const [own, us] = [`/clusters/${scriptedLogin.user}`, '/clusters/us'];
  const token = await issueToken({ url: `${service.url}${us}` }, service.adminToken, tenant);
  expect([await present(token, 'none', us), await present(token, 'none', own)]).toEqual([200, 'unknown']);
  expect(await knock(service, bearer(token.value), `${own}/engine`)).toMatchObject({ status: 401 });
  expect(await framingOf(`${us}/embed.html`)).toEqual(['https://us.example.com', undefined]);
  expect(await framingOf(`${own}/embed.html`)).toEqual([hostOrigins.join(' '), undefined]);
  expect(await framingOf('/clusters/gone/embed.html')).toEqual(["'none'", 'DENY']);
  expect((await ask(service, 'GET', `${us}/config.json`)).body).toContain('["https://us.example.com"]');
});

async function framingOf(path: string, at: { readonly url: string } = service) {
  const { headers } = await ask(at, 'GET', path);
  return [/frame-ancestors (.*)/.exec(String(headers['content-security-policy']))?.[1], headers['x-frame-options']];
}

test('only embed.html can be framed, by the origins that the frame reads, and only the SDK is for other origins', async () => {
  const config = { audit: { policy: 'off' } };
  service = await startFrameService({ ...world.serviceOptions('admin'), config }, hostOrigins);
  expect(JSON.parse((await ask(service, 'GET', '/config.json')).body)).toEqual({ embed: { origins: hostOrigins } });
  expect(await framingOf('/embed.html?embed=1')).toEqual([hostOrigins.join(' '), undefined]);
  expect(await framingOf('/embed.html', world)).toEqual(["'none'", 'DENY']);
  for (const path of ['/', '/index.html', '/wall.html', '/embed.html/', '/config.json', '/session']) {
    expect(await framingOf(path), path).toEqual(["'none'", 'DENY']);
    expect((await ask(service, 'GET', path)).headers['access-control-allow-origin'], path).toBeUndefined();
  }
  for (const server of [service, world])
    expect(await ask(server, 'GET', '/conclave-embed.js')).toMatchObject({
      status: 200,
      headers: { 'access-control-allow-origin': '*' },
    });
});

test("a person's account comes from their line or address, and a change closes their pages", async () => {
  await serve();
  const command = async (words: string) =>
    (await runConclave([...words.split(' '), '--auth-tokens', service.tokensFile])).stdout.trim();
  const headers = bearer(await command('token add dana --role viewer --account ORDERS'));
  const page = await openSocket(service, headers, 'unknown');
  expect((await helloOf(page)).person).toEqual({ name: 'dana', role: 'viewer', account: 'ORDERS' });
  await Promise.all([once(page.socket, 'close'), command('token change dana --account BILLING')]);
  expect((await helloOf(await openSocket(service, headers, 'unknown'))).person?.account).toBe('BILLING');

  const address = await runConclave(['open', '--state', service.stateFolder, '--account', 'ORDERS']);
  const browser = await signIn(service, address.stdout.trim());
  expect((await helloOf(await openSocket(service, browser, 'unknown'))).person?.account).toBe('ORDERS');
});

test('an account prefix that is the same for all accounts allows no tenants', async () => {
  service = await startFrameService({ ...world.serviceOptions('admin'), config: { accountPrefix: 'APP.$JS.API' } });
  await expect(service.issue(tenant)).rejects.toThrow('lacks {account}');
  await service.issue({ account: null });
  const token = newToken();
  appendFileSync(service.tokensFile, `bob:viewer@ORDERS:${hashToken(token)}\n`);
  await expect.poll(async () => (await knock(service, bearer(token))).body).toContain('lacks {account}');
});
