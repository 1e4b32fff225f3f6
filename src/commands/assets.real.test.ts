import '#testing/engine/websocket.ts';
import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from 'vitest';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { isAtLeast } from '#scripts/cluster/version.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import {
  accountId,
  consumerKey,
  consumerName,
  domainName,
  streamKey,
  streamName,
  type ConsumerKey,
  type StreamKey,
} from '#domain/base/ids.ts';
import { serverMs } from '#domain/base/time.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import type { Json } from '#domain/config/schema/write.ts';
import { operate } from '#testing/engine/operate.ts';
import type { TestPage } from '#testing/engine/test-page.ts';
import { createCommands } from './create-commands.ts';

const account = accountId('APP');
const domain = domainName('');
const stream = (name: string): StreamKey => streamKey(domain, account, streamName(name));
const consumer = (of: string, name: string): ConsumerKey => consumerKey(stream(of), consumerName(name));
const text = (json: Json) => jsonText(json);

/** The fields of a server's stream info that these tests check, read over a separate client connection. */
interface Info {
  readonly error?: { readonly err_code: number };
  readonly config: Readonly<Record<string, unknown>>;
  readonly state: { readonly messages: number; readonly first_seq: number; readonly last_seq: number };
}

interface ConsumerInfo {
  readonly error?: { readonly err_code: number };
  readonly config: Readonly<Record<string, unknown>>;
  readonly delivered: { readonly consumer_seq: number; readonly stream_seq: number };
  readonly ack_floor: { readonly consumer_seq: number; readonly stream_seq: number };
  readonly paused?: boolean;
  readonly priority_groups?: readonly { readonly group: string; readonly pinned_client_id?: string }[];
}

describeLines('2.11')('stream and consumer actions on three %s servers', (line) => {
  let cluster: Cluster;
  let page: TestPage;
  const operated = operate(
    line,
    () => cluster,
    () => Promise.resolve(createCommands),
  );
  const { ask, api, publish, permitted, refusalOf, run } = operated;
  const info = async (name: string) => (await ask(`$JS.API.STREAM.INFO.${name}`)) as Info;
  const consumerInfo = async (of: string, name: string) =>
    (await ask(`$JS.API.CONSUMER.INFO.${of}.${name}`)) as ConsumerInfo;

  beforeAll(async () => {
    cluster = await startCluster({ binary: (await ensureNatsServer({ line })).path, names: ['n1', 'n2', 'n3'] });
    await cluster.waitUntilHealthy();
    await api('STREAM.CREATE.HOME', { name: 'HOME', subjects: ['HOME.>'], num_replicas: 3 });
  }, 60_000);
  beforeEach(async () => {
    ({ page } = await operated.connected((rows) => rows.some(({ name }) => name === 'HOME')));
  });
  afterEach(() => operated.closePages());
  afterAll(() => cluster.dispose());

  /** Waits until the page shows the stream. */
  const known = (name: string) =>
    page.watch('streams').until((rows) => rows.some((row) => row.name === name && row.source === 'reported'), name);
  const made = async (name: string, more: object = {}) => {
    await api(`STREAM.CREATE.${name}`, { name, subjects: [`${name}.>`], num_replicas: 3, ...more });
    await known(name);
  };
  const madeConsumer = (of: string, name: string, more: object = {}) =>
    api(`CONSUMER.CREATE.${of}.${name}`, {
      stream_name: of,
      config: { durable_name: name, name, ack_policy: 'explicit', ...more },
    });
  /** Fetches a message without acknowledging it. */
  const fetched = (of: string, name: string, more: object = {}) =>
    ask(`$JS.API.CONSUMER.MSG.NEXT.${of}.${name}`, { batch: 1, ...more });

  it("a stream is created as requested, only once, and not if its subjects overlap another stream's", async () => {
    const config = text({
      name: 'NEW',
      subjects: ['NEW.>'],
      num_replicas: 3,
      max_age: 9_007_199_254_740_993n,
      metadata: { team: 'orders', '_nats.mine': 'kept' },
    });
    const command: Command = { kind: 'streamCreate', account, domain, config };
    expect(await run(page, command)).toMatchObject({ kind: 'verified', result: { kind: 'configured' } });
    expect((await info('NEW')).config).toMatchObject({
      subjects: ['NEW.>'],
      num_replicas: 3,
      metadata: { team: 'orders', '_nats.mine': 'kept' },
    });
    expect(await refusalOf(page, command)).toBe('nameInUse');
    await known('NEW');
    const beside = text({ name: 'BESIDE', subjects: ['NEW.a'] });
    expect(await refusalOf(page, { kind: 'streamCreate', account, domain, config: beside })).toBe('configInvalid');
    const wide = text({ name: 'WIDE', subjects: ['W'], num_replicas: 5 });
    expect(await refusalOf(page, { kind: 'streamCreate', account, domain, config: wide })).toBe('configInvalid');
  }, 60_000);

  it('a stream update applies every requested field and names any that the server silently drops', async () => {
    await made('CHANGED', { max_age: 3_600_000_000_000, description: 'before' });
    const config = { name: 'CHANGED', subjects: ['CHANGED.>', 'ALSO.>'], num_replicas: 3, max_msgs: 10 };
    const command: Command = { kind: 'streamUpdate', stream: stream('CHANGED'), config: text(config) };
    await publish('CHANGED', 20);
    const plan = await permitted(page, command);
    expect(plan.effect).toMatchObject({ kind: 'streamChanges', seals: false, moves: false });
    expect(plan.removes).toEqual({ atLeast: 10, atMost: 10 });
    expect(await run(page, command)).toMatchObject({ kind: 'verified', result: { kind: 'configured' } });
    const after = await info('CHANGED');
    expect(after.config).toMatchObject({ subjects: ['CHANGED.>', 'ALSO.>'], max_msgs: 10, max_age: 0 });
    expect(after.config['description'] ?? '').toBe('');
    expect(after.state.messages).toBe(10);
    expect(await refusalOf(page, command)).toBe('unchanged');

    const future: Command = { ...command, config: text({ ...config, description: 'x', of_tomorrow: 1 }) };
    const outcome = await run(page, future);
    if (isAtLeast(line, 2, 12)) expect(outcome).toMatchObject({ kind: 'failed', code: 10025 });
    else expect(outcome).toEqual({ kind: 'notVerified', reason: 'fieldsDropped', fields: ['of_tomorrow'] });
  }, 60_000);

  it('an update is aborted if another client changes the stream after planning', async () => {
    await made('RACED');
    const config = text({ name: 'RACED', subjects: ['RACED.>'], num_replicas: 3, max_msgs: 7 });
    const plan = await permitted(page, { kind: 'streamUpdate', stream: stream('RACED'), config });
    await api('STREAM.UPDATE.RACED', { name: 'RACED', subjects: ['RACED.>'], num_replicas: 3, max_bytes: 1_000_000 });
    expect(await page.call('runCommand', plan)).toMatchObject({
      ok: true,
      value: { kind: 'aborted', reason: 'planChanged' },
    });
    expect((await info('RACED')).config).toMatchObject({ max_msgs: -1, max_bytes: 1_000_000 });
  }, 60_000);

  it('a full configuration update also adds and removes replicas', async () => {
    await made('SCALED');
    await publish('SCALED', 50);
    const config = text({ name: 'SCALED', subjects: ['SCALED.>'], num_replicas: 1 });
    const command: Command = { kind: 'streamUpdate', stream: stream('SCALED'), config };
    expect(await run(page, command)).toMatchObject({ kind: 'verified' });
    // A server keeps listing a removed replica for a moment.
    const alone = async () => ((await operated.copies('SCALED')).length === 1 ? operated.copies('SCALED') : null);
    expect(await waitFor(alone, { what: 'one replica' })).toMatchObject([{ messages: 50 }]);
  }, 60_000);

  it('messages are purged by subject, up to a sequence or down to a count, and deleted singly, unless protected', async () => {
    await made('FULL');
    for (let sent = 0; sent < 30; sent += 1) await ask(`FULL.${sent % 3 === 0 ? 'a' : 'b'}`, { sent });
    const purge = {
      kind: 'streamPurge',
      stream: stream('FULL'),
      filter: null,
      upToSequence: null,
      keep: null,
    } as const;
    const counted = async (command: Command) => (await permitted(page, command)).effect;

    const one: Command = { kind: 'messageDelete', stream: stream('FULL'), sequence: 2, erase: false };
    expect(await counted(one)).toMatchObject({ kind: 'messageGoes', message: { subject: 'FULL.b' } });
    expect(await run(page, one)).toMatchObject({ kind: 'verified', result: { kind: 'messageGone' } });
    expect(await ask('$JS.API.STREAM.MSG.GET.FULL', { seq: 2 })).toMatchObject({ error: { err_code: 10037 } });
    expect(await refusalOf(page, one)).toBe('messageGone');
    expect(await run(page, { ...one, sequence: 3, erase: true })).toMatchObject({ kind: 'verified' });

    const bySubject: Command = { ...purge, filter: 'FULL.a' };
    expect(await permitted(page, bySubject)).toMatchObject({
      removes: { atLeast: 10, atMost: 10 },
      effect: { firstMatching: 1 },
    });
    expect(await run(page, bySubject)).toMatchObject({ kind: 'verified', result: { kind: 'purged', left: 18 } });
    expect((await info('FULL')).state).toMatchObject({ messages: 18 });
    expect(await refusalOf(page, bySubject)).toBe('unchanged');

    expect(await run(page, { ...purge, upToSequence: 12 })).toMatchObject({ kind: 'verified' });
    expect((await info('FULL')).state.first_seq).toBeGreaterThanOrEqual(12);
    expect(await run(page, { ...purge, keep: 3 })).toMatchObject({ kind: 'verified', result: { left: 3 } });
    expect(await run(page, { ...purge, filter: 'FULL.b', keep: 2 })).toMatchObject({
      kind: 'verified',
      result: { left: 2 },
    });
    expect(await refusalOf(page, { ...purge, upToSequence: 99 })).toBe('sequenceBeyond');
    expect(await run(page, purge)).toMatchObject({ kind: 'verified', result: { left: 0 } });
    expect((await info('FULL')).state).toMatchObject({ messages: 0, first_seq: 31, last_seq: 30 });

    await publish('FULL', 2);
    const config = { name: 'FULL', subjects: ['FULL.>'], num_replicas: 3, deny_delete: true, deny_purge: true };
    expect(await run(page, { kind: 'streamUpdate', stream: stream('FULL'), config: text(config) })).toMatchObject({
      kind: 'verified',
    });
    expect(await refusalOf(page, purge)).toBe('purgeDenied');
    expect(await refusalOf(page, { ...one, sequence: 31 })).toBe('deleteDenied');
    const sealed: Command = { kind: 'streamUpdate', stream: stream('FULL'), config: text({ ...config, sealed: true }) };
    expect(await counted(sealed)).toMatchObject({ seals: true });
    expect(await run(page, sealed)).toMatchObject({ kind: 'verified' });
    expect((await info('FULL')).config).toMatchObject({ sealed: true });
    expect(await refusalOf(page, purge)).toBe('sealed');
  }, 90_000);

  it('a consumer is created, updated and deleted along with its unprocessed messages', async () => {
    await publish('HOME', 5);
    const config = { durable_name: 'C', name: 'C', ack_policy: 'explicit', filter_subject: 'HOME.x' };
    const create: Command = { kind: 'consumerCreate', stream: stream('HOME'), config: text(config) };
    expect(await run(page, create)).toMatchObject({ kind: 'verified', result: { kind: 'configured' } });
    expect((await consumerInfo('HOME', 'C')).config).toMatchObject({ filter_subject: 'HOME.x' });
    expect(await refusalOf(page, create)).toBe('nameInUse');
    const nameless: Command = { ...create, config: text({ ack_policy: 'explicit' }) };
    expect(await refusalOf(page, nameless)).toBe('nameMissing');

    const update: Command = {
      kind: 'consumerUpdate',
      consumer: consumer('HOME', 'C'),
      config: text({ ...config, max_deliver: 4, ack_wait: 60_000_000_000 }),
    };
    expect(await run(page, update)).toMatchObject({ kind: 'verified', result: { kind: 'configured' } });
    expect((await consumerInfo('HOME', 'C')).config).toMatchObject({ max_deliver: 4, ack_wait: 60_000_000_000 });
    expect(await refusalOf(page, update)).toBe('unchanged');

    await fetched('HOME', 'C');
    const command: Command = { kind: 'consumerDelete', consumer: consumer('HOME', 'C') };
    const plan = await permitted(page, command);
    expect(plan.effect).toMatchObject({ kind: 'consumerGoes', ackPending: 1, pending: 4 });
    // Deleted and re-created by another client, so it is a different consumer.
    await api('CONSUMER.DELETE.HOME.C');
    await madeConsumer('HOME', 'C');
    expect(await page.call('runCommand', plan)).toMatchObject({ value: { kind: 'aborted', reason: 'planChanged' } });
    expect(await run(page, command)).toMatchObject({
      kind: 'verified',
      result: { kind: 'consumerDeleted', isBack: false },
    });
    expect(await consumerInfo('HOME', 'C')).toMatchObject({ error: { err_code: 10014 } });
    expect(await refusalOf(page, command)).toBe('consumerGone');
  }, 90_000);

  it('a consumer is paused, resumed and unpinned', async () => {
    await made('FLOW');
    await publish('FLOW', 20);
    await madeConsumer('FLOW', 'C');
    const key = consumer('FLOW', 'C');
    const until = serverMs(Date.now() + 3_600_000);
    const pause: Command = { kind: 'consumerPause', consumer: key, until };
    const unpin: Command = { kind: 'consumerUnpin', consumer: key, group: 'g' };
    if (!isAtLeast(line, 2, 11)) {
      for (const command of [pause, unpin]) expect(await refusalOf(page, command)).toBe('versionTooOld');
      return;
    }
    expect(await run(page, pause)).toMatchObject({ kind: 'verified', result: { kind: 'paused', until } });
    const paused = await consumerInfo('FLOW', 'C');
    expect(paused).toMatchObject({ paused: true });
    expect(Date.parse(String(paused.config['pause_until']))).toBe(until);
    expect(await refusalOf(page, { ...pause, until: serverMs(Date.now() - 1000) })).toBe('untilPassed');
    expect(await run(page, { ...pause, until: null })).toMatchObject({ kind: 'verified', result: { until: null } });
    expect((await consumerInfo('FLOW', 'C')).paused ?? false).toBe(false);
    expect(await refusalOf(page, { ...pause, until: null })).toBe('unchanged');

    await madeConsumer('FLOW', 'P', { priority_policy: 'pinned_client', priority_groups: ['g'] });
    const pinned: Command = { ...unpin, consumer: consumer('FLOW', 'P') };
    expect(await refusalOf(page, pinned)).toBe('notPinned');
    const pin = async () => (await consumerInfo('FLOW', 'P')).priority_groups?.[0]?.pinned_client_id;
    await fetched('FLOW', 'P', { group: 'g' });
    const first = await waitFor(pin, { what: 'a pinned client' });
    expect(await run(page, pinned)).toMatchObject({ kind: 'verified', result: { kind: 'unpinned', client: null } });
    expect(await pin()).not.toBe(first);
  }, 90_000);

  it('a consumer is reset', async () => {
    await made('ANEW');
    await publish('ANEW', 20);
    await madeConsumer('ANEW', 'C');
    const reset: Command = { kind: 'consumerReset', consumer: consumer('ANEW', 'C'), sequence: null };
    if (!isAtLeast(line, 2, 14)) {
      expect(await refusalOf(page, reset)).toBe('versionTooOld');
      return;
    }
    expect(await refusalOf(page, reset)).toBe('unchanged');
    for (let sent = 0; sent < 4; sent += 1) await fetched('ANEW', 'C');
    expect(await run(page, reset)).toMatchObject({ kind: 'verified', result: { kind: 'reset', next: 1 } });
    // The server may still report the old delivered sequence; the console detects this and ignores it.
    expect((await consumerInfo('ANEW', 'C')).ack_floor).toMatchObject({ consumer_seq: 0, stream_seq: 0 });
    expect(await fetched('ANEW', 'C')).toEqual({ sent: 0 });
    expect(await run(page, { ...reset, sequence: 11 })).toMatchObject({ kind: 'verified', result: { next: 11 } });
    expect((await consumerInfo('ANEW', 'C')).ack_floor.stream_seq).toBe(10);
    expect(await refusalOf(page, { ...reset, sequence: 99 })).toBe('sequenceBeyond');
    await madeConsumer('ANEW', 'LATE', { deliver_policy: 'new' });
    expect(await refusalOf(page, { ...reset, consumer: consumer('ANEW', 'LATE'), sequence: 1 })).toBe(
      'resetNotAllowed',
    );
  }, 90_000);
});
