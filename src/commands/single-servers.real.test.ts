import '#testing/engine/websocket.ts';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { restoreCommand, restoreDraftOf } from '#domain/backups/restore-draft.ts';
import type { JobUpdate, KeyWriteArgs } from '#domain/account/client-queries.ts';
import { accountId, consumerKey, consumerName, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import type { Json } from '#domain/config/schema/write.ts';
import { clientPage, ended, follow, type ClientPage } from '#testing/engine/client-page.ts';
import { operate } from '#testing/engine/operate.ts';
import { ask as askPage } from '#testing/engine/reading.ts';
import type { TestPage } from '#testing/engine/test-page.ts';
import { createCommands } from './create-commands.ts';

const account = accountId('APP');
const text = (json: Json) => jsonText(json);
const bytes = (value: string) => new TextEncoder().encode(value);
const objectStore = (bucket: string) => ({
  name: `OBJ_${bucket}`,
  subjects: [`$O.${bucket}.C.>`, `$O.${bucket}.M.>`],
  allow_rollup_hdrs: true,
});

describeLines('2.12')('%s servers without a meta group', (line) => {
  let cluster: Cluster;
  let page: TestPage;
  let client: ClientPage;
  const operated = operate(
    line,
    () => cluster,
    () => Promise.resolve(createCommands),
  );
  const { ask, api, run, refusalOf, permitted } = operated;

  beforeAll(async () => {
    cluster = await startCluster({ binary: (await ensureNatsServer({ line })).path, topology: 'single' });
    await cluster.waitUntilHealthy();
    await api('STREAM.CREATE.HOME', { name: 'HOME', subjects: ['HOME.>'] });
  });
  beforeEach(async () => {
    ({ page } = await operated.connected((rows) => rows.some(({ name }) => name === 'HOME')));
    client = await clientPage(page, 'APP', cluster.logins.app);
  });
  afterEach(() => operated.closePages());
  afterAll(() => cluster.dispose());

  describe.each([
    ['a single server', '', '$JS.API'],
    ['a leaf node with its own domain', 'edge1', '$JS.edge1.API'],
  ])('%s', (_, domainText, prefix) => {
    const domain = domainName(domainText);
    const name = `OWN${domainText}`;
    const stream = streamKey(domain, account, streamName(name));
    const info = async (of: string) => (await ask(`${prefix}.${of}`)) as { config?: object };
    const configured = { kind: 'verified', result: { kind: 'configured' } };

    it('supports creating, updating, sealing and deleting a stream and its consumer', async () => {
      const config = { name, subjects: [`${name}.>`] };
      expect(await run(page, { kind: 'streamCreate', account, domain, config: text(config) })).toMatchObject(
        configured,
      );
      const streams = page.watch('streams');
      await streams.until((rows) => rows.some((row) => row.key === stream && row.health === 'healthy'), name);
      const changed = { ...config, max_msgs: 10 };
      expect(await run(page, { kind: 'streamUpdate', stream, config: text(changed) })).toMatchObject(configured);
      expect((await info(`STREAM.INFO.${name}`)).config).toMatchObject({ max_msgs: 10 });

      const durable = { durable_name: 'D', name: 'D', ack_policy: 'explicit' };
      expect(await run(page, { kind: 'consumerCreate', stream, config: text(durable) })).toMatchObject(configured);
      const consumer = consumerKey(stream, consumerName('D'));
      const slower = text({ ...durable, max_ack_pending: 7 });
      expect(await run(page, { kind: 'consumerUpdate', consumer, config: slower })).toMatchObject(configured);
      expect((await info(`CONSUMER.INFO.${name}.D`)).config).toMatchObject({ max_ack_pending: 7 });
      expect(await run(page, { kind: 'consumerDelete', consumer })).toMatchObject({ kind: 'verified' });

      const sealed = text({ ...changed, sealed: true });
      expect(await run(page, { kind: 'streamUpdate', stream, config: sealed })).toMatchObject(configured);
      await streams.until(
        (rows) => rows.some((row) => row.key === stream && row.intake === 'sealed'),
        'a seal',
        90_000,
      );
      expect(await run(page, { kind: 'streamDelete', stream })).toMatchObject({ kind: 'verified' });
    });

    it('stores keys and objects', async () => {
      const keys = { name: 'KV_own', subjects: ['$KV.own.>'], max_msgs_per_subject: 5, allow_rollup_hdrs: true };
      const objects = objectStore(name);
      for (const config of [keys, objects])
        expect(await run(page, { kind: 'streamCreate', account, domain, config: text(config) })).toMatchObject(
          configured,
        );
      const streamOf = (config: { readonly name: string }) => streamKey(domain, account, streamName(config.name));
      const put = (key: string, value: string) =>
        client.value('keyWrite', {
          stream: streamOf(keys),
          key,
          write: { kind: 'put', value: bytes(value), revision: null },
        });
      await put('a', 'first');
      await put('a', 'second');
      const history = await client.value('keyHistory', { stream: streamOf(keys), key: 'a' });
      expect(history.map(({ value }) => new TextDecoder().decode(value))).toEqual(['second', 'first']);

      const content = new Blob([new Uint8Array(300_000).fill(7)]);
      const upload = { stream: streamOf(objects), name: 'file', description: '', content };
      const up = await client.value('startJob', { kind: 'upload', args: upload });
      expect((await follow(client.value, up, ended)).end).toEqual({ kind: 'done' });
      const { objects: there } = await client.value('objectList', { stream: streamOf(objects) });
      expect(there).toMatchObject([{ name: 'file', size: 300_000 }]);
      const down = { stream: streamOf(objects), entry: there[0]!.entry, name: 'file' };
      const job = await client.value('startJob', { kind: 'download', args: down });
      const { report } = await follow(client.value, job, ended);
      expect(report.kind === 'download' && report.content?.size).toBe(300_000);
    });

    it('restores a stream from its backup', async () => {
      const kept = `KEPT${domainText}`;
      const config = text({ name: kept, subjects: [`${kept}.>`] });
      expect(await run(page, { kind: 'streamCreate', account, domain, config })).toMatchObject(configured);
      const key = streamKey(domain, account, streamName(kept));
      for (let n = 0; n < 20; n += 1) await ask(`${kept}.x`, { n });
      const saving = await client.value('startJob', {
        kind: 'backup',
        args: { stream: key, consumers: true, check: true },
      });
      const { report: saved } = await follow(client.value, saving, ended);
      if (saved.kind !== 'backup' || !(saved.content instanceof Blob)) throw new Error('no backup');
      expect(await run(page, { kind: 'streamDelete', stream: key })).toMatchObject({ kind: 'verified' });

      const files = [{ name: saved.name, content: saved.content }];
      const read = await client.value('readBackup', { files });
      if (!('facts' in read)) throw new Error(JSON.stringify(read));
      const command = restoreCommand(read.facts, restoreDraftOf(read.facts), { account, domain });
      const plan = await permitted(page, command);
      const restoring = await client.value('startJob', { kind: 'restore', args: { plan, files } });
      expect((await follow(client.value, restoring, ended)).report).toMatchObject({
        stage: 'done',
        outcome: { kind: 'verified', result: { kind: 'restored', messages: 20 } },
      });
    }, 120_000);

    it('allows only one replica', async () => {
      const wide = text({ name: 'WIDE', subjects: ['WIDE.>'], num_replicas: 3 });
      expect(await refusalOf(page, { kind: 'streamCreate', account, domain, config: wide })).toBe('configInvalid');
    });
  });

  it('reads a large message of a leaf node by direct get, which leaves the link up', async () => {
    const stream = streamKey(domainName('edge1'), account, streamName('LARGE'));
    await ask('$JS.edge1.API.STREAM.CREATE.LARGE', { name: 'LARGE', subjects: ['LARGE.>'], allow_direct: true });
    const body = { text: 'x'.repeat(850_000) };
    await ask('LARGE.x', body);
    await page.watch('streams').until((rows) => rows.some(({ key }) => key === stream), 'LARGE');
    const links = async () => ((await cluster.monitor('hub', '/leafz')) as { leafs: { port: number }[] }).leafs;
    const ports = async () => new Set((await links()).map(({ port }) => port));
    const before = await ports();

    const read = await askPage(page, 'message', { stream, at: { kind: 'sequence', seq: 1 } });
    expect(read?.body.length).toBe(JSON.stringify(body).length);
    await permitted(page, { kind: 'messageDelete', stream, sequence: 1, erase: false });
    expect(await ports()).toEqual(before);
  });

  it('counts what a mirror takes from a work queue in another domain', async () => {
    await ask('$JS.edge1.API.STREAM.CREATE.FAR', { name: 'FAR', subjects: ['FAR.>'], retention: 'workqueue' });
    await waitFor(() => ask('FAR.job', {}), { what: 'a message in the other domain' });
    await page.watch('streams').until((rows) => rows.some(({ name }) => name === 'FAR'), 'the work queue');
    const { state } = (await ask('$JS.edge1.API.STREAM.INFO.FAR')) as { state: { messages: number } };
    const config = text({ name: 'NEAR', mirror: { name: 'FAR', external: { api: '$JS.edge1.API' } } });
    const { removes } = await permitted(page, { kind: 'streamCreate', account, domain: domainName(''), config });
    expect(removes).toEqual({ atLeast: 0, atMost: state.messages, upstreams: ['FAR'] });
  });

  it('refuses writes to an object store if another domain has one with the same name, unless that one is a mirror', async () => {
    const store = objectStore('twin');
    const inDomain = (domain: string) => streamKey(domainName(domain), account, streamName(store.name));
    const upload = async (domain: string, content: string) => {
      const args = { stream: inDomain(domain), name: 'file', description: '', content: new Blob([content]) };
      const job = await client.ask('startJob', { kind: 'upload', args });
      return job.ok ? (await follow(client.value, job.value, ended)).end : job.error;
    };
    const createAtLeaf = async (config: Json) =>
      expect(
        await run(page, { kind: 'streamCreate', account, domain: domainName('edge1'), config: text(config) }),
      ).toMatchObject({ kind: 'verified' });
    const streams = page.watch('streams');
    const untilListed = (count: number) =>
      streams.until((rows) => rows.filter(({ name }) => name === store.name).length === count, `${count} stores`);

    await api(`STREAM.CREATE.${store.name}`, store);
    await ask('$JS.edge1.API.STREAM.CREATE.TWIN_ORIGIN', { name: 'TWIN_ORIGIN' });
    await createAtLeaf({ name: store.name, mirror: { name: 'TWIN_ORIGIN' } });
    await untilListed(2);
    expect(await upload('', 'hub')).toEqual({ kind: 'done' });

    expect(await run(page, { kind: 'streamDelete', stream: inDomain('edge1') })).toMatchObject({ kind: 'verified' });
    await untilListed(1);
    await createAtLeaf(store);
    await untilListed(2);
    const refusal = await upload('edge1', 'meant for the leaf node');
    const { objects } = await client.value('objectList', { stream: inDomain('') });
    expect(objects).toMatchObject([{ name: 'file', size: 3 }]);
    expect(refusal).toEqual({ kind: 'sharedSubjects' });
    expect(
      await client.ask('objectDelete', { stream: inDomain(''), entry: objects[0]!.entry, revision: null }),
    ).toEqual({
      ok: false,
      error: { kind: 'sharedSubjects' },
    });
  });

  it.each([
    ['another domain', 'edge1', '$JS.edge1.API'],
    ['its own domain', '', '$JS.API'],
  ])(
    'a bucket that mirrors one in %s has the keys of its upstream, and changes none',
    async (_, domainText, origin) => {
      const [from, to] = [`ORIGIN${domainText}`, `COPY${domainText}`];
      const common = { max_msgs_per_subject: 5, allow_rollup_hdrs: true, allow_direct: true };
      await ask(`${origin}.STREAM.CREATE.KV_${from}`, { name: `KV_${from}`, subjects: [`$KV.${from}.>`], ...common });
      const external = domainText === '' ? {} : { external: { api: origin } };
      const mirror = { name: `KV_${from}`, ...external };
      await api(`STREAM.CREATE.KV_${to}`, { name: `KV_${to}`, mirror, mirror_direct: true, ...common });

      const stream = streamKey(domainName(''), account, streamName(`KV_${to}`));
      const upstream = streamKey(domainName(domainText), account, streamName(`KV_${from}`));
      // The subject takes a moment to propagate to the other domain after the stream is created.
      const write = (key: string, write: KeyWriteArgs['write']) =>
        waitFor(
          async () => {
            const written = await client.ask('keyWrite', { stream: upstream, key, write });
            return written.ok ? written.value : null;
          },
          { what: `a change of ${key}` },
        );
      const put = (value: string) =>
        write('a.b', { kind: 'put', value: new TextEncoder().encode(value), revision: null });
      expect(await put('1')).toEqual({ revision: 1 });
      expect(await put('2')).toEqual({ revision: 2 });
      await write('gone', { kind: 'delete', revision: null });
      for (const kind of ['put', 'delete', 'purge'] as const) {
        const change = { kind, value: new Uint8Array(), revision: null };
        expect(await client.ask('keyWrite', { stream, key: 'a.b', write: change })).toMatchObject({
          error: { reason: 'mirror' },
        });
      }

      const job = await client.value('startJob', { kind: 'keys', args: { stream, filter: '>' } });
      const seen = new Map<string, string>();
      const isSeen = (wanted: object) => (news: JobUpdate) => {
        if (news.report.kind === 'keys') news.report.changed.forEach((row) => seen.set(row.key, row.operation));
        return JSON.stringify(Object.fromEntries([...seen].sort())) === JSON.stringify(wanted);
      };
      await follow(client.value, job, isSeen({ 'a.b': 'put', gone: 'delete' }));
      const history = await client.value('keyHistory', { stream, key: 'a.b' });
      expect(history.map(({ key, value }) => [key, new TextDecoder().decode(value)])).toEqual([
        ['a.b', '2'],
        ['a.b', '1'],
      ]);
      await write('a.b', { kind: 'purge', revision: null });
      await follow(client.value, job, isSeen({ 'a.b': 'purge', gone: 'delete' }));
      await client.value('stopJob', job);
    },
  );
});
