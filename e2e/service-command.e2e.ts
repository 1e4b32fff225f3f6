import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { makeTemporaryFolder } from '#scripts/cluster/folder.ts';
import { choosePort, releasePort } from '#scripts/cluster/ports.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { launchService, runConclave } from '#scripts/service/process.ts';
import { demoBuild } from '#scripts/setup/build.ts';
import { clientUrl } from './support/service.ts';
import { ask } from './support/service-client.ts';
import { expect, test } from './support/test.ts';

let cluster: Cluster;
let url: string;
let home: string;

test.beforeAll(async () => {
  const { path } = await ensureNatsServer({ line: newestLine });
  cluster = await startCluster({ binary: path, names: ['n1'], websocket: false });
  url = clientUrl(cluster.server('n1'));
});
test.afterAll(() => cluster.dispose());

test.beforeEach(() => {
  home = makeTemporaryFolder();
  saveContext('prod', { url, ...cluster.logins.admin });
});
test.afterEach(() => rmSync(home, { recursive: true }));

function save(path: string, content: string): string {
  mkdirSync(dirname(join(home, path)), { recursive: true });
  writeFileSync(join(home, path), content);
  return join(home, path);
}
const saveContext = (name: string, fields: object) => save(`.config/nats/context/${name}.json`, JSON.stringify(fields));

const atHome = () => ({
  env: { HOME: home, XDG_CONFIG_HOME: join(home, '.config'), XDG_STATE_HOME: '', STATE_DIRECTORY: '' },
});
const usual = ['--pages', demoBuild.directory, '--port', '0'];
const serve = (...args: string[]) => launchService([...usual, ...args], atHome());

/** Expects exit code 1 and two lines: what is wrong, and what to do next. */
async function expectRefusal(args: readonly string[], problem: string, next: string) {
  const { code, stdout, stderr } = await runConclave([...usual, ...args], atHome());
  expect(stderr.trimEnd().split('\n')).toEqual([expect.stringContaining(problem), expect.stringContaining(next)]);
  expect({ code, stdout }).toEqual({ code: 1, stdout: '' });
  return stderr;
}

test('with an unknown context, the known ones are listed; a selected one is used', async () => {
  await expectRefusal(['--context', 'prd'], 'There is no nats context "prd"', 'one of these: prod');
  expect(readdirSync(home)).toEqual(['.config']);

  save('.config/nats/context.txt', 'prod\n');
  const service = await serve();
  expect(service.output()).toContain('Connected to n1 as admin.');
  expect(service.output()).toContain(join(home, '.local/state/conclave/prod'));
  const opened = await runConclave(['open', '--context', 'prod'], atHome());
  expect(opened.stdout).toContain(`${service.url}/#code=`);
  expect(await service.stop()).toBe(0);
});

test('without a terminal, the signals that reload other services do not stop it', async () => {
  const service = await serve('--context', 'prod');
  for (const signal of ['SIGHUP', 'SIGUSR2', 'SIGUSR1']) {
    process.kill(service.pid, signal);
    await expect.poll(service.output).toContain(`${signal} is ignored`);
  }
  expect((await fetch(`${service.url}/livez`)).status).toBe(200);
  expect(await service.stop()).toBe(0);
  expect(service.output()).not.toContain('Debugger');
});

test('with --no-address, the output holds nothing that signs in', async () => {
  const { stdout } = await runConclave([...usual, '--context', 'prod', '--no-address'], atHome());
  expect(stdout).toMatch(/^Conclave is ready at http:\S+ For an address that signs in: conclave open --context prod$/m);
  expect(stdout).not.toContain('#code=');
});

test('a context’s domain is looked for, and a missing one does not prevent the start', async () => {
  const { path } = await ensureNatsServer({ line: newestLine });
  const edge = await startCluster({ binary: path, topology: 'single', websocket: false });
  try {
    for (const [domain, said] of [
      ['edge1', 'The JetStream domain edge1 is shown together with any others.'],
      ['edge2', "No responding server is in the context's JetStream domain edge2."],
    ] as const) {
      saveContext('edge', { url: clientUrl(edge.server('leaf1')), ...edge.logins.admin, jetstream_domain: domain });
      const { code, stdout, stderr } = await runConclave([...usual, '--context', 'edge'], atHome());
      expect(stdout + stderr).toContain(said);
      expect(code).toBe(0);
    }
  } finally {
    await edge.dispose();
  }
});

test('a wrong password is reported without showing it, also where the right one worked before', async () => {
  await (await serve('--context', 'prod')).stop();
  saveContext('prod', { url, user: 'admin', password: 'not-the-password' });
  const said = await expectRefusal(['--context', 'prod'], `${url} rejected the user or the password.`, 'Check both');
  expect(said).not.toContain('not-the-password');
});

test('an ordinary user is served its own account', async () => {
  saveContext('app', { url, ...cluster.logins.app });
  expect((await serve('--context', 'app')).output()).toContain('This user sees its own account.');
});

test('a server that has never been reached is reported at once', async () => {
  const port = await choosePort();
  const closed = `nats://127.0.0.1:${String(port)}`;
  await expectRefusal(['--server', closed], `Nothing listens at ${closed}`, 'Check that the server is running');
  releasePort(port);
});

test('a second service is refused the port and the state folder of the first, which keeps running', async () => {
  const first = await serve('--context', 'prod');
  const { port } = new URL(first.url);
  const elsewhere = ['--context', 'prod', '--state', join(home, 'elsewhere')];
  await expectRefusal([...elsewhere, '--port', port], `Port ${port} is in use.`, '--port');
  await expectRefusal(['--context', 'prod'], `(process ${String(first.pid)}, at ${first.url})`, '--state');
  await (await serve(...elsewhere)).stop();
  expect((await ask(first, 'GET', '/livez')).status).toBe(200);
  await first.stop();
});

test('a state folder from a newer version, or one that cannot be created, is refused and left alone', async () => {
  const marker = save('newer/conclave-state.json', '{"version":2}');
  const using = (folder: string) => ['--context', 'prod', '--state', folder];
  await expectRefusal(using(dirname(marker)), 'written by a newer version', 'Upgrade Conclave');
  await expectRefusal(using(join(marker, 'state')), 'is not writable', '--state');
  expect(readdirSync(dirname(marker))).toEqual(['conclave-state.json']);
  expect(readFileSync(marker, 'utf8')).toBe('{"version":2}');
});

test('an invalid --config is refused, because it may have been meant to require auditing', async () => {
  const file = save('config.json', '{ "audit": { "policy": "mandatory" } }');
  await expectRefusal(['--context', 'prod', '--config', file], '"audit.policy" has a wrong value', 'Correct it');
});

test('an older Node is refused, and `check` then says that it cannot tell', async () => {
  const older = save(
    'older.cjs',
    "Object.defineProperty(process.versions, 'node', { value: '24.1.0' }); delete Uint8Array.prototype.toHex;",
  );
  const options = { env: { ...atHome().env, NODE_OPTIONS: `--require=${older}` } };
  const refusal = { stderr: expect.stringContaining('Node 26 or newer') as unknown };
  expect(await runConclave([...usual, '--context', 'prod'], options)).toMatchObject({ code: 1, ...refusal });
  expect(await runConclave(['check', '--context', 'prod'], options)).toMatchObject({ code: 3, ...refusal });
});
