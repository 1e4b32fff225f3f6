import { describe, expect, it } from 'vitest';
import { history } from '#testing/arbitrary.ts';
import { aCluster, at, peerRow } from '#testing/builders.ts';
import { test } from '#testing/property.ts';
import { modelOf, Replay } from '#testing/replay.ts';
import { accountId, streamName } from '#domain/base/ids.ts';
import type { Observation } from '#domain/replies/observation.ts';
import { blocksIn } from '#domain/cluster/assembly/assemble.ts';
import { emptyInventory, type Inventory, type RememberedStream } from './inventory.ts';
import { isWrittenFrom, remember } from './remember.ts';

const three = aCluster().withServers('n1', 'n2', 'n3').withStream('S', ['n1', 'n2', 'n3']).withStream('L', ['n3']);
const two = three.withStream('O', ['n2'], { account: 'OTHER' });
const written = (observations: readonly Observation[], ms = 100, before = emptyInventory()) =>
  remember(before, blocksIn(modelOf(observations, ms, before)));
const entry = (inventory: Inventory, name: string, account = 'APP'): RememberedStream | undefined =>
  inventory.blocks.get(`\n${account}`)?.get(streamName(name));

describe('the inventory', () => {
  it('records each reported stream with its peers and last state', () => {
    expect(entry(written(three.changeStream('S', { config: true }).poll(0)), 'S')).toEqual({
      domain: '',
      account: 'APP',
      accountName: 'APP',
      name: 'S',
      replicas: 3,
      created: 0,
      holders: ['n1', 'n2', 'n3'],
      lastSeen: at(20),
      state: expect.objectContaining({ lastSeq: 100 }) as unknown,
    });
  });

  it('excludes peers that are only assigned', () => {
    const growing = three.changeStream('S', { rows: { n3: peerRow('n3', { pending: true }) } });
    expect(entry(written(growing.poll(0)), 'S')?.holders).toEqual(['n1', 'n2']);
  });

  it('includes unresponsive servers, which may return with the stream', () => {
    const after = [...three.poll(0), ...three.kill('n3').poll(2_000)];
    expect(entry(written(after, 2_100), 'S')?.holders).toEqual(['n1', 'n2', 'n3']);
    expect(entry(written(after, 2_100), 'L')).toMatchObject({ holders: ['n3'], lastSeen: at(20) });
  });

  it('is updated by new reports', () => {
    const first = written(three.poll(0));
    const next = written([...three.poll(0), ...three.changeStream('S', { lastSeq: 101 }).poll(2_000)], 2_100, first);
    expect(entry(next, 'S')).toMatchObject({ lastSeen: at(2_020), state: { lastSeq: 101 } });
  });

  it('is unchanged for streams that no server reports', () => {
    const first = written(three.poll(0));
    const next = written(three.kill('n3').poll(2_000), 2_100, first);
    expect(entry(next, 'L')).toBe(entry(first, 'L'));
  });

  it('excludes streams that only the account lists, since their location is unknown', () => {
    const names: Observation = {
      kind: 'names',
      at: at(10),
      account: accountId('APP'),
      names: [streamName('HIDDEN')],
    };
    const inventory = written([...three.kill('n3').poll(0), names]);
    expect(entry(inventory, 'HIDDEN')).toBeUndefined();
    expect(entry(inventory, 'S')).toBeDefined();
  });

  it('drops streams that the model dropped', () => {
    const first = written(two.poll(0));
    const replay = new Replay(first);
    const gone = three.withoutStream('L');
    replay.then(2_100, gone.poll(2_000));
    replay.then(4_100, gone.poll(4_000));
    expect([...replay.picture.inventory.blocks.keys()]).toEqual(['\nAPP']);
    expect(entry(replay.picture.inventory, 'L')).toBeUndefined();
  });
});

describe('an unchanged inventory', () => {
  it('is the same object, even after a poll with nothing new', () => {
    const replay = new Replay();
    replay.then(100, two.poll(0));
    const { inventory } = replay.picture;
    replay.then(2_100, two.poll(2_000));
    expect(replay.picture.inventory).toBe(inventory);
  });

  it('keeps the same object for an unreported account while another changes', () => {
    const replay = new Replay();
    replay.then(100, two.poll(0));
    const before = replay.picture.inventory.blocks;
    replay.then(1_100, [two.changeStream('O', { lastSeq: 101 }).accountPlacementOf('n2', 'OTHER', 1_000)]);
    const { blocks } = replay.picture.inventory;
    expect(blocks.get('\nAPP')).toBe(before.get('\nAPP'));
    expect(blocks.get('\nOTHER')).not.toBe(before.get('\nOTHER'));
  });

  it('knows which rows it was written from', () => {
    const model = modelOf(two.poll(0), 100);
    const inventory = remember(emptyInventory(), blocksIn(model));
    const [app, other] = [blocksIn(model).get('\nAPP'), blocksIn(model).get('\nOTHER')];
    const block = inventory.blocks.get('\nAPP');
    if (!app || !other || !block) throw new Error('no blocks');
    expect(isWrittenFrom(app.rows, block)).toBe(true);
    expect(isWrittenFrom(other.rows, block)).toBe(false);
    expect(isWrittenFrom(app.rows, new Map(block))).toBe(false);
  });

  test.prop([history])('is the same when written again', (polls) => {
    const replay = new Replay();
    polls.forEach((poll, index) => replay.then(index * 2_000 + 500, poll));
    const { inventory, model } = replay.picture;
    const copied = new Map([...blocksIn(model)].map(([key, { rows }]) => [key, { rows: new Map(rows) }] as const));
    expect(remember(inventory, copied)).toBe(inventory);
  });
});
