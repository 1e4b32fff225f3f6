import { readFileSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import { ensureNatsCli } from '#scripts/nats-cli/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { run } from '#scripts/setup/run.ts';
import { report, reportRatio } from '#scripts/test/bench-results.ts';
import { keyOf } from './conversion.ts';
import { startLab } from './lab.ts';
import { ask, Applications } from './traffic.ts';

const messageBytes = 4000;

it('converts a stream of 1 GB in constant memory', { timeout: 1_200_000 }, async () => {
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
  const memory = () =>
    Number(/VmRSS:\s*(\d+)/.exec(readFileSync(`/proc/${lab.service.pid}/status`, 'utf8'))?.[1]) / 1024;

  async function convert(from: string, to: string, account = 'APP') {
    const peak = { mebibytes: 0, since: performance.now() };
    const sampling = setInterval(() => (peak.mebibytes = Math.max(peak.mebibytes, memory())), 100);
    const end = { cluster: null, stream: keyOf(to, account) };
    const { id } = await lab.start({
      kind: 'convert',
      stream: keyOf(from),
      to: end,
      storage: 'file',
      retention: 'limits',
      replicas: 3,
    });
    const ended = await lab.rest(id, 900_000).finally(() => clearInterval(sampling));
    expect(ended).toMatchObject({ state: 'done' });
    return {
      pause: ended.tally.pauses[0]!,
      peak: peak.mebibytes,
      seconds: (performance.now() - peak.since) / 1000,
    };
  }

  await traffic.create(client, 'BIG0', { num_replicas: 3 });
  const peaks: number[] = [];
  for (const [round, [size, added]] of Object.entries({ '250 MB': 250e6, '1 GB': 750e6 }).entries()) {
    const args = `--no-context bench js pub async big.fill --stream BIG${round} --size ${messageBytes} --msgs ${added / messageBytes} --no-progress`;
    expect((await run(path, args.split(' '), { env })).output).toContain('msgs/sec');
    traffic.publisher.longestWait = 0;
    traffic.publisher.start();
    const { peak, seconds } = await convert(`BIG${round}`, `BIG${round + 1}`);
    await traffic.publisher.stop();
    report(`converting ${size} by a mirror`, 's', [seconds]);
    report(`longest wait of a publisher while ${size} is converted by a mirror`, 'ms', [traffic.publisher.longestWait]);
    report(`memory of the service while ${size} is converted by a mirror`, 'MiB', [peak]);
    peaks.push(peak);
  }
  const { state } = await ask(client, 'STREAM.INFO.BIG2');
  expect(state).toMatchObject({ messages: 1e9 / messageBytes + traffic.publisher.acknowledged.size });
  const { pause, peak, seconds } = await convert('BIG2', 'BIG2', 'ORDERS');
  report('converting 1 GB by a snapshot', 's', [seconds]);
  report('longest wait of a publisher while 1 GB is converted by a snapshot', 'ms', [pause]);
  report('memory of the service while 1 GB is converted by a snapshot', 'MiB', [peak]);
  reportRatio('memory for 1 GB against 250 MB, by a mirror', [peaks[1]! / peaks[0]!], 1.3);
  reportRatio('memory for 1 GB against 250 MB, by a snapshot', [peak / peaks[0]!], 1.3);
});
