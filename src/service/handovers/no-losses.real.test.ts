/** Ordinary complications of a conversion, a failover and a return, judged by what an application gets afterwards. */
import '#testing/engine/websocket.ts';
import { jetstream } from '@nats-io/jetstream';
import { headers } from '@nats-io/transport-node';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import type { ConversionChoices, HandoverChoices } from '#domain/handovers/handover.ts';
import { askApp, createStream } from '#testing/account-api.ts';
import { failureQuery } from '#testing/engine/failing.ts';
import { valueOf } from '#testing/nats-home.ts';
import { connectNatsJs } from '#testing/resend/applications.ts';
import { startSharedService } from '#testing/shared-service.ts';
import { temporaryFolder } from '#testing/state-folder.ts';

const keyOf = (name: string) => streamKey(domainName(''), accountId('APP'), streamName(name));
const numbers = (from: number, to: number) => Array.from({ length: to + 1 - from }, (_, at) => String(from + at));
const week = 7 * 86_400e9;

let cluster: Cluster;
let app: Awaited<ReturnType<typeof connectNatsJs>>;
beforeAll(async () => {
  const { path: binary } = await ensureNatsServer({ line: newestLine });
  cluster = await startCluster({ binary, topology: 'single', names: ['hub'] });
  await cluster.waitUntilHealthy();
  app = await connectNatsJs(cluster, 'hub');
});
afterAll(async () => {
  await app.close();
  await cluster.dispose();
});

async function publish(subject: string, bodies: readonly string[]) {
  for (const body of bodies) await jetstream(app).publish(subject, body);
}

/** Only a large stream is copied by a mirror. */
async function enlarge(prefix: string) {
  for (let at = 0; at < 20_000; at += 1) app.publish(`${prefix}.${at}`);
  await publish(`${prefix}.last`, ['']);
}

function addConsumer(stream: string, name: string, config: object = { durable_name: name }) {
  const body = { stream_name: stream, config: { ack_policy: 'explicit', ...config } };
  return askApp(cluster, `CONSUMER.CREATE.${stream}.${name}`, body);
}

/** The bodies of all that a consumer delivers. Without a name: of all that the stream holds. */
async function received(stream: string, name?: string) {
  const consumer = await jetstream(app).consumers.get(stream, name);
  const { num_pending } = await consumer.info();
  const bodies = [];
  if (num_pending > 0)
    for await (const message of await consumer.fetch({ max_messages: num_pending })) bodies.push(message.string());
  return bodies;
}

/** A run waits in its step `pause` until this message is acknowledged. */
async function takeOne(stream: string, name: string) {
  return (await (await jetstream(app).consumers.get(stream, name)).next())!;
}

async function edit(stream: string, change: object) {
  const { config } = await askApp(cluster, `STREAM.INFO.${stream}`);
  await askApp(cluster, `STREAM.UPDATE.${stream}`, { ...(config as object), ...change });
}

async function mirrored(origin: string, name: string, config: object = {}) {
  await createStream(cluster, { name, mirror: { name: origin }, ...config });
  const lastOf = async (one: string) => ((await askApp(cluster, `STREAM.INFO.${one}`))['state'] as never)['last_seq'];
  await expect.poll(() => lastOf(name)).toBe(await lastOf(origin));
  return { kind: 'failOver', stream: keyOf(name), subjects: [] } as const;
}

function conversion(name: string, change: Partial<ConversionChoices> = {}, newName = name): ConversionChoices {
  const to = { cluster: null, stream: keyOf(newName) };
  return { kind: 'convert', stream: keyOf(name), to, storage: 'file', retention: 'limits', replicas: 1, ...change };
}

async function startService() {
  const { ann } = await startSharedService(cluster, temporaryFolder());
  onTestFinished(async () => {
    const { streams } = await askApp(cluster, 'STREAM.NAMES');
    for (const name of (streams ?? []) as string[]) await askApp(cluster, `STREAM.DELETE.${name}`);
  });
  const [handovers, incidents] = [ann.watch('handovers'), ann.watch('incidents')];
  const plan = async (choices: HandoverChoices) => valueOf(await ann.value('planHandover', choices));
  const find = (id: string) => handovers().find((one) => one.id === id);
  const rest = (id: string) =>
    waitFor(() => [find(id)].find((one) => one && one.state !== 'running'), { what: 'the end of the run' });
  // The service's polls have to show it a new mirror first.
  const start = (choices: HandoverChoices) =>
    waitFor(
      async () => {
        const { obstacles, basis, figures } = await plan(choices);
        expect(obstacles).toEqual([]);
        if (figures?.kind === 'failOver') expect(figures.stranded.most).toBe(0);
        return valueOf(await ann.value('startHandover', { choices, basis, removes: false }));
      },
      { what: `the start of ${choices.kind}` },
    );
  return {
    ann,
    start,
    rest,
    find,
    run: async (choices: HandoverChoices) => rest(await start(choices)),
    obstacles: async (choices: HandoverChoices) => (await plan(choices)).obstacles.map(({ code }) => code),
    atPause: (id: string) => expect.poll(() => find(id)?.steps[find(id)!.step]?.name).toBe('pause'),
    findings: () => incidents().flatMap(({ findings }) => findings.filter(({ phase }) => phase === 'open')),
  };
}

describe('a conversion', () => {
  it('carries a consumer that has a name and a long inactive_threshold, with its unread messages', async () => {
    await createStream(cluster, { name: 'S', subjects: ['s'], storage: 'memory', retention: 'interest' });
    await addConsumer('S', 'C', { name: 'C', inactive_threshold: week });
    await publish('s', numbers(1, 200));
    const service = await startService();
    expect(await service.run(conversion('S', { retention: 'interest' }))).toMatchObject({ state: 'done' });
    expect(await received('S', 'C')).toEqual(numbers(1, 200));
  });

  it('by a mirror copies conditional writes', async () => {
    await createStream(cluster, { name: 'S', subjects: ['s.*'] });
    await jetstream(app).publish('s.a', '1', { expect: { streamName: 'S', lastSequence: 0 } });
    const batch = headers();
    batch.set('Nats-Batch-Note', 'removed by a mirror');
    await jetstream(app).publish('s.a', '2', { headers: batch });
    await enlarge('s');
    const ended = await (await startService()).run(conversion('S', { storage: 'memory' }));
    expect([ended.state, ended.steps[0]?.name, ended.tally.verified]).toEqual(['done', 'mirror', 2 * 20_003]);
  });

  it('ends with the previous stream closed and labelled', async () => {
    await createStream(cluster, { name: 'S', subjects: ['s'], storage: 'memory' });
    await publish('s', numbers(1, 300));
    const service = await startService();
    expect(await service.run(conversion('S'))).toMatchObject({ state: 'done' });
    expect(await service.run(conversion('S', {}, 'T'))).toMatchObject({ state: 'done' });
    await publish('s', ['301']);
    expect(await received('T')).toEqual(numbers(1, 301));
    for (const [name, successor] of Object.entries({ S_CONVERTING: 'S', S: 'T' })) {
      expect(await received(name)).toEqual(numbers(1, 300));
      expect(await askApp(cluster, `STREAM.INFO.${name}`)).toMatchObject({
        config: { metadata: { 'conclave.replaced-by': successor } },
      });
    }
  });

  it.for(['S', 'T'])('to %s takes the failed messages and the expected assets along', async (name) => {
    await createStream(cluster, { name: 'S', subjects: ['s'] });
    await addConsumer('S', 'C');
    await publish('s', numbers(1, 3));
    const { ann, run } = await startService();
    const assets = ann.watch('expectedAssets');
    await expect.poll(() => ann.value('editExpected', { kind: 'save' })).toBeNull();
    const failures = async () => (await ann.value('listFailures', failureQuery({}))).rows;
    await expect.poll(async () => (await ann.value('listFailures', failureQuery({}))).firstListened).not.toBeNull();
    (await takeOne('S', 'C')).term();
    await expect.poll(failures).toHaveLength(1);

    await edit('S', { max_msgs: 1000 });
    expect(await run(conversion('S', { storage: 'memory' }, name))).toMatchObject({ state: 'done' });
    const expected = () =>
      assets()
        .filter(({ state }) => state !== 'new')
        .map(({ stream, state, changes }) => [stream, state, changes.map(({ field }) => field)]);
    await expect.poll(expected).toEqual([
      [keyOf(name), 'changed', ['max_msgs']],
      [keyOf(name), 'matching', []],
    ]);
    // Until it is listed, the deletion of the old stream could still take the failed message with it.
    const activity = ann.watch('activity');
    await expect.poll(() => name === 'T' || activity().some(({ kind }) => kind === 'streamDeleted')).toBe(true);
    const [failure] = await failures();
    expect(await ann.value('previewFailures', [{ account: failure!.account, id: failure!.id }])).toMatchObject({
      previews: [{ subject: 's' }],
    });
    expect(await failures()).toMatchObject([{ stream: keyOf(name), sequence: 1, state: 'waiting' }]);
  });

  it('counts what only the previous copy holds, also against a stream that was created again', async () => {
    await createStream(cluster, { name: 'S', subjects: ['s'] });
    await publish('s', numbers(1, 300));
    const { ann, run } = await startService();
    await run(conversion('S', {}, 'T'));
    const only = async () => valueOf(await ann.value('comparePreviousCopy', { stream: keyOf('S') }));
    await publish('s', ['301']);
    await expect.poll(only).toBe(0);
    await askApp(cluster, 'STREAM.PURGE.T', { seq: 11 });
    await askApp(cluster, 'STREAM.MSG.DELETE.T', { seq: 300 });
    expect(await only()).toBe(11);
    await askApp(cluster, 'STREAM.DELETE.T');
    expect(await only()).toBe(300);
    await createStream(cluster, { name: 'T', subjects: ['s'] });
    await publish('s', numbers(1, 300));
    expect(await only()).toBe(300);
  });

  it('lets a consumer of the last of each subject skip nothing', async () => {
    await createStream(cluster, { name: 'S', subjects: ['s.*'] });
    for (const topic of 'ab') await publish(`s.${topic}`, ['old']);
    const config = { durable_name: 'C', deliver_policy: 'last_per_subject', filter_subjects: ['s.a', 's.b'] };
    await addConsumer('S', 'C', config);
    for (let left = 2; left > 0; left -= 1) await (await takeOne('S', 'C')).ackAck();
    for (const [at, topic] of ['b', 'a', 'a', 'a'].entries()) await publish(`s.${topic}`, [String(at + 1)]);
    // Beside a short-lived consumer, the snapshot takes none along.
    await addConsumer('S', 'SHORT', { name: 'SHORT', inactive_threshold: 60e9 });
    expect(await (await startService()).run(conversion('S', { storage: 'memory' }))).toMatchObject({ state: 'done' });
    expect(await received('S', 'C')).toEqual(numbers(1, 4));
  });

  it('does not lose a message in place of one that is erased under a limit per subject', async () => {
    await createStream(cluster, { name: 'S', subjects: ['s.*'], max_msgs_per_subject: 3 });
    await publish('s.first', ['0']);
    await publish('s.a', ['1', '2', '3']);
    await addConsumer('S', 'C', { durable_name: 'C', filter_subjects: ['s.first', 's.a'] });
    await enlarge('s');
    const outstanding = await takeOne('S', 'C');
    const service = await startService();
    const id = await service.start(conversion('S', {}, 'T'));
    await service.atPause(id);
    await askApp(cluster, 'STREAM.MSG.DELETE.S', { seq: 4 });
    await publish('s.a', ['4']);
    await outstanding.ackAck();
    expect(await service.rest(id)).toMatchObject({ state: 'stopped', trouble: { kind: 'differs', sequence: 2 } });
    expect(await received('S', 'C')).toEqual(['1', '2', '4']);
  });

  it('is refused while its traffic would push out the messages of its paused consumers', async () => {
    await createStream(cluster, { name: 'S', subjects: ['s'], max_msgs: 50 });
    await addConsumer('S', 'C');
    const service = await startService();
    const traffic = setInterval(() => app.publish('s', 'job'), 10);
    onTestFinished(() => clearInterval(traffic));
    await expect.poll(() => service.obstacles(conversion('S', {}, 'T'))).toEqual(['wouldDisplace']);
  });
});

describe('a failover', () => {
  it('is refused while the mirror lacks what a consumer needs, or the origin is a work queue', async () => {
    await createStream(cluster, { name: 'S', subjects: ['s.*'] });
    await createStream(cluster, { name: 'Q', subjects: ['q'], retention: 'workqueue' });
    await addConsumer('S', 'C');
    await publish('s.first', ['1']);
    await publish('s.a', numbers(2, 50));
    const refused = {
      mirrorLacks: [
        await mirrored('S', 'LATEST', { max_msgs_per_subject: 1 }),
        await mirrored('S', 'SHORT', { max_msgs: 10 }),
      ],
      notPlainFailover: [await mirrored('S', 'INTEREST', { retention: 'interest' }), await mirrored('Q', 'SPARE')],
    };
    const service = await startService();
    for (const [code, all] of Object.entries(refused))
      for (const choices of all) await expect.poll(() => service.obstacles(choices)).toEqual([code]);
  });

  it('stops and opens the origin again if only the contents show that', async () => {
    await createStream(cluster, { name: 'S', subjects: ['s'] });
    await addConsumer('S', 'C');
    await publish('s', numbers(1, 9));
    const failover = await mirrored('S', 'M');
    await askApp(cluster, 'STREAM.MSG.DELETE.M', { seq: 5 });
    const service = await startService();
    expect(await service.run(failover)).toMatchObject({ state: 'stopped', trouble: { kind: 'lacks', sequence: 5 } });
    await publish('s', ['10']);
    expect(await received('S', 'C')).toEqual(numbers(1, 10));
  });

  it('leaves the consumer alone through which the mirror reads', async () => {
    await createStream(cluster, { name: 'S', subjects: ['s'] });
    const feed = { durable_name: 'FEED', deliver_subject: 'feed', ack_policy: 'flow_control' };
    await addConsumer('S', 'FEED', feed);
    await addConsumer('S', 'C');
    await publish('s', ['1']);
    const mirror = { name: 'S', consumer: { name: 'FEED', deliver_subject: 'feed' } };
    const failover = await mirrored('S', 'M', { mirror });
    const outstanding = await takeOne('S', 'C');
    const service = await startService();
    const id = await service.start(failover);
    await expect.poll(() => askApp(cluster, 'CONSUMER.INFO.S.C')).toMatchObject({ paused: true });
    await publish('s', ['2']);
    await outstanding.ackAck();
    expect(await service.rest(id)).toMatchObject({ state: 'done' });
    expect(await askApp(cluster, 'CONSUMER.NAMES.M')).toMatchObject({ consumers: ['C'] });
    expect(await received('M', 'C')).toEqual(['2']);
  });

  it('is a P1 while it has stopped with its consumers paused, and goes on by itself', async () => {
    await createStream(cluster, { name: 'S', subjects: ['s'] });
    await addConsumer('S', 'C');
    const failover = await mirrored('S', 'M', { max_consumers: 1 });
    await addConsumer('M', 'IN_THE_WAY');
    const service = await startService();
    const { id } = await service.run(failover);
    await publish('s', ['1']);
    await expect.poll(service.findings).toContainEqual(expect.objectContaining({ code: 'runStopped', severity: 'P1' }));
    await askApp(cluster, 'CONSUMER.DELETE.M.IN_THE_WAY');
    await expect.poll(() => service.find(id)).toMatchObject({ state: 'done' });
    expect(await received('M', 'C')).toEqual(['1']);
  });
});

it('a stopped run does not set a consumer back that it has placed and a person has resumed', async () => {
  await createStream(cluster, { name: 'S', subjects: ['s'] });
  for (const name of ['A', 'B']) await addConsumer('S', name);
  await publish('s', numbers(1, 3));
  const failover = await mirrored('S', 'M', { max_consumers: 2 });
  await addConsumer('M', 'IN_THE_WAY');
  const service = await startService();
  const { id } = await service.run(failover);
  const [placed] = (await askApp(cluster, 'CONSUMER.NAMES.M'))['consumers'] as [string];
  await askApp(cluster, `CONSUMER.PAUSE.M.${placed}`, {});
  await (await takeOne('M', placed)).ackAck();
  await askApp(cluster, 'CONSUMER.DELETE.M.IN_THE_WAY');
  await expect.poll(() => service.find(id)).toMatchObject({ state: 'done' });
  expect(await received('M', placed)).toEqual(['2', '3']);
});

describe('the return of an origin', () => {
  const back = (until: 'close' | 'recover' | 'mirror') => ({ kind: 'comeBack', stream: keyOf('M'), until }) as const;

  /** `M` has taken over from `S`, after 9 messages. */
  async function failedOver(mirror: object = {}) {
    await createStream(cluster, { name: 'S', subjects: ['s'] });
    await publish('s', numbers(1, 9));
    const failover = await mirrored('S', 'M', mirror);
    const service = await startService();
    expect(await service.run(failover)).toMatchObject({ state: 'done' });
    return service;
  }

  it('does not delete it while it holds a message that the promoted stream lacks', async () => {
    const service = await failedOver();
    await askApp(cluster, 'STREAM.MSG.DELETE.M', { seq: 5 });
    expect(await service.run(back('mirror'))).toMatchObject({ trouble: { kind: 'lacks', sequence: 5 } });
    expect(await received('S')).toEqual(numbers(1, 9));
  });

  it('does not delete it if the servers would refuse the mirror', async () => {
    const service = await failedOver();
    await edit('S', { max_msg_size: 100 });
    await edit('M', { max_msg_size: 1000 });
    expect(await service.run(back('mirror'))).toMatchObject({ state: 'stopped', trouble: { kind: 'request' } });
    expect(await received('S')).toEqual(numbers(1, 9));
  });

  it('stops before a recovered message pushes out an unread one', async () => {
    const service = await failedOver({ max_msgs: 20 });
    await addConsumer('M', 'C', { durable_name: 'C', deliver_policy: 'new' });
    await publish('s', numbers(10, 27));
    await edit('S', { subjects: ['stranded'] });
    await publish('stranded', numbers(101, 110));
    expect(await service.run(back('close'))).toMatchObject({ state: 'done' });
    await edit('M', { subjects: ['s', 'stranded'] });
    expect(await service.run(back('recover'))).toMatchObject({ state: 'stopped' });
    expect(await received('M', 'C')).toEqual([...numbers(10, 27), '101', '102']);
  });

  it('only closes one that is not plain', async () => {
    const service = await failedOver();
    await edit('S', { subjects: ['elsewhere'], allow_msg_ttl: true });
    expect(await service.obstacles(back('recover'))).toEqual(['onlyClose']);
    expect(await service.run(back('close'))).toMatchObject({ state: 'done' });
    await expect(publish('elsewhere', ['1'])).rejects.toThrow();
  });
});
