import '#testing/engine/websocket.ts';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import type { NatsConnection } from 'nats.ws';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { isAtLeast } from '#scripts/cluster/version.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import type { JobRequest } from '#domain/account/client-queries.ts';
import { fetchLimits, type AckResponse, type DeliveredMessage, type FetchResult } from '#domain/account/consume.ts';
import type { Publication } from '#domain/publishing/publish.ts';
import { accountId, consumerKey, consumerName, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { clientPage, ended, follow, type ClientPage } from '#testing/engine/client-page.ts';
import { operate } from '#testing/engine/operate.ts';
import { createCommands } from '#commands/create-commands.ts';

const stream = (name: string) => streamKey(domainName(''), accountId('APP'), streamName(name));
const consumer = (of: string, name: string) => consumerKey(stream(of), consumerName(name));
const bytes = (text: string) => new TextEncoder().encode(text);
const text = (body: Uint8Array) => new TextDecoder().decode(body);

const plain: Omit<Publication, 'subject'> = {
  ...{ body: bytes('x'), headers: [], id: null },
  ...{ lastSequence: null, lastSubjectSequence: null, ttl: null },
};

describeLines('2.11')('an account client on nats-server %s', (line) => {
  let cluster: Cluster;
  let outside: NatsConnection;
  const { api, connected, closePages } = operate(
    line,
    () => cluster,
    () => Promise.resolve(createCommands),
  );
  const isNew = isAtLeast(line, 2, 11);

  beforeAll(async () => {
    cluster = await startCluster({ binary: (await ensureNatsServer({ line })).path, names: ['n1', 'n2', 'n3'] });
    await cluster.waitUntilHealthy();
    const replicas = { num_replicas: 3 };
    await api('STREAM.CREATE.ONE', {
      name: 'ONE',
      subjects: ['ONE.>'],
      ...replicas,
      ...(isNew ? { allow_msg_ttl: true } : {}),
    });
    await api('STREAM.CREATE.FULL', { name: 'FULL', subjects: ['FULL.>'], max_msgs: 3, discard: 'new' });
    await api('STREAM.CREATE.WORK', { name: 'WORK', subjects: ['WORK.>'] });
    for (const [name, wait] of [
      ['C', {}],
      ['GONE', {}],
      ['SOON', { ack_wait: 3_000_000_000 }],
    ] as const)
      await api(`CONSUMER.DURABLE.CREATE.WORK.${name}`, {
        stream_name: 'WORK',
        config: { durable_name: name, ack_policy: 'explicit', ...wait },
      });
    outside = await connectAs(cluster, 'app');
  });
  afterEach(() => closePages());
  afterAll(async () => {
    await outside.close();
    await cluster.dispose();
  });

  async function client(): Promise<ClientPage> {
    const { page } = await connected((rows) => rows.length >= 3);
    return clientPage(page, 'APP', cluster.logins.app);
  }

  const publisher =
    ({ ask }: ClientPage) =>
    (to: string, publication: Partial<Publication> & { subject: string }) =>
      ask('publish', { stream: stream(to), publication: { ...plain, ...publication } });

  /** Reads a stored message with an independent client of the account. Only a leader responds to this request. */
  async function stored(of: string, seq: number) {
    const manager = await outside.jetstreamManager();
    return waitFor(() => manager.streams.getMessage(of, { seq }), { what: `message ${seq} of ${of}` });
  }

  async function consumerInfo(of: string, name: string) {
    const manager = await outside.jetstreamManager();
    return manager.consumers.info(of, name);
  }

  it('publishes the given message and returns the acknowledgement or the reason for the failure', async () => {
    const publish = publisher(await client());
    const body = new Uint8Array([0, 255, 13, 10, 128]);
    const headers = [
      ['X-One', 'a'],
      ['X-Two', ' ü c\u00a0'],
      ['X-One', 'b'],
    ] as const;
    const first = await publish('ONE', { subject: 'ONE.a', body, headers, id: 'once' });
    expect(first).toEqual({ ok: true, value: { stream: 'ONE', sequence: 1, duplicate: false } });
    const kept = await stored('ONE', 1);
    expect([...kept.data]).toEqual([...body]);
    const raw = await outside.request('$JS.API.STREAM.MSG.GET.ONE', JSON.stringify({ seq: 1 }));
    const { hdrs } = raw.json<{ message: { hdrs: string } }>().message;
    expect(Buffer.from(hdrs, 'base64').toString()).toContain('X-One: a\r\nX-Two:  ü c\u00a0\r\nX-One: b\r\n');
    expect(await publish('ONE', { subject: 'ONE.a', id: 'once' })).toEqual({
      ok: true,
      value: { stream: 'ONE', sequence: 1, duplicate: true },
    });
    expect(await publish('ONE', { subject: 'ONE.a', lastSequence: 9 })).toMatchObject({
      error: { kind: 'refused', code: 10071 },
    });
    expect(await publish('ONE', { subject: 'ONE.b', lastSubjectSequence: 0 })).toMatchObject({ ok: true });
    expect(await publish('ONE', { subject: 'ONE.b', lastSubjectSequence: 0 })).toMatchObject({
      error: { kind: 'refused', code: 10071 },
    });
    for (const subject of ['WORK.a', 'nowhere'])
      expect(await publish('ONE', { subject })).toMatchObject({ error: { reason: 'foreignSubject' } });
    for (const subject of ['', 'a b', 'a.*', 'a..b', 'a.>', 'x\r\nPUB y 0'])
      expect(await publish('ONE', { subject })).toEqual({ ok: false, error: { kind: 'unsendable' } });
    expect(await publish('ONE', { subject: 'ONE.c', headers: [['a\r\nb', 'c']] })).toMatchObject({
      error: { kind: 'unsendable' },
    });
    expect(await publish('ONE', { subject: 'ONE.c', body: new Uint8Array(1_048_577) })).toEqual({
      ok: false,
      error: { kind: 'tooLarge', limitBytes: 1_048_576 },
    });
    if (isNew) {
      const mortal = await publish('ONE', { subject: 'ONE.mortal', ttl: 5 });
      if (!mortal.ok) throw new Error(mortal.error.kind);
      expect((await stored('ONE', Number(mortal.value.sequence))).header.get('Nats-TTL')).toBe('5s');
      expect(await publish('WORK', { subject: 'WORK.mortal', ttl: 5 })).toMatchObject({
        error: { kind: 'refused', code: 10166 },
      });
    }
  });

  it('publishes many messages, counts them and can be stopped', async () => {
    const { value } = await client();
    const order: Extract<JobRequest, { kind: 'publishMany' }>['args'] = {
      stream: stream('WORK'),
      ...{ subject: 'WORK.{{n}}', body: 'publication #{{n}} @ {{time}}', headers: [], id: 'many-{{n}}' },
      ...{ from: 1, count: 500, every: 0 },
    };
    const job = await value('startJob', { kind: 'publishMany', args: order });
    const done = await follow(value, job, ended);
    expect(done).toMatchObject({
      end: { kind: 'done' },
      report: { sent: 500, stored: 500, duplicates: 0, notStored: 0, unknown: 0, next: 501 },
    });
    const last = await stored('WORK', 500);
    expect(last.string()).toMatch(/^publication #\d+ @ \d{4}-/);
    expect(last.subject).toBe(`WORK.${/#(\d+)/.exec(last.string())?.[1]}`);
    // The same message IDs again.
    const again = await value('startJob', { kind: 'publishMany', args: { ...order, count: 20 } });
    expect(await follow(value, again, ended)).toMatchObject({ report: { stored: 20, duplicates: 20 } });

    const slow = await value('startJob', { kind: 'publishMany', args: { ...order, id: null, every: 100 } });
    await follow(value, slow, ({ report }) => report.kind === 'publishMany' && report.stored >= 3);
    await value('stopJob', slow);
    const stopped = await follow(value, slow, ended);
    expect(stopped.end).toEqual({ kind: 'stopped' });
    if (stopped.report.kind !== 'publishMany') throw new Error('another report');
    expect(stopped.report.stored).toBe(stopped.report.sent);
    expect(stopped.report.sent).toBeLessThan(100);

    const full = { ...order, stream: stream('FULL'), subject: 'FULL.x', id: null, count: 100 };
    const refused = await follow(value, await value('startJob', { kind: 'publishMany', args: full }), ended);
    expect(refused).toMatchObject({
      end: { kind: 'failed', failure: { kind: 'refused', code: 10077 } },
      report: { stored: 3, unknown: 0 },
    });
  });

  it('fetches messages like a client and settles each one manually', async () => {
    const { ask, value } = await client();
    const key = consumer('WORK', 'C');
    const fetch = (batch: number): Promise<FetchResult> =>
      value('fetchNext', { consumer: key, batch, wait: 20_000, group: null });
    const settle = (delivery: DeliveredMessage | undefined, verdict: AckResponse) =>
      ask('settle', { consumer: key, reply: delivery?.reply ?? '', verdict });

    const first = await fetch(4);
    expect(first).toMatchObject({ end: 'complete', canSettle: true });
    expect(first.deliveries.map(({ sequence, times }) => [sequence, times])).toEqual(
      [1, 2, 3, 4].map((seq) => [seq, 1]),
    );
    expect(text(first.deliveries[0]!.body)).toMatch(/^publication #/);
    expect(first.deliveries[0]!.pending).toBeGreaterThan(400);
    const [acknowledged, negative, later, terminated] = first.deliveries;
    expect(await settle(acknowledged, { kind: 'acknowledge' })).toEqual({ ok: true, value: null });
    expect((await consumerInfo('WORK', 'C')).ack_floor.stream_seq).toBe(1);
    // The ack is final: a later nak is confirmed but changes nothing.
    expect(await settle(acknowledged, { kind: 'negative', delay: 0 })).toEqual({ ok: true, value: null });
    expect(await settle(negative, { kind: 'negative', delay: 0 })).toMatchObject({ ok: true });
    expect(await settle(later, { kind: 'negative', delay: 60_000 })).toMatchObject({ ok: true });
    expect(await settle(terminated, { kind: 'terminate', reason: 'not for us' })).toMatchObject({ ok: true });
    const again = await fetch(2);
    expect(again.deliveries.map(({ sequence, times }) => [sequence, times])).toEqual([
      [2, 2],
      [5, 1],
    ]);
    expect(await settle(again.deliveries[0], { kind: 'inProgress' })).toMatchObject({ ok: true });
    for (const delivery of again.deliveries) await settle(delivery, { kind: 'acknowledge' });
    const info = await consumerInfo('WORK', 'C');
    // The third message is still in its one-minute delay.
    expect([info.ack_floor.stream_seq, info.num_ack_pending]).toEqual([2, 1]);

    for (const reply of ['', 'WORK.x', '$JS.ACK.WORK.C.1 1'])
      expect(await ask('settle', { consumer: key, reply, verdict: { kind: 'acknowledge' } })).toMatchObject({
        error: { kind: 'unsendable' },
      });
  });

  it('reports how a fetch ended', async () => {
    const { ask, value } = await client();
    const manager = await outside.jetstreamManager();
    await manager.consumers.add('FULL', {
      durable_name: 'EMPTY',
      ack_policy: 'explicit' as never,
      filter_subject: 'FULL.none',
    });
    const fetch = (of: string, name: string, wait: number) =>
      ask('fetchNext', { consumer: consumer(of, name), batch: 1, wait, group: null });
    // The consumer has no responders until it has propagated to all servers.
    const seen = (wait: number) => async () => {
      const fetched = await fetch('FULL', 'EMPTY', wait);
      return fetched.ok && ['nobodyListens', 'silent'].includes(fetched.value.end) ? null : fetched;
    };
    expect(await waitFor(seen(0), { what: 'an answer' })).toMatchObject({ value: { end: 'empty', deliveries: [] } });
    expect(await waitFor(seen(300), { what: 'the expiry' })).toMatchObject({
      value: { end: 'expired', deliveries: [] },
    });
    expect(await fetch('FULL', 'NEVER', 300)).toMatchObject({ value: { end: 'nobodyListens' } });
    const waiting = fetch('FULL', 'EMPTY', 20_000);
    await waitFor(async () => (await consumerInfo('FULL', 'EMPTY')).num_waiting === 1, {
      what: 'a request that waits',
    });
    await manager.consumers.delete('FULL', 'EMPTY');
    expect(await waiting).toMatchObject({ value: { end: 'consumerDeleted' } });
    const [delivery] = (
      await value('fetchNext', { consumer: consumer('WORK', 'GONE'), batch: 1, wait: 20_000, group: null })
    ).deliveries;
    expect(delivery).toBeDefined();
    await manager.consumers.delete('WORK', 'GONE');
    await waitFor(
      async () =>
        !(await ask('settle', {
          consumer: consumer('WORK', 'GONE'),
          reply: delivery?.reply ?? '',
          verdict: { kind: 'acknowledge' },
        }).then(({ ok }) => ok)),
      { what: 'an acknowledgement that nobody takes' },
    );
  });

  it('fetches for a priority group repeatedly while the group is pinned to this client', async () => {
    const { value } = await client();
    await api('CONSUMER.DURABLE.CREATE.WORK.TURNS', {
      stream_name: 'WORK',
      config: {
        ...{
          durable_name: 'TURNS',
          ack_policy: 'explicit',
          priority_policy: 'pinned_client',
          priority_groups: ['main'],
        },
        ...{ max_batch: 2, max_expires: 20_000_000_000, max_bytes: 1 },
      },
    });
    const key = consumer('WORK', 'TURNS');
    const { config } = await value('consumerDetail', { consumer: key });
    const limits = fetchLimits(config);
    expect(limits).toEqual({ batch: 2, wait: 20 });
    const fetch = (pin: string | null) =>
      value('fetchNext', { consumer: key, ...limits, wait: limits.wait * 1000, group: { name: 'main', pin } });
    const first = await fetch(null);
    expect(first).toMatchObject({ end: 'complete', pin: expect.any(String) as string });
    expect(first.deliveries).toHaveLength(2);
    expect(await fetch(first.pin)).toMatchObject({ end: 'complete', pin: first.pin });
    await api('CONSUMER.UNPIN.WORK.TURNS', { group: 'main' });
    expect(await fetch(first.pin)).toMatchObject({ end: 'unpinned', pin: null });
    expect(await fetch(null)).toMatchObject({ end: 'complete' });
  });

  it('without an account connection, nothing is published and fetched messages cannot be settled', async () => {
    const { page } = await connected((rows) => rows.length >= 3);
    const without = await clientPage(page, 'APP', null);
    const { ask, value } = without;
    const publish = publisher(without);
    expect(await publish('ONE', { subject: 'ONE.x' })).toEqual({ ok: false, error: { kind: 'needsConnection' } });
    const fetched = await value('fetchNext', {
      consumer: consumer('WORK', 'SOON'),
      batch: 3,
      wait: 20_000,
      group: null,
    });
    expect(fetched).toMatchObject({ end: 'complete', canSettle: false });
    const [delivery] = fetched.deliveries;
    expect(text(delivery!.body)).toMatch(/^publication #/);
    // The ack subject has no responders in the system account, so the message is redelivered.
    const system = await connectAs(cluster, 'admin');
    await expect(system.request(delivery!.reply ?? '', '+ACK', { timeout: 10_000 })).rejects.toMatchObject({
      code: '503',
    });
    await system.close();
    const { value: asApp } = await client();
    const again = { consumer: consumer('WORK', 'SOON'), batch: 1, wait: 1000, group: null };
    await waitFor(
      async () => {
        const { deliveries } = await asApp('fetchNext', again);
        return deliveries.some(({ sequence, times }) => sequence === delivery?.sequence && times >= 2);
      },
      { what: 'the message again' },
    );
    expect(
      await ask('settle', {
        consumer: consumer('WORK', 'SOON'),
        reply: '$JS.ACK.x',
        verdict: { kind: 'acknowledge' },
      }),
    ).toEqual({ ok: false, error: { kind: 'needsConnection' } });
  });

  it('losing the connection ends the job and leaves in-flight messages unknown', async () => {
    const { page, value } = await client();
    const args = {
      stream: stream('ONE'),
      ...{ subject: 'ONE.many', body: '{{n}}', headers: [], id: null, from: 1, count: 10_000, every: 50 },
    };
    const job = await value('startJob', { kind: 'publishMany', args });
    await follow(value, job, ({ report }) => report.kind === 'publishMany' && report.stored >= 3);
    await page.call('disconnectAccount', accountId('APP'));
    const over = await follow(value, job, ended);
    expect(over.end).toEqual({ kind: 'failed', failure: { kind: 'connectionLost' } });
    if (over.report.kind !== 'publishMany') throw new Error('another report');
    const { sent, stored: kept, notStored, unknown } = over.report;
    expect(kept + notStored + unknown).toBe(sent);
  });
});
