import { describe, expect, it } from 'vitest';
import { fc, test } from '#testing/property.ts';
import { accountId, domainName, serverName, streamKey, streamName, type StreamKey } from '#domain/base/ids.ts';
import { gap, lagSpans } from './downsample.ts';
import { lagBudget, SeriesStore } from './store.ts';

const keyOf = (name: string | number) => streamKey(domainName(''), accountId('APP'), streamName(`S${name}`));
const [n1, n2, n3] = ['n1', 'n2', 'n3'].map(serverName) as [ReturnType<typeof serverName>, never, never];
const servers = [n1, n2, n3];

/** Records a value as the history does. Returns `false` if there was no room. */
function note(store: SeriesStore, stream: StreamKey, server = n1, at = 0, value = 1): boolean {
  const series = store.get(stream, server) ?? store.begin(stream, server, value, at);
  if (series) store.append(series, at, value, 0, at);
  return series !== null;
}

describe('a series store', () => {
  it('distinguishes kept, dropped and never recorded series', () => {
    const store = new SeriesStore(2_000);
    expect(store.get(keyOf(1), n1)).toBeUndefined();
    note(store, keyOf(1), n1, 0, 5);
    expect(store.get(keyOf(1), n1)?.last).toBe(5);
    for (let name = 2; name < 9; name += 1) note(store, keyOf(name), n1, 0, 100);
    expect(store.get(keyOf(1), n1)).toBeNull();
    expect(store.use.dropped).toBeGreaterThan(0);
  });

  it('forgets removed replicas and frees their memory', () => {
    const store = new SeriesStore(lagBudget);
    for (const server of servers) note(store, keyOf(1), server);
    store.keepOnly(keyOf(1), (server) => server === n2);
    expect(servers.map((server) => store.get(keyOf(1), server)?.last)).toEqual([undefined, 1, undefined]);
    store.keepOnly(keyOf(1), () => false);
    expect(store.use).toEqual({ kept: 0, dropped: 0, bytes: 0, budget: lagBudget });
  });

  it('evicts only replicas that have been in sync for a day', () => {
    const store = new SeriesStore(lagBudget);
    note(store, keyOf('complete'), n1, 0, 4);
    note(store, keyOf('complete'), n1, 10, 0);
    note(store, keyOf('behind'), n1, 0, 4);
    note(store, keyOf('silent'), n1, 0, gap);
    const sweep = (now: number) => store.sweep(now, () => true);
    sweep(lagSpans.kept);
    expect(store.use.kept).toBe(3);
    sweep(10 + lagSpans.kept + 600_000);
    expect(store.get(keyOf('complete'), n1)).toBeUndefined();
    expect(store.use.kept).toBe(2);
  });

  it('evicts streams that no longer exist', () => {
    const store = new SeriesStore(lagBudget);
    note(store, keyOf('gone'));
    note(store, keyOf('there'));
    store.sweep(0, (stream) => stream === keyOf('there'));
    expect([store.get(keyOf('gone'), n1), store.get(keyOf('there'), n1)?.last]).toEqual([undefined, 1]);
  });

  it('flags a dropped history for a day, so it is not mistaken for an in-sync replica', () => {
    const store = new SeriesStore(1_000);
    note(store, keyOf('small'), n1, 0, 1);
    for (let name = 0; name < 5; name += 1) note(store, keyOf(name), n1, 0, 50);
    expect(store.get(keyOf('small'), n1)).toBeNull();
    for (let name = 0; name < 5; name += 1) store.keepOnly(keyOf(name), () => false);
    store.sweep(lagSpans.kept - 1, () => true);
    expect(store.get(keyOf('small'), n1)).toBeNull();
    store.sweep(lagSpans.kept, () => true);
    expect(store.get(keyOf('small'), n1)).toBeUndefined();
  });

  it('readmits a dropped replica once it is worse than those that were dropped', () => {
    const store = new SeriesStore(6_000);
    for (let name = 0; name < 13; name += 1) note(store, keyOf(name), n1, 0, 10 + name);
    expect(store.use.bytes).toBeGreaterThan(4_500);
    expect(store.get(keyOf(0), n1)).toBeNull();
    expect(note(store, keyOf(0), n1, 5, 3)).toBe(false);
    expect(note(store, keyOf(0), n1, 6, 900)).toBe(true);
    expect(store.get(keyOf(0), n1)?.last).toBe(900);
  });
});

describe('within its memory budget', () => {
  /** 10,000 streams with three replicas each. Every replica has a unique lag. */
  const worth = (stream: number, replica: number) => 3 * stream + replica + 1;
  const keys = Array.from({ length: 10_000 }, (_, index) => keyOf(index));

  it('holds all 30,000 replicas that lagged once', () => {
    const store = new SeriesStore(lagBudget);
    for (const [index, key] of keys.entries())
      for (const [replica, server] of servers.entries()) {
        note(store, key, server, 0, worth(index, replica));
        note(store, key, server, 1_000, 0);
      }
    expect(store.use).toMatchObject({ kept: 30_000, dropped: 0 });
    expect(store.use.bytes).toBeLessThan(lagBudget);
  });

  it('keeps the worst when 30,000 replicas lag and change with every poll', () => {
    const store = new SeriesStore(lagBudget);
    for (let poll = 0; poll < 60; poll += 1) {
      for (const [index, key] of keys.entries()) {
        for (const [replica, server] of servers.entries())
          note(store, key, server, poll * 5_000, worth(index, replica) + (poll % 2) / 2);
      }
      expect(store.use.bytes).toBeLessThanOrEqual(lagBudget);
    }
    const { kept, dropped } = store.use;
    expect(kept + dropped).toBe(30_000);
    expect(kept).toBeGreaterThan(5_000);
    const states = keys.flatMap((key, index) =>
      servers.map((server, replica) => ({ worth: worth(index, replica), isKept: store.get(key, server) !== null })),
    );
    const worstDropped = Math.max(...states.filter(({ isKept }) => !isKept).map((state) => state.worth));
    const leastKept = Math.min(...states.filter(({ isKept }) => isKept).map((state) => state.worth));
    expect(leastKept).toBeGreaterThan(worstDropped);
  });

  const happenings = fc.array(
    fc.record({
      stream: fc.nat(12),
      server: fc.constantFrom(...servers),
      value: fc.integer({ min: gap, max: 1_000 }),
      what: fc.constantFrom('note', 'note', 'note', 'leave', 'sweep'),
    }),
    { maxLength: 400 },
  );

  test.prop([happenings, fc.integer({ min: 3_000, max: 20_000 })])(
    'accounts for its contents under any operations',
    (all, budget) => {
      const store = new SeriesStore(budget);
      let now = 0;
      for (const { stream, server, value, what } of all) {
        now += 5_000;
        if (what === 'note') note(store, keyOf(stream), server, now, value);
        else if (what === 'leave') store.keepOnly(keyOf(stream), (other) => other !== server);
        else store.sweep(now, (key) => key !== keyOf(stream));
        expect(store.use.bytes).toBeLessThanOrEqual(budget);
      }
      const entries = Array.from({ length: 13 }, (_, index) =>
        servers.map((server) => store.get(keyOf(index), server)),
      ).flat();
      expect(store.use).toMatchObject({
        kept: entries.filter((entry) => entry != null).length,
        dropped: entries.filter((entry) => entry === null).length,
      });
      for (let stream = 0; stream < 13; stream += 1) store.keepOnly(keyOf(stream), () => false);
      expect(store.use).toEqual({ kept: 0, dropped: 0, bytes: 0, budget });
    },
  );
});
