import { describe, expect, it } from 'vitest';
import type { TopicName } from '#contract/contract.ts';
import type { PatchMessage } from '#engine/protocol.ts';
import type { EngineView } from '#engine/session/engine-view.ts';
import { WatchBoard } from './watch-board.ts';

type Sizes = Partial<Record<TopicName, number>>;

/** A page that watches topics of these sizes. All their rows change with each model. */
function pageWith(sizes: Sizes) {
  const patches: PatchMessage[] = [];
  const board = new WatchBoard((patch) => patches.push(patch));
  Object.keys(sizes).forEach((topic, id) => board.watch(id, topic as TopicName, {}));
  const rows = (topic: TopicName) => new Map(Array.from({ length: sizes[topic]! }, (_, key) => [String(key), {}]));
  return {
    board,
    patches,
    showModel: () => board.show({ rows } as unknown as EngineView),
    /** Acknowledges patches until no more come, and returns their topics. */
    drain: () => {
      for (let read = 0; read < patches.length; read += 1) board.credit(1);
      return patches.splice(0).map(({ topic }) => topic);
    },
  };
}

describe('the flow of patches to a page', () => {
  it.each<[TopicName, TopicName]>([
    ['streams', 'losses'],
    ['streams', 'consumerList'],
    ['consumers', 'streams'],
  ])('is not taken up by %s that change faster than they are sent: %s stay current', (busy, other) => {
    const { board, patches, showModel } = pageWith({ [busy]: 1000, [other]: 1 });
    for (let model = 0; model < 20; model += 1) {
      showModel();
      board.credit(2);
    }
    const changesOf = (name: TopicName) => patches.filter(({ topic, last }) => topic === name && last).length;
    expect(changesOf(other)).toBeGreaterThanOrEqual(19);
    expect(changesOf(busy)).toBeGreaterThanOrEqual(5);
  });

  it('reaches every topic on a link so slow that the headline is always due', () => {
    const sizes = { cluster: 1, servers: 1, incidents: 1, stopDecision: 1, runs: 1, stopGrant: 1, streams: 1 };
    const { board, patches, showModel } = pageWith(sizes);
    showModel();
    board.credit(patches.splice(0).length - 2);
    for (let model = 0; model < 21; model += 1) {
      showModel();
      board.credit(1);
    }
    expect(patches.map(({ topic }) => topic).sort()).toEqual(
      Object.keys(sizes)
        .flatMap((topic) => [topic, topic, topic])
        .sort(),
    );
  });

  it('has small topics first in each change, and none of them waits for a whole list', () => {
    const { showModel, drain } = pageWith({ rowTrends: 1, streams: 600, trend: 1, cluster: 1 });
    for (let model = 0; model < 2; model += 1) {
      showModel();
      expect(drain()).toEqual(['cluster', 'trend', 'streams', 'rowTrends', 'streams', 'streams']);
    }
  });

  it('lets the headline pass all lists that are waiting', () => {
    const { board, patches, showModel } = pageWith({ consumers: 2000, streams: 2000, consumerList: 2000, servers: 1 });
    showModel();
    board.credit(patches.splice(0).length);
    for (let model = 0; model < 4; model += 1) {
      showModel();
      patches.length = 0;
      board.credit(2);
      expect(patches[0]?.topic).toBe('servers');
    }
  });

  it("has all of a run's steps before its end", () => {
    const { showModel, drain } = pageWith({ runs: 1, runSteps: 600 });
    showModel();
    expect(drain()).toEqual(['runSteps', 'runSteps', 'runSteps', 'runs']);
  });

  it("has a run's end wait for steps that came after the steps' turn", () => {
    const { board, patches, showModel, drain } = pageWith({ cluster: 1, runSteps: 1, runs: 1 });
    showModel();
    drain();
    showModel();
    expect(patches.splice(0).map(({ topic }) => topic)).toEqual(['cluster', 'runSteps']);
    showModel();
    board.credit(2);
    expect(drain()).toEqual(['cluster', 'runSteps', 'runs']);
  });
});
