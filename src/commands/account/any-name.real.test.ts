import '#testing/engine/websocket.ts';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import type { NatsConnection } from 'nats.ws';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import type { JobRequest } from '#domain/account/client-queries.ts';
import { entryOf } from '#domain/buckets/object-entry.ts';
import { accountId, consumerKey, consumerName, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { clientPage, ended, follow, type ClientPage } from '#testing/engine/client-page.ts';
import { operate } from '#testing/engine/operate.ts';
import { retryingPublishOptions } from '#testing/new-stream.ts';
import { createCommands } from '#commands/create-commands.ts';

const keyOf = (name: string) => streamKey(domainName(''), accountId('APP'), streamName(name));
const bytes = (text: string) => new TextEncoder().encode(text);
const names = [
  'conf:key',
  'отчёт',
  '订单\u3000一',
  'a\u00a0b',
  'caf\u00e9',
  'cafe\u0301',
  `#?+,"'$&`,
  '5%d',
  '__proto__',
];

describeLines('2.10')('unusual names on nats-server %s', (line) => {
  let cluster: Cluster;
  let outside: NatsConnection;
  const commands = () => Promise.resolve(createCommands);
  const { api, connected, closePages } = operate(line, () => cluster, commands);
  const publish = (subject: string) => outside.jetstream().publish(subject, bytes('old'), retryingPublishOptions);

  beforeAll(async () => {
    cluster = await startCluster({ binary: (await ensureNatsServer({ line })).path, names: ['n1', 'n2', 'n3'] });
    await cluster.waitUntilHealthy();
    outside = await connectAs(cluster, 'app');
  });
  afterEach(() => closePages());
  afterAll(async () => {
    await outside.close();
    await cluster.dispose();
  });

  async function create(name: string, subject: string, storage = 'file'): Promise<void> {
    await api(`STREAM.CREATE.${name}`, { name, subjects: [subject], storage, allow_rollup_hdrs: true });
  }

  async function clientOf(stream: string): Promise<ClientPage> {
    const { page } = await connected((rows) => rows.some(({ name }) => name === stream));
    return clientPage(page, 'APP', cluster.logins.app);
  }

  const finish = async ({ value }: ClientPage, job: JobRequest) => follow(value, await value('startJob', job), ended);

  it.each(['file', 'memory'])(
    'a key of another client is read and changed, and no other, in %s storage',
    async (storage) => {
      const stream = keyOf(`KV_${storage}`);
      const keys = [...names, 'a*', '*a', '>a', 'a>'];
      await create(`KV_${storage}`, `$KV.${storage}.>`, storage);
      for (const key of ['first', ...keys, 'last']) await publish(`$KV.${storage}.${key}`);
      const { ask, value } = await clientOf(`KV_${storage}`);
      const history = async (key: string) => (await value('keyHistory', { stream, key })).map((one) => one.operation);

      for (const key of keys) {
        const entries = await value('keyHistory', { stream, key });
        expect(entries).toMatchObject([{ key, size: 3 }]);
        const put = { kind: 'put', value: bytes('new'), revision: entries[0]!.revision } as const;
        const { revision } = await value('keyWrite', { stream, key, write: put });
        await value('keyWrite', { stream, key, write: { kind: 'delete', revision } });
        expect(await history(key), key).toEqual(['delete', 'put', 'put']);

        const job = await value('startJob', { kind: 'keys', args: { stream, filter: key } });
        const watched = await follow(value, job, ({ report }) => report.kind === 'keys' && report.changed.length > 0);
        expect(watched.report).toMatchObject({ changed: [{ key }] });
        await follow(value, job, ({ report }) => report.kind === 'keys' && report.complete);
        await value('stopJob', job);

        const rollup = { stream, subject: `$KV.${storage}.${key}`, headers: [['Nats-Rollup', 'sub']] } as const;
        expect(await value('rollupPlan', rollup), key).toMatchObject({ messages: 3 });
        await value('keyWrite', { stream, key, write: { kind: 'purge', revision: null } });
        // The memory store of older servers purges the marker of `a*` too.
        expect(await history(key), key).toBeOneOf(
          line !== newestLine && storage === 'memory' ? [['purge'], []] : [['purge']],
        );
      }
      for (const key of ['*', '>', 'x'.repeat(4000)]) {
        const purged = await ask('keyWrite', { stream, key, write: { kind: 'purge', revision: null } });
        expect(purged).toMatchObject({ error: { kind: 'unsendable' } });
      }
      expect([await history('first'), await history('last')]).toEqual([['put'], ['put']]);
    },
  );

  it('an object is uploaded, listed, downloaded and deleted', async () => {
    const stream = keyOf('OBJ_files');
    await create('OBJ_files', '$O.files.>');
    await publish('$O.files.ready');
    const client = await clientOf('OBJ_files');
    for (const name of [...names, ' a/b c.txt ', '>']) {
      const entry = entryOf(name);
      await finish(client, { kind: 'upload', args: { stream, name, description: '', content: new Blob([name]) } });
      expect((await client.value('objectList', { stream })).objects).toMatchObject([{ name, misnamed: false }]);
      const { report } = await finish(client, { kind: 'download', args: { stream, entry, name } });
      expect(report).toMatchObject({ object: { name }, bytes: bytes(name).length });
      await client.value('objectDelete', { stream, entry, revision: null });
    }
  });

  it('a stream is read by subject and backed up, and its consumer is read', async () => {
    for (const name of names) {
      await create(name, `in.${name}`);
      await publish(`in.${name}`);
      const config = { durable_name: name, ack_policy: 'explicit' };
      await api(`CONSUMER.CREATE.${name}.${name}`, { stream_name: name, config });
    }
    const client = await clientOf('__proto__');
    for (const name of names) {
      const stream = keyOf(name);
      const consumer = consumerKey(stream, consumerName(name));
      const subject = `in.${name}`;
      const page = await client.ask('messagePage', { stream, order: 'oldest', from: null, filter: subject, limit: 5 });
      expect.soft(page, name).toMatchObject({ value: { messages: [{ subject }] } });
      expect.soft(await client.ask('consumerDetail', { consumer }), name).toMatchObject({ ok: true });
      const { end } = await finish(client, { kind: 'backup', args: { stream, consumers: true, check: false } });
      expect.soft(end, name).toEqual({ kind: 'done' });
    }
  });
});
