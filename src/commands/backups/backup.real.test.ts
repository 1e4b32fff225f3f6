import '#testing/engine/websocket.ts';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, assert, beforeAll, expect, it, vi } from 'vitest';
import { headers, NatsError, type NatsConnection } from 'nats.ws';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { isAtLeast } from '#scripts/cluster/version.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { askUntilAnswered } from '#scripts/demo/ask.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import type { BackupFacts, BackupReport, ChosenFile, RestoreReport } from '#domain/backups/backup.ts';
import { restoreCommand, restoreDraftOf, type RestoreDraft } from '#domain/backups/restore-draft.ts';
import { tarBlock } from '#domain/backups/tar.ts';
import type { JobUpdate } from '#domain/account/client-queries.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { serverMs } from '#domain/base/time.ts';
import { heldUntil } from '#domain/handovers/consumers.ts';
import { closedSettings, provisionalSettings } from '#domain/handovers/settings.ts';
import { clientPage, ended, follow, type ClientPage } from '#testing/engine/client-page.ts';
import { operate } from '#testing/engine/operate.ts';
import { retryingPublishOptions } from '#testing/new-stream.ts';
import { createCommands } from '#commands/create-commands.ts';

const [account, domain] = [accountId('APP'), domainName('')];
const stream = (name: string) => streamKey(domain, account, streamName(name));
/** The server's error code for "no message found". */
const noMessage = 10037;
/** By this point the server has received several complete messages. */
const isSending = ({ report }: JobUpdate) =>
  report.kind === 'restore' && report.stage === 'sending' && report.bytes > 2_000_000;

// Restores are refused until the servers have been up for 45 s.
vi.setConfig({ testTimeout: 120_000 });

describeLines('2.12')('stream backup and restore on nats-server %s', (line) => {
  const isNew = isAtLeast(line, 2, 15);
  let cluster: Cluster;
  let outside: NatsConnection;
  const {
    api,
    connected,
    copies: replicas,
    permitted,
    refusedFor,
    closePages,
  } = operate(
    line,
    () => cluster,
    () => Promise.resolve(createCommands),
  );

  beforeAll(async () => {
    cluster = await startCluster({ binary: (await ensureNatsServer({ line })).path, names: ['n1', 'n2', 'n3'] });
    await cluster.waitUntilHealthy();
    await api('STREAM.CREATE.SHELF', { name: 'SHELF', subjects: ['SHELF.>'], num_replicas: 3, max_bytes: 100_000_000 });
    outside = await connectAs(cluster, 'app');
    await fill('SHELF', 300, 1000);
    const manager = await outside.jetstreamManager();
    for (const sequence of [1, 2, 77, 78, 300]) await manager.streams.deleteMessage('SHELF', sequence);
    await api('CONSUMER.CREATE.SHELF.reader', {
      stream_name: 'SHELF',
      config: { name: 'reader', durable_name: 'reader', ack_policy: 'explicit' },
    });
    for (let count = 0; count < 10; count += 1) await (await nextOf('SHELF', 'reader')).ackAck();
  });
  afterEach(() => closePages());
  afterAll(async () => {
    await outside.close();
    await cluster.dispose();
  });

  async function fill(name: string, count: number, size: number): Promise<void> {
    const js = outside.jetstream();
    const sent = Array.from({ length: count }, (_, index) => {
      const lines = headers();
      lines.set('Number', String(index));
      // Incompressible data.
      const body = new Uint8Array(size);
      for (let at = 0; at < size; at += 65_536) crypto.getRandomValues(body.subarray(at, at + 65_536));
      return js.publish(`${name}.${String(index % 7)}`, body, { headers: lines, ...retryingPublishOptions });
    });
    await Promise.all(sent);
  }

  async function client(name: string): Promise<ClientPage> {
    const { page } = await connected((rows) => rows.some((row) => row.name === name));
    return clientPage(page, 'APP', cluster.logins.app);
  }

  async function backup({ value }: ClientPage, name: string, consumers = true): Promise<BackupReport> {
    const job = await value('startJob', {
      kind: 'backup',
      args: { stream: stream(name), consumers, check: true },
    });
    const { report, end } = await follow(value, job, ended);
    if (report.kind !== 'backup') throw new Error('no backup');
    expect(end).toEqual({ kind: 'done' });
    return report;
  }

  async function factsOf({ value }: ClientPage, files: readonly ChosenFile[]): Promise<BackupFacts> {
    const read = await value('readBackup', { files });
    if (!('facts' in read)) throw new Error(JSON.stringify(read));
    return read.facts;
  }

  const restoreOf = (facts: BackupFacts, draft: Partial<RestoreDraft> = {}): Command =>
    restoreCommand(facts, { ...restoreDraftOf(facts), ...draft }, { account, domain });

  async function startRestore({ page, value }: ClientPage, files: readonly ChosenFile[], command: Command) {
    const plan = await permitted(page, command);
    return value('startJob', { kind: 'restore', args: { plan, files } });
  }

  async function followRestore(
    client: ClientPage,
    files: readonly ChosenFile[],
    command: Command,
    until: (news: JobUpdate) => boolean,
  ) {
    const job = await startRestore(client, files, command);
    return { job, news: await follow(client.value, job, (one) => ended(one) || until(one)) };
  }

  async function restore(client: ClientPage, files: readonly ChosenFile[], command: Command): Promise<RestoreReport> {
    const { report } = (await followRestore(client, files, command, ended)).news;
    if (report.kind !== 'restore') throw new Error('no restore');
    return report;
  }

  const foldersOf = (name: string) =>
    cluster.servers.map((server) => join(cluster.dir, server.name, 'jetstream', account, 'streams', name));

  /** Also waits for the files on disk: 2.15 sometimes refuses to restore over leftovers. */
  async function untilGone(name: string): Promise<void> {
    const isGone = async () => (await replicas(name)).length === 0 && !foldersOf(name).some(existsSync);
    await waitFor(isGone, { what: `the end of ${name}` });
  }

  async function remove(name: string): Promise<void> {
    expect(foldersOf(name).some(existsSync)).toBe(true);
    await (await outside.jetstreamManager()).streams.delete(name);
    await untilGone(name);
  }

  async function messageOf(name: string, seq: number) {
    const manager = await outside.jetstreamManager();
    return askUntilAnswered(`message ${seq}`, () => manager.streams.getMessage(name, { seq })).catch(
      (error: unknown) => {
        if (error instanceof NatsError && error.api_error?.err_code === noMessage) return null;
        throw error;
      },
    );
  }

  /** Reads every message of a stream, independently of the code under test. */
  async function messagesOf(name: string) {
    const manager = await outside.jetstreamManager();
    const { state } = await askUntilAnswered(name, () => manager.streams.info(name));
    const all = [];
    for (let seq = state.first_seq; seq <= state.last_seq; seq += 1) {
      const found = await messageOf(name, seq);
      if (found === null) continue;
      const { subject, header, data, timestamp } = found;
      all.push([seq, subject, header.get('Number'), Buffer.from(data).toString('base64'), timestamp]);
    }
    return { first: state.first_seq, last: state.last_seq, all };
  }

  /** A new or restored consumer must elect a leader first. */
  const nextOf = (name: string, consumer: string) =>
    waitFor(
      async () => {
        const found = await outside.jetstream().consumers.get(name, consumer);
        return found.next({ expires: 2000 }).catch(() => null);
      },
      { what: 'the next message' },
    );

  const fileOf = ({ name, content }: BackupReport): ChosenFile => {
    if (!(content instanceof Blob)) throw new Error('no file');
    return { name, content };
  };

  it('restores a stream exactly: messages, gaps, configuration and consumers', async () => {
    const page = await client('SHELF');
    const manager = await outside.jetstreamManager();
    const [before, wasConfig] = [await messagesOf('SHELF'), (await manager.streams.info('SHELF')).config];
    const readerWas = await manager.consumers.info('SHELF', 'reader');
    const report = await backup(page, 'SHELF');
    expect(report).toMatchObject({
      stage: 'done',
      holding: { messages: 295, firstSeq: 3, lastSeq: 300 },
      contents: { consumers: 1 },
    });
    expect(report.name).toMatch(/^SHELF-\d{8}T\d{6}Z\.tar$/);
    const files = [fileOf(report)];
    const facts = await factsOf(page, files);
    expect(facts).toMatchObject({
      config: { name: 'SHELF', replicas: 3 },
      holding: { messages: 295, firstSeq: 3, lastSeq: 300 },
      format: isNew ? 'messages' : 'files',
    });
    // An existing stream is never overwritten.
    await refusedFor(page.page, restoreOf(facts), 'nameInUse');
    await remove('SHELF');
    expect(await restore(page, files, restoreOf(facts))).toMatchObject({
      stage: 'done',
      outcome: { kind: 'verified', result: { kind: 'restored', messages: 295 } },
      found: { messages: 295, firstSeq: 3, lastSeq: 300, consumers: 1 },
      left: null,
    });
    expect(await messagesOf('SHELF')).toEqual(before);
    // Servers add their own metadata to a stream.
    const config = (await manager.streams.info('SHELF')).config;
    expect({ ...config, metadata: null }).toEqual({ ...wasConfig, metadata: null });
    // The restored consumer must elect a leader first.
    const floor = async () => (await manager.consumers.info('SHELF', 'reader')).ack_floor.stream_seq;
    await expect.poll(floor, { timeout: 30_000 }).toBe(readerWas.ack_floor.stream_seq);
    const next = await nextOf('SHELF', 'reader');
    expect(next.seq).toBe(readerWas.delivered.stream_seq + 1);
  });

  it('restores under a new name next to the original, with a different replica count and no consumers, if supported', async () => {
    const page = await client('SHELF');
    const manager = await outside.jetstreamManager();
    const before = await messagesOf('SHELF');
    const report = await backup(page, 'SHELF', false);
    expect(report.contents?.consumers).toBe(0);
    const facts = await factsOf(page, [fileOf(report)]);
    const beside = restoreOf(facts, { name: 'BESIDE', subjects: 'own', replicas: 1 });
    const came = await restore(page, [fileOf(report)], beside);
    if (isNew) {
      expect(came).toMatchObject({ outcome: { kind: 'verified' }, found: { messages: 295, consumers: 0 } });
      expect(await messagesOf('BESIDE')).toEqual(before);
      await manager.streams.delete('BESIDE');
    } else {
      expect(came).toMatchObject({ outcome: { kind: 'failed', code: 10062 }, left: 'nothing' });
      await expect(manager.streams.info('BESIDE')).rejects.toMatchObject({ code: '404' });
    }
  });

  const addConsumer = (name: string, settings: object) =>
    api(`CONSUMER.CREATE.${name}.own`, {
      stream_name: name,
      config: { durable_name: 'own', ack_policy: 'explicit', ...settings },
    });

  it.runIf(isNew)('gives subscribers nothing a second time through a copy under another name', async () => {
    await api('STREAM.CREATE.EDGE', { name: 'EDGE', subjects: ['EDGE.>'] });
    const republish = { src: 'EDGE.>', dest: 'live.>' };
    await api('STREAM.CREATE.HUB', { name: 'HUB', sources: [{ name: 'EDGE' }], republish });
    const manager = await outside.jetstreamManager();
    const stored = async (name: string) => (await manager.streams.info(name)).state.messages;
    const live = outside.subscribe('live.>');
    await fill('EDGE', 5, 10);
    await expect.poll(() => stored('HUB')).toBe(5);
    const page = await client('HUB');
    const restoreCopy = async (name: string) => {
      const files = [fileOf(await backup(page, 'HUB'))];
      return restore(page, files, restoreOf(await factsOf(page, files), { name, subjects: 'own' }));
    };
    expect(await restoreCopy('HUB_OLD')).toMatchObject({ outcome: { kind: 'verified' } });
    await fill('EDGE', 5, 10);
    await expect.poll(() => stored('HUB')).toBe(10);
    const { config, state } = await manager.streams.info('HUB_OLD');
    expect([config.sources, config.republish, state.messages]).toEqual([undefined, undefined, 5]);
    expect(live.getReceived()).toBeLessThanOrEqual(10);
    live.unsubscribe();

    await addConsumer('HUB', { deliver_subject: 'pushed' });
    expect(await restoreCopy('HUB_PUSH')).toMatchObject({ outcome: { kind: 'aborted', reason: 'copyWouldPush' } });
  });

  it('counts the messages that are older than max_age, and keeps them in a copy', async () => {
    await api('STREAM.CREATE.AGED', { name: 'AGED', subjects: ['AGED.>'] });
    await fill('AGED', 20, 10);
    const page = await client('AGED');
    const files = [fileOf(await backup(page, 'AGED'))];
    await remove('AGED');
    const read = await factsOf(page, files);
    const facts = { ...read, config: { ...read.config, maxAge: 100_000_000, duplicateWindow: 100_000_000 } };
    const removal = async () => (await permitted(page.page, restoreOf(facts))).removes;
    await permitted(page.page, restoreOf(facts));
    await expect.poll(removal).toEqual({ atLeast: 20, atMost: 20 });
    expect(await restore(page, files, restoreOf(facts))).toMatchObject({
      outcome: { kind: 'verified', result: { messages: 0 } },
      found: { messages: 0, lastSeq: 20 },
    });
    if (!isNew) return;
    await restore(page, files, restoreOf(facts, { name: 'AGED_COPY', subjects: 'own' }));
    expect((await messagesOf('AGED_COPY')).all).toHaveLength(20);
  });

  it('sends nothing if a consumer has more replicas than the stream would', async () => {
    await api('STREAM.CREATE.WIDE', { name: 'WIDE', num_replicas: 3 });
    await addConsumer('WIDE', { num_replicas: 3 });
    const page = await client('WIDE');
    const files = [fileOf(await backup(page, 'WIDE'))];
    await remove('WIDE');
    expect(await restore(page, files, restoreOf(await factsOf(page, files), { replicas: 1 }))).toMatchObject({
      outcome: { kind: 'aborted', reason: 'backupConsumerReplicas' },
      left: null,
    });
  });

  it('makes no backup of a stream that a conversion has closed, is filling, or whose consumers it holds', async () => {
    await api('STREAM.CREATE.CLOSED', closedSettings({ name: 'CLOSED', subjects: ['closed'] }, 'token'));
    await api('STREAM.CREATE.FILLED', provisionalSettings({ name: 'FILLED', mirror: { name: 'CLOSED' } }, 'run'));
    await api('STREAM.CREATE.HELD', { name: 'HELD' });
    await addConsumer('HELD', { pause_until: heldUntil });
    const { value } = await client('HELD');
    for (const name of ['CLOSED', 'FILLED', 'HELD']) {
      const args = { stream: stream(name), consumers: true, check: true };
      const { report } = await follow(value, await value('startJob', { kind: 'backup', args }), ended);
      expect(report, name).toMatchObject({ fault: 'inHandover', content: null });
    }
  });

  it('leaves nothing behind when a restore is cancelled', async () => {
    await api('STREAM.CREATE.BIG', { name: 'BIG', subjects: ['BIG.>'], num_replicas: 3 });
    await fill('BIG', 60, 500_000);
    const page = await client('BIG');
    const manager = await outside.jetstreamManager();
    const report = await backup(page, 'BIG');
    await remove('BIG');
    const facts = await factsOf(page, [fileOf(report)]);
    const { job } = await followRestore(page, [fileOf(report)], restoreOf(facts), isSending);
    await page.value('stopJob', job);
    const { report: stopped, end } = await follow(page.value, job, ended);
    expect(end).toEqual({ kind: 'stopped' });
    expect(stopped).toMatchObject({ stage: 'done', outcome: { kind: 'notVerified', reason: 'calledOff' } });
    expect(stopped.kind === 'restore' && stopped.left).toMatch(/^(nothing|removed)$/);
    await expect(manager.streams.info('BIG')).rejects.toMatchObject({ code: '404' });
    await untilGone('BIG');
    // No leftovers block another attempt.
    const again = await restore(page, [fileOf(report)], restoreOf(facts));
    expect(again).toMatchObject({ outcome: { kind: 'verified' } });
    await manager.streams.delete('BIG');
  });

  it('reports the leftovers of a restore whose page was closed, and frees a name that has no stream', async () => {
    await api('STREAM.CREATE.CUT', { name: 'CUT', subjects: ['CUT.>'] });
    await fill('CUT', 60, 500_000);
    const page = await client('CUT');
    const files = [fileOf(await backup(page, 'CUT'))];
    await remove('CUT');
    const facts = await factsOf(page, files);
    const restored = restoreOf(facts);
    if (restored.kind !== 'streamRestore') throw new Error('another command');
    await followRestore(page, files, restored, isSending);
    const command = { ...restored, begun: serverMs(Date.now()), newest: facts.lastTime };
    closePages();
    const next = await client('SHELF');
    const settled = async () => {
      const { kind, ...rest } = await next.value('restoreRemains', { command });
      return kind === 'running' || kind === 'unknown' ? null : { kind, ...rest };
    };
    const left = await waitFor(settled, { what: 'what is left' });
    if (isNew) {
      expect(left).toMatchObject({ kind: 'part' });
      const { streams } = await outside.jetstreamManager();
      // The server may still be storing what it had received, so the count lies between two readings of its own.
      const stored = async () => (await streams.info('CUT')).state.messages;
      const [before, part, after] = [await stored(), await next.value('restoreRemains', { command }), await stored()];
      assert(part.kind === 'part');
      expect(part.found.messages).toBeGreaterThanOrEqual(before);
      expect(part.found.messages).toBeLessThanOrEqual(after);
      await streams.delete('CUT');
    } else {
      expect(left).toEqual({ kind: 'name' });
      await next.value('freeRestoredName', { command });
    }
    expect(await next.value('restoreRemains', { command })).toEqual({ kind: 'settled' });
  });

  it('sends nothing if the file is corrupt, truncated or not a backup', async () => {
    const page = await client('SHELF');
    const { content, name } = fileOf(await backup(page, 'SHELF'));
    const facts = await factsOf(page, [{ name, content }]);
    const bytes = new Uint8Array(await content.arrayBuffer());
    const restored = async (changed: Uint8Array<ArrayBuffer>) => {
      const files = [{ name, content: new Blob([changed]) }];
      return restore(page, files, restoreOf(facts, { name: 'OTHER', subjects: 'own' }));
    };
    const damaged = bytes.slice();
    damaged[bytes.length - 4 * tarBlock - 5000] = 255 - (damaged[bytes.length - 4 * tarBlock - 5000] ?? 0);
    expect(await restored(damaged)).toMatchObject({ fault: 'damaged', outcome: null });
    expect(await restored(bytes.slice(0, -5000))).toMatchObject({ fault: 'cut', outcome: null });
    expect(await page.value('readBackup', { files: [{ name: 'a.tar', content: new Blob(['no']) }] })).toEqual({
      fault: 'notArchive',
    });
  });
});
