import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { inspect } from 'node:util';
import type { Page } from '@playwright/test';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { request } from '#scripts/cluster/request.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { serveCluster } from '#scripts/service/for-cluster.ts';
import { demoBuild } from '#scripts/setup/build.ts';
import type { TopicName } from '#contract/contract.ts';
import type { ObjectList } from '#domain/buckets/buckets.ts';
import type { FetchResult } from '#domain/account/consume.ts';
import type { ActivityRow } from '#domain/actions/audit/activity.ts';
import type { AuditEntry } from '#domain/actions/audit/entry.ts';
import type { Incident } from '#domain/cluster/diagnosis/incident.ts';
import type { Person, Role } from '#domain/session/access/roles.ts';
import type { ChangedWall } from '#domain/session/access/walls.ts';
import { Codec } from '#engine/codec.ts';
import { askApp, createStream, publishAsApp } from '#testing/account-api.ts';
import { documentedOperations, tableRoles } from '#testing/role-table.ts';
import { goTo, openUserMenu, waitForOverview } from './support/console.ts';
import { attempts, attemptWatch, backUp, visit, type Targets, type Visitor } from './support/operations.ts';
import { addressFor, signInAs } from './support/people.ts';
import { clientUrl } from './support/service.ts';
import { ask, buildOf, knock, signIn } from './support/service-client.ts';
import { expect, test } from './support/test.ts';
import { allowedPlan } from './support/two-accounts.ts';
import { createWall } from './support/walls.ts';

const names = { wall: 'wall', viewer: 'Vera', operator: 'Otto', administrator: 'Ada' };
const keyOf = (name: string) => `\nAPP\n${name}`;

let cluster: Cluster;
let service: Awaited<ReturnType<typeof serveCluster>> & { readonly stateFolder: string };
let build: string;
/** An administrator who prepares and observes. */
let witness: Visitor;
let incident: string;

test.describe.configure({ mode: 'serial' });

test.beforeAll(async () => {
  const { path } = await ensureNatsServer({ line: newestLine });
  cluster = await startCluster({ binary: path, names: ['n1', 'n2', 'n3'], websocket: false });
  await cluster.waitUntilHealthy();
  for (const name of ['operator', 'administrator']) {
    await createStream(cluster, { name, subjects: [`${name}.>`] });
    const config = { durable_name: 'reader', ack_policy: 'explicit', ack_wait: 3600e9 };
    await askApp(cluster, `CONSUMER.DURABLE.CREATE.${name}.reader`, { stream_name: name, config });
    await publishAsApp(cluster, `${name}.old`, ...Array.from({ length: 9 }, () => 'secret body'));
  }
  await createStream(cluster, { name: 'KV_keys', subjects: ['$KV.keys.>'], allow_rollup_hdrs: true });
  await createStream(cluster, {
    name: 'OBJ_files',
    subjects: ['$O.files.C.>', '$O.files.M.>'],
    allow_rollup_hdrs: true,
  });
  const folder = join(cluster.dir, 'service');
  const { admin: login, app } = cluster.logins;
  const urls = cluster.servers.map(clientUrl);
  const started = await serveCluster({ folder, urls, login, accounts: [app], pages: demoBuild.directory });
  service = { ...started, stateFolder: join(folder, 'state') };
  const headers = await signInAs(service, 'administrator', 'Witness');
  build = await buildOf(service, headers);
  witness = await visit(service, headers, build);
  for (const topic of ['incidents', 'audit', 'activity', 'evacuation', 'expectedStatus'] as const)
    await witness.watch(topic);
  incident = await raiseRefusedSignIns();
});
test.afterAll(async () => {
  await service.stop();
  await cluster.dispose();
});

/** An incident that names a client's user and address. */
function raiseRefusedSignIns(): Promise<string> {
  const wrong = { user: 'orders', password: 'wrong' };
  const refusals = () =>
    witness.rows<ActivityRow>('activity').findLast(({ kind }) => kind === 'loginRefused')?.times ?? 0;
  return waitFor(
    async () => {
      if (refusals() < 16) await request(cluster.server('n1').clientPort, wrong, 'any', '').catch(() => null);
      return witness.rows<Incident>('incidents').find(({ findings }) => findings[0].code === 'signInsRefused')?.id;
    },
    { what: 'the incident of the refused sign-ins', timeoutMs: 60_000 },
  );
}

async function visitAs(role: Person['role']): Promise<Visitor> {
  if (role !== 'wall') return visit(service, await signInAs(service, role, names[role]), build);
  const { id, code } = await createWall(service);
  const { headers } = await ask(service, 'POST', `/session?wall=${id}`, { origin: service.url }, code);
  return visit(
    service,
    { origin: service.url, cookie: headers['set-cookie']![0]!.split(';')[0]! },
    build,
    `wall=${id}`,
  );
}

async function prepare(role: Person['role']): Promise<Targets> {
  const name = role === 'administrator' ? role : 'operator';
  const [stream, consumer, store] = [keyOf(name), keyOf(`${name}\nreader`), keyOf('OBJ_files')];
  const app = await connectAs(cluster, 'app');
  await (await app.jetstream().views.os('files')).putBlob({ name: role }, new TextEncoder().encode('secret body'));
  await app.close();
  const query = <Value>(what: string, args: unknown) => witness.value<Value>('accountQuery', { name: what, args });
  const { objects } = await query<ObjectList>('objectList', { stream: store });
  const { deliveries } = await query<FetchResult>('fetchNext', { consumer, batch: 1, wait: 5000, group: null });
  await witness.value('refresh');
  const command = { kind: 'messageDelete', stream, sequence: 9, erase: false };
  return {
    ...{ stream, consumer, store, incident, bucket: keyOf('KV_keys'), reply: deliveries[0]!.reply! },
    object: objects.find((object) => object.name === role)!.entry,
    plan: await allowedPlan(witness, command),
    download: await backUp(witness, stream),
    login: { account: 'ORDERS', ...cluster.logins.orders },
  };
}

/** All that an operation could change: in the cluster by the servers' own account, and in the service. */
async function everything() {
  const streams = ['operator', 'KV_keys', 'OBJ_files'].map((name) => askApp(cluster, `STREAM.INFO.${name}`));
  const { delivered, num_ack_pending } = await askApp(cluster, 'CONSUMER.INFO.operator.reader');
  const states = (await Promise.all(streams)).map(({ state }) => state as Record<string, unknown>);
  await witness.value('refresh');
  return {
    streams: states.map(({ messages, last_seq }) => ({ messages, last_seq })),
    consumer: { delivered: (delivered as { consumer_seq: number }).consumer_seq, num_ack_pending },
    // It is an administrator who creates the wall that is tested.
    audit: new Set(
      witness.rows<AuditEntry>('audit').flatMap(({ id, command }) => (command.kind === 'wallCreate' ? [] : id)),
    ),
    rows: (['evacuation', 'expectedStatus'] as const).map((topic) => witness.rows(topic)),
    triage: witness.rows<Incident>('incidents').filter(({ triage }) => triage !== null),
    connections: inspect(await witness.value('accountAccess'), { depth: 4 }).match(/own: \S+/g),
  };
}

/** What the audit file says that a person has done. */
function doneBy(person: string): readonly string[] {
  const folder = join(service.stateFolder, 'audit');
  const lines = readdirSync(folder).flatMap((file) =>
    readFileSync(join(folder, file), 'utf8').split('\n').slice(0, -1),
  );
  return lines
    .map((line) => JSON.parse(line) as AuditEntry)
    .filter(({ actor, end }) => actor.person === person && end?.outcome.kind === 'verified')
    .map(({ command }) => command.kind);
}

/** Asks for every operation, and compares the answers with the manual. */
async function askForEverything(role: Person['role'], targets: Targets) {
  const page = await visitAs(role);
  const documented = documentedOperations();
  const answers: Record<string, string> = {};
  for (const { operation } of documented)
    if (operation.startsWith('watch:'))
      answers[operation] = await attemptWatch(page, operation.slice('watch:'.length) as TopicName, targets);
  for (const [operation, attempt] of Object.entries(attempts(page, targets))) answers[operation] = await attempt();
  const expected = documented.map(({ operation, roles: allowed }) => {
    const needed = allowed.find((one) => one !== 'wall');
    return [operation, allowed.includes(role) ? 'allowed' : needed ? `needs ${needed}` : 'notAvailable'];
  });
  expect(answers).toEqual(Object.fromEntries(expected));
  page.socket.close();
  return page;
}

test('without a sign-in there is neither a socket nor any route', async () => {
  const headers = { origin: service.url };
  const routes = ['GET /clusters', 'GET /webhook', 'POST /webhook', 'GET /metrics', 'GET /walls', 'POST /walls'];
  for (const route of [...routes, `GET /${await backUp(witness, keyOf('operator'))}`]) {
    const [method, path] = route.split(' ') as [string, string];
    expect((await ask(service, method, path, headers)).status, route).toBe(401);
  }
  expect((await knock(service, headers, `/engine?build=${build}`)).status).toBe(401);
});

for (const role of tableRoles.slice(0, 2)) {
  test(`a ${role} has the operations in the manual, changes nothing and gets no contents`, async () => {
    const targets = await prepare(role);
    const before = await everything();
    const page = await askForEverything(role, targets);
    expect(await everything()).toEqual(before);
    expect(page.rows<Incident>('incidents').map(({ findings }) => findings[0].code)).toContain('signInsRefused');
    expect(page.rows<ActivityRow>('activity').map(({ kind }) => kind)).toContain('loginRefused');
    const received = inspect(page.messages, { depth: null, maxArrayLength: null });
    const found = ['secret body', "'orders'", ':orders', "user: 'admin'", '127.0.0.1'].filter((text) =>
      received.includes(text),
    );
    expect(found).toEqual(role === 'wall' ? [] : ["'orders'", ':orders', "user: 'admin'", '127.0.0.1']);
  });
}

for (const role of tableRoles.slice(2)) {
  test(`an ${role} has the operations in the manual, and is named for them`, async () => {
    await askForEverything(role, await prepare(role));
    const person = names[role];
    const events = () => witness.rows<ActivityRow>('activity').filter((row) => row.person === person);
    await expect.poll(() => events().map(({ kind }) => kind)).toContain('action');
    const deletion = witness.rows<AuditEntry>('audit').findLast(({ command }) => command.kind === 'messageDelete');
    expect(deletion).toMatchObject({ actor: { person, user: 'admin' }, end: { outcome: { kind: 'verified' } } });
    const recorded = [
      'incidentAcknowledge',
      'expectedSave',
      'messagesSave',
      'publish',
      'fetch',
      'ack',
      'keyPut',
      'objectDelete',
      'backup',
      'backupDownload',
      'failuresDismiss',
      'failuresKeepEnd',
      ...(role === 'administrator' ? ['accountSignIn', 'accountSignOut'] : []),
    ];
    await expect.poll(() => doneBy(person)).toEqual(expect.arrayContaining(recorded));
    await expect.poll(() => witness.rows('expectedStatus').at(-1)).toMatchObject({ saved: { by: person } });
    await expect
      .poll(() => witness.rows<Incident>('incidents').findLast(({ id }) => id === incident)?.triage?.by)
      .toBe(person);
    expect(service.output()).not.toContain('Internal error');
  });
}

test('a wall learns no name of a person', async () => {
  const wall = await visitAs('wall');
  await wall.watch('activity');
  await wall.watch('incidents');
  expect(wall.rows<ActivityRow>('activity').map(({ kind }) => kind)).toContain('action');
  expect(wall.rows<Incident>('incidents').map(({ triage }) => triage?.kind)).toContain('acknowledged');
  expect(inspect(wall.messages, { depth: null, maxArrayLength: null })).not.toMatch(/'(Otto|Ada)'/);
});

test('each change of a wall is audited, without its secrets', async () => {
  const draft = JSON.stringify({ name: 'Hall', query: '' });
  const { wall, code } = JSON.parse((await witness.http('POST', '/walls', draft)).body) as ChangedWall;
  await witness.http('PUT', `/walls/${wall.id}`, draft);
  for (const part of ['address', 'token']) await witness.http('POST', `/walls/${wall.id}/${part}`);
  await witness.http('DELETE', `/walls/${wall.id}`);
  await expect
    .poll(() => doneBy('Witness').filter((kind) => kind.startsWith('wall')))
    .toEqual(['wallCreate', 'wallEdit', 'wallAddress', 'wallToken', 'wallRevoke']);
  expect(JSON.stringify(witness.rows('audit')).includes(code!)).toBe(false);
});

test('a job belongs to its page, and a viewer’s message must be small', async () => {
  const args = { kind: 'keys', args: { stream: keyOf('KV_keys'), filter: '>' } };
  const job = await witness.value('accountQuery', { name: 'startJob', args });
  const read = { name: 'readJob', args: { job, after: 0 } };
  const other = await visit(service, await signIn(service, service.address), build);
  expect(await other.value('accountQuery', read)).toBeNull();
  expect(await witness.value('accountQuery', read)).toMatchObject({ report: { kind: 'keys' } });

  const viewer = await visitAs('viewer');
  // The service is then still compressing these rows, and its close frame has to wait for them.
  for (let id = 1; id <= 20; id += 1)
    viewer.socket.send(new Codec().encode({ type: 'watch', id, topic: 'streams', filter: {} }), { compress: false });
  viewer.socket.send(new Codec().encode({ type: 'req', id: 1, op: 'accounts', args: 'a'.repeat(70_000) }), {
    compress: false,
  });
  expect(await viewer.closeCode).toBe(1009);
});

async function openAs(page: Page, role: Role) {
  const refusals: unknown[] = [];
  const codec = new Codec();
  page.on('websocket', (socket) =>
    socket.on('framereceived', ({ payload }) => {
      const message = typeof payload === 'string' ? {} : (codec.decode(payload) as { error?: { code: string } });
      if (message.error && message.error.code !== 'aborted') refusals.push(message);
    }),
  );
  page.on('response', (response) => {
    if (response.status() >= 400) refusals.push(response.url());
  });
  page.on('pageerror', (error) => refusals.push(error));
  await page.goto(await addressFor(service, role, names[role]));
  await waitForOverview(page);
  await expect(page.getByTestId('person')).toHaveText(`${names[role]} · ${role}`);
  return refusals;
}

test('a viewer’s pages load without a refusal, and those of an operator say which role they need', async ({ page }) => {
  const refusals = await openAs(page, 'viewer');
  await openUserMenu(page);
  await expect(page.getByText('Read-only view')).toBeVisible();
  await page.keyboard.press('Escape');
  const main = page.getByRole('main');
  const stream = 'streams/APP/operator';
  const looking = {
    ...{ meta: 'meta-drawing', servers: 'server-row', 'servers/n1': 'server-title', placement: 'placement-matrix' },
    ...{ streams: 'stream-row', [`${stream}/consumers/reader`]: 'consumer-config', consumers: 'consumer-row' },
    ...{ [stream]: 'stream-title', expected: 'expected-row', clients: 'client-row', accounts: 'account-row' },
    ...{ 'accounts/APP': 'account-title', access: 'access-row', topology: 'topology-server', activity: 'change-row' },
    'what-if?servers=n1': 'what-if-streams',
  };
  const visitPage = async (path: string, shown: () => ReturnType<Page['locator']>) => {
    await goTo(page, path);
    await expect(shown().first(), path).toBeVisible();
    await expect(main.locator('.appear-late[role="status"]'), path).toHaveCount(0);
    await expect(main.locator('a[href*="/create/"], a[href$="/edit"], a[href$="/publish"]'), path).toHaveCount(0);
  };
  for (const [path, id] of Object.entries(looking)) await visitPage(path, () => main.getByTestId(id));
  await visitPage('kv', () => main.getByText('keys', { exact: true }));
  await visitPage('objects', () => main.getByText('files', { exact: true }));
  await visitPage('walls', () => main.getByText(/administrator/i));
  await visitPage('lag', () => main.getByRole('heading', { name: /lag/i }));
  const ofStream = ['messages', 'subjects', 'publish', 'edit', 'create/consumer', 'consumers/reader/fetch'];
  const others = [
    'kv/APP/keys',
    'objects/APP/files',
    'create/stream',
    'restore',
    'rolling-restart',
    'servers/n1/take-out',
  ];
  for (const path of [...ofStream.map((part) => `${stream}/${part}`), ...others]) {
    await visitPage('servers', () => main.getByTestId('server-row'));
    await visitPage(path, () => main.getByText('This needs the operator role'));
  }
  await visitPage('activity', () => main.getByTestId('change-row').filter({ hasText: 'Ada', hasNotText: '· admin' }));
  expect(refusals).toEqual([]);
});

test('only an administrator is offered to sign the service in to an account', async ({ page, browser }) => {
  const [operator, administrator] = [page, await browser.newPage()];
  await openAs(operator, 'operator');
  await openAs(administrator, 'administrator');
  for (const one of [operator, administrator]) await goTo(one, 'access?account=ORDERS');
  await expect(administrator.getByTestId('account-access').getByRole('button', { name: /ORDERS/ })).toBeVisible();
  await expect(operator.getByTestId('account-access')).toContainText('Ask an administrator');
  await expect(operator.getByTestId('account-access').getByRole('button', { name: /ORDERS/ })).toHaveCount(0);
  await administrator.close();
});
