import { describe, expect, it } from 'vitest';
import { history } from '#testing/arbitrary.ts';
import { aCluster } from '#testing/builders.ts';
import { fc, test } from '#testing/property.ts';
import { Replay } from '#testing/replay.ts';
import { emptyInventory } from './inventory.ts';
import { restoreInventory, storeInventory } from './stored.ts';

describe('a stored inventory', () => {
  test.prop([history])('round-trips through JSON', (polls) => {
    const replay = new Replay();
    polls.forEach((poll, index) => replay.then(index * 2_000 + 500, poll));
    const { inventory } = replay.picture;
    expect(restoreInventory(JSON.parse(storeInventory(inventory).join('')))).toEqual(inventory);
  });

  test.prop([fc.anything()])('is restored as empty when corrupt, without throwing', (stored) => {
    expect(restoreInventory(stored)).toEqual(emptyInventory());
  });

  it('is ignored if from another version, and invalid rows are skipped', () => {
    const replay = new Replay();
    replay.then(100, aCluster().withServers('n1').withStream('A', ['n1']).withStream('B', ['n1']).poll(0));
    const stored = JSON.parse(storeInventory(replay.picture.inventory).join('')) as { streams: unknown[] };
    expect(restoreInventory({ ...stored, version: 99 })).toEqual(emptyInventory());
    const [first, second] = stored.streams;
    const damaged = { ...stored, streams: [first, { ...(second ?? {}), lastSeen: 'yesterday' }, null] };
    expect([...(restoreInventory(damaged).blocks.get('\nAPP')?.keys() ?? [])]).toEqual(['A']);
  });

  it('keeps 64-bit positions exact', () => {
    const lastSeq = 2n ** 63n + 1n;
    const replay = new Replay();
    replay.then(100, aCluster().withServers('n1').withStream('A', ['n1'], { lastSeq }).poll(0));
    const restored = restoreInventory(JSON.parse(storeInventory(replay.picture.inventory).join('')));
    expect([...(restored.blocks.get('\nAPP')?.values() ?? [])].map(({ state }) => state?.lastSeq)).toEqual([lastSeq]);
  });
});

describe('an inventory from before a reload', () => {
  const cluster = aCluster()
    .withServers('n1', 'n2', 'n3')
    .withStream('LOCAL', ['n2'])
    .withStream('WIDE', ['n1', 'n2', 'n3']);
  const before = () => {
    const replay = new Replay();
    replay.then(100, cluster.poll(0));
    return replay.picture.inventory;
  };

  it('shows its streams as unknown before any server is seen', () => {
    const replay = new Replay(before());
    expect(replay.stream('LOCAL')).toMatchObject({ source: 'remembered', health: 'unknown', state: { lastSeq: 100 } });
  });

  it('names the server of an unavailable stream that no response mentions', () => {
    const replay = new Replay(before());
    replay.then(100, cluster.kill('n2').poll(0));
    expect(replay.stream('LOCAL')).toMatchObject({
      source: 'remembered',
      health: 'unreachable',
      replicas: [{ server: 'n2', role: 'single', presence: { kind: 'neverHeard' } }],
    });
    expect(replay.stream('WIDE')).toMatchObject({ source: 'reported', health: 'reduced' });
  });

  it('drops a stream only after its server has responded twice without it', () => {
    const replay = new Replay(before());
    const gone = cluster.withoutStream('LOCAL');
    replay.then(100, gone.poll(0));
    expect(replay.stream('LOCAL')).toMatchObject({ source: 'remembered', health: 'unknown' });
    replay.then(2_100, gone.poll(2_000));
    expect(replay.stream('LOCAL')).toBeUndefined();
  });

  it('drops a stream when its server has left the cluster', () => {
    const replay = new Replay(before());
    const left = cluster
      .kill('n2')
      .withMembers(['n1', 'n3'])
      .changeStream('WIDE', { on: ['n1', 'n3'] });
    replay.then(2_100, left.poll(2_000));
    expect(replay.stream('LOCAL')).toBeUndefined();
  });
});

it.each([0, 200, 401])('stores %i streams in pieces that join to one document', (count) => {
  let cluster = aCluster().withServers('n1');
  for (let index = 0; index < count; index += 1) cluster = cluster.withStream(`S${index}`, ['n1']);
  const replay = new Replay();
  replay.then(1100, cluster.poll(0));
  const restored = restoreInventory(JSON.parse(storeInventory(replay.picture.inventory).join('')));
  expect(restored.blocks.get('\nAPP')?.size ?? 0).toBe(count);
});
