import { once } from 'node:events';
import { appendFileSync, copyFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { connect, type TLSSocket } from 'node:tls';
import { makeCertificates } from '#scripts/cluster/certificates.ts';
import { addressFor } from './support/people.ts';
import { ask, codeOf, knock, openSocket, type HttpReply, type RequestHeaders } from './support/service-client.ts';
import { password, test, type Team } from './support/team.ts';
import { expect } from './support/test.ts';

const url = 'https://console.example/nats';
/** What a browser at that address sends, as a proxy passes it on. */
const page = { host: 'console.example', origin: 'https://console.example' };

const send = (team: Team, proof: object, headers: RequestHeaders = {}) =>
  ask(team, 'POST', '/session', { ...page, ...headers, 'content-type': 'application/json' }, JSON.stringify(proof));
const withPassword = (team: Team, name: string, typed = password, headers: RequestHeaders = {}) =>
  send(team, { kind: 'password', name, password: typed }, headers);
const browserOf = ({ headers }: HttpReply) => ({ ...page, cookie: headers['set-cookie']?.[0]?.split(';')[0] ?? '' });

/** The status of `/session`, with the reason if there is one. */
async function verdict(team: Team, headers: RequestHeaders): Promise<string> {
  const reply = await ask(team, 'GET', '/session', headers);
  return [reply.status, reply.headers['conclave-reason'] ?? []].flat().join(' ');
}

/** Only an administrator may list the walls. */
const isAdministrator = async (team: Team, headers: RequestHeaders) =>
  (await ask(team, 'GET', '/walls', headers)).status === 200;

async function expectClosedBy(team: Team, headers: RequestHeaders, change: () => unknown) {
  const { closeCode } = await openSocket(team, headers, 'any');
  await change();
  expect(await closeCode).toBe(1008);
}

test('--url fixes the host, the origin, the cookie, the policy and the printed addresses', async ({ team }) => {
  await expect(team.start('--url', url)).rejects.toThrow('people need a way to sign in');
  await team.user('add alice --role viewer');
  const metricsToken = 'm'.repeat(24);
  writeFileSync(team.file('metrics'), metricsToken);
  const files = ['--auth-passwords', team.file('passwords'), '--metrics-token-file', team.file('metrics')];
  const service = await team.start('--url', `${url}/`, ...files);
  expect([service.url, service.oneTimeAddress]).toEqual([url, '']);

  const index = await ask(team, 'GET', '/nats/', page);
  expect(index.headers['content-security-policy']).toContain("connect-src 'self' wss://console.example;");
  expect((await ask(team, 'GET', '/', page)).body).toBe(index.body);
  expect(await ask(team, 'GET', '/nats', page)).toMatchObject({ status: 308, headers: { location: `${url}/` } });
  for (const path of ['/livez', '/readyz']) expect((await ask(team, 'GET', path)).status).toBe(200);
  const scrape = async (token: string) =>
    (await ask(team, 'GET', '/metrics', { authorization: `Bearer ${token}` })).status;
  expect([await scrape(metricsToken), await scrape('other')]).toEqual([200, 403]);
  expect((await ask(team, 'GET', '/', { 'x-forwarded-host': page.host })).status).toBe(403);

  const signedIn = await withPassword(team, 'alice');
  expect(signedIn.headers['set-cookie']?.[0]).toMatch(
    /^__Host-[^;]+; Path=\/; Max-Age=\d+; Secure; HttpOnly; SameSite/,
  );
  const alice = browserOf(signedIn);
  expect((await knock(team, alice, '/nats/engine')).status).toBe(101);
  for (const origin of ['http://console.example', 'https://console.example:8443', 'https://a.console.example']) {
    expect((await knock(team, { ...alice, origin })).status, origin).toBe(403);
    expect((await withPassword(team, 'alice', password, { origin })).status, origin).toBe(403);
  }

  const address = await addressFor(team, 'administrator');
  expect(address).toContain(`${url}/#code=`);
  expect(await isAdministrator(team, browserOf(await ask(team, 'POST', '/session', page, codeOf(address))))).toBe(true);
});

test('pages close when a role, a password or the file changes, and a broken file lets nobody in', async ({ team }) => {
  const file = team.file('passwords');
  await team.user('add alice --role administrator');
  const service = await team.start('--url', url, '--auth-passwords', file);
  const [unknown, wrong] = [await withPassword(team, 'my-s3cret'), await withPassword(team, 'alice', 'my-s3cret')];
  expect([unknown.status, wrong.status, wrong.body]).toEqual([401, 401, unknown.body]);
  const alice = browserOf(await withPassword(team, 'alice'));
  expect(await isAdministrator(team, alice)).toBe(true);

  await expectClosedBy(team, alice, () => team.user('change alice --role viewer'));
  expect([await verdict(team, alice), await isAdministrator(team, alice)]).toEqual(['200', false]);

  const intact = readFileSync(file);
  await expectClosedBy(team, alice, () => appendFileSync(file, 'bob:viewer:my-s3cret\n'));
  expect([await verdict(team, alice), (await withPassword(team, 'alice')).status]).toEqual(['503 unreadable', 503]);
  await expect.poll(service.output).toContain(`Line 2 of the password file ${file} has no hash`);
  rmSync(file);
  expect(await verdict(team, alice)).toBe('503 unreadable');
  writeFileSync(file, intact);
  expect(await verdict(team, alice)).toBe('200');

  await expectClosedBy(team, alice, () => team.user('change alice', 'another long password'));
  expect([await verdict(team, alice), (await withPassword(team, 'alice')).status]).toEqual(['401 withdrawn', 401]);
  expect((await withPassword(team, 'alice', 'another long password')).status).toBe(200);
  expect(service.output()).not.toMatch(/s3cret|horse|long password/);
});

test('guessing pauses that name for the client that the proxy names, and for nobody else', async ({ team }) => {
  await team.user('add alice --role viewer');
  await team.start('--url', url, '--auth-passwords', team.file('passwords'), '--proxy-from', '127.0.0.1');
  const from = (hops: string) => ({ 'x-forwarded-for': hops });
  // What the client wrote into the header itself comes first.
  const guesses = [1, 2, 3, 4, 5, 6].map((n) =>
    withPassword(team, 'alice', 'no', from(`10.0.0.${String(n)}, 192.0.2.1`)),
  );
  const replies = await Promise.all(guesses);
  expect(replies.map(({ status }) => status).sort()).toEqual([401, 401, 401, 401, 401, 429]);
  expect(replies.flatMap(({ headers }) => headers['retry-after'] ?? [])).toEqual([expect.stringMatching(/^[1-5]$/)]);
  expect((await withPassword(team, 'alice', password, from('192.0.2.2'))).status).toBe(200);
});

test('a token lets in a browser and a program with its role, until it is removed', async ({ team }) => {
  const [token, other] = [await team.token('add ci --role viewer'), await team.token('add root --role administrator')];
  expect(readFileSync(team.file('tokens'), 'utf8')).not.toContain(token);
  await team.start('--url', url, '--auth-tokens', team.file('tokens'));
  const program = { host: page.host, authorization: `Bearer ${token}` };
  const browser = browserOf(await send(team, { kind: 'token', token: ` ${token}\n` }));
  expect([await verdict(team, program), await verdict(team, browser)]).toEqual(['200', '200']);
  expect((await ask(team, 'GET', '/metrics', program)).status).toBe(200);
  expect(await isAdministrator(team, program)).toBe(false);
  expect(await isAdministrator(team, { ...program, authorization: `Bearer ${other}` })).toBe(true);
  // A proxy may add the header to whatever a browser sends.
  expect(await verdict(team, { ...program, origin: 'https://other.example' })).toBe('403');
  expect(await verdict(team, { ...program, 'sec-fetch-site': 'cross-site' })).toBe('403');
  expect((await withPassword(team, 'ci', token)).status).toBe(403);

  await expectClosedBy(team, program, () => expectClosedBy(team, browser, () => team.token('remove ci')));
  expect([await verdict(team, program), await verdict(team, browser)]).toEqual(['401', '401 withdrawn']);
});

test("a proxy's header counts only from its address, once, and with the role of the file", async ({ team }) => {
  const roles = team.file('roles');
  writeFileSync(roles, '@org:sre:administrator\ncarol:viewer\n');
  const args = ['--url', url, '--auth-header', 'X-User', '--auth-groups-header', 'X-Groups', '--auth-roles', roles];
  const alice = { ...page, 'x-user': 'alice', 'x-groups': 'dev, org:sre' };
  const elsewhere = await team.start(...args, '--proxy-from', '127.0.0.2');
  expect(await verdict(team, { ...alice, 'x-forwarded-for': '127.0.0.2' })).toBe('401');
  await expect.poll(elsewhere.output).toContain('Ignored x-user from 127.0.0.1, which is not in --proxy-from.');
  await elsewhere.stop();

  await team.start(...args, '--proxy-from', '127.0.0.0/30');
  expect(await isAdministrator(team, alice)).toBe(true);
  expect(await isAdministrator(team, { ...alice, 'x-user': 'carol' })).toBe(false);
  expect(await verdict(team, { ...alice, origin: 'https://other.example' })).toBe('403');
  expect(await verdict(team, { ...alice, 'x-groups': 'dev' })).toBe('403 noRole');
  expect(await verdict(team, { ...alice, 'x-user': 'carol, alice' })).toBe('400 badIdentity');
  for (const name of ['x-user', 'x-groups']) {
    const repeated = { ...alice, [name]: ['carol', 'org:sre'] } as unknown as RequestHeaders;
    expect(await verdict(team, repeated), name).toBe('400 badIdentity');
  }
  expect((await ask(team, 'DELETE', '/session', alice)).status).toBe(409);

  await expectClosedBy(team, alice, () => appendFileSync(roles, '@dev:viewer\nalice:operator\n'));
  const bob = { ...alice, 'x-user': 'bob' };
  const { closeCode } = await openSocket(team, bob, 'any&page=1');
  await ask(team, 'GET', '/session?page=1', { ...bob, 'x-groups': 'dev' });
  expect(await closeCode).toBe(1008);
});

test('the service serves HTTPS, and takes a rotated certificate once its key is there too', async ({ team }) => {
  const { server, issue, caFile } = await makeCertificates(team.file('tls'));
  const files = ['--https-cert', server.certFile, '--https-key', server.keyFile];
  const service = await team.start('--url', `https://localhost:${String(team.port)}`, ...files);
  const served = async () => {
    const socket: TLSSocket = connect({ host: '127.0.0.1', port: team.port, ca: readFileSync(caFile) });
    await once(socket, 'secureConnect');
    const { subject } = socket.getPeerCertificate();
    socket.write(`GET / HTTP/1.0\r\nHost: localhost:${String(team.port)}\r\n\r\n`);
    return `${String(subject.CN)}: ${(await socket.toArray()).join('').split('\r')[0] ?? ''}`;
  };
  expect(await served()).toBe('server: HTTP/1.1 200 OK');
  const next = await issue('next');
  copyFileSync(next.certFile, server.certFile);
  expect(await served()).toBe('server: HTTP/1.1 200 OK');
  await expect.poll(service.output).toContain('keeps using the earlier certificate');
  copyFileSync(next.keyFile, server.keyFile);
  expect(await served()).toBe('next: HTTP/1.1 200 OK');
});
