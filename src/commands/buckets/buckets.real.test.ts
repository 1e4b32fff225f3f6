import '#testing/engine/websocket.ts';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { headers, NatsError, type NatsConnection } from 'nats.ws';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { isAtLeast } from '#scripts/cluster/version.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { askUntilAnswered } from '#scripts/demo/ask.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import type { KeyRow } from '#domain/buckets/buckets.ts';
import type { JobId, JobUpdate } from '#domain/account/client-queries.ts';
import type { Count } from '#domain/base/count.ts';
import { entryOf } from '#domain/buckets/object-entry.ts';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { clientPage, ended, follow, type ClientPage } from '#testing/engine/client-page.ts';
import { operate } from '#testing/engine/operate.ts';
import { retryingPublishOptions } from '#testing/new-stream.ts';
import { AccountConnections } from '#commands/account-connections.ts';
import { createCommands } from '#commands/create-commands.ts';
import type { CommandDeps } from '#commands/deps.ts';
import { removeOrphanedChunks } from './orphaned-chunks.ts';
import { uploadJob } from './upload.ts';

const stream = (name: string) => streamKey(domainName(''), accountId('APP'), streamName(name));
const bytes = (text: string) => new TextEncoder().encode(text);
const text = (body: Uint8Array) => new TextDecoder().decode(body);

interface Jsz {
  readonly account_details?: readonly {
    readonly stream_detail?: readonly {
      readonly name: string;
      readonly state: { readonly messages: number; readonly last_seq: number };
    }[];
  }[];
}

/** Incompressible bytes that vary by offset. */
function content(size: number): Uint8Array<ArrayBuffer> {
  const all = new Uint8Array(size);
  for (let at = 0, seed = 7; at < size; at += 1) {
    seed = (seed * 1_103_515_245 + 12_345) % 2_147_483_648;
    all[at] = seed >> 16;
  }
  return all;
}

describeLines('2.10')('buckets on nats-server %s', (line) => {
  let cluster: Cluster;
  let outside: NatsConnection;
  const given: CommandDeps[] = [];
  const { api, connected, closePages } = operate(
    line,
    () => cluster,
    () =>
      Promise.resolve((deps) => {
        given.push(deps);
        return createCommands(deps);
      }),
  );

  beforeAll(async () => {
    cluster = await startCluster({ binary: (await ensureNatsServer({ line })).path, names: ['n1', 'n2', 'n3'] });
    await cluster.waitUntilHealthy();
    await api('STREAM.CREATE.ANY', { name: 'ANY', subjects: ['ANY.>'] });
    outside = await connectAs(cluster, 'app');
    const js = outside.jetstream();
    const keys = await askUntilAnswered('a bucket', () => js.views.kv('settings', { history: 5, replicas: 3 }));
    // The first publish has no responders until the subject has propagated.
    await js.publish('$KV.settings.a.one', bytes('1'), retryingPublishOptions);
    for (const value of ['2', '3']) await keys.put('a.one', bytes(value));
    await keys.put('b', new Uint8Array([0, 255]));
    await keys.put('gone', 'x');
    await keys.delete('gone');
    // 2.15 rejects the client library's own create request, which contains a field that servers do not know.
    for (const [name, limits] of [
      ['files', { num_replicas: 3 }],
      ['small', { max_bytes: 300_000 }],
    ] as const) {
      const subjects = [`$O.${name}.C.>`, `$O.${name}.M.>`];
      const common = { name: `OBJ_${name}`, subjects, discard: 'new', allow_rollup_hdrs: true, allow_direct: true };
      await api(`STREAM.CREATE.OBJ_${name}`, { ...common, ...limits });
    }
    await even('KV_settings');
  });
  afterEach(() => closePages());
  afterAll(async () => {
    await outside.close();
    await cluster.dispose();
  });

  async function client(): Promise<ClientPage> {
    const { page } = await connected((rows) => rows.some(({ name }) => name === 'OBJ_small'));
    return clientPage(page, 'APP', cluster.logins.app);
  }

  /** The dependencies of the last page's engine, with an account connection that the test can access. */
  async function ownSenders() {
    const deps = given.at(-1);
    if (deps === undefined) throw new Error('no commands were made');
    const senders = new AccountConnections(deps);
    const { user, password } = cluster.logins.app;
    const credentials = { kind: 'password', user, password } as const;
    const login = { account: accountId('APP'), urls: [], credentials, inboxPrefix: null };
    expect(await senders.connect(login, new AbortController().signal)).toMatchObject({ ok: true });
    return { deps: { ...deps, audited: {} }, senders };
  }

  async function stateAt(server: string, name: string): Promise<string> {
    const { account_details: accounts = [] } = (await cluster.monitor(server, '/jsz?streams=true')) as Jsz;
    const details = accounts.flatMap(({ stream_detail: streams = [] }) => streams);
    const state = details.find((stream) => stream.name === name)?.state;
    return state === undefined ? 'none' : `${state.messages} ${state.last_seq}`;
  }

  /**
   * Reads can go to any of the three replicas, and followers apply a write shortly after the leader acknowledges it.
   */
  async function even(name: string): Promise<void> {
    const areEven = async () => {
      const states = await Promise.all(cluster.servers.map((server) => stateAt(server.name, name)));
      return new Set(states).size === 1 && !states.includes('none');
    };
    await waitFor(areEven, { what: `three in-sync replicas of ${name}` });
  }

  const rowsOf = ({ report }: JobUpdate) => (report.kind === 'keys' ? report.changed : []);

  /** Each report contains only the keys that changed since the previous one. */
  async function allRows(value: ClientPage['value'], job: JobId): Promise<readonly KeyRow[]> {
    const rows: KeyRow[] = [];
    await follow(value, job, (news) => {
      rows.push(...rowsOf(news));
      return news.report.kind === 'keys' && news.report.complete;
    });
    return rows;
  }

  it('reports the keys of a bucket and every change to them until stopped', async () => {
    const { ask, value } = await client();
    const job = await value('startJob', { kind: 'keys', args: { stream: stream('KV_settings'), filter: '>' } });
    const seen = new Map<string, string>();
    const note = (news: JobUpdate) => rowsOf(news).forEach((row) => seen.set(row.key, `${row.operation} ${row.size}`));
    const there = await follow(value, job, (news) => {
      note(news);
      return news.report.kind === 'keys' && news.report.complete;
    });
    expect(Object.fromEntries(seen)).toEqual({ 'a.one': 'put 1', b: 'put 2', gone: 'delete 0' });
    const keys = await outside.jetstream().views.kv('settings');
    await keys.put('a.two', 'later');
    const next = await value('readJob', { job, after: there.revision });
    expect(next && rowsOf(next)).toMatchObject([{ key: 'a.two', operation: 'put', size: 5 }]);
    await value('stopJob', job);
    expect((await follow(value, job, ended)).end).toEqual({ kind: 'stopped' });

    await even('KV_settings');
    const some = await value('startJob', { kind: 'keys', args: { stream: stream('KV_settings'), filter: 'a.*' } });
    const found = await allRows(value, some);
    expect(found.map(({ key }) => key)).toEqual(expect.arrayContaining(['a.two']));
    expect(await ask('startJob', { kind: 'keys', args: { stream: stream('KV_settings'), filter: 'a b' } })).toEqual({
      ok: false,
      error: { kind: 'unsendable' },
    });
  });

  (isAtLeast(line, 2, 11) ? it : () => undefined)(
    'a key that a limit has taken away is gone, and not an empty value',
    async () => {
      const [second, minute] = [1_000_000_000, 60_000_000_000];
      const common = { subjects: ['$KV.mortal.>'], allow_rollup_hdrs: true, deny_delete: true, allow_direct: true };
      const limits = { max_age: second, duplicate_window: second, subject_delete_marker_ttl: minute };
      await api('STREAM.CREATE.KV_mortal', { name: 'KV_mortal', allow_msg_ttl: true, ...common, ...limits });
      const { value } = await client();
      await outside.jetstream().publish('$KV.mortal.a', 'x', retryingPublishOptions);
      const job = await value('startJob', { kind: 'keys', args: { stream: stream('KV_mortal'), filter: '>' } });
      const gone = (news: JobUpdate) => rowsOf(news).some(({ key, operation }) => key === 'a' && operation === 'purge');
      await follow(value, job, gone);
      const [newest] = await value('keyHistory', { stream: stream('KV_mortal'), key: 'a' });
      expect(newest).toMatchObject({ key: 'a', operation: 'purge' });
      await value('stopJob', job);
    },
  );

  it('reads and writes keys, and rejects a write with the wrong expected revision', async () => {
    const { ask, value } = await client();
    const bucket = { stream: stream('KV_settings') };
    const history = await value('keyHistory', { ...bucket, key: 'a.one' });
    expect(history.map((entry) => [text(entry.value), entry.operation])).toEqual([
      ['3', 'put'],
      ['2', 'put'],
      ['1', 'put'],
    ]);
    const put = (key: string, text: string, revision: number | null) =>
      ask('keyWrite', { ...bucket, key, write: { kind: 'put', value: bytes(text), revision } });
    expect(await put('new', 'a', 0)).toMatchObject({ ok: true });
    expect(await put('new', 'b', 0)).toMatchObject({ error: { kind: 'refused', code: 10071 } });
    const written = await put('new', 'c', null);
    await even('KV_settings');
    const { value: there } = await outside
      .jetstream()
      .views.kv('settings')
      .then((keys) => keys.get('new'))
      .then((entry) => ({ value: entry?.string() }));
    expect(there).toBe('c');
    if (!written.ok) throw new Error('not written');
    const remove = (kind: 'delete' | 'purge', revision: number | null) =>
      ask('keyWrite', { ...bucket, key: 'new', write: { kind, revision } });
    expect(await remove('delete', 1)).toMatchObject({ error: { kind: 'refused', code: 10071 } });
    expect(await remove('delete', Number(written.value.revision))).toEqual({ ok: true, value: { revision: null } });
    await even('KV_settings');
    expect((await value('keyHistory', { ...bucket, key: 'new' })).map(({ operation }) => operation)).toEqual([
      'delete',
      'put',
      'put',
    ]);
    expect(await remove('purge', null)).toMatchObject({ ok: true });
    await even('KV_settings');
    expect((await value('keyHistory', { ...bucket, key: 'new' })).map(({ operation }) => operation)).toEqual(['purge']);
    expect(await put('new', 'again', 0)).toMatchObject({ ok: true });
    expect(await value('keyHistory', { ...bucket, key: 'never' })).toEqual([]);
    for (const key of ['', 'a b', '.a', 'a.', 'a.*', '>'])
      expect(await put(key, 'x', null)).toMatchObject({ error: { kind: 'unsendable' } });
    expect(await ask('keyHistory', { stream: stream('KV_none'), key: 'a' })).toMatchObject({
      error: { kind: 'refused', code: 10059 },
    });
    expect(
      await ask('keyWrite', {
        stream: stream('KV_none'),
        key: 'a',
        write: { kind: 'put', value: bytes('x'), revision: null },
      }),
    ).toMatchObject({ error: { kind: 'refused', code: 10059 } });
    expect(await ask('keyHistory', { stream: stream('ANY'), key: 'a' })).toMatchObject({
      error: { kind: 'unsendable' },
    });
  });

  it.runIf(isAtLeast(line, 2, 11))('a new value keeps the TTL of its key, but not that of a marker', async () => {
    await api('STREAM.CREATE.KV_leases', { name: 'KV_leases', subjects: ['$KV.leases.>'], allow_msg_ttl: true });
    const { value } = await client();
    const ttlAfterWrite = async (key: string, lines: Record<string, string>) => {
      const own = headers();
      for (const [name, text] of Object.entries({ 'Nats-TTL': '1h', ...lines })) own.set(name, text);
      await outside.jetstream().publish(`$KV.leases.${key}`, bytes(''), { ...retryingPublishOptions, headers: own });
      const args = { stream: stream('KV_leases'), key };
      await value('keyWrite', { ...args, write: { kind: 'put', value: bytes('new'), revision: null } });
      return (await value('keyHistory', args))[0]?.ttl;
    };
    expect([await ttlAfterWrite('held', {}), await ttlAfterWrite('purged', { 'KV-Operation': 'PURGE' })]).toEqual([
      '1h',
      undefined,
    ]);
  });

  it('lists the keys of mirrors and of a bucket that has another name than its subjects', async () => {
    const manager = await outside.jetstreamManager();
    const publish = (subject: string) => outside.jetstream().publish(subject, bytes('x'), retryingPublishOptions);
    await api('STREAM.CREATE.KV_conf', { name: 'KV_conf', subjects: ['$KV.conf.>'] });
    for (const key of ['a', 'b.c']) await publish(`$KV.conf.${key}`);
    const mirrors = {
      KV_first: { name: 'KV_conf' },
      KV_second: { name: 'KV_first' },
      KV_part: { name: 'KV_conf', subject_transforms: [{ src: '$KV.conf.b.>', dest: '' }] },
    };
    for (const [name, mirror] of Object.entries(mirrors)) await api(`STREAM.CREATE.${name}`, { name, mirror });
    // What a restore under another name leaves: the old subjects in a stream that listens on new ones.
    await api('STREAM.CREATE.KV_renamed', { name: 'KV_renamed', subjects: ['$KV.former.>', '$KV.renamed.>'] });
    for (const subject of ['$KV.former.a', '$KV.renamed.later']) await publish(subject);
    const { value } = await client();
    for (const [name, keys] of Object.entries({
      KV_second: ['conf a', 'conf b.c'],
      KV_part: ['conf b.c'],
      KV_renamed: ['former a', 'own later'],
    })) {
      const isFilled = async () => (await manager.streams.info(name)).state.messages === keys.length;
      await waitFor(isFilled, { what: `the keys of ${name}` });
      const job = await value('startJob', { kind: 'keys', args: { stream: stream(name), filter: '>' } });
      const rows = await allRows(value, job);
      expect(rows.map(({ key, storedAs = 'own' }) => `${storedAs} ${key}`)).toEqual(keys);
      expect(await value('keyHistory', { stream: stream(name), key: rows[0]!.key })).toHaveLength(1);
    }
  });

  it('gives an object the time of its entry, whatever time its client has written', async () => {
    await api('STREAM.CREATE.OBJ_timed', { name: 'OBJ_timed', subjects: ['$O.timed.>'] });
    const entry = JSON.stringify({ name: 'a', nuid: 'n', mtime: '0001-01-01T00:00:00Z' });
    const { seq } = await outside.jetstream().publish(`$O.timed.M.${entryOf('a')}`, entry, retryingPublishOptions);
    const { time } = await (await outside.jetstreamManager()).streams.getMessage('OBJ_timed', { seq });
    const { objects } = await (await client()).value('objectList', { stream: stream('OBJ_timed') });
    expect(objects[0]?.at).toBeCloseTo(time.getTime(), -1);
  });

  it('uploads a file, downloads it with a matching digest and deletes it', async () => {
    const { ask, value } = await client();
    const bucket = { stream: stream('OBJ_files') };
    const file = content(1_000_000);
    const upload = { ...bucket, name: 'a file.bin', description: 'one', content: new Blob([file]) };
    const up = await value('startJob', { kind: 'upload', args: upload });
    const steps = new Set<number>();
    const done = await follow(value, up, (news) => {
      if (news.report.kind === 'upload') steps.add(news.report.bytes);
      return ended(news);
    });
    expect(done).toMatchObject({
      end: { kind: 'done' },
      report: {
        bytes: 1_000_000,
        size: 1_000_000,
        object: { name: 'a file.bin', size: 1_000_000, description: 'one' },
      },
    });
    await even('OBJ_files');
    const entry = 'YSBmaWxlLmJpbg==';
    const objects = await outside.jetstream().views.os('files');
    expect(Buffer.compare(Buffer.from((await objects.getBlob('a file.bin')) ?? []), Buffer.from(file))).toBe(0);
    expect(await value('objectList', bucket)).toMatchObject({
      objects: [{ name: 'a file.bin', size: 1_000_000, link: null, misnamed: false, entry }],
      unreadable: 0,
      cut: false,
    });

    const again = await value('startJob', { kind: 'upload', args: { ...upload, content: new Blob(['other']) } });
    expect((await follow(value, again, ended)).end).toMatchObject({ failure: { reason: 'replacementUnconfirmed' } });

    const down = await value('startJob', { kind: 'download', args: { ...bucket, entry, name: 'a file.bin' } });
    const { report, end } = await follow(value, down, ended);
    expect(end).toEqual({ kind: 'done' });
    if (report.kind !== 'download' || !(report.content instanceof Blob)) throw new Error('nothing was read');
    expect(Buffer.compare(Buffer.from(await report.content.arrayBuffer()), Buffer.from(file))).toBe(0);

    expect(await ask('objectDelete', { ...bucket, entry, revision: null })).toEqual({ ok: true, value: null });
    await even('OBJ_files');
    expect(await value('objectList', bucket)).toMatchObject({ objects: [], unreadable: 0 });
    expect(await objects.getBlob('a file.bin')).toBeNull();
    const gone = await value('startJob', { kind: 'download', args: { ...bucket, entry, name: 'a file.bin' } });
    expect(await follow(value, gone, ended)).toMatchObject({ end: { kind: 'failed', failure: { kind: 'refused' } } });
  });

  it('an object that was replaced since it was listed is neither deleted nor replaced', async () => {
    const { ask, value } = await client();
    const bucket = { stream: stream('OBJ_files') };
    const objects = await outside.jetstream().views.os('files');
    const name = 'contested';
    const details = { description: 'Theirs', metadata: { team: 'shop' } };
    const put = async (body: string) => {
      await objects.putBlob({ name, ...details }, bytes(body));
      await even('OBJ_files');
    };
    const listed = async () => (await value('objectList', bucket)).objects.find((one) => one.name === name)!;
    const stored = async () => {
      await even('OBJ_files');
      return text((await objects.getBlob(name)) ?? new Uint8Array());
    };
    const replace = async (replaces: Count) => {
      const args = { ...bucket, name, description: '', content: new Blob(['ours']), replaces };
      return (await follow(value, await value('startJob', { kind: 'upload', args }), ended)).end;
    };
    await put('seen');
    const { entry, revision } = await listed();
    await put('unseen');
    const deleted = await ask('objectDelete', { ...bucket, entry, revision });
    expect(await stored()).toBe('unseen');
    const replaced = await replace(revision);
    expect(await stored()).toBe('unseen');
    const error = { reason: 'objectChanged' };
    expect([deleted, replaced]).toMatchObject([{ error }, { failure: error }]);

    // The other client writes while the file is read.
    const arrayBuffer = () => put('meanwhile').then(() => new ArrayBuffer(1));
    const slow = Object.assign(new Blob(['x']), { slice: () => ({ arrayBuffer }) });
    const { deps, senders } = await ownSenders();
    const args = { ...bucket, name, description: '', content: slow, replaces: (await listed()).revision };
    const begin = uploadJob({ ...deps, senders }, args);
    if (!begin.ok) throw new Error(begin.error.kind);
    const { signal } = new AbortController();
    const { run } = begin.value({ signal, changed: () => 0, pause: () => Promise.resolve() });
    expect(await run()).toMatchObject({ code: 10071 });
    senders.stop();
    expect(await stored()).toBe('meanwhile');

    expect(await replace((await listed()).revision)).toEqual({ kind: 'done' });
    expect([await stored(), await listed()]).toMatchObject(['ours', details]);
    await value('objectDelete', { ...bucket, entry, revision: (await listed()).revision });
    expect(await stored()).toBe('');
  });

  it('a corrupt chunk, a full store or a missing store reports no success and creates nothing', async () => {
    const { ask, value } = await client();
    const small = { stream: stream('OBJ_small') };
    const tooMuch = { ...small, name: 'big', description: '', content: new Blob([content(2_000_000)]) };
    const up = await value('startJob', { kind: 'upload', args: tooMuch });
    expect(await follow(value, up, ended)).toMatchObject({
      end: { kind: 'failed', failure: { kind: 'refused', code: 10077 } },
    });
    expect(await value('objectList', small)).toMatchObject({ objects: [] });
    const manager = await outside.jetstreamManager();
    expect((await manager.streams.info('OBJ_small')).state.messages).toBe(0);

    const objects = await outside.jetstream().views.os('files');
    const info = await objects.putBlob({ name: 'damaged' }, content(300_000));
    const chunk = await manager.streams.getMessage('OBJ_files', { last_by_subj: `$O.files.C.${info.nuid}` });
    await manager.streams.deleteMessage('OBJ_files', chunk.seq);
    await outside.jetstream().publish(`$O.files.C.${info.nuid}`, new Uint8Array(chunk.data.length));
    await even('OBJ_files');
    const down = await value('startJob', {
      kind: 'download',
      args: { stream: stream('OBJ_files'), entry: entryOf('damaged'), name: 'damaged' },
    });
    const damaged = await follow(value, down, ended);
    expect(damaged).toMatchObject({
      end: { kind: 'failed' },
      report: { content: null, fault: 'wrongDigest' },
    });

    expect(await ask('objectList', { stream: stream('OBJ_none') })).toMatchObject({ ok: false });
    await expect(manager.streams.info('OBJ_none')).rejects.toMatchObject({ code: '404' });
  });

  it('an object whose entry matches all chunks cannot be deleted or replaced', async () => {
    const { ask, value } = await client();
    const bucket = { stream: stream('OBJ_files') };
    const objects = await outside.jetstream().views.os('files');
    await objects.putBlob({ name: 'kept' }, content(200_000));
    const entry = { name: 'every', bucket: 'files', nuid: '>', size: 0, chunks: 0, digest: '', mtime: '' };
    await outside.jetstream().publish(`$O.files.M.${btoa('every')}`, JSON.stringify(entry));
    await even('OBJ_files');
    const refused = { error: { kind: 'unreadable' } };
    expect(await ask('objectDelete', { ...bucket, entry: btoa('every'), revision: null })).toMatchObject(refused);
    const args = { ...bucket, name: 'every', description: '', content: new Blob([content(10)]) };
    const up = await value('startJob', { kind: 'upload', args });
    expect(await follow(value, up, ended)).toMatchObject({ end: { kind: 'failed', failure: refused.error } });
    expect((await objects.getBlob('kept'))?.length).toBe(200_000);
    await (await outside.jetstreamManager()).streams.purge('OBJ_files');
  });

  it('data that other clients wrote to a store affects neither the list nor other objects', async () => {
    const manager = await outside.jetstreamManager();
    const empty = () => manager.streams.purge('OBJ_files');
    await empty();
    const { ask, value } = await client();
    const bucket = { stream: stream('OBJ_files') };
    const about = (entry: string, body: string | Uint8Array) =>
      outside.jetstream().publish(`$O.files.M.${entry}`, typeof body === 'string' ? bytes(body) : body);
    const upload = async (name: string) => {
      const args = { ...bucket, name, description: '', content: new Blob([content(300_000)]) };
      const done = await follow(value, await value('startJob', { kind: 'upload', args }), ended);
      await even('OBJ_files');
      return done;
    };
    const read = async (name: string) => {
      const args = { ...bucket, entry: entryOf(name), name };
      return follow(value, await value('startJob', { kind: 'download', args }), ended);
    };
    // Names outside Latin-1, encoded as any client would.
    const names = ['漢字 <b>🙂</b>', `\u202egnp.${'x'.repeat(2500)}`];
    for (const name of names) expect(await upload(name)).toMatchObject({ end: { kind: 'done' } });
    await about('broken', '{"name":');
    await about(entryOf('all'), JSON.stringify({ name: 'all', nuid: '>', size: 1, chunks: 1, digest: 'SHA-256=x' }));
    await about(entryOf('least'), JSON.stringify({ name: 'least', nuid: 'n1', size: -5, chunks: 1 }));
    await about('a.b', JSON.stringify({ name: 'deep', nuid: 'n2' }));
    await about('b3RoZXI=', JSON.stringify({ name: names[0], nuid: 'n3' }));
    const large = Object.fromEntries(Array.from({ length: 900 }, (_, index) => [`<i>${index}`, 'y'.repeat(1000)]));
    await about(entryOf('large'), JSON.stringify({ name: 'large', nuid: 'n4', metadata: large }));
    await even('OBJ_files');
    const list = await value('objectList', bucket);
    expect(list).toMatchObject({ unreadable: 4, cut: false });
    expect(new Set(list.objects.map(({ name, misnamed, more }) => `${name} ${misnamed} ${more}`))).toEqual(
      new Set([`${names[0]} false 0`, `${names[1]} false 0`, `${names[0]} true 0`, 'large false 800']),
    );

    // Deleting or replacing an entry whose ID matches all chunks must not remove the chunks of other objects.
    expect(await ask('objectDelete', { ...bucket, entry: entryOf('all'), revision: null })).toEqual({
      ok: false,
      error: { kind: 'unreadable' },
    });
    expect(await upload('all')).toMatchObject({ end: { kind: 'failed', failure: { kind: 'unreadable' } } });
    expect(await ask('objectDelete', { ...bucket, entry: '>', revision: null })).toMatchObject({
      error: { kind: 'unsendable' },
    });
    expect(await ask('objectDelete', { ...bucket, entry: 'b3RoZXI=', revision: null })).toEqual({
      ok: true,
      value: null,
    });
    await even('OBJ_files');
    for (const name of names) expect(await read(name)).toMatchObject({ end: { kind: 'done' } });
    for (const name of names)
      expect(await ask('objectDelete', { ...bucket, entry: entryOf(name), revision: null })).toEqual({
        ok: true,
        value: null,
      });
    await even('OBJ_files');
    expect((await value('objectList', bucket)).objects.map(({ name }) => name)).toEqual(['large']);
    await empty();
  });

  it('data that other clients wrote to a key-value bucket is shown as it is', async () => {
    const { value } = await client();
    const put = (key: string, lines: Readonly<Record<string, string>> = {}) => {
      const hostile = headers();
      for (const [name, line] of Object.entries(lines)) hostile.set(name, line);
      return outside.jetstream().publish(`$KV.settings.hostile.${key}`, bytes('x'), { headers: hostile });
    };
    const names = ['<b>', '\u202eback', 'k'.repeat(3500), 'ünï'];
    for (const name of names) await put(name);
    await put('odd', { 'KV-Operation': 'EVIL' });
    await put('least', { 'Nats-Msg-Size': '-7' });
    await even('KV_settings');
    const job = await value('startJob', { kind: 'keys', args: { stream: stream('KV_settings'), filter: 'hostile.>' } });
    const reported = await allRows(value, job);
    await value('stopJob', job);
    const rows = new Map(reported.map((row) => [row.key.slice('hostile.'.length), row]));
    expect([...rows.keys()].sort()).toEqual([...names, 'odd', 'least'].sort());
    for (const { operation, size } of rows.values()) {
      expect(operation).toBe('put');
      expect(size === null || size >= 0).toBe(true);
    }
  });

  it('orphaned chunks are counted and removed once they are old enough; all other chunks are kept', async () => {
    const { value } = await client();
    const bucket = { stream: stream('OBJ_files') };
    const args = { ...bucket, name: 'whole', description: '', content: new Blob([content(300_000)]) };
    expect((await follow(value, await value('startJob', { kind: 'upload', args }), ended)).end).toEqual({
      kind: 'done',
    });
    const manager = await outside.jetstreamManager();
    // Servers accept a publish to a wildcard subject, and purging that subject would remove all chunks.
    await outside.jetstream().publish('$O.files.C.*', new Uint8Array(5));
    await even('OBJ_files');
    const { messages } = (await manager.streams.info('OBJ_files')).state;
    const js = outside.jetstream();
    for (const size of [1000, 1000, 10])
      await js.publish('$O.files.C.BROKENOFF', new Uint8Array(size), { timeout: 5000 });
    const none = { uploads: 0, bytes: 0 };
    const young = { old: none, young: { uploads: 1, bytes: 2010 }, isCut: false };
    expect(await value('orphanedChunks', bucket)).toEqual(young);
    expect(await value('removeOwnerless', bucket)).toEqual({ left: 0 });
    expect(await value('orphanedChunks', bucket)).toEqual(young);

    // As if an hour had passed.
    const { deps, senders } = await ownSenders();
    expect(await removeOrphanedChunks({ ...deps, senders }, bucket, 0)).toEqual({ ok: true, value: { left: 0 } });
    senders.stop();
    expect((await manager.streams.info('OBJ_files')).state.messages).toBe(messages);
    expect(await value('orphanedChunks', bucket)).toEqual({ old: none, young: none, isCut: false });
  });

  it('chunks from an upstream stream belong to its uploads and are not removed', async () => {
    const chunks = [{ src: '$O.files.C.>', dest: '$O.copy.C.>' }];
    const [name, origin] = ['OBJ_copy', { name: 'OBJ_files', subject_transforms: chunks }];
    const { value } = await client();
    const manager = await outside.jetstreamManager();
    await outside.jetstream().publish('$O.files.C.COPIED', new Uint8Array(10), { timeout: 5000 });
    for (const from of [{ mirror: origin }, { sources: [origin] }]) {
      await api(`STREAM.CREATE.${name}`, { name, ...from });
      const held = async () => (await manager.streams.info(name)).state.messages;
      await waitFor(async () => (await held()) > 0, { what: `chunks in ${name}` });
      const none = { uploads: 0, bytes: 0 };
      const bucket = { stream: stream(name) };
      expect(await value('orphanedChunks', bucket)).toEqual({ old: none, young: none, isCut: false });
      const { deps, senders } = await ownSenders();
      expect(await removeOrphanedChunks({ ...deps, senders }, bucket, 0)).toEqual({ ok: true, value: { left: 0 } });
      senders.stop();
      expect(await held()).toBeGreaterThan(0);
      await api(`STREAM.DELETE.${name}`);
    }
    await manager.streams.purge('OBJ_files', { filter: '$O.files.C.COPIED' });
  });

  it('an upload whose entry was stored keeps its chunks even if the acknowledgement is lost', async () => {
    await client();
    const { deps, senders } = await ownSenders();
    const native = senders.own(accountId('APP'))?.link?.native;
    if (native == null) throw new Error('no connection');
    const request = native.request.bind(native);
    // Simulates the leader dying right after it stores the entry.
    native.request = async (subject, ...rest) => {
      const answer = await request(subject, ...rest);
      if (subject.startsWith('$O.files.M.')) throw new NatsError('TIMEOUT', 'TIMEOUT');
      return answer;
    };
    const manager = await outside.jetstreamManager();
    const before = (await manager.streams.info('OBJ_files')).state.messages;
    const args = {
      stream: stream('OBJ_files'),
      name: 'unheard',
      description: '',
      content: new Blob([content(300_000)]),
    };
    const begin = uploadJob({ ...deps, senders }, args);
    if (!begin.ok) throw new Error(begin.error.kind);
    const { signal } = new AbortController();
    const { run, report } = begin.value({ signal, changed: () => 0, pause: () => Promise.resolve() });
    expect(await run()).toBe('done');
    expect(report(0).report).toMatchObject({ object: { name: 'unheard', size: 300_000 } });
    senders.stop();
    // Three chunks plus the entry.
    expect((await manager.streams.info('OBJ_files')).state.messages).toBe(before + 4);
    await even('OBJ_files');
    const objects = await outside.jetstream().views.os('files');
    expect((await objects.getBlob('unheard'))?.length).toBe(300_000);
    await objects.delete('unheard');
  });

  it('a cancelled upload leaves nothing behind', async () => {
    const { value } = await client();
    const bucket = { stream: stream('OBJ_files') };
    const manager = await outside.jetstreamManager();
    const before = (await manager.streams.info('OBJ_files')).state.messages;
    const args = { ...bucket, name: 'stopped', description: '', content: new Blob([content(30_000_000)]) };
    const job = await value('startJob', { kind: 'upload', args });
    await follow(value, job, ({ report }) => report.kind === 'upload' && report.bytes > 0);
    await value('stopJob', job);
    expect((await follow(value, job, ended)).end).toEqual({ kind: 'stopped' });
    expect((await manager.streams.info('OBJ_files')).state.messages).toBe(before);
  });
});
