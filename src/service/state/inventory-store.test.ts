import { mkdirSync, readFileSync, rmdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { accountId, domainName, serverName, streamName } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import { blockKey, type Inventory, type RememberedStream } from '#domain/cluster/inventory/inventory.ts';
import { restoreInventory } from '#domain/cluster/inventory/stored.ts';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import { temporaryFolder } from '#testing/state-folder.ts';
import { FileInventoryStore } from './inventory-store.ts';

function blocks(
  account: string,
  names: readonly string[],
  change: Partial<RememberedStream> = {},
): Inventory['blocks'] {
  const common = { domain: domainName(''), account: accountId(account), accountName: account, replicas: 1 };
  const rest = { created: null, holders: [serverName('n1')], lastSeen: localMs(1), state: null, ...change };
  const block = new Map(names.map(streamName).map((name) => [name, { ...common, name, ...rest }]));
  return new Map([[blockKey(common.domain, common.account), block]]);
}

function setUp() {
  const folder = temporaryFolder();
  const clock = fakeClock();
  const warnings: string[] = [];
  const store = new FileInventoryStore({ folder, clock, warn: (text) => warnings.push(text) });
  const path = join(folder, 'a.json');
  const pass = async (ms: number) => {
    await clock.advance(ms);
    // Calls take effect in order, so this waits for the writes that are due.
    await store.remove('other');
  };
  const onDisk = () => restoreInventory(JSON.parse(readFileSync(path, 'utf8'))).blocks;
  const onDiskAfter = (ms: number) => pass(ms).then(onDisk);
  return { store, path, warnings, pass, onDisk, onDiskAfter };
}

describe('the inventory on disk', () => {
  it('is written promptly when streams appear, vanish or move', async () => {
    const { store, onDiskAfter } = setUp();
    const moved = blocks('APP', ['C'], { holders: [serverName('n2')] });
    for (const next of [blocks('APP', ['A', 'B']), blocks('APP', ['A']), blocks('APP', ['C']), moved]) {
      await store.save('a', next, []);
      expect(await onDiskAfter(10)).toEqual(next);
    }
    await store.save('a', new Map(), [...moved.keys()]);
    expect((await onDiskAfter(10)).size).toBe(0);
  });

  it('is written every five minutes and at the end when only positions change', async () => {
    const { store, onDisk, onDiskAfter } = setUp();
    const seenAt = (time: number) => blocks('APP', ['A'], { lastSeen: localMs(time) });
    await store.save('a', seenAt(1), []);
    await onDiskAfter(0);
    await store.save('a', seenAt(2), []);
    expect(await onDiskAfter(299_999)).toEqual(seenAt(1));
    expect(await onDiskAfter(1)).toEqual(seenAt(2));
    await store.save('a', seenAt(3), []);
    await store.close();
    expect(onDisk()).toEqual(seenAt(3));
  });

  it('is written less often the larger it is', async () => {
    const { store, onDiskAfter } = setUp();
    const names = Array.from({ length: 1000 }, (_, index) => `S${index}`);
    await store.save('a', blocks('APP', names), []);
    await onDiskAfter(0);
    await store.save('a', blocks('NEW', ['A']), []);
    expect((await onDiskAfter(2999)).size).toBe(1);
    expect((await onDiskAfter(1)).size).toBe(2);
  });

  it('shares the blocks in use, lets go of idle ones, and still keeps them in the file', async () => {
    const { store, pass, onDiskAfter } = setUp();
    const idle = blocks('IDLE', ['A']);
    const loadedBlock = async () => [...(await store.load('a')).blocks.values()][0];
    await store.save('a', idle, []);
    await pass(0);
    expect(await loadedBlock()).toBe([...idle.values()][0]);
    await pass(300_000);
    await store.save('a', blocks('APP', ['B']), []);
    expect(await loadedBlock()).not.toBe([...idle.values()][0]);
    expect(await onDiskAfter(0)).toEqual(new Map([...idle, ...blocks('APP', ['B'])]));
  });

  it('reports a failing write once, and tries again', async () => {
    const { store, path, warnings, pass, onDiskAfter } = setUp();
    await store.save('a', blocks('APP', ['A']), []);
    mkdirSync(path);
    await pass(0);
    await pass(300_000);
    expect(warnings).toEqual([expect.stringContaining(path)]);
    rmdirSync(path);
    expect(await onDiskAfter(300_000)).toEqual(blocks('APP', ['A']));
  });
});
