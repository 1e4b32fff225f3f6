import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { connectAs } from '#scripts/demo/client.ts';
import { ensureNatsCli } from '#scripts/nats-cli/ensure.ts';
import { runConclave } from '#scripts/service/process.ts';
import { askApp, createStream } from '#testing/account-api.ts';
import { afterServices, clientUrl, stopServices } from '#e2e/support/service.ts';
import { startWorld, type Cluster } from '#e2e/support/world.ts';
import { serveForScripts } from '#e2e/support/scripted-service.ts';

interface Fault {
  readonly cause: (cluster: Cluster) => Promise<unknown>;
  /** The arguments of the `nats server check` that is made for it. */
  readonly cli: string;
  readonly finding: string | null;
  readonly codes: { readonly cli: number; readonly service: number; readonly look: number };
}

const meta = 'meta --expect 3 --lag-critical 10 --seen-critical 5s';

async function fill(cluster: Cluster, config: { readonly name: string; readonly [field: string]: unknown }) {
  await createStream(cluster, { subjects: [config.name], num_replicas: 3, ...config });
  const connection = await connectAs(cluster, 'app');
  afterServices(() => connection.close());
  for (let sent = 0; sent < 10; sent += 1) await connection.jetstream().publish(config.name, 'body');
  return connection;
}

const faults: Readonly<Record<string, Fault>> = {
  'no fault': { cause: () => Promise.resolve(), cli: meta, finding: null, codes: { cli: 0, service: 0, look: 0 } },
  'a frozen server': {
    cause: (cluster) => cluster.freeze('n3'),
    cli: meta,
    finding: 'streamReduced',
    codes: { cli: 2, service: 1, look: 1 },
  },
  'a lost quorum': {
    cause: (cluster) => Promise.all([cluster.kill('n2'), cluster.kill('n3')]),
    cli: meta,
    finding: 'metaNoQuorum',
    codes: { cli: 2, service: 2, look: 2 },
  },
  'an R1 stream on a dead server': {
    async cause(cluster) {
      await fill(cluster, { name: 'LONE', num_replicas: 1, placement: { tags: ['az:c'] } });
      await cluster.kill('n3');
    },
    cli: 'stream --stream LONE',
    finding: 'streamUnreachable',
    codes: { cli: 2, service: 2, look: 2 },
  },
  'a full stream': {
    cause: (cluster) => fill(cluster, { name: 'FULL', max_msgs: 10, discard: 'new' }),
    cli: 'stream --stream FULL --peer-expect 3',
    finding: 'streamFull',
    codes: { cli: 0, service: 1, look: 1 },
  },
  'a stalled consumer': {
    async cause(cluster) {
      const connection = await fill(cluster, { name: 'WORK' });
      const config = { durable_name: 'worker', ack_policy: 'explicit', max_ack_pending: 2, ack_wait: 2e9 };
      await askApp(cluster, 'CONSUMER.CREATE.WORK.worker', { stream_name: 'WORK', config });
      const consumer = await connection.jetstream().consumers.get('WORK', 'worker');
      await consumer.consume({ callback: () => undefined });
    },
    cli: 'consumer --stream WORK --consumer worker --outstanding-ack-critical 2',
    finding: 'consumerStalled',
    codes: { cli: 2, service: 1, look: 3 },
  },
};

test.describe.configure({ mode: 'parallel' });
test.afterEach(() => stopServices());

for (const [name, { cause, cli, finding, codes }] of Object.entries(faults)) {
  test(`conclave check beside nats server check: ${name}`, async () => {
    const world = await startWorld({ fill: false, names: ['n1', 'n2', 'n3'] });
    afterServices(() => world.dispose());
    const { cluster } = world;
    await fill(cluster, { name: 'ORDERS' });
    const url = clientUrl(cluster.server('n1'));
    const { conclave } = await serveForScripts(cluster, { urls: [url] });
    expect(await conclave('check')).toMatchObject({ code: 0 });
    await cause(cluster);

    const ofService = async () => (await conclave('check')).output;
    await expect.poll(ofService, { timeout: 400_000, intervals: [5000] }).toContain(finding ?? 'OK');
    const context = test.info().outputPath('context.json');
    writeFileSync(context, JSON.stringify({ url, ...cluster.logins.admin }));
    const look = await runConclave(['check', '--context', context]);
    const [service, theirs] = await Promise.all([conclave('check'), natsCheck(cluster, url, cli)]);
    console.log(`nats: ${theirs.output}\n--service: ${service.output}\n--context: ${look.stdout}`);

    expect({ cli: theirs.code, service: service.code, look: look.code }).toEqual(codes);
    expect(look.stdout).toContain(finding ?? 'Not judged');
  });
}

async function natsCheck({ logins }: Cluster, url: string, words: string) {
  const { path } = await ensureNatsCli();
  const { user, password } = words === meta ? logins.admin : logins.app;
  const env = { HOME: test.info().outputDir, NATS_URL: url, NATS_USER: user, NATS_PASSWORD: password };
  return new Promise<{ code: unknown; output: string }>((resolve) => {
    execFile(path, ['server', 'check', ...words.split(' ')], { env }, (error, stdout, stderr) =>
      resolve({ code: error?.code ?? 0, output: stdout + stderr }),
    );
  });
}
