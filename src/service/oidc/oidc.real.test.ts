import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { makeTemporaryFolder } from '#scripts/cluster/folder.ts';
import { choosePort, releasePort } from '#scripts/cluster/ports.ts';
import { systemClock } from '#engine/system-clock.ts';
import { finishSignIn, startProvider, usualBehaviour } from '#testing/identity-provider.ts';
import { recordingTerminal } from '#testing/monitored-cluster.ts';
import { valueOf } from '#testing/nats-home.ts';
import { generateCluster } from '#testing/scripted-server/cluster.ts';
import { startScriptedServer } from '#testing/scripted-server/scripted-server.ts';
import { readCommandLine } from '#service/command-line.ts';
import { serviceLog } from '#service/log/service-log.ts';
import { readSetup } from '#service/read-setup.ts';
import { startService, type RunningService } from '#service/start-service.ts';
import { confirmation } from './provider-sessions.ts';

type Sent = Record<string, string>;

const patient = { timeout: 30_000 };
const folder = makeTemporaryFolder();
const port = await choosePort();
const url = `http://127.0.0.1:${port}`;
const provider = await startProvider(folder, `${url}/oidc/callback`);
const login = { user: 'admin', password: 'correct horse battery' };
const servers = await Promise.all(
  ['staging', 'prod'].map((name) =>
    startScriptedServer({ cluster: generateCluster({ name, servers: ['n1'], streams: 0, accounts: 1 }), login }),
  ),
);
const { terminal, output } = recordingTerminal();
const { now } = Date;
let skipped = 0;
let service: RunningService;

function file(name: string, content: string) {
  writeFileSync(join(folder, name), content, { mode: 0o600 });
  return join(folder, name);
}

async function start() {
  const contexts = ['staging', 'prod'].map((name, at) =>
    file(`${name}.json`, JSON.stringify({ url: servers[at]!.urls[0], ...login })),
  );
  const line = readCommandLine(provider.args, {
    CONCLAVE_CONTEXT: contexts.join(';'),
    CONCLAVE_STATE: join(folder, 'state'),
    CONCLAVE_PORT: String(port),
    CONCLAVE_URL: url,
    CONCLAVE_ADMIN_PASSWORD_FILE: file('password', `\uFEFF${login.password}\r\n`),
    CONCLAVE_AUTH_ROLES: file('roles', '@dev:staging=administrator prod=viewer\n@qa:staging=viewer\n'),
  });
  const log = serviceLog('text', terminal, systemClock());
  const setup = valueOf(readSetup(valueOf(line), {}, { build: 'today', pagesFolder: folder }, log));
  service = valueOf(await startService(setup, log));
}

beforeAll(async () => {
  Date.now = () => now() + skipped;
  file('index.html', '<head>');
  file('main.js', 'today');
  await start();
}, patient.timeout);

beforeEach(() => {
  Object.assign(provider.behaviour, usualBehaviour());
  provider.people.set('ann', { groups: ['dev'] });
  skipped += confirmation.every;
});

afterAll(async () => {
  await service.stop();
  await Promise.all(servers.map((server) => server.close()));
  provider.close();
  releasePort(port);
  rmSync(folder, { recursive: true });
  Date.now = now;
});

const begin = (to = '') => provider.beginSignIn(`${url}/oidc/start?return=${encodeURIComponent(to)}`, 'ann');
const signIn = async () => (await finishSignIn(await begin())).headers;
const ask = (headers: Sent, path: string, method = 'GET', body?: object) =>
  fetch(`${url}/clusters/${path}`, {
    method,
    headers: { ...headers, connection: 'close' },
    body: body ? JSON.stringify(body) : null,
  });

async function standing(headers: Sent) {
  const reply = await ask(headers, 'prod/session');
  return reply.headers.get('Conclave-Reason') ?? reply.status;
}

async function signInAsAdmin() {
  const proof = { kind: 'password', name: 'admin', password: login.password };
  const reply = await ask({ origin: url, 'content-type': 'application/json' }, 'prod/session', 'POST', proof);
  return { origin: url, cookie: reply.headers.getSetCookie()[0]!.split(';')[0]! };
}

describe('a sign-in', patient, () => {
  it('returns to its page, is logged, and ends with Sign out', async () => {
    const link = `${url}/clusters/prod/#/c/prod/streams?filter=a%20b`;
    const { landing, headers } = await finishSignIn(await begin(link));
    expect([landing, await standing(headers)]).toEqual([link, 200]);
    await ask(headers, 'prod/session', 'DELETE');
    expect(await standing(headers)).toBe(401);
    expect(output()).toMatch(/INFO ann@example.com signed in with OpenID Connect.* subject=ann person=ann@example.com/);
    expect(output()).toMatch(/INFO ann@example.com signed out/);
  });

  it.each(['iss', 'aud', 'nonce'])('is refused with a wrong %s', async (claim) => {
    provider.behaviour.idToken = { [claim]: 'https://other.example' };
    expect(await standing(await signIn())).toBe('providerRefused');
    expect(output()).toMatch(new RegExp(`OpenID Connect failed.*"${claim}"`));
  });

  it.each(['state', 'iss', 'code'])('is refused if it comes back with another %s', async (name) => {
    const begun = await begin();
    begun.back.searchParams.set(name, 'other');
    expect(await standing((await finishSignIn(begun)).headers)).toBe('providerRefused');
  });

  it('is refused in another browser, and a second time', async () => {
    const [begun, other] = [await begin(), await begin()];
    const results = [];
    for (const cookie of ['', other.cookie, begun.cookie, begun.cookie])
      results.push(await standing((await finishSignIn({ ...begun, cookie })).headers));
    expect(results).toEqual(['providerRefused', 'providerRefused', 200, 'providerRefused']);
  });

  it.each([{ email_verified: false }, { email: undefined }])('is refused with the claims %o', async (claims) => {
    provider.people.set('ann', { groups: ['dev'], ...claims });
    expect(await standing(await signIn())).toBe('providerRefused');
  });

  it.each([
    'https://other.example/',
    '//other.example',
    '/\\other.example',
    'OWN@other.example/',
    'data:,',
    '/oidc/start',
  ])('does not return to %s', async (to) => {
    const reply = await fetch(`${url}/oidc/start?return=${encodeURIComponent(to.replace('OWN', url))}`, {
      redirect: 'manual',
    });
    expect([reply.status, reply.headers.get('location')]).toEqual([403, null]);
  });
});

describe('a session', patient, () => {
  it.each([true, false])('follows a changed group and a withdrawal (refresh token: %s)', async (refreshes) => {
    provider.behaviour.refreshes = refreshes;
    const headers = await signIn();
    provider.people.set('ann', { groups: ['qa'] });
    skipped += confirmation.every;
    await expect.poll(() => standing(headers), patient).toBe('noRole');
    provider.people.delete('ann');
    skipped += confirmation.every;
    await expect.poll(() => standing(headers), patient).toBe('providerEnded');
  });

  it('is confirmed before it is used after a pause, and once for all its pages', async () => {
    const headers = await signIn();
    const ofPages = () => Promise.all([1, 2, 3].map(() => standing(headers)));
    for (let times = 0; times < 2; times += 1) {
      skipped += confirmation.lasts;
      expect(await ofPages()).toEqual([200, 200, 200]);
    }
    provider.people.delete('ann');
    skipped += confirmation.lasts;
    expect(await standing(headers)).toBe('providerEnded');
  });

  it('outlasts a restart and waits for a provider that is down, while passwords work', async () => {
    const [headers, admin] = [await signIn(), await signInAsAdmin()];
    provider.behaviour.isDown = true;
    await service.stop();
    await start();
    skipped += confirmation.every;
    expect(await standing(headers)).toBe(200);
    skipped += confirmation.lasts;
    expect(await standing(headers)).toBe('providerDown');
    expect([await standing(admin), await standing(await signInAsAdmin())]).toEqual([200, 200]);
    provider.behaviour.isDown = false;
    skipped += confirmation.retryAfter;
    expect(await standing(headers)).toBe(200);
  });

  it.each(['noRole', 'providerDown'])('can be ended while it is refused: %s', async (cause) => {
    provider.people.set('ann', { groups: ['qa'] });
    const headers = await signIn();
    provider.behaviour.isDown = cause === 'providerDown';
    skipped += confirmation.lasts;
    expect(await standing(headers)).toBe(cause);
    expect((await ask(headers, 'prod/session', 'DELETE')).status).toBe(200);
    expect((await ask(headers, 'staging/session')).status).toBe(401);
  });

  it('leaves no token in the log or readable in the state folder', async () => {
    await signIn();
    const browsers = join(service.stateFolder, 'access/browsers');
    const stored = readdirSync(browsers)
      .map((name) => readFileSync(join(browsers, name), 'utf8'))
      .join();
    expect(stored).toContain('ann@example.com');
    expect(provider.secrets.filter((secret) => (stored + output()).includes(secret)).length).toBe(0);
  });
});

describe('a role in one cluster', patient, () => {
  it('shows no other in the list and in the metrics, and is pointed to from the others', async () => {
    provider.people.set('ann', { groups: ['qa'] });
    const headers = await signIn();
    expect(await (await ask(headers, 'staging/clusters')).json()).toMatchObject([{ id: 'staging' }]);
    const metrics = await (await ask(headers, 'staging/metrics')).text();
    expect([...new Set(metrics.match(/context="\w+"/g))]).toEqual(['context="staging"']);
    expect((await ask(headers, 'prod/api/v1/verdict')).status).toBe(403);
    expect((await ask(headers, 'prod/session')).headers.get('Conclave-Clusters')).toBe('staging=staging');
  });

  it("gives no hold on another's walls", async () => {
    const [headers, admin] = [await signIn(), await signInAsAdmin()];
    const { wall } = (await (await ask(admin, 'prod/walls', 'POST', { name: 'Hall', query: '' })).json()) as {
      wall: { id: string };
    };
    expect(await (await ask(headers, 'staging/walls')).json()).toEqual([]);
    expect((await ask(headers, `staging/walls/${wall.id}/token`, 'POST')).status).toBe(404);
    expect((await ask(headers, `prod/walls/${wall.id}`, 'DELETE')).status).toBe(403);
    expect(await (await ask(admin, 'staging/walls')).json()).toMatchObject([{ id: wall.id }]);
    expect(output()).toContain('WARN [prod] Refused DELETE /walls. event=refusal person=ann@example.com role=viewer');
    await expect.poll(output, patient).toMatch(/\[prod\] Ended: wallCreate Hall .* event=action person=admin/);
  });
});
