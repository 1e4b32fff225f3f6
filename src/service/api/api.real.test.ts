import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Ajv from 'ajv/dist/2020';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { ok } from '#lib/result.ts';
import { valueOf } from '#testing/nats-home.ts';
import { generateCluster, nodeOf } from '#testing/scripted-server/cluster.ts';
import { startScriptedServer } from '#testing/scripted-server/scripted-server.ts';
import { tokenPrefix } from '#service/access/credentials.ts';
import { runPeopleCommand } from '#service/access/people-command.ts';
import { runCheckCommand } from '#service/check/check-command.ts';
import { readCommandLine, type MaintenanceCommand } from '#service/command-line.ts';
import { runMaintenanceCommand } from '#service/maintenance/maintenance-command.ts';
import { readSetup } from '#service/read-setup.ts';
import { runReportCommand } from '#service/report/report-command.ts';
import { startService } from '#service/start-service.ts';

const folder = mkdtempSync(join(tmpdir(), 'api-'));
const login = { user: 'admin', password: 'of-this-test' };
const cluster = generateCluster({
  servers: 3,
  streams: 8,
  accounts: ['ACME', 'OTHER'],
  r3Share: 1,
  consumersPerStream: 1,
});
const people = {
  viewer: { role: 'viewer' },
  operator: { role: 'operator' },
  administrator: { role: 'administrator' },
  tenant: { role: 'administrator', account: 'ACME' },
};
const tokens: Record<string, string> = { stranger: `${tokenPrefix}unknown` };
const cleanUps: (() => unknown)[] = [() => rmSync(folder, { recursive: true })];
const ajv = new Ajv({ formats: { 'date-time': (text) => !Number.isNaN(Date.parse(text)) } });
const patient = { timeout: 45_000 };
let url = '';
let paths: Record<
  string,
  Record<string, { responses: Record<number, { content: Record<string, { schema: object }> }> }>
> = {};

function file(name: string, content: string | Buffer) {
  writeFileSync(join(folder, name), content, { mode: 0o600 });
  return join(folder, name);
}

beforeAll(async () => {
  const server = await startScriptedServer({ cluster, login });
  cleanUps.push(() => server.close());
  const tokenFile = join(folder, 'tokens');
  for (const [name, rights] of Object.entries(people)) {
    const flags = { ...rights, 'auth-tokens': tokenFile };
    tokens[name] = valueOf(
      await runPeopleCommand({ kind: 'token', verb: 'add', name }, flags, { readPassword: vi.fn(), note: vi.fn() }),
    );
  }
  file('index.html', '<head>');
  file('main.js', 'today');
  const context = file('nats.json', JSON.stringify({ url: server.urls[0], ...login }));
  const terminal = { say: vi.fn(), warn: vi.fn(), explain: vi.fn() };
  const line = readCommandLine([
    `--context=${context}`,
    `--state=${folder}/state`,
    `--auth-tokens=${tokenFile}`,
    '--port=0',
  ]);
  const setup = valueOf(readSetup(valueOf(line), {}, { build: 'today', pagesFolder: folder }, terminal));
  const service = valueOf(await startService(setup, terminal));
  cleanUps.push(service.stop);
  url = service.url;
  ({ paths } = (await (await fetch(`${url}/api/v1/openapi.json`)).json()) as { paths: typeof paths });
}, patient.timeout);

afterAll(async () => {
  for (const cleanUp of cleanUps.reverse()) await cleanUp();
});

/** Expects the document to list the status, and the body to fit it. */
async function ask(person: string, path: string, sent?: object) {
  const method = sent ? 'post' : 'get';
  const headers = person in tokens ? { authorization: `Bearer ${tokens[person]}` } : {};
  const response = await fetch(`${url}/api/v1${path}`, { method, headers, body: sent ? JSON.stringify(sent) : null });
  const body = (await response.json()) as {
    items: Record<string, unknown>[];
    total: number;
    next: string;
    grant: unknown;
  };
  const { schema } = paths[path.split('?')[0]!]![method]!.responses[response.status]!.content['application/json']!;
  expect(ajv.validate(schema, body) || ajv.errors, path).toBe(true);
  return { status: response.status, body };
}

async function conclave(words: string, env: NodeJS.ProcessEnv = { CONCLAVE_TOKEN: tokens['operator'] }) {
  const lines: string[] = [];
  const say = (text: string) => void lines.push(text);
  const context = { env, terminal: { say, warn: say, explain: vi.fn() }, signal: new AbortController().signal };
  const { command, flags } = valueOf(readCommandLine(words.split(' ')));
  const ended =
    command === 'check'
      ? ok(await runCheckCommand(flags, context))
      : await runMaintenanceCommand(command as MaintenanceCommand, flags, context);
  return ended.ok ? `${ended.value} ${lines.join('\n')}` : `1 ${ended.error.problem} ${ended.error.next}`;
}

it(
  'check calls a cluster good only after its rules have run, and a single look says what it leaves out',
  { timeout: 60_000 },
  async () => {
    expect((await ask('tenant', '/verdict')).body).toMatchObject({ status: 'unknown', problems: null });
    const [served, look] = await Promise.all([
      conclave(`check --service ${url}`),
      conclave(`check --json --context ${folder}/nats.json`),
    ]);
    expect(served).toMatch(/^0 OK C1: 3\/3 servers responding/);
    expect(JSON.parse(look.replace(/^0 /, ''))).toMatchObject({
      status: 'good',
      notJudged: expect.arrayContaining([expect.stringContaining('Lost messages')]) as unknown,
    });
  },
);

describe('the API', patient, () => {
  it.each([
    ['viewer', [200, 200, 200, 200, 200, 200, 200, 403, 403, 403]],
    ['operator', [200, 200, 200, 200, 200, 200, 200, 409, 409, 200]],
    ['administrator', [200, 200, 200, 200, 200, 200, 200, 409, 409, 200]],
    ['tenant', [200, 200, 200, 200, 200, 200, 403, 403, 403, 403]],
    ['stranger', Array(10).fill(401)],
    ['anonymous', Array(10).fill(403)],
  ])('fits its document for a %s', async (person, statuses) => {
    const asked = Object.entries(paths).map(([path, { post }]) =>
      ask(person, path, post && { server: 'n9', holder: 'test' }),
    );
    expect((await Promise.all(asked)).map(({ status }) => status)).toEqual(statuses);
  });

  it('pages through a list, and filters it', async () => {
    const first = (await ask('viewer', '/streams?limit=5')).body;
    const last = (await ask('viewer', `/streams?limit=5&cursor=${first.next}`)).body;
    expect(new Set([...first.items, ...last.items].map(({ name }) => name)).size).toBe(8);
    expect(last).toMatchObject({ total: 8, next: null, complete: true, items: { length: 3 } });
    expect((await ask('viewer', '/consumers?account=ACME&stream=stream-00000')).body.total).toBe(1);
  });

  it('shows a tenant its own account alone', async () => {
    for (const path of [
      '/verdict',
      '/servers',
      '/streams',
      '/consumers',
      '/incidents',
      '/report',
      '/streams?account=OTHER',
    ])
      expect(JSON.stringify((await ask('tenant', path)).body)).not.toMatch(/OTHER|stream-00001/);
    expect((await ask('tenant', '/streams')).body.total).toBe(4);
  });

  it('names what is wrong with a request', async () => {
    expect(await ask('viewer', '/streams?limit=1001')).toMatchObject({
      status: 400,
      body: { error: expect.stringContaining('limit') as unknown },
    });
    expect((await ask('viewer', '/streams?acount=ACME')).status).toBe(400);
    expect((await ask('operator', '/maintenance/begin', { server: 'n2' })).status).toBe(400);
    expect((await ask('operator', '/maintenance/end', { server: 'n'.repeat(70_000) })).status).toBe(413);
    const nested = { method: 'post', headers: { authorization: `Bearer ${tokens['operator']}` } };
    const body = '['.repeat(30_000) + ']'.repeat(30_000);
    expect((await fetch(`${url}/api/v1/maintenance/end`, { ...nested, body })).status).toBe(400);
  });

  it('limits the reads of each person, so that one loop does not lock out the others', async () => {
    const statusOf = async (person: string) => (await ask(person, '/maintenance')).status;
    const flood = () => Promise.all(Array.from({ length: 100 }, () => statusOf('administrator')));
    await expect.poll(flood, { interval: 0, timeout: 30_000 }).toContain(429);
    const others = await Promise.all(Array.from({ length: 100 }, () => statusOf('operator')));
    expect(others).not.toContain(429);
  });
});

describe('the commands', patient, () => {
  it('exit with 0 only with the grant', async () => {
    const maintenance = (words: string) => conclave(`maintenance ${words} --service ${url}`);
    expect(await maintenance('begin n3')).toMatch(/^2 .*--accept-elections/s);
    expect(await maintenance('begin n3 --accept-elections')).toMatch(/^0 .*Safe to stop n3/s);
    expect(await maintenance('begin n3 --timeout 1')).toMatch(/^3 .*Do not stop n3/s);
    expect((await ask('operator', '/maintenance/end', { server: 'n3' })).status).toBe(503);
    expect((await ask('viewer', '/maintenance')).body.grant).toMatchObject({
      server: 'n3',
      person: 'operator',
      by: 'script',
    });
    expect(await maintenance('cancel n3')).toMatch(/^0 /);
    expect((await ask('viewer', '/maintenance')).body.grant).toBeNull();
  });

  it('read a token as PowerShell saves it, and an address as a browser shows it', async () => {
    const token = file('token.txt', Buffer.from(`\uFEFF${tokens['viewer']}\r\n`, 'utf16le'));
    expect(await conclave(`maintenance begin n3 --service ${url}/#/c/C1/overview --token-file ${token}`, {})).toMatch(
      /^1 .*role operator/,
    );
  });

  it('write the report of a tenant, with its names replaced', async () => {
    const terminal = { say: vi.fn(), warn: vi.fn(), explain: vi.fn() };
    const task = { env: { CONCLAVE_TOKEN: tokens['tenant'] }, terminal, signal: new AbortController().signal };
    const report = (output: string) => runReportCommand({ service: url, output, 'replace-names': true }, task);
    expect(await report(`${folder}/none/report.json`)).toMatchObject({
      error: { problem: '--output cannot be written (ENOENT).' },
    });
    expect(valueOf(await report(`${folder}/report.json`))).toBe(0);
    const saved = readFileSync(`${folder}/report.json`, 'utf8');
    expect(JSON.parse(saved)).toMatchObject({
      account: 'account-1',
      settled: true,
      links: null,
      streams: { length: 4 },
    });
    expect(saved).not.toMatch(/ACME|stream-0000/);
  });

  it('call it unknown if they cannot ask', async () => {
    expect(await conclave(`check --service ${url}`, {})).toMatch(/^3 UNKNOWN: The service needs a token/);
    expect(await conclave(`check --service ${url}`, { CONCLAVE_TOKEN: tokens['stranger'] })).toMatch(
      /^3 UNKNOWN: .*401/,
    );
    expect(await conclave(`check --service ${url} --timeout soon`)).toMatch(/^3 UNKNOWN: --timeout/);
  });
});

it('gives null for what a dead server no longer tells', patient, async () => {
  nodeOf(cluster, 'n3').up = false;
  cluster.streams.forEach((stream) => (stream.leader = 'n1'));
  await expect
    .poll(() => conclave(`check --service ${url}`), { ...patient, interval: 500 })
    .toMatch(/^1 WARNING.*P2 serverSilent/s);
  expect((await ask('viewer', '/servers')).body.items[2]).toMatchObject({
    state: 'not_responding',
    streamLeaders: null,
  });
  expect((await ask('viewer', '/streams')).body.items[0]!['replicas']).toContainEqual({
    server: 'n3',
    responding: false,
    inSync: null,
  });
  expect((await ask('viewer', '/incidents')).body.items).toContainEqual(
    expect.objectContaining({ code: 'serverSilent' }),
  );
});
