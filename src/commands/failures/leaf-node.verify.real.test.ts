import '#testing/engine/websocket.ts';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { clientPage } from '#testing/engine/client-page.ts';
import { failureQuery, startEchoWorker } from '#testing/engine/failing.ts';
import { operate } from '#testing/engine/operate.ts';
import { valueOf } from '#testing/nats-home.ts';
import { createCommands } from '#commands/create-commands.ts';

describeLines('2.12')('keeping the failed messages of a leaf node on nats-server %s', (line) => {
  let cluster: Cluster;
  const { ask, connected, closePages } = operate(
    line,
    () => cluster,
    () => Promise.resolve(createCommands),
  );
  beforeAll(async () => {
    cluster = await startCluster({ binary: (await ensureNatsServer({ line })).path, topology: 'single' });
    await cluster.waitUntilHealthy();
  });
  afterAll(async () => {
    closePages();
    await cluster.dispose();
  });

  it('gives up on a message that is too large for the link after one read, and keeps the next', async () => {
    const stream = streamKey(domainName('edge1'), accountId('APP'), streamName('JOBS'));
    const app = await connectAs(cluster, 'app');
    onTestFinished(() => app.close());
    await ask('$JS.edge1.API.STREAM.CREATE.JOBS', { name: 'JOBS', subjects: ['JOBS.>'] });
    const [create, consumer] = startEchoWorker(app, 'JOBS');
    await ask(`$JS.edge1.API.${create}`, consumer);
    const { page } = await connected((rows) => rows.some(({ key }) => key === stream));
    await clientPage(page, 'APP', cluster.logins.app);
    const coverage = page.watch('advisoryCoverage');
    await coverage.until((rows) => rows.some((row) => row.account === 'APP' && row.state === 'received'), 'advisories');
    for (const body of ['x'.repeat(850_000), 'small']) await app.request('JOBS.a', `${body}|+TERM`);
    const list = async () => valueOf(await page.call('listFailures', failureQuery({ stream })));
    await expect.poll(async () => (await list()).total).toBe(2);

    const keeping = await page.call('keepFailures', { stream, limits: { maxAge: 3600e9, maxBytes: 8_000_000 } });
    expect(valueOf(keeping)).toEqual({ kind: 'done' });
    await expect.poll(list, { timeout: 40_000 }).toMatchObject({
      rows: [
        { sequence: 2, kept: 1 },
        { sequence: 1, isMissed: true },
      ],
    });
    const { rows } = await list();
    expect(valueOf(await page.call('previewFailures', rows)).problem).toEqual({ kind: 'tooLargeForLeaf' });
    const closed = (await cluster.monitor('hub', '/connz?state=closed')) as { connections: { reason: string }[] };
    expect(closed.connections.filter(({ reason }) => /payload/i.test(reason))).toHaveLength(1);
  }, 90_000);
});
