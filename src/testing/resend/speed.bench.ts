import { expect, it, onTestFinished } from 'vitest';
import { waitFor } from '#scripts/cluster/wait.ts';
import { ensureNatsCli } from '#scripts/nats-cli/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { run } from '#scripts/setup/run.ts';
import { report, reportRatio } from '#scripts/test/bench-results.ts';
import { buildGoWorker, connectNatsJs } from './applications.ts';
import { Outage } from './outage.ts';
import { startServedCluster } from './served-cluster.ts';

const count = 10_000;

it('sends failed messages again at least half as fast as the CLI publishes', { timeout: 600_000 }, async () => {
  const [{ path }] = await Promise.all([ensureNatsCli(), buildGoWorker()]);
  const served = await startServedCluster(newestLine);
  const client = await connectNatsJs(served.cluster, 'n3');
  onTestFinished(() => client.close().then(() => served.dispose()));
  const { user, password } = served.cluster.logins.app;
  const env = { NATS_URL: client.getServer(), NATS_USER: user, NATS_PASSWORD: password };
  const times = { cli: [] as number[], plan: [] as number[], run: [] as number[] };

  for (let round = 0; round < 3; round += 1) {
    const kind = { library: 'nats.go', style: 'consume', retention: 'limits', way: 'alone' } as const;
    const outage = new Outage(served, client, `S${round}`, kind, count);
    await outage.fail(1);
    const plannedAt = performance.now();
    const plan = await outage.plan(null);
    const startedAt = performance.now();
    const id = await plan.start();
    await waitFor(() => served.run(id)?.state === 'done', { what: 'the end of the run', timeoutMs: 120_000 });
    times.plan.push(startedAt - plannedAt);
    times.run.push(performance.now() - startedAt);
    await served.listed(outage.filter, { processed: count });

    // The same stream and worker, and bodies of the same size. The CLI's own figure leaves out its start.
    const args = `--no-context bench js pub sync S${round}.a --stream S${round} --size 8 --msgs ${count} --no-progress`;
    const { output } = await run(path, args.split(' '), { env });
    const rate = Number(/([\d,]+) msgs\/sec/.exec(output)?.[1]?.replaceAll(',', ''));
    expect(rate, output).toBeGreaterThan(0);
    times.cli.push((1000 * count) / rate);
    await outage.stop();
  }
  const cli = report(`nats CLI publishes ${count} with acknowledgements`, 'ms', times.cli);
  report(`planning to send ${count} failed messages again`, 'ms', times.plan);
  const own = report(`sending ${count} failed messages again`, 'ms', times.run);
  reportRatio('sending failed messages again against the CLI', [own.median / cli.median], 2);
});
