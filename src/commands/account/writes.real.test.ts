import { expect, it } from 'vitest';
import { isAtLeast } from '#scripts/cluster/version.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import type { JobRequest } from '#domain/account/client-queries.ts';
import { entryOf } from '#domain/buckets/object-entry.ts';
import { auditLines } from '#domain/actions/audit/entry.ts';
import { accountId, consumerKey, consumerName, serverName } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import { ended, follow, type ClientPage } from '#testing/engine/client-page.ts';
import { appStream, publicationTo, writingWorld } from '#testing/engine/writing-world.ts';
import { createCommands } from '#commands/create-commands.ts';

const series = { body: 'secret {{n}}', headers: [], id: null, from: 1, count: 20, every: 0 };
const finish = async ({ value }: ClientPage, job: JobRequest) => follow(value, await value('startJob', job), ended);

describeLines('2.10')('writes on nats-server %s', (line) => {
  const world = writingWorld(line, createCommands);

  async function addConsumer(stream: string, name: string, policy: string) {
    const config = { durable_name: name, ack_policy: policy };
    await world.api(`CONSUMER.DURABLE.CREATE.${stream}.${name}`, { stream_name: stream, config });
    await waitFor(() => world.manager().consumers.info(stream, name), { what: name });
    return consumerKey(appStream(stream), consumerName(name));
  }

  it('each write, copy and mute has one entry, without contents', async () => {
    await world.create('KV_b', { subjects: ['$KV.b.>'] });
    await world.create('OBJ_s', { subjects: ['$O.s.>'] });
    await world.create('LOG');
    const consumer = await addConsumer('LOG', 'C', 'explicit');
    await world.publish('LOG', 1);
    const client = await world.open('LOG');
    const { page, value } = client;
    const [stream, bucket, store] = [appStream('LOG'), appStream('KV_b'), appStream('OBJ_s')];
    const publication = publicationTo('LOG.a', [['X-Token', 'secret']]);

    await value('publish', { stream, publication });
    await finish(client, { kind: 'publishMany', args: { ...series, stream, subject: 'LOG.{{n}}' } });
    const { deliveries } = await value('fetchNext', { consumer, batch: 3, wait: 20_000, group: null });
    for (const { reply } of deliveries)
      await value('settle', { consumer, reply: reply!, verdict: { kind: 'terminate', reason: 'secret' } });
    for (const kind of ['put', 'delete', 'purge'] as const)
      await value('keyWrite', { stream: bucket, key: 'k', write: { kind, value: publication.body, revision: null } });
    const object = { stream: store, name: 'ü.txt', entry: entryOf('ü.txt') };
    await finish(client, { kind: 'upload', args: { ...object, description: 'secret', content: new Blob(['secret']) } });
    await finish(client, { kind: 'download', args: object });
    await value('objectDelete', { ...object, revision: null });
    await finish(client, { kind: 'backup', args: { stream, consumers: false, check: false } });
    await value('messageLines', { stream, from: 2, to: 2, filter: '', only: null });
    await value('message', { stream, at: { kind: 'sequence', seq: 1 } });
    const cluster = page.watch('cluster');
    const [known] = await cluster.until(([row]) => row?.store != null && row.problems !== null, 'the cluster’s store');
    await cluster.until(([row]) => row!.now > known!.now, 'the model with which triage gets that store');
    const mute = { reason: 'upgrade', until: localMs(Date.now() + 60_000), assets: [] };
    await page.call('triage', { server: serverName('n1'), mute });
    await page.call('triage', { server: serverName('n1'), mute: null });

    const entries = await page.watch('audit').until((rows) => rows.every(({ end }) => end !== null), 'the outcomes');
    expect(entries.map(({ command, end }) => ({ ...command, ...end?.tally }))).toMatchObject([
      { kind: 'publish', stream, item: 'LOG.a', sequences: [2, 2] },
      { kind: 'publishMany', messages: 20 },
      { kind: 'fetch', consumer, messages: 3 },
      { kind: 'term', messages: 3, sequences: [1, 3] },
      { kind: 'keyPut', item: 'k' },
      { kind: 'keyDelete', item: 'k' },
      { kind: 'keyPurge', item: 'k' },
      { kind: 'objectUpload', item: 'ü.txt', bytes: 6 },
      { kind: 'objectRead', item: 'ü.txt', bytes: 6 },
      { kind: 'objectDelete', item: 'ü.txt' },
      { kind: 'backup', stream },
      { kind: 'messagesSave', sequences: [2, 2] },
      { kind: 'serverMute', name: 'n1', until: mute.until },
      { kind: 'serverUnmute', name: 'n1' },
    ]);
    for (const entry of entries)
      expect(entry, JSON.stringify(entry)).toMatchObject({
        actor: { user: 'admin' },
        end: { outcome: { kind: 'verified' } },
      });
    expect(auditLines(entries, '')).not.toContain('secret');
  });

  it('publishing reaches only the stream’s own subjects', async () => {
    await world.create('NEAR', { subjects: ['NEAR.1', 'NEAR.imported.>'] });
    const client = await world.open('NEAR');
    const stream = appStream('NEAR');
    const service = world.outside().subscribe('NEAR.2');
    await world.outside().flush();
    for (const [subject, reason] of [
      ['$JS.API.INFO', 'serverSubject'],
      ['NEAR.imported.STREAM.LEADER.STEPDOWN.NONE', 'serverSubject'],
      ['NEAR.2', 'foreignSubject'],
    ] as const) {
      const error = { kind: 'notSent', reason };
      expect(await client.ask('publish', { stream, publication: publicationTo(subject) })).toMatchObject({ error });
      const job = await finish(client, { kind: 'publishMany', args: { ...series, stream, subject } });
      expect(job).toMatchObject({ end: { failure: error }, report: { sent: 0 } });
    }
    const straying = await finish(client, { kind: 'publishMany', args: { ...series, stream, subject: 'NEAR.{{n}}' } });
    expect(straying).toMatchObject({ end: { failure: { reason: 'foreignSubject' } }, report: { sent: 1 } });
    expect(service.getReceived()).toBe(0);
  });

  it('what is published reaches a stream that is fed by republish', async () => {
    await world.create('FED');
    await world.publish('FED', 1);
    await world.create('FEEDING', { republish: { src: 'FEEDING.>', dest: 'FED.>' } });
    await world.publish('FEEDING', 1);
    await expect.poll(() => world.messagesIn('FED')).toBe(2);
    const client = await world.open('FEEDING');
    const stream = appStream('FEEDING');
    await client.value('publish', { stream, publication: publicationTo('FEEDING.a') });
    await finish(client, { kind: 'publishMany', args: { ...series, stream, subject: 'FEEDING.a' } });
    await expect.poll(() => world.messagesIn('FED')).toBe(23);
  });

  it.each([
    ['FULL', { max_msgs: 10 }],
    ['DEEP', { max_msgs_per_subject: 10 }],
  ])('publishing to %s stops before it displaces a message that a consumer needs', async (name, limit) => {
    await world.create(name, limit);
    await addConsumer(name, 'C', 'explicit');
    await world.publish(name, 7);
    const client = await world.open(name);
    const [stream, subject] = [appStream(name), `${name}.x`];
    const job = await finish(client, { kind: 'publishMany', args: { ...series, stream, subject } });
    const publication = publicationTo(subject);
    const one = await client.ask('publish', { stream, publication });
    const request = await client.ask('request', { account: accountId('APP'), ...publication, wait: 20_000 });

    const reader = await world.outside().jetstream().consumers.get(name, 'C');
    const first = await reader.next();
    expect(first?.seq).toBe(1);
    const error = { reason: 'wouldDisplace' };
    expect(job).toMatchObject({ end: { failure: error }, report: { sent: 3, stored: 3, next: 4 } });
    expect([one, request]).toMatchObject([{ error }, { error }]);

    await first?.ackAck();
    await expect.poll(async () => (await reader.info()).num_ack_pending).toBe(0);
    expect(await client.value('publish', { stream, publication })).toMatchObject({ sequence: 11 });
  });

  it('publishing to a stream at max_bytes displaces the large messages that are acknowledged, and no others', async () => {
    await world.create('HEAVY', { max_bytes: 35_000 });
    await addConsumer('HEAVY', 'C', 'explicit');
    const client = await world.open('HEAVY');
    const publication = { ...publicationTo('HEAVY.x'), body: new Uint8Array(10_000) };
    const publish = () => client.ask('publish', { stream: appStream('HEAVY'), publication });
    for (let count = 0; count < 3; count += 1) await publish();
    const reader = await world.outside().jetstream().consumers.get('HEAVY', 'C');
    await (await reader.next())?.ackAck();
    await expect.poll(async () => (await reader.info()).num_ack_pending).toBe(0);
    const answers = [await publish(), await publish()];
    expect(answers).toMatchObject([{ value: { sequence: 4 } }, { error: { reason: 'wouldDisplace' } }]);
  });

  it.runIf(isAtLeast(line, 2, 14))('a pending schedule is not cancelled by a message on its subject', async () => {
    await world.create('DUE', { allow_msg_schedules: true });
    await world.publish('DUE', 1);
    const client = await world.open('DUE');
    const stream = appStream('DUE');
    const schedule = publicationTo('DUE.3', [
      ['Nats-Schedule', '@every 1s'],
      ['Nats-Schedule-Target', 'DUE.target'],
    ]);
    const { basis } = await client.value('rollupPlan', { stream, ...schedule });
    await client.value('publish', { stream, publication: schedule, rollup: { basis: basis, atMost: null } });
    const one = await client.ask('publish', { stream, publication: publicationTo('DUE.3') });
    const job = await finish(client, { kind: 'publishMany', args: { ...series, stream, subject: 'DUE.{{n}}' } });

    const before = await world.messagesIn('DUE');
    await expect.poll(() => world.messagesIn('DUE')).toBeGreaterThan(before);
    const error = { reason: 'wouldCancelSchedule' };
    expect(one).toMatchObject({ error });
    expect(job).toMatchObject({ end: { failure: error }, report: { sent: 2 } });
    await client.value('publish', { stream, publication: schedule, rollup: { basis: basis, atMost: null } });
    await world.api('STREAM.DELETE.DUE');
  });

  it('an acknowledgement reaches only the consumer that it names', async () => {
    await world.create('TWO');
    const [consumer, other] = [await addConsumer('TWO', 'A', 'explicit'), await addConsumer('TWO', 'B', 'explicit')];
    await world.publish('TWO', 1);
    const { ask, value } = await world.open('TWO');
    const { deliveries } = await value('fetchNext', { consumer, batch: 1, wait: 20_000, group: null });
    const settled = await ask('settle', {
      consumer: other,
      reply: deliveries[0]!.reply!,
      verdict: { kind: 'acknowledge' },
    });
    expect(settled).toMatchObject({ error: { kind: 'unsendable' } });
  });

  it('a rollup is counted, and sent only as confirmed', async () => {
    await world.create('ROLL');
    await world.publish('ROLL', 5);
    const client = await world.open('ROLL');
    const { page, ask, value } = client;
    const stream = appStream('ROLL');
    // Servers know the header in one spelling only.
    await value('publish', { stream, publication: publicationTo('ROLL.y', [['nats-rollup', 'all']]) });
    for (const [scope, before, purged, after] of [
      ['Sub', 6, 5, 2],
      ['all', 2, 2, 1],
    ] as const) {
      const publication = publicationTo('ROLL.x', [['Nats-Rollup', scope]]);
      const { subject, headers } = publication;
      const error = { reason: 'rollupUnconfirmed' };
      expect(await ask('publish', { stream, publication })).toMatchObject({ error });
      expect(
        await ask('publish', { stream, publication, rollup: { basis: 'of another stream', atMost: null } }),
      ).toMatchObject({ error });
      const job = await finish(client, { kind: 'publishMany', args: { ...series, stream, subject, headers } });
      expect(job.end).toMatchObject({ failure: error });
      expect(await world.messagesIn('ROLL')).toBe(before);

      const plan = await value('rollupPlan', { stream, subject, headers });
      expect(plan).toMatchObject({ messages: purged, of: before });
      await value('publish', { stream, publication, rollup: { basis: plan.basis, atMost: null } });
      await expect.poll(() => world.messagesIn('ROLL')).toBe(after);
      const entries = await page.watch('audit').until((rows) => rows.at(-1)?.end != null, 'the outcome');
      expect(entries.at(-1)).toMatchObject({ command: { kind: 'rollup' }, end: { tally: { purged } } });
    }
  });

  it.runIf(isAtLeast(line, 2, 12))('a schedule is a rollup of its subject', async () => {
    await world.create('LATER', { allow_msg_schedules: true });
    await world.publish('LATER', 3);
    const { ask, value } = await world.open('LATER');
    const stream = appStream('LATER');
    const publication = publicationTo('LATER.x', [
      ['Nats-Schedule', '@at 2099-01-01T00:00:00Z'],
      ['Nats-Schedule-Target', 'LATER.y'],
    ]);
    expect(await ask('publish', { stream, publication })).toMatchObject({ error: { reason: 'rollupUnconfirmed' } });
    const { basis } = await value('rollupPlan', { stream, ...publication });
    expect(await value('publish', { stream, publication, rollup: { basis: basis, atMost: null } })).toMatchObject({
      purged: 3,
    });
    await expect.poll(() => world.messagesIn('LATER')).toBe(1);
  });
});
