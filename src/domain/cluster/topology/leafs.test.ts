import { describe, expect, it } from 'vitest';
import { TestTopology } from '#testing/topology.ts';
import type { TopologyModel } from './topology-model.ts';

const hub = new TestTopology().mesh('C1', ['n1', 'n2', 'n3']);
const edge = hub.with('edge', ['edge']);
const leafs = (model: TopologyModel) => model.links.filter(({ kind }) => kind === 'leaf');

describe('a leaf node', () => {
  it('with the same system account is known from both ends and has a cluster named after it', () => {
    const model = edge.join('leaf', 'edge', 'n1', { accounts: ['APP'], rtt: 12 }).model();
    expect(leafs(model)).toMatchObject([
      { from: 'edge', to: 'n1', state: 'both', mark: 'ok', accounts: ['APP'], connections: 1, rtt: 12 },
    ]);
    expect(model.clusters.find(({ name }) => name === 'edge')).toMatchObject({ kind: 'leaf', servers: ['edge'] });
  });

  it('that connects two accounts to one hub is one link with two connections', () => {
    const model = edge.join('leaf', 'edge', 'n1', { accounts: ['APP', 'SYS'] }).model();
    expect(leafs(model)).toMatchObject([{ connections: 2, accounts: ['APP', 'SYS'] }]);
  });

  it('on two hubs is two links', () => {
    const model = edge
      .join('leaf', 'edge', 'n1', { accounts: ['APP'] })
      .join('leaf', 'edge', 'n2', { accounts: ['SYS'] });
    expect(leafs(model.model()).map(({ to }) => to)).toEqual(['n1', 'n2']);
  });

  it('that does not respond to this system account is known only from its hub, and is healthy', () => {
    const model = hub.join('leaf', 'far', 'n1', { seenBy: 'to', accounts: ['APP'] }).model();
    expect(leafs(model)).toMatchObject([
      { from: 'far', to: 'n1', state: 'oneEnd', mark: 'ok', endStatuses: ['outside', 'listed'] },
    ]);
    expect(model.servers.find(({ name }) => name === 'far')).toMatchObject({ presence: null, cluster: null });
  });

  it('is one-way when it lists its hub but the hub no longer lists it', () => {
    const model = edge.join('leaf', 'edge', 'n1', { seenBy: 'from', accounts: ['APP'] }).model();
    expect(leafs(model)).toMatchObject([{ state: 'oneWay', mark: 'warn' }]);
  });

  it('of an unresponsive hub is known only from its own side', () => {
    const model = edge
      .join('leaf', 'edge', 'n1', { accounts: ['APP'] })
      .server('n1', { presence: 'silent' })
      .model();
    expect(leafs(model)).toMatchObject([{ state: 'oneEnd', mark: 'unknown', endStatuses: ['listed', 'silent'] }]);
  });

  it('on 2.9 is unnamed at both ends, so each end shows what it lists', () => {
    const old = edge.join('leaf', 'edge', 'n1', { accounts: ['APP'] }).server('n1', { names: false });
    const model = old.server('edge', { names: false }).model();
    expect(leafs(model)).toMatchObject([
      { from: 'edge', to: null, connections: 1, endStatuses: ['listed', 'outside'] },
      { from: 'n1', to: null, connections: 1, endStatuses: ['listed', 'outside'] },
    ]);
  });

  it('is never compared with others, since it may be anywhere', () => {
    const far = ['a', 'b', 'c', 'd'].reduce(
      (next, name, index) => next.with(name, [name]).join('leaf', name, 'n1', { rtt: index === 0 ? 900 : 1 }),
      hub,
    );
    expect(leafs(far.model()).map(({ outlier }) => outlier)).toEqual([null, null, null, null]);
  });

  it('may be a cluster with routes of its own', () => {
    const model = hub
      .mesh('EDGE', ['x1', 'x2'])
      .join('leaf', 'x1', 'n1', { accounts: ['APP'] })
      .model();
    expect(model.clusters).toEqual([
      { name: 'C1', kind: 'core', servers: ['n1', 'n2', 'n3'] },
      { name: 'EDGE', kind: 'leaf', servers: ['x1', 'x2'] },
    ]);
  });
});
