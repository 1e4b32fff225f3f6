import { describe, expect } from 'vitest';
import { fc, test } from '#testing/property.ts';
import { TestTopology, type TestLink, type TestServer } from '#testing/topology.ts';
import { toStaleTopology } from './stale-topology.ts';
import { linkTallyOf } from './tally.ts';

const presence = fc.constantFrom<TestServer['presence'][]>('answering', 'answering', 'silent', 'neverHeard', 'unknown');
const seenBy = fc.constantFrom<TestLink['seenBy'][]>('both', 'both', 'from', 'to', 'nobody');
const rtt = fc.option(fc.double({ min: 0.05, max: 300, noNaN: true }), { nil: null });

/**
 * Two clusters with gateways and a leaf node. Servers are in any state, and links are reported by any combination of
 * ends.
 */
const topology = fc
  .record({
    size: fc.integer({ min: 1, max: 6 }),
    presences: fc.array(presence, { minLength: 9, maxLength: 9 }),
    said: fc.array(fc.option(fc.integer({ min: 0, max: 900 }), { nil: null }), { minLength: 9, maxLength: 9 }),
    seen: fc.array(seenBy, { minLength: 30, maxLength: 30 }),
    rtts: fc.array(rtt, { minLength: 30, maxLength: 30 }),
  })
  .map(({ size, presences, said: reported, seen, rtts }) => {
    const names = Array.from({ length: size }, (_, index) => `n${String(index + 1)}`);
    const base = new TestTopology()
      .mesh('A', names, { gateway: 'A' })
      .mesh('B', ['b1', 'b2'], { gateway: 'B' })
      .with('edge', ['edge'])
      .join('gateway', 'n1', 'b1', { accounts: [], pool: 1 })
      .join('gateway', 'b1', 'n1', { accounts: [], pool: 1 })
      .join('leaf', 'edge', 'b2', { accounts: ['APP'] });
    const servers = base.servers.map((server, index) => ({
      ...server,
      presence: presences[index] ?? 'answering',
      said: reported[index] ?? null,
    }));
    const links = base.links.map((link, index) => ({
      ...link,
      seenBy: seen[index] ?? 'both',
      rtt: rtts[index] ?? null,
    }));
    return new TestTopology(servers, links);
  });

const withOrder = topology.chain((made) =>
  fc.record({
    made: fc.constant(made),
    order: fc.shuffledSubarray([...made.words()], { minLength: made.words().length }),
  }),
);

describe('for any server reports', () => {
  test.prop([withOrder])('order and repetition make no difference', ({ made, order }) => {
    const straight = made.model();
    expect(made.model(1000, order)).toEqual(straight);
    expect(made.model(1000, [...order, ...order.toReversed()])).toEqual(straight);
  });

  test.prop([topology])("each link's state follows from its two ends, and none is healthy without a report", (made) => {
    for (const { endStatuses: words, state, mark, kind } of made.model().links) {
      const listed = words.filter((word) => word === 'listed').length;
      const absent = words.filter((word) => word === 'absent').length;
      expect(state === 'both').toBe(listed === 2);
      expect(state === 'oneWay').toBe(listed === 1 && absent === 1);
      if (kind === 'route') expect(state === 'missing').toBe(absent === 2);
      if (mark === 'ok') expect(listed).toBeGreaterThan(0);
      if (words.every((word) => word === 'silent' || word === 'untold')) expect(state).toBe('unknown');
    }
  });

  test.prop([topology])('reports from unresponsive servers are ignored', (made) => {
    const responding = new Set(
      made.servers.filter((server) => server.presence === 'answering').map(({ name }) => name),
    );
    for (const { from, to, endStatuses: words } of made.model().links) {
      if (words[0] === 'listed' || words[0] === 'absent') expect(responding).toContain(from);
      if (to !== null && (words[1] === 'listed' || words[1] === 'absent')) expect(responding).toContain(to);
    }
  });

  test.prop([topology])(
    'each pair in a cluster has one link, each key is unique, and each server appears once',
    (made) => {
      const { links, servers, clusters } = made.model();
      expect(new Set(links.map(({ key }) => key)).size).toBe(links.length);
      expect(new Set(servers.map(({ name }) => name)).size).toBe(servers.length);
      expect(clusters.flatMap((cluster) => cluster.servers)).toEqual(servers.map(({ name }) => name));
      const pairs = clusters.reduce(
        (sum, { name, servers: { length } }) => sum + (name === null ? 0 : (length * (length - 1)) / 2),
        0,
      );
      expect(links.filter(({ kind }) => kind === 'route')).toHaveLength(pairs);
    },
  );

  test.prop([topology])('the states of a tally add up to its links', (made) => {
    const { links } = made.model();
    const { of, states, up } = linkTallyOf(links);
    expect(Object.values(states).reduce((sum, count) => sum + count, 0)).toBe(of);
    expect(up === null).toBe(of > 0 && states.unknown === of);
    expect(up ?? 0).toBeGreaterThanOrEqual(states.both);
  });

  test.prop([topology])('an unchanged model keeps its identity, as do unchanged links in a changed one', (made) => {
    const before = made.model();
    expect(made.model(1000, made.words(), before)).toBe(before);
    const after = made.server('b1', { presence: 'silent' }).model(1000, made.words(), before);
    const known = new Map(before.links.map((link) => [link.key, link]));
    for (const link of after.links) {
      const same = known.get(link.key);
      if (same !== undefined && JSON.stringify(same) === JSON.stringify(link)) expect(link).toBe(same);
    }
  });

  test.prop([topology])('everything is unknown once updates stop', (made) => {
    const { links, servers } = toStaleTopology(made.model());
    for (const { mark, state, rtt: measured } of links)
      expect([mark, state, measured]).toEqual(['unknown', 'unknown', null]);
    for (const { mark, presence: kept } of servers)
      expect([mark, kept?.kind ?? 'unknown']).toEqual(['unknown', 'unknown']);
  });
});
