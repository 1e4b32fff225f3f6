import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runConclave } from '#scripts/service/process.ts';
import { buildName } from '#scripts/setup/build.ts';
import { demoCluster } from '#testing/scripted-server/demo-cluster.ts';
import { expect, test } from './pages/test.ts';
import { signInAs } from './support/people.ts';
import { startService, type TestService } from './support/service.ts';
import { ask, knock, openSocket, signIn, type RequestHeaders } from './support/service-client.ts';
import { createWall } from './support/walls.ts';

const wallCode = 'code-of-the-provisioned-wall';
let service: TestService;
test.beforeEach(async ({ start }) => {
  service = await startService({ ...(await start(demoCluster())).serviceOptions('admin'), wallCode });
});

const exchange = (id: string, code: string, headers: RequestHeaders = {}) =>
  ask(service, 'POST', `/session?wall=${id}`, { origin: service.url, ...headers }, code);

/** Exchanges a code like a new browser, and returns the headers that its pages send from then on. */
async function kiosk(id: string, code: string) {
  const { headers } = await exchange(id, code);
  return { origin: service.url, cookie: headers['set-cookie']?.[0]?.split(';')[0] ?? '' };
}

/** The statuses of the wall's socket and of its check. */
const statuses = async (id: string, headers: RequestHeaders) => [
  (await knock(service, headers, `/engine?wall=${id}`)).status,
  (await ask(service, 'GET', `/session?wall=${id}`, headers)).status,
];

test('an address lets in one browser, also after a lost response, and its cookie is renewed', async () => {
  const { id, code } = await createWall(service);
  const lost = await kiosk(id, code);
  await service.stop('SIGKILL');
  await service.start();
  const browser = await kiosk(id, code);
  expect(await statuses(id, lost)).toEqual([401, 401]);
  expect(await statuses(id, browser)).toEqual([101, 200]);
  await service.stop('SIGKILL');
  await service.start();
  expect((await exchange(id, code)).status).toBe(403);
  expect((await exchange(id, code, browser)).status).toBe(200);
  const { headers } = await ask(service, 'GET', `/session?wall=${id}`, browser);
  expect(headers['set-cookie']).toEqual([`${browser.cookie}; Path=/; Max-Age=34560000; HttpOnly; SameSite=Strict`]);
  const kept = readFileSync(join(service.stateFolder, 'access/walls.json'), 'utf8') + service.output();
  for (const secret of [code, wallCode, browser.cookie.split('=')[1]]) expect(kept).not.toContain(secret);
});

test('a wall’s cookie opens nothing else, and a person’s cookie opens no wall', async () => {
  const [own, other] = [await createWall(service), await createWall(service)];
  const browser = await kiosk(own.id, own.code);
  expect(await statuses(own.id, browser)).toEqual([101, 200]);
  const renamed = { ...browser, cookie: browser.cookie.replace(own.id, other.id) };
  for (const headers of [browser, renamed]) expect(await statuses(other.id, headers)).toEqual([401, 401]);
  expect((await knock(service, browser)).status).toBe(401);
  expect((await exchange(own.id, other.code)).status).toBe(403);
  expect((await ask(service, 'POST', '/session', browser, other.code)).status).toBe(403);
  expect(await statuses(own.id, { ...browser, origin: 'http://127.0.0.1:1' })).toEqual([403, 403]);

  const person = await signIn(service, service.address);
  expect(await statuses(own.id, person)).toEqual([401, 401]);
  const both = { ...person, cookie: `${person.cookie}; ${browser.cookie}` };
  for (const path of ['/walls', '/webhook', '/blobs/any', '/metrics']) {
    expect((await ask(service, 'GET', path, browser)).status, path).toBe(401);
    expect((await ask(service, 'GET', `${path}?wall=${own.id}`, both)).status, path).toBe(
      path === '/metrics' ? 401 : 403,
    );
  }
  expect((await ask(service, 'DELETE', `/session?wall=${own.id}`, both)).status).toBe(409);
  expect((await ask(service, 'GET', '/walls', both)).status).toBe(200);
});

test('the list has each wall’s contact, and revoking closes its pages and says so', async () => {
  const wall = await createWall(service, { name: ' <b>Lobby</b> ', query: 'scale=1.2' });
  expect(await wall.listed()).toMatchObject({ name: '<b>Lobby</b>', lastContact: null, connections: 0 });
  const token = new URL(await wall.standingAddress()).hash.slice('#code='.length);
  const [first, second] = [await kiosk(wall.id, token), await kiosk(wall.id, token)];
  const open = (headers: RequestHeaders) => openSocket(service, headers, `${buildName()}&wall=${wall.id}`);
  await open(first);
  const lastContact = (await wall.listed())?.lastContact;
  expect(lastContact).toEqual(expect.any(Number));
  await service.stop();
  await service.start();
  expect(await wall.listed()).toMatchObject({ lastContact, connections: 0 });

  const pages = [await open(first), await open(second)];
  expect(await wall.listed()).toMatchObject({ connections: 2 });
  await wall.revoke();
  for (const page of pages) expect(await page.closeCode).toBe(1008);
  expect(await statuses(wall.id, first)).toEqual([410, 410]);
  for (const code of [token, wall.code]) expect((await exchange(wall.id, code)).status).toBe(410);
  expect(await wall.listed()).toBeUndefined();
});

test('a wall opens only its own cluster, and is listed under every cluster', async ({ start }, info) => {
  const [first, second] = [
    (await start(demoCluster())).serviceOptions('admin'),
    (await start(demoCluster())).serviceOptions('admin'),
  ];
  const context = info.outputPath('other.json');
  writeFileSync(context, JSON.stringify({ url: second.urls.join(), ...second.login }));
  service = await startService({ ...first, args: ['--context', context] });
  const { id, code, address } = await createWall(service, { under: '/clusters/other' });
  expect(address).toContain(`${service.url}/clusters/other/wall.html?wall=${id}#`);
  expect((await exchange(id, code)).status).toBe(403);
  const { headers } = await ask(service, 'POST', `/clusters/other/session?wall=${id}`, { origin: service.url }, code);
  const browser = { origin: service.url, cookie: headers['set-cookie']?.[0]?.split(';')[0] ?? '' };
  expect((await knock(service, browser, `/clusters/other/engine?wall=${id}`)).status).toBe(101);
  expect(await statuses(id, browser)).toEqual([401, 401]);
  const list = await ask(service, 'GET', '/walls', await signIn(service, service.address));
  expect(JSON.parse(list.body)).toMatchObject([{ id, cluster: 'other' }]);
});

test('bad requests about walls, and those of an operator, change nothing', async () => {
  const { id } = await createWall(service);
  const headers = await signIn(service, service.address);
  const before = (await ask(service, 'GET', '/walls', headers)).body;
  const draft = JSON.stringify({ name: 'Hall', query: '' });
  for (const [status, method, path, body] of [
    [400, 'POST', '/walls', 'not JSON'],
    [400, 'POST', '/walls', JSON.stringify({ name: ' ', query: '' })],
    [400, 'POST', '/walls', draft + ' '.repeat(3000)],
    [400, 'PUT', `/walls/${id}`, JSON.stringify({ name: 'Hall', query: 'wall=other' })],
    [404, 'PUT', '/walls/unknown', draft],
    [405, 'GET', `/walls/${id}/token`, ''],
    [405, 'POST', '/walls/provisioned/token', ''],
    [405, 'DELETE', '/walls', ''],
  ] as const)
    expect((await ask(service, method, path, headers, body)).status, `${method} ${path}`).toBe(status);
  const operator = await signInAs(service, 'operator');
  for (const [method, path] of [
    ['GET', '/walls'],
    ['POST', `/walls/${id}/token`],
    ['DELETE', `/walls/${id}`],
  ] as const)
    expect((await ask(service, method, path, operator)).status, `${method} ${path}`).toBe(403);
  expect((await ask(service, 'GET', '/walls', headers)).body).toBe(before);
});

test('the provisioned wall opens in any number of browsers, and stays revoked after a restart', async () => {
  for (const browser of [await kiosk('provisioned', wallCode), await kiosk('provisioned', wallCode)])
    expect(await statuses('provisioned', browser)).toEqual([101, 200]);
  await ask(service, 'DELETE', '/walls/provisioned', await signIn(service, service.address));
  await service.stop('SIGKILL');
  await service.start();
  expect((await exchange('provisioned', wallCode)).status).toBe(410);
  expect(service.output()).toContain('Put a new code into that file.');

  const file = join(service.stateFolder, '..', 'shared-code');
  writeFileSync(file, wallCode);
  const server = ['--server', service.url.replace('http', 'nats')];
  const { code, stderr } = await runConclave([...server, '--code-file', file, '--wall-code-file', file]);
  expect([code, stderr]).toEqual([1, expect.stringContaining('also opens the console')]);
});
