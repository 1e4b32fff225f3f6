import { describe, expect, it } from 'vitest';
import { aServer } from '#testing/asset-config/cluster.ts';
import { limitsOf } from '#testing/server-limits.ts';
import { domainName, streamName } from '#domain/base/ids.ts';
import { parseVersion } from '#domain/base/version.ts';
import { placementContext } from '#domain/cluster/placement/constraints.ts';
import type { ServerLimits } from '#domain/replies/jsz.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import { compareStreamConfig, type CurrentStream, type StreamEnvironment } from './compare-stream.ts';
import { streamConfig } from './fields.ts';

const world: StreamEnvironment = {
  version: parseVersion('2.15.1'),
  streams: [{ name: streamName('OTHER'), config: streamConfig({ name: 'OTHER', subjects: ['taken.>'] }) }],
  room: { fit: placementContext([]), domain: domainName(''), cluster: null },
  members: [],
};
const asked = (more: object = {}) => JSON.stringify({ name: 'S', subjects: ['S.>'], num_replicas: 3, ...more });
/** The requested configuration as a server reports it, with defaults filled in. */
const reported = (more: object = {}): CurrentStream => ({
  config: { ...(JSON.parse(asked()) as object), duplicate_window: 120_000_000_000, ...more },
  created: '2026-01-02T03:04:05.123456789Z',
});

describe('a requested stream', () => {
  it('that does not exist is sent as requested, with a command line and no diff', () => {
    const held = compareStreamConfig(asked({ max_age: 3_600_000_000_000 }), null, world);
    expect(held).toMatchObject({ name: 'S', replicas: 3, present: null, problems: [], changes: [], differing: [] });
    expect(JSON.parse(held.body ?? '')).toMatchObject({ name: 'S', num_replicas: 3, max_age: 3_600_000_000_000 });
    expect(held.cli).toContain('nats stream add S');
  });

  it("reports its problems using the server's field names", () => {
    const held = compareStreamConfig(
      asked({ subjects: ['S.a', 'taken.x'], deny_purge: true, allow_rollup_hdrs: true }),
      null,
      world,
    );
    expect(held.problems).toEqual(
      expect.arrayContaining([
        { rule: 'subjectsOverlapStream', field: 'subjects.1' },
        { rule: 'rollupNeedsPurge', field: 'allow_rollup_hdrs' },
      ]),
    );
    expect(compareStreamConfig(asked({ max_msgs: 'many' }), null, world).problems).toEqual([
      { rule: 'notInteger', field: 'max_msgs' },
    ]);
    expect(compareStreamConfig('{"name":', null, world)).toMatchObject({
      body: null,
      problems: [{ rule: 'notJson', field: '' }],
    });
  });
});

describe('a requested change', () => {
  it("does not differ from the server's effective configuration, however timestamps are formatted", () => {
    expect(compareStreamConfig(asked(), reported(), world)).toMatchObject({
      changes: [],
      differing: [],
      moves: false,
    });
    const since = (at: string) => ({ subjects: [], mirror: { name: 'O', opt_start_time: at } });
    const mirror = compareStreamConfig(
      asked(since('2026-01-02T03:04:05.120Z')),
      reported({ ...since('2026-01-02T04:04:05.12+01:00'), duplicate_window: 0 }),
      world,
    );
    expect(mirror.differing).toEqual([]);
  });

  it('lists each difference with both values and whether it is irreversible', () => {
    const held = compareStreamConfig(
      asked({ max_msgs: 50, deny_delete: true }),
      reported({ description: 'old' }),
      world,
    );
    expect(held.changes).toEqual([
      { field: 'description', before: '"old"', after: null, isFinal: false },
      { field: 'max_msgs', before: null, after: '50', isFinal: false },
      { field: 'deny_delete', before: null, after: 'true', isFinal: true },
    ]);
    expect(held.differing).toEqual(['description', 'max_msgs', 'deny_delete']);
  });

  it('may have a shorter duplicate window than usual when the servers do not report their limits', () => {
    const server = (limits: ServerLimits | null) => aServer({ name: 'n1', tags: [], leads: true, totals: { limits } });
    const on = (limits: ServerLimits | null) => ({
      ...world,
      room: { ...world.room, fit: placementContext([server(limits)]) },
    });
    const differing = (limits: ServerLimits | null, more: object, given: object = {}) =>
      compareStreamConfig(asked(given), reported(more), on(limits)).differing;
    const [minute, hour] = [60_000_000_000, 3_600_000_000_000];
    const shorter = { duplicate_window: minute };
    expect(differing(null, shorter)).toEqual([]);
    expect(differing(limitsOf({ duplicateWindow: minute }), shorter)).toEqual([]);
    expect(differing(limitsOf(), shorter)).toEqual(['duplicate_window']);
    expect(differing(null, { duplicate_window: hour })).toEqual(['duplicate_window']);
    expect(differing(null, shorter, { duplicate_window: 2 * minute })).toEqual(['duplicate_window']);
  });

  it('keeps fields unknown to the console, and reports those that the server dropped', () => {
    const held = compareStreamConfig(
      asked({ of_tomorrow: { a: 1 } }),
      reported({ of_today: 9_007_199_254_740_993n }),
      world,
    );
    expect(held.body).toContain('"of_today": 9007199254740993');
    expect(held.differing).toEqual(['of_tomorrow']);
    expect(held.changes).toEqual([{ field: 'of_tomorrow', before: null, after: '{"a": 1}', isFinal: false }]);
  });

  it('does not report fields inside a removed object as dropped', () => {
    const mirror = { name: 'O', newer: true, external: { api: 'hub.api', deliver: '', newer: 1 } };
    const present = reported({ subjects: [], mirror, sources: [], duplicate_window: 0 });
    const held = compareStreamConfig(asked({ description: 'promoted', mirror: null }), present, world);
    expect(held.body).not.toContain('newer');
    expect(held.changes.map(({ field }) => field)).toEqual(['description', 'subjects', 'mirror', 'duplicate_window']);
    // While the server still reports the mirror, the mirror is what differs.
    expect(held.differing).toEqual(['description', 'subjects', 'mirror', 'duplicate_window']);
  });

  it('keeps a placement with only unknown fields, and does not treat it as a move', () => {
    const held = compareStreamConfig(asked({ description: 'new' }), reported({ placement: { zones: 2 } }), world);
    expect(JSON.parse(held.body ?? '')).toMatchObject({ placement: { zones: 2 } });
    expect(held).toMatchObject({ moves: false, differing: ['description'] });
    expect(held.changes.map(({ field }) => field)).toEqual(['description']);
  });

  it.each<[object, string, string]>([
    [{ compression: 'zstd' }, 'unknownWord', 'compression'],
    [{ retention: 'tiered' }, 'unknownWord', 'retention'],
    [{ max_age: '1h' }, 'notInteger', 'max_age'],
    [{ subjects: ['S.>', { filter: 'x' }] }, 'notText', 'subjects.1'],
  ])('reports a problem if it would lose an existing value that cannot be read: %j', (present, rule, field) => {
    expect(compareStreamConfig(asked({ description: 'new' }), reported(present), world).problems).toEqual([
      { rule, field },
    ]);
  });

  it('never sends server-generated metadata', () => {
    const metadata = { '_nats.level': '4', team: 'a' };
    const held = compareStreamConfig(asked({ metadata }), reported({ metadata }), world);
    expect(held.body).not.toContain('_nats');
    expect(held.changes).toEqual([]);
  });

  it('reports when it seals the stream or moves replicas', () => {
    expect(
      compareStreamConfig(asked({ sealed: true, duplicate_window: 120_000_000_000 }), reported(), world).seals,
    ).toBe(true);
    expect(compareStreamConfig(asked({ num_replicas: 1 }), reported(), world)).toMatchObject({
      moves: true,
      replicas: 1,
      replicasNow: 3,
    });
    expect(compareStreamConfig(asked({ placement: { tags: ['a'] } }), reported(), world).moves).toBe(true);
  });

  it('serializes the current configuration identically, whatever its field order', () => {
    const { config } = reported();
    const turned = Object.fromEntries(Object.entries(config as object).reverse());
    expect(compareStreamConfig(asked(), reported(turned), world).present).toBe(
      compareStreamConfig(asked(), reported(), world).present,
    );
    expect(compareStreamConfig(asked(), reported(), world).present).toBe(
      jsonText(JSON.parse(compareStreamConfig(asked(), reported(), world).present ?? '') as never),
    );
  });
});
