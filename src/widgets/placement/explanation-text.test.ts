import { beforeAll, describe, expect, it } from 'vitest';
import { serverName } from '#domain/base/ids.ts';
import { placementContext } from '#domain/cluster/placement/constraints.ts';
import { explain } from '#domain/cluster/placement/explain.ts';
import { placementRow } from '#domain/cluster/placement/row.ts';
import type { ReportedStreamConfig } from '#domain/replies/jsz.ts';
import { englishTranslator } from '#testing/messages.ts';
import { oneStream, serversWith, theStream, type ServerChange } from '#testing/placement.ts';
import type { Translate } from '#ui/translate.ts';
import { describePlacementCell } from './explanation-text.ts';

let t: Translate;
beforeAll(async () => {
  t = await englishTranslator();
});

const model = oneStream(['n1', 'n2', 'n3']);

/** The explanation shown at one of n1 to n5 for a stream placed on n1, n2 and n3. */
function reported(
  server: string,
  config: Partial<ReportedStreamConfig> = {},
  changes: Readonly<Record<string, ServerChange>> = {},
): string {
  const context = placementContext(serversWith(model, changes));
  const row = placementRow(theStream(model, config), new Set());
  return describePlacementCell(t, explain(row, serverName(server), context), context).join('\n');
}

describe('the explanation of a replica', () => {
  it('says that the stream has no placement constraints', () => {
    expect(reported('n1')).toBe(
      'The stream has no placement constraints: any JetStream server in cluster C1 can hold a replica.\nOther eligible servers: n4 and n5.',
    );
  });

  it('names the required cluster and tags', () => {
    const tags = { tags: ['ssd', 'az:a'] };
    expect(reported('n1', { placementCluster: 'C1', placementTags: ['ssd', '!hdd'] }, { n1: tags })).toBe(
      'Matches the stream’s placement: in cluster C1 · has tag ssd · does not have tag hdd\nNo other server is eligible to take over this replica.',
    );
  });

  it('says when the replica would not be placed there today', () => {
    expect(reported('n1', { placementTags: ['gpu'] })).toContain('Would not be placed here now: missing tag gpu');
  });

  it('counts the eligible servers that do not fit into the sentence', () => {
    const context = placementContext(serversWith(model, {}));
    const explanation = explain(placementRow(theStream(model, {}), new Set()), serverName('n1'), context);
    const candidates = ['a', 'b', 'c', 'd', 'e', 'f'].map(serverName);
    expect(describePlacementCell(t, { ...explanation, candidates }, context)).toContain(
      'Other eligible servers: a, b, c, d and 2 more.',
    );
  });

  it('names the unique tag', () => {
    const zones = Object.fromEntries(
      ['n1', 'n2', 'n3', 'n4', 'n5'].map((name, index) => [
        name,
        { tags: [`az:${String(index)}`], totals: { uniqueTag: 'az:' } },
      ]),
    );
    expect(reported('n1', {}, zones)).toContain('No other replica is in az:0, as unique_tag requires.');
  });
});

describe('the explanation of an empty cell', () => {
  it('says that the server could hold a replica, and which server is preferred', () => {
    const totals = (haAssets: number) => ({
      totals: { haAssets, maxStorage: 2 ** 30, storage: 0, reservedStorage: 0 },
    });
    const changes = { n4: totals(3), n5: totals(30) };
    expect(reported('n4', {}, changes)).toBe(
      'n4 is eligible for a replica and has 1.00 GiB free.\nThe stream already has its 3 replicas on other servers.\nThis server is the preferred candidate.',
    );
    expect(reported('n5', {}, changes)).toContain('n4 is preferred because it has fewer HA assets (3 versus 30).');
  });

  it('prefers no server when their storage is unknown, as it is to a tenant', () => {
    const changes = { n4: { totals: null }, n5: { totals: null } };
    for (const server of ['n4', 'n5'])
      expect(reported(server, {}, changes)).toMatch(/\nIts free storage is unknown[^\n]*$/u);
  });

  const obstacles: readonly (readonly [string, Partial<ReportedStreamConfig>, ServerChange, string])[] = [
    ['another cluster', {}, { cluster: 'C2' }, 'in cluster C2 instead of C1'],
    ['silence', {}, { presence: { kind: 'neverHeard' } }, 'not responding'],
    ['no word', {}, { presence: { kind: 'unknown' } }, 'server state unknown'],
    ['no JetStream', {}, { jetstream: false }, 'JetStream is disabled'],
    ['a tag that keeps copies away', {}, { tags: ['!jetstream'] }, 'tag !jetstream blocks new replicas'],
    ['a tag it lacks', { placementTags: ['gpu'] }, {}, 'missing tag gpu'],
    ['a tag it should not have', { placementTags: ['!hdd'] }, { tags: ['hdd'] }, 'has excluded tag hdd'],
    [
      'no room',
      { maxBytes: 2 ** 20 },
      { totals: { maxStorage: 2 ** 10, storage: 0, reservedStorage: 0 } },
      '1.00 KiB free but the stream may need 1.00 MiB',
    ],
    ['no membership', {}, { metaRole: 'notMember' }, 'not a peer of the meta group'],
  ];
  for (const [what, config, change, texts] of obstacles)
    it(`says what stands in the way: ${what}`, () => {
      const text = reported('n4', config, { n4: change });
      expect(text).toMatch(/^No replica on n4: /);
      expect(text).toContain(texts);
    });

  it('names the replica that already occupies its zone', () => {
    const zone = (name: string) => ({ tags: [name], totals: { uniqueTag: 'az:' } });
    const changes = { n1: zone('az:a'), n2: zone('az:b'), n3: zone('az:c'), n4: zone('az:a'), n5: zone('az:d') };
    expect(reported('n4', {}, changes)).toContain(
      'az:a already has a replica on n1 (this server could only replace that one)',
    );
  });

  it('says when the server is unknown', () => {
    expect(reported('n9')).toBe('Server n9 is unknown.');
  });
});

it('names from the cluster are shown literally and are not interpolated', () => {
  const text = reported('n1', {
    placementCluster: '<b>C1</b>\u202e',
    placementTags: ['{{server}}', '$t(model:crown)'],
  });
  expect(text).toContain('<b>C1</b>\\u202e');
  expect(text).toContain('{{server}}');
  expect(text).toContain('$t(model:crown)');
});
