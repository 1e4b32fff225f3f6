import '#testing/engine/websocket.ts';
import { afterAll, afterEach, beforeAll, expect, it, onTestFinished } from 'vitest';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { leaderOf, operate } from '#testing/engine/operate.ts';
import { summarizeOutcome } from '#testing/proofs.ts';
import { createCommands } from '#commands/create-commands.ts';

/** Enough for the copy to outlast the move of the consumer, which takes about a second. */
const backlog = 300_000;
const batch = 5000;

describeLines(
  '2.14',
  '2.12',
  '2.11',
  '2.10',
)('a copy that takes seconds, on four %s servers', (line) => {
  let cluster: Cluster;
  const operated = operate(
    line,
    () => cluster,
    () => Promise.resolve(createCommands),
  );
  const { api, ask, copies } = operated;

  beforeAll(async () => {
    cluster = await startCluster({ binary: (await ensureNatsServer({ line })).path, names: ['n1', 'n2', 'n3', 'n4'] });
    await cluster.waitUntilHealthy();
  }, 120_000);
  afterAll(() => cluster.dispose());
  afterEach(() => operated.closePages());

  async function fill(name: string) {
    const client = await connectAs(cluster, 'app', cluster.servers);
    onTestFinished(() => client.close());
    await operated.publish(name, 1);
    const body = new Uint8Array(100);
    for (let sequence = 2; sequence <= backlog; sequence += 1)
      if (sequence % batch === 0) await client.request(`${name}.x`, body, { timeout: 30_000 });
      else client.publish(`${name}.x`, body);
  }

  it.each([1, 2, 3])(
    'the leader of an R%i interest stream moves with its whole backlog',
    async (replicas) => {
      const name = `R${replicas}`;
      const config = { name, subjects: [`${name}.>`], retention: 'interest', num_replicas: replicas };
      await api(`STREAM.CREATE.${name}`, config);
      const reader = { durable_name: 'READER', ack_policy: 'explicit' };
      await api(`CONSUMER.DURABLE.CREATE.${name}.READER`, { stream_name: name, config: reader });
      const withConsumer = async () => (await copies(name)).filter(({ consumers }) => consumers === 1).length;
      await waitFor(async () => (await withConsumer()) === replicas, { what: 'the consumer on each replica' });
      await fill(name);
      const { page, row } = await operated.connected((rows) =>
        rows.some((one) => one.name === name && one.config !== null && one.health === 'healthy'),
      );
      const from = leaderOf(row(name))!;

      const outcome = await operated.run(page, { kind: 'streamMove', stream: row(name)!.key, from });
      if (outcome.kind === 'notVerified' && outcome.reason === 'running')
        await page.watch('runs').until(([one]) => one?.state === 'done', 'the end of the move', 120_000);
      else expect(outcome, summarizeOutcome(outcome)).toMatchObject({ kind: 'verified' });
      const whole = { server: expect.not.stringMatching(from) as string, messages: backlog };
      await expect.poll(() => copies(name), { timeout: 30_000 }).toMatchObject(Array(replicas).fill(whole));
      expect(await ask(`$JS.API.STREAM.INFO.${name}`)).toMatchObject({ config });
    },
    240_000,
  );
});
