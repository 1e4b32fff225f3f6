import { cpSync, rmSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Msg } from 'nats.ws';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';
import type { Severity } from '#domain/cluster/diagnosis/finding.ts';
import { cleanUpAfterEach } from '#testing/clean-up.ts';
import { second, type WorkClient } from '#testing/findings/work-client.ts';
import * as healthy from './healthy.ts';
import { Shift } from './shift.ts';
import { startStage, thresholds } from './stage.ts';
import { isAlarm, startWitness, type Witness } from './witness.ts';

const atEnd = cleanUpAfterEach();
const watchMs = 160_000;
const patiently = { timeout: watchMs, interval: 1000 };
const ack = (message: Msg) => void message.respond();
let stage: Awaited<ReturnType<typeof startStage>>;
let witness: Witness;
let app: WorkClient;

beforeAll(async () => {
  stage = await startStage(['app', 'failing', 'readers'], { extraConfig: healthy.mqttListener });
  app = await stage.clientOf('failing');
  witness = await startWitness(stage.cluster, { thresholds });
});
afterAll(async () => {
  await app.close();
  await witness.close().finally(() => stage.cluster.dispose());
});

async function found(stream: string, code: FindingCode, severity: Severity, consumer: string | null, by = witness) {
  const wanted: unknown = expect.objectContaining({ code, severity, consumer });
  await vi.waitFor(() => expect(by.told(stream)).toContainEqual(wanted), patiently);
}

/** Creates a stream with the consumer `worker`. Returns a way to read their balances. */
async function create(name: string, stream: object, consumer: object = {}) {
  await app.stream(name, stream);
  await app.consumer(name, consumer);
  const { read } = await witness.follow(name, ['worker']);
  return (kind: 'stream' | 'consumer') => (kind === 'stream' ? read()!.stream : read()!.consumers[0]!);
}

const expectSoon = (read: () => object, wanted: object) =>
  vi.waitFor(() => expect(read()).toMatchObject(wanted), patiently);
const exactly = (count: number) => ({ least: count, most: count });

/** A worker takes all 50 jobs of a work queue, and exits without an ack. */
async function abandon(name: string, mode: 'pull' | 'push', stream: object = {}) {
  const inbox = `to.${name}`;
  const consumer = { ack_wait: 5 * second, ...(mode === 'push' && { deliver_subject: inbox }) };
  const balance = await create(name, { retention: 'workqueue', ...stream }, consumer);
  await app.publish(name, 50);
  const jobs = app.connection.subscribe(inbox, { max: 50, callback: () => undefined });
  if (mode === 'pull') app.connection.publish(`$JS.API.CONSUMER.MSG.NEXT.${name}.worker`, '50', { reply: inbox });
  await jobs.closed;
  return balance;
}

/** A work queue whose only consumer takes one of its two subjects. */
async function halfCovered(name: string, jobs: number) {
  const stream = { retention: 'workqueue', subjects: [`${name}.>`] };
  const balance = await create(name, stream, { filter_subject: `${name}.a` });
  app.pull(name, 1e9, ack);
  await app.publish(`${name}.b`, jobs);
  await app.publish(`${name}.a`, 10);
  await expectSoon(() => balance('consumer'), { delivered: { most: 10 }, outstanding: exactly(0) });
  return balance;
}

describe('known workloads', { concurrent: true, timeout: 300_000 }, () => {
  test.for([
    ['pull', 'consumerNoPulls', 'P3'],
    ['push', 'consumerUnbound', 'P2'],
  ] as const)('jobs that a dead %s worker took are a backlog', async ([mode, code, severity]) => {
    const name = `DEAD_${mode}`;
    const balance = await abandon(name, mode);
    await found(name, code, severity, 'worker');
    expect(balance('consumer')).toMatchObject({ unheld: exactly(50), waiting: exactly(0) });
    const listed = [...witness.holder.view!.rows('consumerList')!.values()];
    expect(listed.find(({ streamName }) => streamName === name)?.drain).toEqual({ kind: 'idle' });
  });

  test('such jobs are announced before they expire', async () => {
    const balance = await abandon('EXPIRING', 'pull', { max_age: 140 * second });
    const alarms = () => witness.told('EXPIRING').filter(isAlarm);
    await vi.waitFor(() => expect(alarms().map(({ code }) => code)).toContain('consumerExpiring'), patiently);
    expect(await app.api('STREAM.INFO.EXPIRING')).toMatchObject({ state: { messages: 50 } });
    await expectSoon(() => balance('consumer'), { failed: exactly(50), acknowledged: exactly(0) });
    await found('EXPIRING', 'consumerExpiring', 'P1', 'worker');
  });

  test('a consumer that a power cut left ahead of its stream is critical', async () => {
    const { path: binary } = await ensureNatsServer({ line: '2.11' });
    const { cluster, clientOf } = await startStage(['app'], { binary, topology: 'single', names: ['n1'] });
    atEnd(() => cluster.dispose());
    const [messages, copy] = [`${cluster.dir}/n1/jetstream/app/streams/CUT/msgs`, `${cluster.dir}/copy`];
    const before = await clientOf('app');
    await before.stream('CUT');
    await before.consumer('CUT');
    before.pull('CUT', 1000, ack);
    await before.publish('CUT', 100);
    cpSync(messages, copy, { recursive: true });
    await before.publish('CUT', 900);
    const info = () => before.api('CONSUMER.INFO.CUT.worker');
    await vi.waitFor(async () => expect(await info()).toMatchObject({ ack_floor: { stream_seq: 1000 } }), patiently);
    await before.close();
    await cluster.stop('n1');
    rmSync(messages, { recursive: true });
    cpSync(copy, messages, { recursive: true });
    await cluster.start('n1');

    const [own, after] = [await startWitness(cluster, {}), await clientOf('app')];
    atEnd(() => after.close().then(own.close));
    const received: Msg[] = [];
    after.pull('CUT', 1000, (message) => received.push(message));
    after.every(500, () => after.connection.publish('CUT', 'x'));
    await found('CUT', 'consumerAhead', 'P1', 'worker', own);
    expect(received).toHaveLength(0);
  });

  test('jobs outside every filter are counted', async () => {
    const balance = await halfCovered('UNCOVERED', 270);
    await found('UNCOVERED', 'messagesUnreachable', 'P2', null);
    await expectSoon(() => balance('stream'), { unreachable: exactly(270) });
  });

  test('so are those that a widened filter has already passed', async () => {
    const balance = await halfCovered('WIDENED', 50);
    await app.consumer('WIDENED', { filter_subject: 'WIDENED.>' });
    await found('WIDENED', 'messagesUnreachable', 'P2', null);
    await expectSoon(() => balance('stream'), { unreachable: exactly(50) });
  });

  test('a limit for each subject overruns a slow worker, despite discard: new', async () => {
    const stream = { retention: 'workqueue', discard: 'new', max_msgs_per_subject: 20, num_replicas: 3 };
    const balance = await create('STATE', { ...stream, subjects: ['state.>'] });
    let processed = 0;
    const stop = app.every(5000, () => app.pull('STATE', 1, (job) => job.respond() && processed++));
    for (let sent = 0; sent < 120; sent++) await Promise.all([app.publish('state.a', 1), sleep(500)]);
    stop();
    await found('STATE', 'consumerOverrun', 'P1', 'worker');
    await vi.waitFor(async () => {
      const { messages } = (await app.api('STREAM.INFO.STATE'))['state'] as { messages: number };
      expect(balance('consumer').removedUnread.least).toBe(120 - processed - messages);
    }, patiently);
  });

  test('a named consumer that is meant to live for a day counts like a durable', async () => {
    await create('NAMED', { max_msgs: 100 });
    const config = { name: 'named', ack_policy: 'explicit', inactive_threshold: 86_400 * second };
    await app.api('CONSUMER.CREATE.NAMED.named', { stream_name: 'NAMED', config });
    atEnd(app.every(500, () => app.connection.publish('NAMED', 'x')));
    for (const consumer of ['worker', 'named']) await found('NAMED', 'consumerOverrun', 'P1', consumer);
  });

  test.for([
    ['sleepingDevice', '$MQTT_msgs', 'nothing', 20_000],
    ['watchedBucket', 'KV_watched', 'nothing', 20_000],
    ['objectStore', 'OBJ_replaced', 'nothing', 20_000],
    ['longJobs', 'LONG_JOBS', 'no alarm', 20_000],
    ['putOffJobs', 'PUT_OFF', 'no alarm', 20_000],
    ['latestValue', 'LATEST', 'no alarm', 60_000],
  ] as const)('%s on %s raises %s', async ([workload, stream, raises, minute]) => {
    const site = { cluster: stage.cluster, app: await stage.clientOf('app'), shift: new Shift(), minute };
    atEnd(() => site.shift.end().finally(site.app.close));
    const done = vi.fn<() => void>();
    await healthy[workload](site, done);
    await Promise.all([witness.follow(stream), sleep(watchMs)]);
    expect(done).toHaveBeenCalled();
    expect(witness.told(stream).filter((one) => raises === 'nothing' || isAlarm(one))).toEqual([]);
  });

  test('readers that only wait to be removed are not counted as a backlog', async () => {
    const own = await stage.clientOf('readers');
    atEnd(own.close);
    await own.stream('READ');
    await own.consumer('READ');
    await own.publish('READ', 200);
    own.every(500, () => own.connection.publish('READ', 'x'));
    const config = { ack_policy: 'none', deliver_policy: 'new', inactive_threshold: 300 * second };
    for (let readers = 0; readers < 60; readers++)
      await Promise.all([own.api('CONSUMER.CREATE.READ', { stream_name: 'READ', config }), sleep(2000)]);
    const [row] = witness.holder
      .view!.rows('trend', { trend: { kind: 'account', id: 'readers', range: 'minutes' } })!
      .values();
    // The durable has about 440, and the readers have 7,000 together.
    expect(row?.lines.unprocessed?.latest).toBeGreaterThan(380);
    expect(row?.lines.unprocessed?.latest).toBeLessThan(550);
    expect(witness.told('READ').filter(isAlarm)).toEqual([]);
  });
});
