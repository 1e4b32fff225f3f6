import { beforeEach, describe, expect, it, vi } from 'vitest';
import type { AuditEntry } from '../domain/actions/audit/entry';
import { domainName } from '../domain/base/ids';
import type { ConnectionState } from '../domain/replies/observation';
import { aCluster, at, live, type TestCluster } from '../testing/builders';
import { fakeClock } from '../testing/fakes/fake-clock';
import { Replay } from '../testing/replay';
import { Audit } from './audit';
import { memoryAuditStore } from './audit-store';
import { ClusterStorage } from './cluster-storage';
import { memoryInventoryStore } from './inventory-store';
import { memoryKnownClusterStore } from './known-cluster-store';

const names = ['n1', 'n2', 'n3'];
const cluster = aCluster()
  .withServers(...names)
  .withStream('S', names);
const restarted = names.reduce((all, name) => all.restart(name, 50_000), cluster);
/** Another one with the same names of everything. */
const namesake = restarted.changeStreams(() => ({ created: 4711 }));

type Observations = ReturnType<TestCluster['poll']>;

const browser = () => ({
  clusters: memoryKnownClusterStore(),
  inventory: memoryInventoryStore(),
  audit: memoryAuditStore(),
});

/** One login, and what it makes of the pictures that it is shown. */
function login(stores = browser()) {
  const clock = fakeClock(at(0));
  const onOther = vi.fn<() => void>();
  const onError = vi.fn<(error: unknown) => void>();
  const audit = new Audit({ store: stores.audit, shared: 'C1', onChange: () => undefined, onError });
  const replay = new Replay();
  const recollection = new ClusterStorage({
    engine: { clock, ...stores },
    since: at(-1),
    shared: 'C1',
    audit,
    recall: () => undefined,
    onChange: () => undefined,
    onOther,
    onError,
  });
  return {
    clock,
    stores,
    audit,
    onOther,
    onError,
    recollection,
    link: (ms: number, link: ConnectionState) => {
      const observation = { ...live(ms), link } as const;
      recollection.observe(observation);
      replay.then(ms, [observation]);
    },
    /** A picture, and all that follows from it. */
    see: async (ms: number, ...observations: readonly Observations[]) => {
      const model = replay.then(ms, ...observations);
      recollection.keep(replay.picture.inventory);
      recollection.see(model);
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

describe('a database of the browser that does not tell which cluster this is', () => {
  it('holds up no draft, and what it tells late is where the journal is kept', async () => {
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

  it('holds up no draft after the connection was lost meanwhile', async () => {
    const page = login({ ...browser(), clusters: { settle: () => new Promise(() => undefined) } });
    await page.see(100, cluster.poll(0));
    page.link(1_000, 'reconnecting');
    page.link(2_000, 'live');
    await page.see(2_200, cluster.poll(2_100));
    await page.clock.advance(2_000);
    expect(page.recollection.store).not.toBeNull();
  });

  it('is asked again when it fails', async () => {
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

describe('a connection after an outage', () => {
  let page: ReturnType<typeof login>;
  beforeEach(async () => {
    page = login();
    await page.see(100, cluster.poll(0));
    await page.see(20_000, cluster.poll(19_000));
    expect(page.recollection.store).not.toBeNull();
    page.link(30_000, 'reconnecting');
    page.link(120_000, 'live');
  });

  it('is with the same cluster when the first server to be heard is the one that was restarted', async () => {
    const now = cluster.restart('n1', 50_000);
    await page.see(120_100, now.liveness(120_000), [now.statszOf('n1', 120_010)]);
    expect(page.onOther).not.toHaveBeenCalled();
    await page.see(121_000, now.statsz(120_900));
    await page.see(200_000, now.poll(199_900));
    expect(page.onOther).not.toHaveBeenCalled();
  });

  it('is with the same cluster when all servers were restarted, and streams are told of later', async () => {
    await page.see(120_100, restarted.liveness(120_000), restarted.statsz(120_010));
    expect(page.onOther).not.toHaveBeenCalled();
    await page.see(121_000, restarted.placement(120_900));
    await page.see(200_000, restarted.poll(199_900));
    expect(page.onOther).not.toHaveBeenCalled();
  });

  it('is with another one when its streams are others, once they had the time to be told of', async () => {
    await page.see(121_000, namesake.poll(120_100));
    expect(page.onOther).not.toHaveBeenCalled();
    await page.see(181_000, namesake.poll(180_900));
    expect(page.onOther).toHaveBeenCalledOnce();
  });

  it('has what was changed before that in the journal of the other one', async () => {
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
