import '#testing/engine/websocket.ts';
import { afterAll, afterEach, beforeAll, expect, it, onTestFinished } from 'vitest';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { isAtLeast } from '#scripts/cluster/version.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import { leaderOf, operate } from '#testing/engine/operate.ts';
import { startPublishers } from '#testing/traffic.ts';
import { createCommands } from './create-commands.ts';

describeLines('2.14', '2.11')('copying streams between four %s servers', (line) => {
  const hasInterestFault = isAtLeast(line, 2, 15);
  let cluster: Cluster;
  const operated = operate(
    line,
    () => cluster,
    () => Promise.resolve(createCommands),
  );
  const { api, ask, publish, copies, permitted, run } = operated;

  beforeAll(async () => {
    cluster = await startCluster({ binary: (await ensureNatsServer({ line })).path, names: ['n1', 'n2', 'n3', 'n4'] });
    await cluster.waitUntilHealthy();
  }, 120_000);
  afterAll(() => cluster.dispose());
  afterEach(() => operated.closePages());

  /** Makes a stream whose consumer has 20 unread messages, and opens a page. */
  async function withBacklog(name: string, retention: string, replicas: number) {
    const config = { name, subjects: [`${name}.>`], retention, num_replicas: replicas };
    await api(`STREAM.CREATE.${name}`, config);
    const consumer = { durable_name: 'READER', ack_policy: 'explicit' };
    await api(`CONSUMER.DURABLE.CREATE.${name}.READER`, { stream_name: name, config: consumer });
    // Each replica of an interest stream discards what it receives before it has the consumer.
    const withConsumer = async () => (await copies(name)).filter(({ consumers }) => consumers === 1).length;
    await waitFor(async () => (await withConsumer()) === replicas, { what: 'the consumer on each replica' });
    await publish(name, 20);
    const { page, row } = await operated.connected((rows) =>
      rows.some((one) => one.name === name && one.config !== null && one.health === 'healthy'),
    );
    const stream = row(name)!.key;
    return {
      page,
      stream,
      move: () => ({ kind: 'streamMove', stream, from: leaderOf(row(name))! }) as const,
      edit: (change: object): Command => ({
        kind: 'streamUpdate',
        stream,
        config: JSON.stringify({ ...config, ...change }),
      }),
    };
  }

  /** Reads the servers' monitoring ports. A follower may be a moment behind, and a removed replica is still listed. */
  async function expectWhole(name: string, replicas: number) {
    const { state } = (await ask(`$JS.API.STREAM.INFO.${name}`)) as { state: { last_seq: number } };
    const counts = async () => (await copies(name)).map(({ messages }) => messages);
    await expect.poll(counts, { timeout: 30_000 }).toEqual(Array.from({ length: replicas }, () => state.last_seq));
  }

  it('one replica of an R3 interest stream moves with its unread messages', async () => {
    const { page, move } = await withBacklog('THREE', 'interest', 3);
    expect(await run(page, move())).toMatchObject({ kind: 'verified' });
    await expectWhole('THREE', 3);
  }, 120_000);

  it('an R2 interest stream is scaled to one replica with its unread messages and its retention', async () => {
    const { page, stream } = await withBacklog('TWO', 'interest', 2);
    const scale = { kind: 'streamScale', stream, replicas: 1 } as const;
    expect((await permitted(page, scale)).detour ?? false).toBe(hasInterestFault);
    expect(await run(page, scale)).toMatchObject({ kind: 'verified' });
    expect(await ask('$JS.API.STREAM.INFO.TWO')).toMatchObject({ config: { retention: 'interest', num_replicas: 1 } });
    await expectWhole('TWO', 1);
  }, 120_000);

  it('an interest stream is not moved while messages that no consumer reads could fill it', async () => {
    const config = { name: 'PART', subjects: ['PART.>'], retention: 'interest', max_msgs: 100 };
    await api('STREAM.CREATE.PART', config);
    const consumer = { durable_name: 'READER', ack_policy: 'explicit', filter_subject: 'PART.read' };
    await api('CONSUMER.DURABLE.CREATE.PART.READER', { stream_name: 'PART', config: consumer });
    const { page, row } = await operated.connected((rows) =>
      rows.some(
        (one) => one.name === 'PART' && one.config !== null && one.state?.consumers === 1 && one.health === 'healthy',
      ),
    );
    const move = { kind: 'streamMove', stream: row('PART')!.key, from: leaderOf(row('PART'))! } as const;
    expect(await operated.refusalOf(page, move)).toBe('interestAtRisk');

    await api('STREAM.UPDATE.PART', { ...config, subjects: ['PART.read'] });
    expect((await permitted(page, move)).detour).toBe(true);
  }, 120_000);

  if (hasInterestFault)
    it('an R1 interest stream moves and scales under traffic by way of temporary settings, and loses nothing', async () => {
      const { page, move, edit } = await withBacklog('ONE', 'interest', 1);
      const configOf = async () => ((await ask('$JS.API.STREAM.INFO.ONE')) as { config: object }).config;
      const before = await configOf();
      const { from } = move();
      expect((await permitted(page, move())).detour).toBe(true);

      const writers = await startPublishers(cluster, ['ONE'], {
        suffix: '.x',
        sendsOnce: true,
        pauseMs: 50,
        bodyBytes: 200,
      });
      onTestFinished(() => writers.close());
      const members = [expect.not.stringMatching(from) as string];
      expect(await run(page, move())).toMatchObject({ kind: 'verified', result: { members } });
      expect(await configOf()).toEqual(before);
      expect(await run(page, edit({ num_replicas: 3 }))).toMatchObject({ kind: 'verified' });
      expect(await configOf()).toEqual({ ...before, num_replicas: 3 });
      expect(await writers.lost()).toEqual([]);
      await expectWhole('ONE', 3);
    }, 180_000);
  else
    it('the plan that moves an R1 stream names the risk of a crash, and a run does not take it', async () => {
      const { page, stream, move } = await withBacklog('ONE', 'limits', 1);
      const { from } = move();
      const { risk, basis } = await permitted(page, move());
      expect(risk).toBe('crashDuringMove');

      const action = { kind: 'streamMove', server: from } as const;
      await page.call('startBulk', { action, streams: [{ stream, basis }], resumes: null });
      await page.watch('runs').until(([one]) => one?.state === 'stopped', 'a stopped run');
      expect(await copies('ONE')).toMatchObject([{ server: from, messages: 20 }]);
    }, 120_000);
});
