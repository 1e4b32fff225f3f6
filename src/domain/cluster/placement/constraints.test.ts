import { describe, expect, it } from 'vitest';
import { oneStream, serversWith, theStream, type ServerChange } from '#testing/placement.ts';
import { fc, test } from '#testing/property.ts';
import { serverName } from '#domain/base/ids.ts';
import type { ReportedStreamConfig } from '#domain/replies/jsz.ts';
import { constraintsOf, freeBytes, obstacles, placementContext } from './constraints.ts';
import { explain } from './explain.ts';
import { placementRow } from './row.ts';

const none: ReadonlySet<never> = new Set();
const model = oneStream(['n1', 'n2', 'n3']);

/** What prevents n4 from holding a replica of a stream on n1, n2 and n3. */
function against(
  config: Partial<ReportedStreamConfig>,
  changes: Readonly<Record<string, ServerChange>>,
  server = 'n4',
) {
  const stream = theStream(model, config);
  const context = placementContext(serversWith(model, changes));
  const others = ['n1', 'n2', 'n3'].filter((name) => name !== server).map(serverName);
  const placed = ['n1', 'n2', 'n3'].includes(server);
  return obstacles(
    stream,
    constraintsOf(stream, context),
    context.servers.get(serverName(server))!,
    others,
    context,
    placed,
  );
}
const kinds = (...args: Parameters<typeof against>) => against(...args).map(({ kind }) => kind);

describe('a server without a replica', () => {
  it('is eligible when there are no constraints', () => {
    expect(against({}, {})).toEqual([]);
  });

  it("must be in the requested cluster, or else the stream's current one", () => {
    expect(against({}, { n4: { cluster: 'C2' } })).toEqual([{ kind: 'otherCluster', wanted: 'C1', actual: 'C2' }]);
    expect(kinds({ placementCluster: 'C2' }, { n4: { cluster: 'C2' } })).toEqual([]);
    expect(kinds({ placementCluster: 'C2' }, {})).toEqual(['otherCluster']);
    expect(kinds({ placementCluster: '' }, {})).toEqual([]);
  });

  it('must have every required tag and no forbidden one, ignoring case', () => {
    const tags = { n4: { tags: ['ssd', 'az:b'] } };
    expect(against({ placementTags: ['SSD', 'gpu'] }, tags)).toEqual([{ kind: 'missingTag', tag: 'gpu' }]);
    expect(against({ placementTags: ['!SSD'] }, tags)).toEqual([{ kind: 'forbiddenTag', tag: 'SSD' }]);
    expect(against({ placementTags: ['ssd', '!hdd'] }, tags)).toEqual([]);
  });

  it('must run JetStream, respond and belong to the meta group', () => {
    expect(kinds({}, { n4: { jetstream: false } })).toEqual(['noJetStream']);
    expect(kinds({}, { n4: { isDisabled: true } })).toEqual(['noJetStream']);
    expect(kinds({}, { n4: { presence: { kind: 'neverHeard' } } })).toEqual(['silent']);
    expect(kinds({}, { n4: { presence: { kind: 'unknown' } } })).toEqual(['notKnown']);
    expect(kinds({}, { n4: { metaRole: 'notMember' } })).toEqual(['notMember']);
  });

  it('can be excluded from placement by a tag', () => {
    expect(kinds({}, { n4: { tags: ['!jetstream'] } })).toEqual(['excluded']);
  });

  it("must have room for the stream's maximum size after used or reserved space", () => {
    const totals = { maxStorage: 1_000, storage: 300, reservedStorage: 100, maxMemory: 50, memory: 0 };
    expect(against({ maxBytes: 701 }, { n4: { totals } })).toEqual([{ kind: 'noRoom', free: 700, needed: 701 }]);
    expect(against({ maxBytes: 700 }, { n4: { totals } })).toEqual([]);
    expect(against({ maxBytes: 700 }, { n4: { totals: { ...totals, reservedStorage: 301 } } })).toHaveLength(1);
    expect(against({ maxBytes: 'unlimited' }, { n4: { totals } })).toEqual([]);
    expect(kinds({ maxBytes: 51, storage: 'memory' }, { n4: { totals } })).toEqual(['noRoom']);
  });

  it("must be within the meta leader's HA asset limit", () => {
    const n1 = { metaRole: 'leader' as const, totals: { maxHaAssets: 20 } };
    expect(kinds({}, { n1, n4: { totals: { haAssets: 20 } } })).toEqual([]);
    expect(kinds({}, { n1, n4: { totals: { haAssets: 21 } } })).toEqual(['assetLimit']);
    expect(kinds({}, { n4: { totals: { haAssets: 21, maxHaAssets: 3 } } })).toEqual([]);
  });

  it.each([
    ['2.14.10', []],
    ['2.15.0', ['n2', 'n3', 'n4', 'n5']],
  ])('above that limit is checked for an R1 stream by a meta leader on %s: %j', (version, candidates) => {
    const single = oneStream(['n1']);
    const full = { totals: { haAssets: 21, maxHaAssets: 20 }, version: '2.15.3' };
    const others = Object.fromEntries(['n2', 'n3', 'n4', 'n5'].map((name) => [name, full]));
    const servers = serversWith(single, { ...others, n1: { ...full, metaRole: 'leader', version } });
    const { candidates: found } = explain(
      placementRow(theStream(single), none),
      serverName('n2'),
      placementContext(servers),
    );
    expect(found).toEqual(candidates);
  });

  it('must differ from the others in the unique tag', () => {
    const n1 = { metaRole: 'leader' as const, totals: { uniqueTag: 'az:' }, tags: ['az:a'] };
    const others = { n1, n2: { tags: ['az:b'] }, n3: { tags: ['az:c'] } };
    expect(against({}, { ...others, n4: { tags: ['AZ:b'] } })).toEqual([
      { kind: 'uniqueTaken', tag: 'AZ:b', by: ['n2'] },
    ]);
    expect(against({}, { ...others, n4: { tags: ['az:d'] } })).toEqual([]);
    expect(against({}, others)).toEqual([{ kind: 'noUniqueTag', prefix: 'az:' }]);
    // The rule does not apply when the stream specifies a tag with that prefix itself.
    expect(against({ placementTags: ['az:b'] }, { ...others, n4: { tags: ['az:b'] } })).toEqual([]);
    expect(against({ placementTags: ['!az:c'] }, { ...others, n4: { tags: ['az:b'] } })).toEqual([]);
  });

  it('is ineligible in another domain, and has few known constraints without a stream configuration', () => {
    const stream = { ...theStream(model), config: null };
    const context = placementContext(serversWith(model, {}));
    expect(constraintsOf(stream, context)).toMatchObject({
      known: false,
      tags: [],
      maxBytes: null,
      clusterAsked: false,
    });
    const [n4] = serversWith(model, {}).filter(({ name }) => name === serverName('n4'));
    const elsewhere = obstacles(
      { ...stream, domain: 'leaf' as never },
      constraintsOf(stream, context),
      n4!,
      [],
      context,
    );
    expect(elsewhere).toEqual([{ kind: 'otherDomain' }]);
  });
});

describe('a server with a replica', () => {
  it('is checked only for tags and cluster, since space and limits apply to new replicas', () => {
    const totals = { maxStorage: 10, storage: 10, reservedStorage: 0 };
    expect(against({ maxBytes: 700 }, { n3: { totals, presence: { kind: 'neverHeard' } } }, 'n3')).toEqual([]);
    expect(kinds({ placementTags: ['ssd'] }, {}, 'n3')).toEqual(['missingTag']);
  });
});

describe('free bytes', () => {
  const server = (totals: ServerChange['totals']) => serversWith(model, { n4: { totals: totals ?? null } })[3]!;
  it('are never negative, and unknown until the server has reported', () => {
    expect(freeBytes(server({ maxStorage: 10, storage: 30, reservedStorage: 0 }), 'file')).toBe(0);
    expect(freeBytes(server({ maxStorage: 10, reservedStorage: 'unlimited' }), 'file')).toBe(0);
    expect(freeBytes(server({ maxStorage: 'unlimited' }), 'file')).toBe('unlimited');
    expect(freeBytes(server(null), 'file')).toBe(null);
  });

  test.prop([fc.nat(), fc.nat(), fc.nat()])('are the limit minus the larger of used and reserved', (limit, a, b) => {
    const totals = { maxStorage: limit, storage: a, reservedStorage: b };
    expect(freeBytes(server(totals), 'file')).toBe(Math.max(0, limit - Math.max(a, b)));
  });
});

describe('an explanation', () => {
  const row = placementRow(theStream(model, { placementTags: ['ssd'] }), none);
  const ssd = { tags: ['ssd'] };

  it('lists the candidates for another replica, fewest HA assets first', () => {
    const servers = serversWith(model, {
      n4: { ...ssd, totals: { haAssets: 30 } },
      n5: { ...ssd, totals: { haAssets: 12 } },
    });
    expect(explain(row, serverName('n4'), placementContext(servers)).candidates).toEqual(['n5', 'n4']);
  });

  it('orders candidates for an R1 stream by free space', () => {
    const single = oneStream(['n1']);
    const servers = serversWith(single, {
      n2: { totals: { storage: 900, maxStorage: 1_000 } },
      n3: { totals: { storage: 100, maxStorage: 1_000, haAssets: 99 } },
      n4: { totals: { storage: 500, maxStorage: 1_000 } },
      n5: { jetstream: false },
    });
    const { candidates, cell } = explain(
      placementRow(theStream(single), none),
      serverName('n2'),
      placementContext(servers),
    );
    expect(cell).toBe(null);
    expect(candidates).toEqual(['n3', 'n4', 'n2']);
  });

  it('for a replica lists the current constraints it violates', () => {
    const context = placementContext(serversWith(model, { n1: ssd, n2: ssd }));
    expect(explain(row, serverName('n3'), context)).toMatchObject({
      cell: { state: 'follower' },
      obstacles: [{ kind: 'missingTag', tag: 'ssd' }],
    });
    expect(explain(row, serverName('n1'), context).obstacles).toEqual([]);
  });

  it('reports an unknown server as unknown', () => {
    expect(explain(row, serverName('n9'), placementContext(serversWith(model, {}))).obstacles).toBe(null);
  });

  test.prop([fc.subarray(['n1', 'n2', 'n3', 'n4', 'n5']), fc.boolean()])(
    'never lists a candidate that holds a replica or has an obstacle',
    (tagged, unique) => {
      const changes = Object.fromEntries(
        tagged.map((name, index) => [name, { tags: ['ssd', `az:${String(index % 2)}`] }]),
      );
      const servers = serversWith(model, changes).map((server) => ({
        ...server,
        totals: server.totals && { ...server.totals, uniqueTag: unique ? 'az:' : null },
      }));
      const context = placementContext(servers);
      const { candidates } = explain(row, serverName('n4'), context);
      for (const name of candidates) {
        expect(row.cells.some(({ server }) => server === name)).toBe(false);
        expect(explain(row, name, context).obstacles).toEqual([]);
      }
      for (const name of ['n4', 'n5'].map(serverName))
        if (!candidates.includes(name)) expect(explain(row, name, context).obstacles).not.toEqual([]);
    },
  );
});
