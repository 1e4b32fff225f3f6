import { beforeEach, describe, expect, it, vi } from 'vitest';
import type { AuditEntry } from '#domain/actions/audit/entry.ts';
import { domainName } from '#domain/base/ids.ts';
import type { ConnectionState } from '#domain/replies/observation.ts';
import { aCluster, at, live, type TestCluster } from '#testing/builders.ts';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import { Replay } from '#testing/replay.ts';
import { Audit } from '#engine/modules/audit/audit.ts';
import { memoryAuditStore } from './audit-store.ts';
import { ClusterStorage, type StorageUser } from './cluster-storage.ts';
import { memoryDocumentStore } from './document-store.ts';
import { memoryInventoryStore } from './inventory-store.ts';
import { memoryKnownClusterStore } from './known-cluster-store.ts';

const names = ['n1', 'n2', 'n3'];
const cluster = aCluster()
  .withServers(...names)
  .withStream('S', names);
const restarted = names.reduce((all, name) => all.restart(name, 50_000), cluster);
/** A different cluster in which everything has the same name. */
const namesake = restarted.changeStreams(() => ({ created: 4711 }));

type Observations = ReturnType<TestCluster['poll']>;

const browser = () => ({
  clusters: memoryKnownClusterStore(),
  inventory: memoryInventoryStore(),
  documents: memoryDocumentStore(),
  audit: memoryAuditStore(),
});

/** One session, and how it identifies the cluster from the models it receives. */
function login(stores = browser(), history: StorageUser | null = null) {
  const clock = fakeClock(at(0));
  const onOther = vi.fn<() => void>();
  const onError = vi.fn<(error: unknown) => void>();
  const audit = new Audit({ store: stores.audit, shared: 'C1', onChange: () => undefined, onError });
  const replay = new Replay();
  const storage = new ClusterStorage({
    engine: { clock, ...stores },
    since: at(-1),
    shared: 'C1',
    recall: () => undefined,
    onChange: () => undefined,
    onOther,
    onError,
  });
  storage.users.push(audit, history ?? {});
  return {
    clock,
    stores,
    audit,
    onOther,
    onError,
    recollection: storage,
    link: (ms: number, link: ConnectionState) => {
      const observation = { ...live(ms), link } as const;
      storage.observe(observation);
      replay.then(ms, [observation]);
    },
    /** Applies a new model and runs everything it triggers. */
    see: async (ms: number, ...observations: readonly Observations[]) => {
      const model = replay.then(ms, ...observations);
      storage.keep(replay.picture.inventory);
      storage.see(model);
      await clock.advance(Math.max(at(ms) - clock.now(), 0));
    },
  };
}

const entry: AuditEntry = {
  id: '1-a',
  at: at(0),
  actor: { user: 'admin', account: '$SYS' },
  command: { kind: 'metaStepDown', domain: domainName(''), preferred: null },
  request: null,
  before: { leader: null, members: [] },
  end: null,
};

describe('a browser database that fails to identify the cluster', () => {
  it('does not block drafts, and its late result determines where the audit log is stored', async () => {
    const stores = browser();
    const earlier = login(stores);
    await earlier.see(100, cluster.poll(0));
    const known = earlier.recollection.store ?? '';
    let open = () => {};
    const opened = new Promise<void>((resolve) => (open = resolve));
    const { clusters } = stores;
    const page = login({ ...stores, clusters: { settle: (choose) => opened.then(() => clusters.settle(choose)) } });
    const now = cluster.restart('n1', 0);
    await page.see(100, now.poll(0));
    expect(page.recollection.store).toBeNull();
    await page.clock.advance(2_000);
    const key = page.recollection.store;
    expect(key).not.toBeNull();
    expect(key).not.toBe(known);
    expect(page.recollection.isUnread).toBe(true);
    await page.audit.keep(entry);
    open();
    await page.clock.advance(0);
    expect(page.recollection.isUnread).toBe(false);
    expect(await stores.audit.load(known)).toHaveLength(1);
    await page.see(20_000, now.poll(19_000));
    expect(page.recollection.store).toBe(key);
    expect(page.onOther).not.toHaveBeenCalled();
    expect(page.onError).not.toHaveBeenCalled();
  });

  it('does not block drafts if the connection was lost in the meantime', async () => {
    const page = login({ ...browser(), clusters: { settle: () => new Promise(() => undefined) } });
    await page.see(100, cluster.poll(0));
    page.link(1_000, 'reconnecting');
    page.link(2_000, 'live');
    await page.see(2_200, cluster.poll(2_100));
    await page.clock.advance(2_000);
    expect(page.recollection.store).not.toBeNull();
  });

  it('is queried again after a failure', async () => {
    const stores = browser();
    const settle = vi.spyOn(stores.clusters, 'settle').mockRejectedValueOnce(new Error('no space'));
    const page = login(stores);
    await page.see(100, cluster.poll(0));
    const key = page.recollection.store;
    expect(key).not.toBeNull();
    expect(page.recollection.isUnread).toBe(true);
    await page.see(1_000, cluster.poll(900));
    expect(settle).toHaveBeenCalledOnce();
    await page.see(12_000, cluster.poll(11_900));
    await page.see(13_000, cluster.poll(12_900));
    expect(page.recollection.isUnread).toBe(false);
    expect(page.recollection.store).toBe(key);
    expect(page.onError).toHaveBeenCalledOnce();
  });
});

describe('reconnecting after an outage', () => {
  let page: ReturnType<typeof login>;
  beforeEach(async () => {
    page = login();
    await page.see(100, cluster.poll(0));
    await page.see(20_000, cluster.poll(19_000));
    expect(page.recollection.store).not.toBeNull();
    page.link(30_000, 'reconnecting');
    page.link(120_000, 'live');
  });

  it('finds the same cluster if the first server to respond is the one that restarted', async () => {
    const now = cluster.restart('n1', 50_000);
    await page.see(120_100, now.liveness(120_000), [now.statszOf('n1', 120_010)]);
    expect(page.onOther).not.toHaveBeenCalled();
    await page.see(121_000, now.statsz(120_900));
    await page.see(200_000, now.poll(199_900));
    expect(page.onOther).not.toHaveBeenCalled();
  });

  it('finds the same cluster if all servers restarted and the streams are reported later', async () => {
    await page.see(120_100, restarted.liveness(120_000), restarted.statsz(120_010));
    expect(page.onOther).not.toHaveBeenCalled();
    await page.see(121_000, restarted.placement(120_900));
    await page.see(200_000, restarted.poll(199_900));
    expect(page.onOther).not.toHaveBeenCalled();
  });

  it('finds a different cluster if the streams differ after they have had time to be reported', async () => {
    await page.see(121_000, namesake.poll(120_100));
    expect(page.onOther).not.toHaveBeenCalled();
    await page.see(181_000, namesake.poll(180_900));
    expect(page.onOther).toHaveBeenCalledOnce();
  });

  it('files actions taken before the cluster is identified in the audit log of the other cluster', async () => {
    const { clusters, audit } = page.stores;
    const own = page.recollection.store ?? '';
    await page.see(121_000, namesake.poll(120_100));
    await page.audit.keep(entry);
    await page.see(181_000, namesake.poll(180_900));
    let stores: readonly string[] = [];
    await clusters.settle((known) => {
      stores = known.map(({ store }) => store);
      return null;
    });
    const [other = ''] = stores.filter((store) => store !== own);
    expect(await audit.load(other)).toHaveLength(1);
    expect(await audit.load(own)).toEqual([]);
  });
});

describe('the history', () => {
  async function reconnected() {
    const calls: string[] = [];
    const keeper = { tick: () => void calls.push('tick'), flush: () => void calls.push('flush') };
    const page = login(browser(), { keepHistory: () => keeper });
    await page.see(100, cluster.poll(0));
    await page.see(20_000, cluster.poll(19_000));
    page.link(30_000, 'reconnecting');
    await page.see(31_000);
    page.link(120_000, 'live');
    expect(calls.splice(0)).toEqual(['tick', 'tick', 'flush']);
    return { page, calls };
  }

  it('is saved again once the same cluster is found, and when the session stops', async () => {
    const { page, calls } = await reconnected();
    await page.see(121_000, cluster.poll(120_100));
    await page.see(122_000);
    page.recollection.stop();
    expect(calls).toEqual(['tick', 'flush']);
  });

  it('is never saved after a different cluster has responded', async () => {
    const { page, calls } = await reconnected();
    await page.see(121_000, namesake.poll(120_100));
    await page.see(181_000, namesake.poll(180_900));
    page.recollection.stop();
    expect(page.onOther).toHaveBeenCalledOnce();
    expect(calls).toEqual([]);
  });
});

describe('under the label of a service, servers that have nothing of its cluster', () => {
  async function wiped(before = cluster, after = namesake) {
    const stores = { ...browser(), isLabelled: true };
    const run = login(stores);
    await run.see(100, before.poll(0));
    await run.see(20_000, before.poll(19_000));
    const { store: key, documents } = run.recollection;
    run.link(30_000, 'reconnecting');
    run.link(120_000, 'live');
    for (const ms of [121_000, 181_000, 200_000]) await run.see(ms, after.poll(ms - 100));
    const restart = async (state: TestCluster) => {
      run.recollection.stop();
      const next = login(stores);
      await next.see(300_000, state.poll(299_900));
      return next.recollection;
    };
    return { ...run, key: key ?? '', documents, restart };
  }

  it('get its documents and audit log but not its drafts, and raise the question, also after a restart', async () => {
    const { recollection, onOther, audit, stores, key, documents, restart } = await wiped();
    expect(onOther).not.toHaveBeenCalled();
    expect(recollection.documents).toBe(documents);
    expect(recollection.store).not.toBe(key);
    await audit.keep(entry);
    expect(await stores.audit.load(key)).toHaveLength(1);
    expect(audit.certain).toEqual([]);
    expect((await restart(namesake)).stranger?.missing).toMatchObject([{ name: 'S' }]);
  });

  it('are recognised when one of its streams turns up', async () => {
    const { recollection, see, key } = await wiped();
    await see(220_000, restarted.poll(219_900));
    expect([recollection.stranger, recollection.store]).toEqual([null, key]);
  });

  it('continue it if a person says that it was rebuilt', async () => {
    const { recollection, key, restart } = await wiped();
    expect(await recollection.answer('rebuilt')).toBe(true);
    expect(await recollection.answer('another')).toBe(false);
    expect(recollection.store).toBe(key);
    expect((await restart(namesake)).store).toBe(key);
  });

  it('start afresh if a person says that they are another, and the first cluster keeps its state', async () => {
    const { recollection, onOther, key, restart } = await wiped();
    const { store } = recollection;
    await recollection.answer('another');
    expect(onOther).toHaveBeenCalledOnce();
    expect(await restart(namesake)).toMatchObject({ store, stranger: null });
    const returned = names.reduce((all, name) => all.restart(name, 250_000), restarted);
    expect((await restart(returned)).store).toBe(key);
  });

  it('raise no question if it had no streams', async () => {
    const { key, restart } = await wiped(cluster.withoutStream('S'), restarted.withoutStream('S'));
    const again = names.reduce((all, name) => all.restart(name, 250_000), restarted.withoutStream('S'));
    expect((await restart(again)).store).toBe(key);
  });
});
