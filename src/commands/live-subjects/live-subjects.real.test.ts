import '#testing/engine/websocket.ts';
import { AckPolicy, createInbox, headers, type NatsConnection } from 'nats.ws';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { isAtLeast } from '#scripts/cluster/version.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import type { JobUpdate } from '#domain/account/client-queries.ts';
import { accountId } from '#domain/base/ids.ts';
import { traceTree } from '#domain/live-subjects/trace-tree.ts';
import type { SubjectWatchReport } from '#domain/live-subjects/watch.ts';
import { clientPage, ended, follow, type ClientPage } from '#testing/engine/client-page.ts';
import { startTestPage } from '#testing/engine/test-page.ts';
import { retryingPublishOptions } from '#testing/new-stream.ts';
import { createCommands } from '#commands/create-commands.ts';

const account = accountId('APP');
const bytes = (text: string) => new TextEncoder().encode(text);
const watchOf = ({ report }: JobUpdate) => report as SubjectWatchReport;

describeLines('2.10')('live subjects on nats-server %s', (line) => {
  let cluster: Cluster;
  let outside: NatsConnection;
  let client: ClientPage;

  beforeAll(async () => {
    cluster = await startCluster({
      binary: (await ensureNatsServer({ line })).path,
      topology: 'single',
      names: ['hub'],
    });
    outside = await connectAs(cluster, 'app', undefined, 'outside');
    const manager = await outside.jetstreamManager();
    await manager.streams.add({ name: 'LOG', subjects: ['log.>'] });
    const pushed = { durable_name: 'pushed', deliver_subject: 'pushed' };
    await manager.consumers.add('LOG', pushed);
    const page = startTestPage({ commands: () => Promise.resolve(createCommands) });
    await page.call('connect', {
      urls: cluster.servers.map(({ wsUrl }) => wsUrl),
      credentials: { kind: 'password', ...cluster.logins.admin },
      inboxPrefix: null,
      accountPrefix: '{account}.$JS.API',
    });
    await page.watch('consumerList').until((rows) => rows.length === 1, 'the consumer');
    client = await clientPage(page, 'APP', cluster.logins.app);
  });
  afterAll(async () => {
    client.page.close();
    await outside.close();
    await cluster.dispose();
  });

  const request = (subject: string, more = {}) =>
    client.ask('request', { account, subject, headers: [], body: bytes('secret'), wait: 20_000, ...more });
  const stored = async () => (await (await outside.jetstreamManager()).streams.info('LOG')).state.messages;
  const connections = async () => ((await cluster.monitor('hub', '/connz')) as { total: number }).total;

  async function startWatch(subject: string, duration = 60_000) {
    const job = await client.value('startJob', { kind: 'watch', args: { account, subject, duration } });
    await follow(client.value, job, (update) => watchOf(update).since !== null);
    return job;
  }

  async function auditOf(kind: string) {
    const entries = await client.page.watch('audit').until((rows) => rows.every(({ end }) => end !== null), 'outcomes');
    expect(JSON.stringify(entries)).not.toContain('secret');
    return entries.filter(({ command }) => command.kind === kind).map(({ command, end }) => ({ ...command, ...end }));
  }

  it('a request gets a reply, an error or no responders, and each is audited', async () => {
    outside.subscribe('stock.*', {
      callback: (_, message) => {
        const fields = message.headers ?? headers();
        if (message.subject === 'stock.none') fields.set('Nats-Service-Error', 'secret');
        message.respond(message.data, { headers: fields });
      },
    });
    await outside.flush();
    const own = { headers: [['X-Token', 'secret']] };
    expect(await request('stock.mug', own)).toMatchObject({ value: { kind: 'reply', ...own, body: bytes('secret') } });
    expect(await request('stock.none')).toMatchObject({ value: { headers: [['Nats-Service-Error', 'secret']] } });
    expect(await request('unserved')).toMatchObject({ value: { kind: 'noResponders' } });
    expect(await auditOf('request')).toMatchObject([
      { account, item: 'stock.mug', outcome: { kind: 'verified' } },
      { item: 'stock.none', outcome: { description: 'serviceError' } },
      { item: 'unserved', outcome: { description: 'noResponders' } },
    ]);
  });

  it('nothing is sent to the servers’ subjects, with their headers, or in the system account', async () => {
    const refusal = (reason: string) => ({ ok: false, error: { kind: 'notSent', reason } });
    expect(await request('$JS.API.INFO')).toEqual(refusal('serverSubject'));
    expect(await client.ask('trace', { account, subject: '$JS.API.INFO' })).toEqual(refusal('serverSubject'));
    expect(await request('log.a', { headers: [['Nats-Msg-Id', '1']] })).toEqual(refusal('serverHeader'));
    expect(await request('log.*')).toEqual({ ok: false, error: { kind: 'unsendable' } });
    const watch = { account, subject: 'pushed', duration: 1000 };
    expect(await client.ask('startJob', { kind: 'watch', args: watch })).toEqual(refusal('deliverSubject'));
    const inSystem = { account: accountId('$SYS'), subject: 'a' };
    expect([
      await request('a', inSystem),
      await client.ask('trace', inSystem),
      await client.ask('startJob', { kind: 'watch', args: { ...watch, ...inSystem } }),
    ]).toEqual(Array(3).fill({ ok: false, error: { kind: 'needsConnection' } }));
    expect(await stored()).toBe(0);
  });

  it('a watch accounts for every message, takes none from a queue group, and leaves no connection', async () => {
    const before = await connections();
    const worker = outside.subscribe('jobs.*', { queue: 'workers', callback: () => undefined });
    const job = await startWatch('jobs.>');
    expect(await request('jobs.not.served', { wait: 100 })).toMatchObject({ value: { kind: 'timeout' } });
    for (let sent = 0; sent < 5000; sent += 1) outside.publish('jobs.a', String(sent));
    await outside.flush();
    const numbers = new Set<number>();
    const last = await follow(client.value, job, (update) => {
      for (const { number } of watchOf(update).messages) numbers.add(number);
      return watchOf(update).received === 5001;
    });
    expect(watchOf(last).dropped).toBeGreaterThan(0);
    expect([numbers.size + watchOf(last).dropped, worker.getReceived()]).toEqual([5001, 5000]);
    await client.value('stopJob', job);
    await expect.poll(connections).toBe(before);
    expect(await auditOf('subjectWatch')).toContainEqual(
      expect.objectContaining({ account, item: 'jobs.>', tally: { messages: numbers.size } }),
    );
  });

  it('no watch takes the messages of a worker that has gone', async () => {
    const manager = await outside.jetstreamManager();
    await manager.streams.add({ name: 'WORK', subjects: ['work'] });
    await manager.consumers.add('WORK', { durable_name: 'worker', ack_policy: AckPolicy.None });
    const watch = await client.ask('startJob', { kind: 'watch', args: { account, subject: '>', duration: 60_000 } });
    if (watch.ok) await follow(client.value, watch.value, (update) => watchOf(update).since !== null);
    const pull = outside.subscribe(createInbox());
    outside.publish('$JS.API.CONSUMER.MSG.NEXT.WORK.worker', '{"batch":50}', { reply: pull.getSubject() });
    await expect.poll(async () => (await manager.consumers.info('WORK', 'worker')).num_waiting).toBe(1);
    pull.unsubscribe();
    for (let sent = 0; sent < 50; sent += 1) await outside.jetstream().publish('work', '', retryingPublishOptions);

    const next = await outside.jetstream().consumers.get('WORK', 'worker');
    expect((await next.next({ expires: 5000 }))?.seq).toBe(1);
    expect(watch).toMatchObject({ error: { reason: 'coversInboxes' } });
  });

  it('a watch ends when its time is up', async () => {
    const job = await client.value('startJob', { kind: 'watch', args: { account, subject: 'a', duration: 50 } });
    expect((await follow(client.value, job, ended)).end).toEqual({ kind: 'done' });
  });

  it('a trace delivers and stores nothing, and is refused before 2.11', async () => {
    const reader = outside.subscribe('log.*', { callback: () => undefined });
    await outside.flush();
    const outcome = await client.value('trace', { account, subject: 'log.a' });
    expect(outcome.kind === 'traced' ? traceTree(outcome.reports) : outcome).toMatchObject(
      isAtLeast(cluster.version, 2, 11) ? { isWhole: true, streams: 1, subscribers: 1 } : { kind: 'refused' },
    );
    expect([await stored(), reader.getReceived()]).toEqual([0, 0]);
    const kind = outcome.kind === 'traced' ? 'verified' : 'failed';
    expect((await auditOf('trace')).at(-1)).toMatchObject({ account, item: 'log.a', outcome: { kind } });
  });

  it('an ordinary user can trace too', async () => {
    const page = startTestPage({ commands: () => Promise.resolve(createCommands) });
    onTestFinished(() => page.close());
    await page.call('connect', {
      urls: cluster.servers.map(({ wsUrl }) => wsUrl),
      credentials: { kind: 'password', ...cluster.logins.app },
      inboxPrefix: null,
      accountPrefix: '{account}.$JS.API',
    });
    const [stream] = await page.watch('streams').until((rows) => rows.length > 0, 'the streams');
    const own = await clientPage(page, 'APP', null);
    const outcome = await own.value('trace', { account: stream!.account, subject: 'log.a' });
    expect(outcome.kind === 'traced' ? traceTree(outcome.reports) : outcome).toMatchObject(
      isAtLeast(cluster.version, 2, 11) ? { isWhole: true, streams: 1 } : { kind: 'refused' },
    );
    expect(await stored()).toBe(0);
    const manager = await outside.jetstreamManager();
    await manager.streams.add({ name: '$MQTT_sess', subjects: ['sessions'] });
    onTestFinished(() => manager.streams.delete('$MQTT_sess').then(() => undefined));
    const again = () => own.value('trace', { account: stream!.account, subject: 'log.a' });
    await expect.poll(again, { timeout: 30_000, interval: 500 }).toMatchObject({ kind: 'refused' });
  });
});
