import { describe, expect, it } from 'vitest';
import { oneStream, serversWith, theStream } from '#testing/placement.ts';
import { fc, test } from '#testing/property.ts';
import { serverName } from '#domain/base/ids.ts';
import { placementRow } from './row.ts';
import { replicasByZone, spreadOf, zoneChoices, zonesOf } from './zones.ts';

const none: ReadonlySet<never> = new Set();
const az = (tags: Readonly<Record<string, string>>) =>
  new Map(Object.entries(tags).map(([name, zone]) => [serverName(name), zone]));
const spread = (on: readonly string[], zones: Readonly<Record<string, string>>) =>
  spreadOf(placementRow(theStream(oneStream(on)), none), az(zones));

describe('anti-affinity', () => {
  it('finds streams with all replicas in one zone', () => {
    expect(spread(['n1', 'n2', 'n3'], { n1: 'a', n2: 'a', n3: 'a' })).toEqual({ kind: 'oneZone', zone: 'a' });
  });

  it('finds a zone whose loss would break quorum', () => {
    expect(spread(['n1', 'n2', 'n3'], { n1: 'a', n2: 'b', n3: 'b' })).toEqual({ kind: 'majority', zone: 'b' });
    expect(spread(['n1', 'n2', 'n3', 'n4', 'n5'], { n1: 'a', n2: 'a', n3: 'b', n4: 'b', n5: 'c' })).toEqual({
      kind: 'spread',
    });
    expect(spread(['n1', 'n2'], { n1: 'a', n2: 'b' })).toEqual({ kind: 'majority', zone: 'a' });
  });

  it('reports only the zone for an R1 stream', () => {
    expect(spread(['n1'], { n1: 'a' })).toEqual({ kind: 'single', zone: 'a' });
    expect(spread(['n1'], {})).toEqual({ kind: 'single', zone: null });
  });

  it('is unknown when a server has no zone, since it could be in any', () => {
    expect(spread(['n1', 'n2', 'n3'], {})).toEqual({ kind: 'unknown' });
    expect(spread(['n1', 'n2', 'n3'], { n1: 'a', n2: 'b' })).toEqual({ kind: 'unknown' });
    // Two of the three are known to share a zone, wherever the third is.
    expect(spread(['n1', 'n2', 'n3'], { n1: 'a', n2: 'a' })).toEqual({ kind: 'majority', zone: 'a' });
  });

  it('reads zones from one kind of tag when there are several', () => {
    const servers = serversWith(oneStream(['n1']), {
      n1: { tags: ['az:a', 'rack:1'] },
      n2: { tags: ['az:b', 'rack:1'] },
    });
    expect(zoneChoices(servers)).toEqual(['az']);
    expect([...zonesOf(servers, 'az')]).toEqual([
      ['n1', 'az:a'],
      ['n2', 'az:b'],
    ]);
    expect(zonesOf(servers, 'dc').size).toBe(0);
  });

  test.prop([
    fc.shuffledSubarray(['n1', 'n2', 'n3', 'n4', 'n5'], { minLength: 2 }),
    fc.array(fc.constantFrom('a', 'b', 'c'), { minLength: 5, maxLength: 5 }),
  ])('matches the result of removing each zone in turn', (on, tags) => {
    const zones = az(Object.fromEntries(['n1', 'n2', 'n3', 'n4', 'n5'].map((name, index) => [name, tags[index]!])));
    const row = placementRow(theStream(oneStream(on)), none);
    const { need } = row.stream.group.quorum;
    const stops = replicasByZone(row, zones).some(([, servers]) => on.length - servers.length < need);
    expect(spreadOf(row, zones).kind === 'spread').toBe(!stops);
  });
});
