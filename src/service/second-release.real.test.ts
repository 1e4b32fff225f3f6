import { chmodSync, cpSync, readdirSync, utimesSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { afterAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { AuditEntry } from '../domain/actions/audit/entry';
import { accountId, domainName, streamKey, streamName } from '../domain/base/ids';
import { nodeOf, type ScriptedCluster } from '../testing/scripted-server/cluster';
import { startScriptedServer } from '../testing/scripted-server/scripted-server';
import { clusterWith, releasedJson, releasedPath, releasedText, type ReleasedStream } from '../testing/second-release';
import secrets from '../testing/second-release/secrets.json';
import { openServicePage } from '../testing/service-page';
import { temporaryFolder } from '../testing/state-folder';
import { startReceiver } from '../testing/webhook-receiver';
import { readCommandLine } from './command-line';
import { readSetup } from './read-setup';
import { startService } from './start-service';
import type { LogFacts } from './terminal';

const soonAfter = new Date('2026-12-30T11:05:00Z');
const orders = streamKey(domainName(''), accountId('APP'), streamName('ORDERS'));
const login = { user: 'admin', password: 'of-this-test' };
const asAdministrator = { authorization: `Bearer ${secrets.tokens.backend}` };

beforeEach(() => void vi.useFakeTimers({ toFake: ['Date'], now: soonAfter, shouldAdvanceTime: true }));
afterAll(() => void vi.useRealTimers());

const textsIn = (folder: string, ending = '') =>
  readdirSync(releasedPath(folder))
    .filter((name) => name.endsWith(ending))
    .map((name) => releasedText(`${folder}/${name}`));

function streamsIn(folder: string): readonly ReleasedStream[] {
  return textsIn(`${folder}/inventory`).flatMap((text) => (JSON.parse(text) as { streams: ReleasedStream[] }).streams);
}

function historyItems(part: string): readonly object[] {
  return textsIn('state/history', `.${part}.json`).flatMap((text) => (JSON.parse(text) as { items: object[] }).items);
}

/** Waits until each of `expected` matches some row. */
async function expectRows(rows: () => readonly unknown[], ...expected: readonly object[]): Promise<void> {
  const matches = (row: unknown, one: object) => {
    try {
      expect(row).toMatchObject(one);
      return true;
    } catch {
      return false;
    }
  };
  const missing = () => expected.filter((one) => !rows().some((row) => matches(row, one)));
  expect(expected).not.toEqual([]);
  await expect.poll(missing, { timeout: 30_000 }).toEqual([]);
}

/** Git keeps neither modes nor times, and a sign-in is as old as its file. */
function copyOfRelease(): string {
  const folder = temporaryFolder();
  cpSync(releasedPath(''), folder, { recursive: true });
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    chmodSync(join(folder, name), 0o700);
    utimesSync(join(folder, name), soonAfter, soonAfter);
  }
  return folder;
}

async function urlOf(cluster: ScriptedCluster): Promise<string> {
  const server = await startScriptedServer({ cluster, login });
  onTestFinished(() => server.close());
  // The cause of the advice that was accepted.
  const lazySync = '"jetstream":{"config":{"sync_interval":120000000000}},';
  const spoiler = (text: string) => text.replace('"config_digest"', `${lazySync}$&`);
  server.switches.spoil.push({ pattern: '$SYS.REQ.SERVER.*.VARZ', spoiler });
  return server.urls[0]!;
}

/** Both clusters as that release left them, except that `core` is gone. */
function releasedClusters(stagingStream = 'AFTER') {
  const prod = clusterWith(4, streamsIn('state'));
  // The process that is muted for maintenance.
  nodeOf(prod, 'n1').id = 'NBU62MTEUCVLI2KGRDSKHLJVZQYJRL5UXA5EMVVZDW73744TGNVMMY2L';
  nodeOf(prod, 'n2').up = false;
  prod.streams.forEach((stream) => (stream.leader = 'n3'));
  const staging = clusterWith(
    3,
    streamsIn('state/clusters/staging').filter(({ name }) => name === stagingStream),
  );
  return { staging, prod };
}

async function contexts(folder: string, clusters = releasedClusters()): Promise<readonly string[]> {
  const args = [];
  for (const [label, cluster] of Object.entries(clusters)) {
    const file = join(folder, `${label}.json`);
    writeFileSync(file, JSON.stringify({ url: await urlOf(cluster), ...login }), { mode: 0o600 });
    args.push(`--context=${file}`);
  }
  return args;
}

async function serve(folder: string, args: readonly string[], env: NodeJS.ProcessEnv) {
  const pagesFolder = temporaryFolder();
  writeFileSync(join(pagesFolder, 'index.html'), '<head>');
  writeFileSync(join(pagesFolder, 'main.js'), 'today');
  const warnings: unknown[] = [];
  const warn = (text: unknown, facts?: LogFacts) => {
    if (facts?.event !== 'incident' && facts?.event !== 'refusal') warnings.push(text);
  };
  const terminal = { say: () => undefined, warn, explain: warn };
  const line = readCommandLine([
    ...args,
    ...['passwords', 'tokens', 'roles'].map((name) => `--auth-${name}=${join(folder, name)}`),
    '--auth-header=X-Forwarded-Email',
    '--auth-groups-header=X-Forwarded-Groups',
    '--proxy-from=127.0.0.1',
    '--port=0',
  ]);
  const setup = line.ok ? readSetup(line.value, env, { build: 'today', pagesFolder }, terminal) : line;
  const started = setup.ok ? await startService(setup.value, terminal) : setup;
  if (!started.ok) throw new Error(started.error.problem);
  const { url, port, stateFolder, stop } = started.value;
  onTestFinished(stop);
  return {
    port,
    stateFolder,
    warnings,
    open: (label: string, headers: Record<string, string> = asAdministrator, query = '') =>
      openServicePage(`${url}/clusters/${label}/engine?build=today${query}`, headers),
    ask: (method: string, path: string, headers: Record<string, string>, body: string | null = null) =>
      fetch(`${url}/clusters/prod${path}`, { method, body, headers: { origin: url, ...headers } }),
  };
}

async function serveRelease({ format = 'json', clusters = releasedClusters() } = {}) {
  const folder = copyOfRelease();
  const receiver = await startReceiver();
  onTestFinished(receiver.close);
  const args = [
    ...(await contexts(folder, clusters)),
    `--state=${join(folder, 'state')}`,
    `--webhook-format=${format}`,
    '--webhook-link=https://console.example.com',
  ];
  return { ...(await serve(folder, args, { CONCLAVE_WEBHOOK_URL: receiver.url })), receiver };
}

describe('the state folder of the second release', { timeout: 120_000 }, () => {
  it('gives back its audit log, history, expected assets and decisions', async () => {
    const { open, warnings } = await serveRelease();
    const page = await open('prod');
    const audited = textsIn('state/audit')
      .flatMap((text) => text.trimEnd().split('\n'))
      .map((line) => JSON.parse(line) as AuditEntry);
    await expectRows(page.watch('audit'), ...audited.filter(({ end }) => end !== null));
    await expectRows(
      page.watch('activity'),
      ...historyItems('activity').map((row) => ({ ...row, id: expect.any(String) as unknown })),
    );
    await expectRows(page.watch('failedMessages', { stream: orders }), ...historyItems('failed'));
    await expectRows(page.watch('evacuation'), {
      server: 'n1',
      state: { kind: 'paused' },
      streams: historyItems('evacuation'),
    });
    await expectRows(
      page.watch('incidentRecords'),
      { servers: [{ name: 'n1' }], end: { at: 1_798_628_467_362 }, degraded: { count: 2 } },
      { begin: { at: 1_798_628_533_403 } },
    );
    const leaderships = page.watch('leaderships');
    await expectRows(() => leaderships().flatMap(({ spans }) => spans), { kind: 'reign', from: 1_798_628_419_103 });
    await expectRows(page.watch('lagHistory', { stream: orders }), {
      server: 'n2',
      values: expect.toSatisfy((values: Float64Array) => values.includes(5)) as unknown,
    });
    await expectRows(page.watch('trend', { trend: { kind: 'cluster', id: '', range: 'hour' } }), {
      lines: { messages: { values: expect.arrayContaining([3, 5]) as unknown } },
    });
    await expectRows(page.watch('servers'), { name: 'core' });
    await expectRows(page.watch('cluster'), {
      problems: { mutedServers: [{ server: 'n1', until: 1_798_630_343_424 }] },
    });
    const incidents = page.watch('incidents');
    await expectRows(incidents, { id: 'serverDown:n2', triage: { kind: 'acknowledged', by: 'admin' } });
    await expectRows(page.watch('expectedStatus'), { kind: 'saved', saved: { by: 'admin' } });
    await expectRows(
      page.watch('expectedAssets'),
      {
        key: '\nAPP\nJOBS',
        gone: { client: { name: 'deployer' } },
        saved: { config: { subjects: ['jobs'], replicas: 3 } },
      },
      { key: '\nAPP\nEVENTS' },
      { stream: orders, consumer: 'worker' },
    );
    await expectRows(
      incidents,
      { triage: { kind: 'muted', reason: 'Comes back with the next deployment' } },
      { triage: { kind: 'accepted', reason: 'Meant to be so' } },
    );
    expect(warnings).toEqual([]);
  });

  it.each([
    ['ORDERS', 'metaStepDown'],
    ['AFTER', 'serverReload'],
  ])('has two keys under one label, and finds that of the cluster with %s', async (stagingStream, kind) => {
    const page = await (await serveRelease({ clusters: releasedClusters(stagingStream) })).open('staging');
    await expectRows(page.watch('audit'), { command: { kind }, actor: { person: 'admin' } });
  });

  it('lets in its people and walls, with the same rights', async () => {
    const { open, ask, port } = await serveRelease();
    const { passwords, tokens, cookies, walls, unusedCode } = secrets;
    const cookie = (value: string, kind = '') => ({ cookie: `conclave-${port}${kind}=${value}` });
    const signIn = async (body: string, type = 'text/plain', query = '') => {
      const { headers } = await ask('POST', `/session${query}`, { 'content-type': type }, body);
      return { cookie: headers.get('set-cookie')?.split(';')[0] ?? '' };
    };
    const password = (name: keyof typeof passwords) =>
      signIn(JSON.stringify({ kind: 'password', name, password: passwords[name] }), 'application/json');
    const proxied = (name: string, groups: string) => ({ 'x-forwarded-email': name, 'x-forwarded-groups': groups });
    const who = async (headers: Record<string, string>, query = '') => {
      const { person } = await open('prod', headers, query);
      return [person?.name, person?.role, person?.account].join(' ').trim();
    };

    expect(await who(await password('admin'))).toBe('admin administrator');
    expect(await who(await password('tenant'))).toBe('tenant operator APP');
    expect(await who(asAdministrator)).toBe('backend administrator');
    expect(await who({ authorization: `Bearer ${tokens.ci}` })).toBe('ci viewer APP');
    expect(await who(cookie(cookies.admin))).toBe('admin administrator');
    expect(await who(cookie(cookies.ci))).toBe('ci viewer APP');
    expect(await who(cookie(cookies.guest))).toBe('guest viewer');
    expect(await who(await signIn(unusedCode))).toBe('on-call operator');
    expect(await who(proxied('auditor@example.com', 'sre'))).toBe('auditor@example.com viewer');
    expect(await who(proxied('other', 'sre'))).toBe('other administrator');
    expect(await who(proxied('other', 'app-team'))).toBe('other operator APP');
    expect(await who(proxied('other', 'sales'))).toBe('other viewer');

    const { lobby, kiosk, revoked } = walls;
    expect(await who(cookie(lobby.cookie, `-wall-${lobby.id}`), `&wall=${lobby.id}`)).toBe(`wall:${lobby.id} wall`);
    const ofKiosk = await signIn(kiosk.token, 'text/plain', `?wall=${kiosk.id}`);
    expect(await who(ofKiosk, `&wall=${kiosk.id}`)).toBe(`wall:${kiosk.id} wall`);
    expect((await ask('GET', `/session?wall=${revoked.id}`, {})).status).toBe(410);
    expect(await (await ask('GET', '/walls', asAdministrator)).json()).toContainEqual(
      expect.objectContaining({ name: 'Lobby', query: 'pages=verdict&theme=dark' }),
    );
  });

  it.each(['json', 'alertmanager', 'slack'])(
    'delivers its waiting messages with all their fields: %s',
    async (format) => {
      const { receiver, ask } = await serveRelease({ format });
      const bodiesExcept = (...varying: readonly string[]) => {
        const revive = (key: string, value: unknown): unknown => (varying.includes(key) ? expect.any(String) : value);
        return (JSON.parse(releasedText(`webhook/${format}.json`), revive) as object[]).flat();
      };
      const received = () => receiver.accepted().flat();
      await expectRows(received, ...bodiesExcept('endsAt').slice(0, 3));
      await ask('POST', '/webhook', asAdministrator);
      await expectRows(received, ...bodiesExcept('endsAt', 'id', 'incident', 'start', 'startsAt').slice(3));
    },
  );

  it('keeps the address of a cluster without a context', async () => {
    const folder = copyOfRelease();
    const state = join(folder, 'bare');
    for (const file of ['state/conclave-state.json', 'other-folders/cluster-id.json'])
      cpSync(releasedPath(file), join(state, basename(file)));
    const args = [`--state=${state}`, `--server=${await urlOf(clusterWith(3, []))}`];
    const { open } = await serve(folder, args, { NATS_USER: login.user, NATS_PASSWORD: login.password });
    const { id } = releasedJson('other-folders/cluster-id.json') as { id: string };
    await expectRows((await open(id)).watch('cluster'), { name: 'C1' });
  });

  it('keeps its people in the same default folder, whichever cluster is named first', async () => {
    const folder = copyOfRelease();
    const home = join(folder, 'conclave', 'prod');
    cpSync(releasedPath('state/conclave-state.json'), join(home, 'conclave-state.json'));
    writeFileSync(join(home, 'home.json'), releasedText('other-folders/home.json').replace('/state', folder));
    const { stateFolder } = await serve(folder, await contexts(folder), { XDG_STATE_HOME: folder });
    expect(stateFolder).toBe(home);
  });
});
