import '#testing/engine/websocket.ts';
import { afterAll, afterEach, beforeAll, expect, it, onTestFinished } from 'vitest';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { isAtLeast } from '#scripts/cluster/version.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import { accountId } from '#domain/base/ids.ts';
import { leaderOf, operate } from '#testing/engine/operate.ts';
import { valueOf } from '#testing/nats-home.ts';
import { startPublishers } from '#testing/traffic.ts';
import { openBackup, checkData } from './backups/backup-file.ts';
import { createCommands } from './create-commands.ts';

const expiring = { durable_name: 'READER', ack_policy: 'explicit', inactive_threshold: 1e6 };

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
  async function withBacklog(name: string, retention: string, replicas: number, before?: () => Promise<void>) {
    const config = { name, subjects: [`${name}.>`], retention, num_replicas: replicas };
    await api(`STREAM.CREATE.${name}`, config);
    const consumer = { durable_name: 'READER', ack_policy: 'explicit' };
    await api(`CONSUMER.DURABLE.CREATE.${name}.READER`, { stream_name: name, config: consumer });
    // Each replica of an interest stream discards what it receives before it has the consumer.
    const withConsumer = async () => (await copies(name)).filter(({ consumers }) => consumers === 1).length;
    await waitFor(async () => (await withConsumer()) === replicas, { what: 'the consumer on each replica' });
    await publish(name, 20);
    const { page, row } = await operated.connected(
      (rows) => rows.some((one) => one.name === name && one.config !== null && one.health === 'healthy'),
      before,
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
  else {
    it('an R1 stream is moved after a backup, which needs the account’s connection, and never by a run', async () => {
      const { page, stream, move } = await withBacklog('ONE', 'limits', 1);
      const { from } = move();
      expect(await operated.refusalOf(page, move())).toBe('backupNeedsConnection');
      const { backsUp, basis } = await permitted(page, move());
      expect(backsUp).toBe(true);

      const action = { kind: 'streamMove', server: from } as const;
      await page.call('startBulk', { action, streams: [{ stream, basis }], resumes: null });
      await page.watch('runs').until(([one]) => one?.state === 'stopped', 'a stopped run');
      expect(await copies('ONE')).toMatchObject([{ server: from, messages: 20 }]);

      const outcome = await run(page, move());
      expect(outcome).toMatchObject({ kind: 'verified' });
      expect(outcome).not.toHaveProperty('backup');
    }, 120_000);

    it('the backup is offered if the stream is not whole afterwards, and is in no record', async () => {
      // The consumer expires after the last check, so it is gone without anybody's request, as after a crash.
      const loseConsumer = async () => {
        await api('CONSUMER.CREATE.LOST.READER', { stream_name: 'LOST', config: expiring });
        await waitFor(async () => (await copies('LOST'))[0]?.consumers === 0, { what: 'the consumer to expire' });
      };
      const { page, stream } = await withBacklog('LOST', 'limits', 1, loseConsumer);
      const outcome = await run(page, { kind: 'streamScale', stream, replicas: 3 });
      expect(outcome).toMatchObject({ kind: 'notVerified', reason: 'dataMissing' });
      const { name, content } = (outcome.kind === 'notVerified' ? outcome.backup : undefined)!;
      const { data } = valueOf(await openBackup([{ name, content: content as Blob }]));
      const contents = valueOf(await checkData(data, new AbortController().signal, () => undefined));
      expect(contents).toMatchObject({ consumers: 1 });
      const audit = await page.watch('audit').until((rows) => rows.some(({ end }) => end !== null), 'the entry');
      expect(JSON.stringify(audit)).not.toContain(name);
    }, 120_000);

    it('nothing is sent if the backup fails', async () => {
      const { page, stream } = await withBacklog('KEPT', 'limits', 1);
      const plan = await permitted(page, { kind: 'streamScale', stream, replicas: 3 });
      await page.call('disconnectAccount', accountId('APP'));
      expect(await page.call('runCommand', plan)).toMatchObject({ value: { kind: 'aborted', reason: 'backupFailed' } });
      expect(await copies('KEPT')).toHaveLength(1);
    }, 120_000);

    it('a stream is not scaled down to a replica that it has just received', async () => {
      const { page, stream, move } = await withBacklog('NEW', 'limits', 2);
      const before = (await copies('NEW')).map(({ server }) => server);
      expect(await run(page, move())).toMatchObject({ kind: 'verified' });
      const isLedByNew = async () =>
        (await copies('NEW')).some(({ leads, server }) => leads && !before.includes(server));
      if (!(await isLedByNew())) await run(page, { kind: 'streamStepDown', stream, preferred: null });
      await operated.refusedFor(page, { kind: 'streamScale', stream, replicas: 1 }, 'replicaYoung');
    }, 120_000);
  }
});
