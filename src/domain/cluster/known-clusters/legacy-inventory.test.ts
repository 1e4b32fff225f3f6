import { describe, expect, it } from 'vitest';
import { aCluster, at, type TestCluster } from '#testing/builders.ts';
import { modelOf, Replay } from '#testing/replay.ts';
import type { Inventory } from '#domain/cluster/inventory/inventory.ts';
import { inheritLegacyInventory } from './legacy-inventory.ts';

/** Two clusters with the same server names. Each has a stream that exists only on its third server. */
const ours = aCluster()
  .withServers('n1', 'n2', 'n3')
  .withStream('S', ['n1', 'n2'])
  .withStream('O', ['n1'])
  .withStream('OURS', ['n3']);
const theirs = aCluster()
  .withServers('n1', 'n2', 'n3')
  .withStream('S', ['n1', 'n2'], { created: 4711 })
  .withStream('T', ['n1'])
  .withStream('THEIRS', ['n3']);
const minute = 60_000;

/** As earlier builds stored it: short visits, each continuing from the previous inventory. */
function keptByName(...visits: readonly (readonly [ms: number, cluster: TestCluster])[]): Inventory {
  let kept: Inventory = { blocks: new Map() };
  for (const [ms, cluster] of visits) {
    const replay = new Replay(kept);
    replay.then(ms + 100, cluster.poll(ms));
    kept = replay.picture.inventory;
  }
  return kept;
}

function inherited(old: Inventory, now: TestCluster): readonly string[] {
  const model = modelOf(now.poll(60 * minute), 60 * minute + 100);
  const { blocks } = inheritLegacyInventory(old, { streams: model.streams, since: at(60 * minute) }, model.servers);
  return [...blocks.values()].flatMap((block) => [...block.keys()]);
}

describe('an inventory stored only by cluster name', () => {
  it('is inherited by the cluster viewed last, including streams lost long before', () => {
    const old = keptByName([0, ours], [10 * minute, ours.kill('n3')]);
    expect(inherited(old, ours.kill('n3'))).toEqual(['OURS']);
  });

  it('is not inherited for streams that the servers can report themselves', () => {
    expect(inherited(keptByName([0, ours]), ours)).toEqual([]);
    expect(inherited(keptByName([0, ours]), ours.withoutStream('OURS'))).toEqual([]);
  });

  it('is not inherited when nothing in it matches this cluster', () => {
    expect(inherited(keptByName([0, theirs]), ours.kill('n3'))).toEqual([]);
  });

  it('is split by last-seen time when it mixes two clusters', () => {
    const old = keptByName([0, ours], [10 * minute, theirs]);
    expect([...(old.blocks.get('\nAPP')?.keys() ?? [])].sort()).toEqual(['O', 'OURS', 'S', 'T', 'THEIRS']);
    expect(inherited(old, ours.kill('n3'))).toEqual(['OURS']);
    expect(inherited(old, theirs.kill('n3'))).toEqual(['THEIRS']);
  });
});
