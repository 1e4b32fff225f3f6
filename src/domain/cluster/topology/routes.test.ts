import { describe, expect, it } from 'vitest';
import { TestTopology } from '#testing/topology.ts';
import { linkTallyOf } from './tally.ts';
import type { TopologyLink, TopologyModel } from './topology-model.ts';

const five = ['n1', 'n2', 'n3', 'n4', 'n5'];
const mesh = new TestTopology().mesh('C1', five);

function route(model: TopologyModel, from: string, to: string): TopologyLink {
  const found = model.links.find((link) => link.kind === 'route' && link.from === from && link.to === to);
  if (!found) throw new Error(`no link ${from} ${to}`);
  return found;
}

describe('the routes of a cluster', () => {
  it('form a full mesh, with each pair once, sorted by name', () => {
    const { links } = mesh.model();
    expect(links.map(({ from, to }) => `${from} ${String(to)}`)).toEqual([
      'n1 n2',
      'n1 n3',
      'n1 n4',
      'n1 n5',
      'n2 n3',
      'n2 n4',
      'n2 n5',
      'n3 n4',
      'n3 n5',
      'n4 n5',
    ]);
    expect(links.every(({ state, mark }) => state === 'both' && mark === 'ok')).toBe(true);
  });

  it('put n2 before n10', () => {
    const { servers } = new TestTopology().mesh('C1', ['n10', 'n2', 'n1']).model();
    expect(servers.map(({ name }) => name)).toEqual(['n1', 'n2', 'n10']);
  });

  it('count a pool once although both ends list it three times, and per-account routes separately', () => {
    const { links } = mesh.link('n1', 'n2', { pool: 3, accounts: ['SYS', 'BUSY'] }).model();
    expect(links[0]).toMatchObject({ connections: 3, accounts: ['BUSY', 'SYS'] });
    expect(linkTallyOf(links)).toMatchObject({ of: 10, up: 10, connections: 5 + 9 * 4 });
  });

  it('are a single connection before 2.10, with peers matched by id', () => {
    const old = mesh.servers.reduce((next, { name }) => next.server(name, { names: false }), mesh);
    const plain = new TestTopology(
      old.servers,
      old.links.map((link) => ({ ...link, pool: 1, accounts: [] })),
    );
    const { links, servers } = plain.model();
    expect(servers.map(({ name }) => name)).toEqual(five);
    expect(links.map(({ state, connections }) => `${state} ${String(connections)}`)).toEqual(
      Array.from({ length: 10 }, () => 'both 1'),
    );
  });

  it('sum the pending bytes at both ends, since each has its own queue', () => {
    const { links } = mesh.link('n1', 'n2', { pendingBytes: 10 }).model();
    expect(links[0]?.pendingBytes).toBe(2 * 4 * 10);
  });

  it('use the median round trip, so one late ping does not affect it', () => {
    const late = mesh.link('n1', 'n2', { rtt: null, pool: 1 }).join('route', 'n1', 'n2', { rtt: 0.4, pool: 2 });
    const { links } = late.join('route', 'n1', 'n2', { rtt: 90, pool: 1, accounts: [] }).model();
    expect(links[0]).toMatchObject({ rtt: 0.4, slowest: 90 });
  });
});

describe('a route', () => {
  it('is missing and critical when neither responding end lists it', () => {
    const model = mesh.link('n2', 'n4', { seenBy: 'nobody' }).model();
    expect(route(model, 'n2', 'n4')).toMatchObject({
      state: 'missing',
      mark: 'crit',
      endStatuses: ['absent', 'absent'],
    });
    expect(model.links.filter(({ state }) => state !== 'both')).toHaveLength(1);
  });

  it.each([
    ['from', ['listed', 'absent']],
    ['to', ['absent', 'listed']],
  ] as const)('is one-way when only its "%s" end lists it and the other responds', (seenBy, words) => {
    const model = mesh.link('n2', 'n4', { seenBy }).model();
    expect(route(model, 'n2', 'n4')).toMatchObject({ state: 'oneWay', mark: 'warn', endStatuses: words });
  });

  it('with one unresponsive end is known only from the other, and is never healthy', () => {
    const model = mesh.server('n4', { presence: 'silent' }).model();
    expect(route(model, 'n2', 'n4')).toMatchObject({
      state: 'oneEnd',
      mark: 'unknown',
      endStatuses: ['listed', 'silent'],
    });
  });

  it('is ended, not missing, when one end dropped it and the other is not responding', () => {
    const model = mesh.server('n4', { presence: 'silent' }).link('n2', 'n4', { seenBy: 'nobody' }).model();
    expect(route(model, 'n2', 'n4')).toMatchObject({
      state: 'ended',
      mark: 'unknown',
      endStatuses: ['absent', 'silent'],
    });
  });

  it('is unknown when neither end responds, whatever they reported before', () => {
    const model = mesh.server('n4', { presence: 'silent' }).server('n2', { presence: 'silent' }).model();
    expect(route(model, 'n2', 'n4')).toMatchObject({
      state: 'unknown',
      mark: 'unknown',
      endStatuses: ['silent', 'silent'],
    });
  });

  it('is not missing until both ends have reported', () => {
    const model = mesh.server('n4', { said: null }).link('n2', 'n4', { seenBy: 'nobody' }).model();
    expect(route(model, 'n2', 'n4')).toMatchObject({ state: 'unknown', endStatuses: ['absent', 'untold'] });
  });

  it('is unknown once its reports are stale', () => {
    const model = mesh.model(9_001);
    expect(new Set(model.links.map(({ state }) => state))).toEqual(new Set(['unknown']));
    expect(new Set(mesh.model(9_000).links.map(({ state }) => state))).toEqual(new Set(['both']));
  });

  it('is unknown while our own connection is not responding', () => {
    const lost = mesh.servers.reduce((next, { name }) => next.server(name, { presence: 'unknown' }), mesh);
    expect(new Set(lost.model().links.map(({ mark }) => mark))).toEqual(new Set(['unknown']));
  });

  it("from before a server's restart says nothing about the current process", () => {
    const before = mesh.words();
    const back = mesh.server('n4', { run: 2, said: null });
    expect(route(back.model(1000, before), 'n2', 'n4')).toMatchObject({
      state: 'unknown',
      endStatuses: ['untold', 'untold'],
    });
    const half = mesh.server('n4', { run: 2, said: 10 });
    expect(route(half.model(1000, [...before, ...half.words()]), 'n2', 'n4').state).toBe('oneEnd');
    const after = half.server('n2', { said: 10 });
    expect(route(after.model(1000, [...before, ...after.words()]), 'n2', 'n4').state).toBe('both');
  });
});

describe('a server', () => {
  it("known only from others' routes is drawn in their cluster and not marked unresponsive", () => {
    const { servers, links } = mesh.join('route', 'n1', 'stranger', { seenBy: 'from' }).model();
    expect(servers.at(-1)).toMatchObject({ name: 'stranger', cluster: 'C1', presence: null, mark: 'unknown' });
    const own = links.filter(({ to }) => to === 'stranger');
    expect(own.map(({ state }) => state)).toEqual(['oneEnd', 'unknown', 'unknown', 'unknown', 'unknown']);
  });

  it('that never responded is placed in the cluster of servers with a route to it', () => {
    const model = mesh.server('n3', { presence: 'neverHeard', said: null }).model();
    expect(model.servers.find(({ name }) => name === 'n3')).toMatchObject({ cluster: 'C1' });
    expect(route(model, 'n1', 'n3')).toMatchObject({ state: 'oneEnd', endStatuses: ['listed', 'silent'] });
  });

  it('with no routes that never responded has no cluster and no expected links', () => {
    const alone = mesh.with('C1', ['n9'], { presence: 'neverHeard', said: null }).model();
    expect(alone.clusters.map(({ name, servers }) => [name, servers.length])).toEqual([
      ['C1', 5],
      [null, 1],
    ]);
    expect(alone.links).toHaveLength(10);
  });

  it('is dated by the oldest of its three reports, and only once all three have arrived', () => {
    const [routes, gateways, leafs] = new TestTopology().with('C1', ['n1'], { said: 40 }).words();
    const one = new TestTopology().with('C1', ['n1']);
    expect(one.model(1000, [routes!, gateways!]).servers[0]?.asOf).toBeNull();
    expect(one.model(1000, [routes!, gateways!, leafs!]).servers[0]?.asOf).toBe(1_700_000_000_040);
  });
});
