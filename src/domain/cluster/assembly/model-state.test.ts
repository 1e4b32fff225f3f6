import { describe, expect, it } from 'vitest';
import { history } from '#testing/arbitrary.ts';
import { aCluster, at, live } from '#testing/builders.ts';
import { test } from '#testing/property.ts';
import { fold, Replay } from '#testing/replay.ts';
import { emptyFacts } from '#domain/cluster/facts/facts.ts';
import { emptyInventory } from '#domain/cluster/inventory/inventory.ts';
import { advanceModel, initialModelState } from './model-state.ts';

const three = aCluster().withServers('n1', 'n2', 'n3').withStream('S', ['n1', 'n2', 'n3']).withStream('L', ['n3']);

describe('the model', () => {
  it('is empty and unknown before any data arrives', () => {
    const { model, inventory } = advanceModel(initialModelState(emptyInventory()), emptyFacts(), at(0));
    expect(model).toMatchObject({ link: 'connecting', summary: { mark: 'unknown', servers: 0 } });
    expect(inventory).toEqual(emptyInventory());
  });

  it('records what it saw in its inventory for later models', () => {
    const replay = new Replay();
    replay.then(100, three.poll(0));
    const later = new Replay(replay.picture.inventory);
    expect([...later.model.streams.values()].map(({ name, source }) => [name, source])).toEqual([
      ['S', 'remembered'],
      ['L', 'remembered'],
    ]);
  });

  it('advances its time without new data', () => {
    const facts = fold([live(), ...three.poll(0)]);
    const first = advanceModel(initialModelState(emptyInventory()), facts, at(100));
    const second = advanceModel(first, facts, at(1_100));
    expect(second.model.now).toBe(at(1_100));
    expect(second.model.streams).toBe(first.model.streams);
    expect(second.inventory).toBe(first.inventory);
  });

  it('detects from time alone that its data is stale', () => {
    const facts = fold([live(), ...three.poll(0)]);
    const first = advanceModel(initialModelState(emptyInventory()), facts, at(100));
    expect(first.model.summary.mark).toBe('ok');
    expect(advanceModel(first, facts, at(20_000)).model.summary.mark).toBe('unknown');
  });

  it('adopts a late inventory and shows its streams', () => {
    const replay = new Replay();
    replay.then(100, three.poll(0));
    const facts = fold([live(), ...three.withoutStream('L').poll(0)]);
    const first = advanceModel(initialModelState(emptyInventory()), facts, at(100));
    const recalled = advanceModel({ ...first, inventory: replay.picture.inventory }, facts, at(200));
    expect([...recalled.model.streams.values()].map(({ name, source }) => [name, source])).toEqual([
      ['S', 'reported'],
      ['L', 'remembered'],
    ]);
  });

  it('takes the replica count from a late inventory when no configuration is known', () => {
    const configured = new Replay();
    configured.then(100, three.changeStream('S', { config: true }).poll(0));
    const facts = fold([live(), ...three.poll(0)]);
    const first = advanceModel(initialModelState(emptyInventory()), facts, at(100));
    const recalled = advanceModel({ ...first, inventory: configured.picture.inventory }, facts, at(200));
    const replicas = (model: typeof first.model) =>
      [...model.streams.values()].map(({ name, configuredReplicas: replicas }) => [name, replicas]);
    expect(replicas(first.model)).toContainEqual(['S', null]);
    expect(replicas(recalled.model)).toContainEqual(['S', 3]);
  });

  test.prop([history])('is identical in every part when built twice from the same facts', (polls) => {
    const replay = new Replay();
    polls.forEach((poll, index) => replay.then(index * 2_000 + 500, poll));
    const { model, inventory } = replay.picture;
    const again = replay.then(polls.length * 2_000 - 1_400);
    expect(again.streams).toBe(model.streams);
    expect(again.servers).toBe(model.servers);
    expect(again.summary).toBe(model.summary);
    expect(replay.picture.inventory).toBe(inventory);
  });

  test.prop([history])('remembers exactly the streams it shows, except those known only by name', (polls) => {
    const replay = new Replay();
    polls.forEach((poll, index) => replay.then(index * 2_000 + 500, poll));
    const shown = [...replay.model.streams.values()].filter(({ asOf }) => asOf !== null).map(({ name }) => name);
    const known = [...replay.picture.inventory.blocks.values()].flatMap((block) => [...block.keys()]);
    expect([...known].sort()).toEqual([...shown].sort());
  });
});
