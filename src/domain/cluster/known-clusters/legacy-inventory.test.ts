import { describe, expect, it } from 'vitest';
import { aCluster, at, type TestCluster } from '../../../testing/builders';
import { modelOf, Replay } from '../../../testing/replay';
import type { Inventory } from '../inventory/inventory';
import { inheritLegacyInventory } from './legacy-inventory';

/** Two clusters with servers of the same names; each has a stream that lives on its third server alone. */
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

/** As earlier builds wrote it: short visits, each going on with what the one before had left. */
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

describe('what was remembered by name alone', () => {
  it('is of this cluster when that was looked at last, also what was lost long before', () => {
    const old = keptByName([0, ours], [10 * minute, ours.kill('n3')]);
    expect(inherited(old, ours.kill('n3'))).toEqual(['OURS']);
  });

  it('is not taken over of streams that servers can tell of themselves', () => {
    expect(inherited(keptByName([0, ours]), ours)).toEqual([]);
    expect(inherited(keptByName([0, ours]), ours.withoutStream('OURS'))).toEqual([]);
  });

  it('is left to another cluster that nothing here is of', () => {
    expect(inherited(keptByName([0, theirs]), ours.kill('n3'))).toEqual([]);
  });

  it('is told apart by when it was seen where it mixes two clusters', () => {
    const old = keptByName([0, ours], [10 * minute, theirs]);
    expect([...(old.blocks.get('\nAPP')?.keys() ?? [])].sort()).toEqual(['O', 'OURS', 'S', 'T', 'THEIRS']);
    expect(inherited(old, ours.kill('n3'))).toEqual(['OURS']);
    expect(inherited(old, theirs.kill('n3'))).toEqual(['THEIRS']);
  });
});
