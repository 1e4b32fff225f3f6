import { setImmediate as settle } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import type { ActivityRow } from '#domain/actions/audit/activity.ts';
import type { ListEdit } from '#domain/actions/expected/edit.ts';
import { accountId, consumerKey, consumerName, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { emptyInventory } from '#domain/cluster/inventory/inventory.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import type { ReportedConsumer, ReportedStreamConfig } from '#domain/replies/jsz.ts';
import { aCluster, aConsumer, at, type TestCluster } from '#testing/builders.ts';
import { Replay } from '#testing/replay.ts';
import { consumerConfig } from '#wire/consumer.ts';
import { memoryDocumentStore, type DocumentStore } from '#engine/storage/document-store.ts';
import { ActivityLog, type ActivityEntry } from '#engine/modules/activity/activity-log.ts';
import { ExpectedView } from './expected-view.ts';

const stream = streamKey(domainName(''), accountId('APP'), streamName('ORDERS'));
const consumer = consumerName('billing');
const client = { name: 'deployer', user: 'app', address: '::1', account: 'APP', language: null, isUserWithheld: false };
const ofStream = { subject: '', place: { kind: 'stream', stream } } as const;
const ofConsumer = { subject: '', place: { kind: 'consumer', consumer: consumerKey(stream, consumer) } } as const;
const position = (streamSeq: number) => ({ consumerSeq: 0, streamSeq, lastActive: null });

function billing(config: object = {}, change: Partial<ReportedConsumer> = {}): ReportedConsumer {
  const settings = consumerConfig({ durable_name: 'billing', deliver_policy: 'all', num_replicas: 1, ...config });
  const progress = { ackFloor: position(40), delivered: position(45), ackPending: 5 };
  return aConsumer('billing', { config: settings, ...progress, ...change });
}

const servers = aCluster().withServers('n1', 'n2', 'n3').withStream('OTHER', ['n1'], { config: true });
const having = (...consumers: readonly ReportedConsumer[]) =>
  servers.withStream('ORDERS', ['n2'], { config: true, consumers, consumerCount: consumers.length });
const whole = having(billing(), aConsumer('watcher', { config: consumerConfig({}) }));

/** One engine's view of the list. */
class Visit {
  readonly log = new ActivityLog();
  readonly errors: unknown[] = [];
  readonly view: ExpectedView;
  /** Overrides part of the configuration of ORDERS. */
  config: Partial<ReportedStreamConfig> = {};
  readonly #replay = new Replay(emptyInventory(), []);

  constructor(
    readonly store: DocumentStore = memoryDocumentStore(),
    public ms = 0,
  ) {
    this.view = new ExpectedView({
      clock: { now: () => at(this.ms) },
      documents: () => ({
        read: (kind) => store.read('A', kind),
        write: (kind, value) => store.write('A', kind, value),
      }),
      activity: () => this.log.rows,
      freshModel: () => Promise.resolve(this.#model),
      onChange: () => this.view.observe(this.#model),
      onError: (error) => this.errors.push(error),
    });
  }

  get #model(): ClusterModel {
    const { model } = this.#replay;
    const row = model.streams.get(stream);
    if (!row?.config) return model;
    const config = { ...row.config, ...this.config };
    return { ...model, streams: new Map(model.streams).set(stream, { ...row, config }) };
  }

  async see(cluster: TestCluster, duration = 12_000): Promise<this> {
    for (const end = this.ms + duration; this.ms < end; this.ms += 2000) {
      this.#replay.then(this.ms + 100, cluster.poll(this.ms));
      this.view.observe(this.#model);
      await settle();
    }
    return this;
  }

  hear(entry: Pick<ActivityRow, 'kind'> & Record<string, unknown>): void {
    this.log.add({ at: at(this.ms), ...entry } as ActivityEntry);
  }

  edit(edit: ListEdit) {
    return this.view.edit(edit, 'admin');
  }

  /** The rows of ORDERS, by consumer name. */
  get rows() {
    const rows = [...(this.view.rows()?.values() ?? [])].filter((row) => row.stream === stream);
    return Object.fromEntries(rows.map((row) => [row.consumer ?? 'stream', row]));
  }

  get states() {
    return Object.fromEntries(Object.entries(this.rows).map(([name, { state }]) => [name, state]));
  }

  get start() {
    const saved = this.rows['billing']?.saved;
    return saved?.kind === 'consumer' ? saved.start : null;
  }

  /** A new engine with the same store. */
  restart(): Visit {
    return new Visit(this.store, this.ms + 10_000);
  }
}

async function saved(cluster = whole): Promise<Visit> {
  const visit = await new Visit().see(cluster);
  expect(await visit.edit({ kind: 'save' })).toBeNull();
  return visit.see(cluster);
}

describe('saving', () => {
  it('lists streams and durable consumers, and survives a restart with exact numbers', async () => {
    const first = new Visit();
    first.config = { maxBytes: 2n ** 60n + 1n, other: { metadata: { bigint: '1' } } };
    await first.see(whole);
    expect(first.view.status).toEqual({ kind: 'none' });
    await first.edit({ kind: 'save' });
    const second = await first.restart().see(servers);
    expect(second.view.status).toEqual({ kind: 'saved', saved: { at: at(12_000), by: 'admin' }, edited: null });
    expect(second.states).toEqual({ stream: 'missing', billing: 'missing' });
    expect(second.rows['stream']?.saved?.config).toMatchObject({ ...first.config, subjects: ['ORDERS.>'] });
  });

  it.each([
    [whole.kill('n3'), { reason: 'serverAway', name: 'n3' }],
    [whole.withStream('NEW', ['n1']), { reason: 'unread', name: 'APP / NEW' }],
    [whole.withStream('NEW', ['n1'], { config: true, consumerCount: 1 }), { reason: 'unread', name: 'APP / NEW' }],
  ])('is refused while something could be left out (%#)', async (cluster, refusal) => {
    const visit = await (await new Visit().see(whole)).see(cluster);
    expect(await visit.edit({ kind: 'save' })).toEqual(refusal);
    expect(visit.view.status).toEqual({ kind: 'none' });
  });

  it('is refused, and nothing counts as missing, after a start without quorum', async () => {
    const alone = servers.killAndForget('n1', 'n2').withMetaLeader(null);
    for (const cluster of [alone, alone.withStream('OTHER', ['n3'], { config: true })]) {
      const visit = await (await saved(whole)).restart().see(cluster);
      expect(Object.values(visit.states)).not.toContain('missing');
      expect(await visit.edit({ kind: 'save' })).toEqual({ reason: 'peersAway' });
    }
  });

  it('leaves out a durable consumer that the server removes when it is inactive', async () => {
    const visit = await saved(having(billing({ inactive_threshold: 60e9 })));
    expect((await visit.see(having())).states).toEqual({ stream: 'matching' });
  });

  it('changes nothing if the store fails', async () => {
    const visit = new Visit({ ...memoryDocumentStore(), write: () => Promise.reject(new Error('full')) });
    expect(await (await visit.see(whole)).edit({ kind: 'save' })).toEqual({ reason: 'notStored' });
    expect(visit.view.status).toEqual({ kind: 'none' });
  });

  it('replaces a list that cannot be read, which is reported once', async () => {
    const visit = new Visit();
    await visit.store.write('A', { name: 'expected-assets', version: 1 }, 'damaged');
    await visit.see(whole, 40_000);
    expect([visit.view.status, visit.errors.length]).toEqual([{ kind: 'unreadable' }, 1]);
    expect(await visit.edit({ kind: 'save' })).toBeNull();
  });
});

describe('a single entry', () => {
  it('is dropped with its consumers, and added with its stream', async () => {
    const visit = await saved();
    await visit.edit({ kind: 'drop', stream, consumer: null });
    expect(visit.states).toEqual({ stream: 'new', billing: 'new' });
    await visit.edit({ kind: 'keep', stream, consumer });
    expect(visit.states).toEqual({ stream: 'matching', billing: 'matching' });
  });

  it('is edited in one tab without undoing the edit of another', async () => {
    const one = await saved();
    const two = await one.restart().see(whole);
    await one.edit({ kind: 'drop', stream, consumer });
    await two.edit({ kind: 'keep', stream, consumer: null });
    expect(two.states).toEqual({ stream: 'matching', billing: 'new' });
    await two.edit({ kind: 'keep', stream, consumer });
    expect((await one.see(whole)).states).toEqual({ stream: 'matching', billing: 'matching' });
  });
});

describe('settings', () => {
  it('differ by field until the entry is updated', async () => {
    const visit = await saved();
    visit.config = { maxMessages: 10 };
    await visit.see(whole);
    expect(visit.view.deviations).toMatchObject([{ changes: [{ field: 'max_msgs', from: 'unlimited', to: '10' }] }]);
    await visit.edit({ kind: 'keep', stream, consumer: null });
    expect(visit.view.deviations).toEqual([]);
  });

  it('do not differ by an upgrade, a pause or a start position', async () => {
    const visit = await saved();
    visit.config = { other: { compression: 'none', consumer_limits: {}, metadata: { '_nats.ver': '2.15.1' } } };
    await visit.see(having(billing({ deliver_policy: 'by_start_sequence', opt_start_seq: 41, pause_until: 'x' })));
    expect(visit.states).toEqual({ stream: 'matching', billing: 'matching' });
  });
});

describe('an asset that is gone', () => {
  it('keeps who deleted it and its position across a restart', async () => {
    const first = await saved();
    first.hear({ kind: 'streamDeleted', ...ofStream, client });
    const gone = { how: 'deleted', at: at(first.ms), client: { name: 'deployer', user: 'app', address: '::1' } };
    await first.see(servers);
    const second = await first.restart().see(servers);
    expect(second.rows).toMatchObject({ stream: { gone }, billing: { gone } });
    expect(second.start).toEqual({ kind: 'streamMissing' });
    // The same stream, as after a restore of its files.
    expect((await second.see(having())).start).toMatchObject({ kind: 'position', sequence: 41 });
  });

  it('is not blamed on the deletion of an earlier one', async () => {
    const visit = await saved();
    visit.hear({ kind: 'consumerDeleted', ...ofConsumer, client });
    await (await visit.see(whole, 40_000)).see(having());
    expect(visit.rows['billing']?.gone).toMatchObject({ how: 'noticed', client: null });
  });

  it('is no problem if it was deleted in Conclave, and is expected again once it is back', async () => {
    const visit = await saved();
    visit.hear({ kind: 'action', action: 'streamDelete', outcome: 'verified', ...ofStream });
    expect((await visit.see(servers)).states).toEqual({ stream: 'retired', billing: 'retired' });
    await visit.see(whole);
    expect((await visit.see(servers)).states).toEqual({ stream: 'missing', billing: 'missing' });
  });

  it.each([
    ['its server is away', whole.kill('n2')],
    ['its server has just started', servers.restart('n2', 24_000)],
  ])('is unknown while %s, also to a new engine', async (_, cluster) => {
    const first = await (await saved()).see(cluster);
    const second = await first.restart().see(cluster);
    for (const visit of [first, second]) {
      expect(visit.states).toEqual({ stream: 'unknown', billing: 'unknown' });
      expect(visit.view.deviations).toEqual([]);
    }
  });

  it.each([
    ['not read', having().changeStream('ORDERS', { consumers: null, consumerCount: 1 })],
    ['not loaded by a server that has just started', having().restart('n2', 24_000)],
  ])('is unknown while its stream’s consumers are %s', async (_, cluster) => {
    const visit = await (await saved()).restart().see(cluster);
    expect(visit.states).toEqual({ stream: 'matching', billing: 'unknown' });
  });
});

describe('a consumer starts again', () => {
  it('after its latest ack floor, as of the last report', async () => {
    const visit = await (await saved()).see(having(billing({}, { ackFloor: position(43) })), 2000);
    const asOf = at(24_020);
    expect((await visit.see(having())).start).toEqual({ kind: 'position', sequence: 44, asOf });
  });

  it('after its last delivery if nothing was outstanding', async () => {
    const visit = await saved(having(billing({}, { ackFloor: position(0), ackPending: 0 })));
    expect((await visit.see(having())).start).toMatchObject({ sequence: 46 });
  });

  it('not at the first message if it began later and has had no ack', async () => {
    const unacked = having(billing({ deliver_policy: 'new' }, { ackFloor: position(0) }));
    expect((await (await saved(unacked)).see(having())).start).toEqual({ kind: 'unknown' });
    const known = await (await saved()).see(unacked);
    expect((await known.see(having())).start).toMatchObject({ sequence: 41 });
  });

  it('at a position that is at most a minute old if Conclave was not running', async () => {
    const visit = await (await saved()).see(having(billing({}, { ackFloor: position(43) })), 62_000);
    expect((await visit.restart().see(having())).start).toMatchObject({ sequence: 44 });
  });

  it.each([
    ['newStream', { created: 30_000 }, {}],
    ['newStream', { lastSeq: 3 }, {}],
    ['workQueue', {}, { retention: 'workqueue' }],
  ] as const)('at the first message: %s, %o', async (kind, change, config) => {
    const visit = await saved();
    visit.config = config;
    expect((await visit.see(having().changeStream('ORDERS', change))).start).toEqual({ kind });
  });
});
