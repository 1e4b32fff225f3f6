import { once } from 'node:events';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { waitFor } from '#scripts/cluster/wait.ts';
import { Codec } from '#engine/codec.ts';
import { demoCluster } from '#testing/scripted-server/demo-cluster.ts';
import { expect, test } from './pages/test.ts';
import { scriptedLogin, type ScriptedWorld } from './support/scripted.ts';
import { startService, type TestService } from './support/service.ts';
import { ask, buildOf, codeOf, openSocket, signIn, type RequestHeaders } from './support/service-client.ts';

let world: ScriptedWorld;
let service: TestService;
let browser: RequestHeaders;
let build: string;

test.beforeEach(async ({ start }) => {
  world = await start(demoCluster());
  service = await startService(world.serviceOptions('admin'));
  browser = await signIn(service, service.oneTimeAddress);
  build = await buildOf(service, browser);
});

const openPage = (headers = browser) => openSocket(service, headers, build);

test('a page of another build gets nothing but hello', async () => {
  const old = await openSocket(service, browser, 'an-older-build');
  old.send('accountAccess');
  const current = await openPage();
  expect(await current.call('accountAccess')).toMatchObject({ ok: true });
  await waitFor(() => current.messages.some((message) => message.type === 'beat' && message.seq > 0), { what: 'beat' });
  // Whatever was sent to the old page arrives before the pong.
  old.socket.ping();
  await once(old.socket, 'pong');
  expect(old.messages).toEqual([expect.objectContaining({ type: 'hello', build })]);
});

test('a page can neither end or replace the session, nor get its credentials or change its settings', async () => {
  const page = await openPage();
  const settings = { accountPrefix: '{account}.$JS.API', audit: null, readOnly: true };
  const credentials = { kind: 'password', ...scriptedLogin };
  for (const [op, args] of [
    ['connect', { urls: world.server.urls, credentials, inboxPrefix: null, ...settings }],
    ['disconnect', null],
    ['seal', null],
    ['reconnectSealed', { keyName: 'key', iv: new Uint8Array(12), data: new Uint8Array(32) }],
    ['settings', settings],
  ] as const)
    expect(await page.call(op, args), op).toMatchObject({ ok: false, error: { code: 'notAvailable' } });
  expect(await page.call('refresh')).toMatchObject({ ok: true });
  const statuses = page.messages.flatMap((message) => (message.type === 'status' ? [message.status] : []));
  expect(new Set(statuses.map(({ identity }) => identity?.readOnly))).toEqual(new Set([false]));
});

test('a malformed message closes only the socket that sent it', async () => {
  const bystander = await openPage();
  const codec = new Codec();
  const request = { type: 'req', id: 1, op: 'refresh', args: null };
  for (const message of [
    JSON.stringify(request),
    new Uint8Array(),
    codec.encode(request).slice(0, -3),
    codec.encode(null),
    codec.encode({ ...request, id: 'one' }),
    codec.encode({ type: 'watch', id: 1, topic: 'streams' }),
  ]) {
    const page = await openPage();
    page.socket.send(message);
    expect(await page.closeCode).toBe(1007);
  }
  expect(await bystander.call('refresh')).toMatchObject({ ok: true });
  expect(service.output()).not.toContain('Internal error');
});

test('signing out closes the pages of that browser, and of no other', async () => {
  const [first, second] = [await openPage(), await openPage()];
  const elsewhere = await openPage(await signIn(service, service.address));
  await ask(service, 'DELETE', '/session', browser);
  expect([await first.closeCode, await second.closeCode]).toEqual([1008, 1008]);
  expect(await elsewhere.call('refresh')).toMatchObject({ ok: true });
});

test('the password is in no output, message or state file, and the state folder holds no code or cookie', async () => {
  const page = await openPage();
  await page.call('refresh');
  await page.call('accountAccess');
  const plan = await page.call('planCommand', { kind: 'metaStepDown', domain: '', preferred: null });
  expect(await page.call('runCommand', plan.type === 'res' && plan.ok && plan.value)).toMatchObject({ ok: true });
  expect(await page.call('recording')).toMatchObject({ ok: true, value: expect.stringContaining('n1') });
  const responses = await Promise.all(
    ['/', '/config.json', '/session'].map((path) => ask(service, 'GET', path, browser)),
  );
  await service.stop();
  const stored = readdirSync(service.stateFolder, { recursive: true, encoding: 'utf8' })
    .map((name) => join(service.stateFolder, name))
    .map((path) => `${path}\n${statSync(path).isFile() ? readFileSync(path, 'utf8') : ''}`)
    .join('\n');
  const sent = inspect([page.messages, responses], { depth: null, maxArrayLength: null, maxStringLength: null });

  for (const text of [service.output(), sent, stored]) {
    expect(text).toContain(scriptedLogin.user);
    expect(text).not.toContain(scriptedLogin.password);
  }
  const secrets = [codeOf(service.address), codeOf(service.oneTimeAddress), browser['cookie']!.split('=')[1]!];
  expect(secrets.filter((secret) => stored.includes(secret))).toEqual([]);
});
