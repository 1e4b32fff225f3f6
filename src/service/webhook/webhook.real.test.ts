import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { startCluster } from '#scripts/cluster/cluster.ts';
import { request } from '#scripts/cluster/request.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { createCommands } from '#commands/create-commands.ts';
import { operate } from '#testing/engine/operate.ts';
import { temporaryFolder } from '#testing/state-folder.ts';
import { startReceiver } from '#testing/webhook-receiver.ts';
import { readSetup } from '#service/read-setup.ts';
import { startService } from '#service/start-service.ts';

const line = '2.15';
const patient = { timeout: 60_000, interval: 200 };
const token = 'metrics-token-of-this-test';

it('with no page open, a killed server makes one message, and its return another', { timeout: 240_000 }, async () => {
  const cluster = await startCluster({ binary: (await ensureNatsServer({ line })).path, names: ['n1', 'n2', 'n3'] });
  onTestFinished(() => cluster.dispose());
  await cluster.waitUntilHealthy(patient.timeout);
  const { api } = operate(
    line,
    () => cluster,
    () => Promise.resolve(createCommands),
  );
  await api('STREAM.CREATE.ORDERS', { name: 'ORDERS', num_replicas: 3 });
  await cluster.waitUntilHealthy(patient.timeout);
  // An election may outlast the first message, so the server to kill leads nothing.
  const { clientPort } = cluster.server('n1');
  const info = (await request(clientPort, cluster.logins.app, '$JS.API.STREAM.INFO.ORDERS')) as {
    cluster: { leader: string };
  };
  const leaders = [info.cluster.leader, await cluster.waitForMetaLeader()];
  const victim = cluster.servers.find(({ name }) => !leaders.includes(name))!.name;
  const receiver = await startReceiver();
  onTestFinished(receiver.close);
  receiver.responses.next.push(500);

  const [folder, state] = [temporaryFolder(), temporaryFolder()];
  for (const [name, content] of Object.entries({ 'index.html': '<head>', 'main.js': 'build', token }))
    writeFileSync(join(folder, name), content);
  const { user, password } = cluster.logins.admin;
  const server = `nats://127.0.0.1:${String(cluster.server(info.cluster.leader).clientPort)}`;
  const flags = { server, user, state, 'metrics-token-file': join(folder, 'token') };
  const env = { NATS_PASSWORD: password, CONCLAVE_WEBHOOK_URL: receiver.url, CONCLAVE_WEBHOOK_AUTH: 'Bearer s3cr3t' };
  const output: string[] = [];
  const print = (text: unknown) => void output.push(JSON.stringify(text));
  const terminal = { say: print, warn: print, explain: print };
  const setup = readSetup({ command: 'serve', flags, port: 0 }, env, { build: 'build', pagesFolder: folder }, terminal);
  const started = setup.ok ? await startService(setup.value, terminal) : setup;
  if (!started.ok) throw new Error(started.error.problem);
  const { url } = started.value;
  let stopping: Promise<void> | undefined;
  const stop = () => (stopping ??= started.value.stop());
  onTestFinished(stop);
  const get = (path: string, bearer: string, method = 'GET') =>
    fetch(`${url}${path}`, { method, headers: { Authorization: `Bearer ${bearer}`, Origin: url } });
  const metrics = async () => (await get('/metrics', token)).text();
  const untilMetric = (text: string) => vi.waitFor(async () => expect(await metrics()).toContain(text), patient);

  await untilMetric('conclave_streams{state="healthy"} 1');
  for (const poll of ['summary', 'placement', 'configuration', 'health'])
    await untilMetric(`conclave_poll_age_seconds{poll="${poll}"}`);
  const refused = [get('/metrics', 'wrong'), get('/session', token), get('/webhook', token, 'POST')];
  expect((await Promise.all(refused)).map(({ status }) => status)).toEqual([401, 401, 401]);

  await cluster.kill(victim);
  await vi.waitFor(() => expect(receiver.accepted()).toHaveLength(1), patient);
  const [first] = receiver.accepted();
  expect(first).toMatchObject({ status: 'firing', name: 'serverSilent', title: `${victim} is not responding` });
  expect(first!.url).toBe(`${url}/#/c/${first!.cluster}/overview?incident=serverDown%3A${victim}`);
  expect(first!.findings.flatMap(({ subjects }) => subjects)).toContain('APP / ORDERS');
  await untilMetric(`conclave_server_up{server="${victim}"} 0`);

  await cluster.start(victim);
  await untilMetric('conclave_webhook_attempts_total{result="success"} 2');
  await untilMetric('conclave_webhook_waiting_messages 0');
  expect(receiver.requests.map(({ status, body }) => [status, body.id])).toEqual([
    [500, first!.id],
    [200, first!.id],
    [200, `${first!.incident}-resolved`],
  ]);
  expect(output).toContain('"The webhook is failing. The receiver responded with HTTP 500."');
  expect(output.join()).not.toContain('Internal error');
  const shown = await metrics();
  await stop();
  const files = readdirSync(state, { recursive: true, encoding: 'utf8' }).map((name) => join(state, name));
  const stored = files.filter((file) => statSync(file).isFile()).map((file) => readFileSync(file, 'utf8'));
  expect([shown, ...output, ...stored].join()).not.toContain('s3cr3t');
});
