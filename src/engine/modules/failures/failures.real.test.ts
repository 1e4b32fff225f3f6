import { beforeAll, expect, it } from 'vitest';
import { waitFor } from '#scripts/cluster/wait.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { createCommands } from '#commands/create-commands.ts';
import type { OpName, Ops } from '#contract/contract.ts';
import { consumerKey, consumerName } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import type { FailureFilter, FailureQuery } from '#domain/failures/listing.ts';
import { failureQuery, startEchoWorker } from '#testing/engine/failing.ts';
import type { TestPage } from '#testing/engine/test-page.ts';
import { appStream, writingWorld } from '#testing/engine/writing-world.ts';
import { valueOf } from '#testing/nats-home.ts';
import { retryingPublishOptions } from '#testing/new-stream.ts';

const limits = { maxAge: 3600e9, maxBytes: 1024 * 1024 };

describeLines('2.10')('failed messages on nats-server %s', (line) => {
  const world = writingWorld(line, createCommands);
  let page: TestPage;
  const call = async <Name extends OpName>(op: Name, args: Ops[Name]['args']) => valueOf(await page.call(op, args));
  const list = (filter: Partial<FailureFilter>, groupBy: FailureQuery['groupBy'] = null) =>
    call('listFailures', failureQuery(filter, groupBy));

  async function prepare(name: string, config: object = {}) {
    await world.create(name, config);
    await world.api(...startEchoWorker(world.outside(), name));
  }

  /** Publishes a message with the id `id<n>` and the body `body <n>|<the worker's answer>`. */
  async function publish(subject: string, n: number, answer: string) {
    const options = { ...retryingPublishOptions, msgID: `id${String(n)}` };
    await world
      .outside()
      .jetstream()
      .publish(subject, `body ${String(n)}|${answer}`, options);
  }

  beforeAll(async () => {
    await prepare('LOG');
    await prepare('JOBS', { retention: 'interest', num_replicas: 3 });
    // Without its interest, the servers might remove a failed message in the moment before it is copied.
    const config = { durable_name: 'idle', ack_policy: 'explicit', filter_subject: 'JOBS.b' };
    await world.api('CONSUMER.DURABLE.CREATE.JOBS.idle', { stream_name: 'JOBS', config });
    await world.create('OTHER');
    await world.create('FAILED_OTHER');
    await prepare('EARLY');
    await world.create('ADVISORIES', { subjects: ['$JS.EVENT.ADVISORY.CONSUMER.*.EARLY.*'] });
    // Any client may store something else there.
    await world
      .outside()
      .jetstream()
      .publish('$JS.EVENT.ADVISORY.CONSUMER.X.EARLY.x', 'no advisory', retryingPublishOptions);
    await publish('EARLY.a', 1, '+TERM before');
    await waitFor(async () => (await world.messagesIn('ADVISORIES')) > 1, { what: 'the advisory' });
    ({ page } = await world.open('ADVISORIES'));
    const coverage = page.watch('advisoryCoverage');
    await coverage.until((rows) => rows.some((row) => row.account === 'APP' && row.state === 'received'), 'advisories');
  });

  it('lists, previews, searches, groups and dismisses them', async () => {
    const stream = appStream('LOG');
    const messages = [
      ['a', '-NAK'],
      ['a', '-NAK'],
      ['b', '+TERM no stock'],
      ['b', '+ACK'],
      ['c', '-NAK'],
    ] as const;
    for (const [index, [token, answer]] of messages.entries()) await publish(`LOG.${token}`, index + 1, answer);
    await expect.poll(async () => (await list({ stream })).total).toBe(4);
    const { rows, states, at } = await list({ stream });
    const bySequence = rows.toSorted((a, b) => Number(a.sequence) - Number(b.sequence));
    expect(states).toMatchObject({ waiting: 4 });
    expect(bySequence).toMatchObject([
      { sequence: 1, event: 'maxDeliveries', deliveries: 1, consumer: consumerKey(stream, consumerName('worker')) },
      { sequence: 2 },
      { sequence: 3, event: 'messageTerminated', why: 'no stock' },
      { sequence: 5 },
    ]);

    await world.manager().streams.deleteMessage('LOG', 5);
    await expect.poll(async () => (await call('previewFailures', bySequence)).problem).toBeNull();
    const { previews } = await call('previewFailures', bySequence);
    expect(previews.map(({ subject }) => subject)).toEqual(['LOG.a', 'LOG.a', 'LOG.b']);
    expect(JSON.stringify(previews[0])).toContain('body 1');
    expect(await list({ stream, state: 'gone' })).toMatchObject({ rows: [{ sequence: 5 }] });

    for (const [text, sequence] of [
      ['BODY 2', 2],
      ['log.b', 3],
      ['stock', 3],
      ['id1', 1],
    ] as const)
      await expect.poll(() => list({ stream, text })).toMatchObject({ unread: 0, rows: [{ sequence }] });
    await expect
      .poll(() => list({ stream, state: 'open' }, 'subject'))
      .toMatchObject({
        groups: [
          { by: { subject: 'LOG.a' }, messages: 2 },
          { by: { subject: 'LOG.b' }, messages: 1 },
        ],
      });
    expect((await list({ stream }, 'reason')).groups.map(({ messages }) => messages)).toEqual([3, 1]);
    expect((await list({ stream }, 'consumer')).groups).toMatchObject([{ messages: 4, open: 3 }]);

    const { filter } = failureQuery({ stream, subject: 'LOG.a' });
    expect(await call('dismissFailures', { filter, only: null, until: at, isDismissed: true })).toBe(2);
    expect(await call('dismissFailures', { filter, only: bySequence.slice(1), until: at, isDismissed: false })).toBe(1);
    expect((await list({ stream })).states).toMatchObject({ waiting: 2, dismissed: 1, gone: 1 });
  });

  it('keeps copies that any client can read, and names the message that it could not catch', async () => {
    const stream = appStream('JOBS');
    await publish('JOBS.a', 1, '+TERM');
    await expect.poll(async () => [(await list({ stream })).total, await world.messagesIn('JOBS')]).toEqual([1, 0]);
    await expect.poll(() => call('keepFailures', { stream, limits })).toEqual({ kind: 'done' });
    await publish('JOBS.b', 2, '-NAK');
    await expect
      .poll(() => list({ stream }))
      .toMatchObject({
        missed: 1,
        rows: [
          { kept: 1, state: 'waiting' },
          { isMissed: true, state: 'gone' },
        ],
        kept: [{ stream, problem: null }],
      });
    const copy = await world.manager().streams.getMessage('FAILED_JOBS', { seq: 1 });
    expect([copy.subject, copy.string()]).toEqual(['JOBS.b', 'body 2|-NAK']);
    expect(
      ['Consumer', 'Sequence', 'Failure', 'Original-Id'].map((name) => copy.header.get(`Conclave-${name}`)),
    ).toEqual(['worker', '2', 'max_deliver', 'id2']);
    expect((await world.manager().streams.info('FAILED_JOBS')).config).toMatchObject({
      num_replicas: 3,
      max_age: limits.maxAge,
      max_bytes: limits.maxBytes,
    });

    await world.manager().streams.purge('JOBS');
    const { rows } = await list({ stream, state: 'open' });
    await expect
      .poll(() => call('previewFailures', rows))
      .toMatchObject({ previews: [{ subject: 'JOBS.b' }], problem: null });
    expect(await call('keepFailures', { stream, limits: null })).toEqual({ kind: 'done' });
    expect(await list({ stream })).toMatchObject({ kept: [], states: { waiting: 1 } });
  });

  it('does not write to a stream of that name that is somebody else’s', async () => {
    expect(await call('keepFailures', { stream: appStream('OTHER'), limits })).toEqual({ kind: 'nameTaken' });
    expect((await list({ stream: appStream('OTHER') })).kept).toEqual([]);
  });

  it('reads what failed earlier from the stream in which an application keeps the advisories', async () => {
    await expect
      .poll(() => list({ stream: appStream('EARLY') }))
      .toMatchObject({
        rows: [{ sequence: 1, why: 'before', state: 'waiting' }],
        advisoryStreams: [appStream('ADVISORIES')],
      });
  });

  it('only lists them for a page that is read-only', async () => {
    await call('settings', { accountPrefix: '{account}.$JS.API', audit: null, readOnly: true });
    const stream = appStream('EARLY');
    await expect.poll(() => list({ stream }).catch(() => null)).toMatchObject({ kept: [] });
    const { filter } = failureQuery({ stream });
    const choices = { isDirect: false, removesOriginals: false, rate: null };
    const resend = { draft: '', source: { kind: 'failures', filter, only: null }, choices } as const;
    const refusals = [
      await page.call('previewFailures', []),
      await page.call('dismissFailures', { filter, only: null, until: localMs(0), isDismissed: true }),
      await page.call('keepFailures', { stream, limits }),
      await page.call('planResend', resend),
      await page.call('startResend', { ...resend, basis: '' }),
    ];
    expect(refusals).toMatchObject(refusals.map(() => ({ error: { code: 'notAvailable' } })));
  });
});
