import { expect, it, onTestFinished } from 'vitest';
import { ensureNatsCli } from '#scripts/nats-cli/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { run } from '#scripts/setup/run.ts';
import { report } from '#scripts/test/bench-results.ts';
import { keyOf } from './conversion.ts';
import { startLab } from './lab.ts';
import { ask, Applications } from './traffic.ts';

const messages = 250_000;

it('a publisher’s wait while a stream of 1 GB is converted', { timeout: 600_000 }, async () => {
  const { path } = await ensureNatsCli();
  const lab = await startLab(newestLine, {
    home: { names: ['n1', 'n2', 'n3'], jetstream: 'max_file_store: 4294967296' },
  });
  const { home: cluster } = lab.clusters;
  const traffic = new Applications('big');
  traffic.hasIds = false;
  onTestFinished(() => traffic.stop().then(() => lab.dispose()));
  const client = await traffic.connect({ cluster, server: 'n1', login: 'app', stream: 'BIG' });
  const { user, password } = cluster.logins.app;
  const env = { NATS_URL: client.getServer(), NATS_USER: user, NATS_PASSWORD: password };

  await traffic.create(client, 'BIG', { num_replicas: 3 });
  const args = `--no-context bench js pub async big.fill --stream BIG --size 4000 --msgs ${messages} --no-progress`;
  expect((await run(path, args.split(' '), { env })).output).toContain('msgs/sec');
  traffic.publisher.start();
  const { id } = await lab.start({
    kind: 'convert',
    stream: keyOf('BIG'),
    to: { cluster: null, stream: keyOf('RENAMED') },
    storage: 'file',
    retention: 'limits',
    replicas: 3,
  });
  expect(await lab.rest(id, 500_000)).toMatchObject({ state: 'done' });
  await traffic.publisher.stop();
  const { state } = await ask(client, 'STREAM.INFO.RENAMED');
  expect(state).toMatchObject({ messages: messages + traffic.publisher.acknowledged.size });
  report('longest wait of a publisher while 1 GB is converted by a mirror', 'ms', [traffic.publisher.longestWait]);
});
