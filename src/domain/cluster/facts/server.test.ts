import { describe, expect, it } from 'vitest';
import { aCluster, at } from '#testing/builders.ts';
import { fold } from '#testing/replay.ts';
import { accountId, serverName, streamName } from '#domain/base/ids.ts';
import type { Observation } from '#domain/replies/observation.ts';
import { domainOf, lastSeenAt } from './facts.ts';

const n1 = serverName('n1');
const app = accountId('APP');
const one = aCluster().withServers('n1').withStream('S', ['n1']);
const server = (...observations: readonly Observation[]) => {
  const found = fold(observations).servers.get(n1);
  if (!found) throw new Error('n1 was not observed');
  return found;
};

describe("a server's own info", () => {
  it('is its newest report, in any order of arrival', () => {
    const upgraded = one.changeServer('n1', { version: '2.16.0' });
    for (const order of [
      [one.statszOf('n1', 0), upgraded.statszOf('n1', 5)],
      [upgraded.statszOf('n1', 5), one.statszOf('n1', 0)],
    ])
      expect(server(...order).info?.version).toBe('2.16.0');
  });

  it('no longer lists an account whose last stream was deleted', () => {
    const without = aCluster().withServers('n1');
    expect(server(one.placementOf('n1', 0)).listed?.accounts.size).toBe(1);
    expect(server(one.placementOf('n1', 0), without.placementOf('n1', 5)).listed?.accounts.size).toBe(0);
  });

  it('shows a restart by its new id', () => {
    const back = one.restart('n1', 4);
    expect(server(one.statszOf('n1', 0), back.statszOf('n1', 5)).info?.id).toBe('n1-run2');
    expect(server(back.statszOf('n1', 5), one.statszOf('n1', 0)).info?.id).toBe('n1-run2');
  });

  it('is not set by a poll, which only records that the server responded', () => {
    const answered = server(...one.liveness(3));
    expect(answered).toMatchObject({ info: null, receivedAt: null, answeredAt: at(3), statsz: [] });
    expect(lastSeenAt(answered)).toBe(at(3));
    expect(domainOf(answered)).toBe('');
  });

  it('is last seen at the latest of its reports and poll responses', () => {
    expect(lastSeenAt(server(one.statszOf('n1', 9), ...one.liveness(3)))).toBe(at(9));
    expect(lastSeenAt(server(one.statszOf('n1', 1), ...one.liveness(3)))).toBe(at(3));
    expect(lastSeenAt(server(one.statszOf('n1', 9), one.statszOf('n1', 4)))).toBe(at(9));
  });

  it('keeps two STATSZ reports to compute a rate', () => {
    const times = server(one.statszOf('n1', 0), one.statszOf('n1', 20), one.statszOf('n1', 10)).statsz;
    expect(times.map(({ stamp }) => stamp.at)).toEqual([at(20), at(10)]);
  });
});

describe('a shutdown announcement', () => {
  it('is not a sign of life but identifies the server', () => {
    const gone = server(one.departureOf('n1', 5));
    expect(gone).toMatchObject({
      receivedAt: null,
      departure: { at: at(5), how: 'shutdown' },
      info: { id: 'n1-run1' },
    });
  });

  it('is the newest of several, since lame duck mode ends in a shutdown', () => {
    const both = [one.departureOf('n1', 5, 'lameduck'), one.departureOf('n1', 9)];
    expect(server(...both).departure).toMatchObject({ how: 'shutdown', at: at(9) });
    expect(server(...[...both].reverse()).departure).toMatchObject({ how: 'shutdown', at: at(9) });
  });
});

describe("one server's view of the meta group", () => {
  const meta = (...observations: readonly Observation[]) => server(...observations).meta;

  it('comes from STATSZ or JSZ, whichever is newer', () => {
    const other = one.withMetaLeader('n9');
    expect(meta(one.summaryOf('n1', 0), other.statszOf('n1', 5))?.value?.leader).toBe('n9');
    expect(meta(other.statszOf('n1', 5), one.summaryOf('n1', 9))?.value?.leader).toBe('n1');
    expect(meta(one.summaryOf('n1', 9), other.statszOf('n1', 5))?.value?.leader).toBe('n1');
  });

  it('is cleared when JSZ reports none, but not when STATSZ omits it', () => {
    const off = one.changeServer('n1', { jetstream: false });
    expect(meta(one.summaryOf('n1', 0), off.statszOf('n1', 5))?.value?.leader).toBe('n1');
    expect(meta(one.summaryOf('n1', 0), off.summaryOf('n1', 5))).toMatchObject({ value: null, stamp: { at: at(5) } });
  });

  it('keeps JSZ-only data separately, so a newer STATSZ does not hide it', () => {
    const both = server(one.summaryOf('n1', 0), one.statszOf('n1', 5));
    expect([both.meta?.stamp.at, both.jszMeta?.stamp.at]).toEqual([at(5), at(0)]);
  });
});

describe('the accounts of a server', () => {
  const two = one.withStream('T', ['n1'], { account: 'OTHER' });
  const names = (...observations: readonly Observation[]) => [...server(...observations).accounts.keys()];

  it('come from full placements and single-account reports', () => {
    expect(names(two.placementOf('n1', 0))).toEqual(['APP', 'OTHER']);
    expect(names(two.accountPlacementOf('n1', 'OTHER', 0))).toEqual(['OTHER']);
  });

  it('are unaffected by a summary, which lists none', () => {
    expect(names(two.placementOf('n1', 0), two.summaryOf('n1', 5))).toEqual(['APP', 'OTHER']);
    expect(server(two.summaryOf('n1', 5)).full).toEqual([]);
  });

  it('are dropped when two full placements omit them, in any order', () => {
    const replies = [two.placementOf('n1', 0), one.placementOf('n1', 5), one.placementOf('n1', 9)];
    expect(names(...replies)).toEqual(['APP']);
    expect(names(...[...replies].reverse())).toEqual(['APP']);
  });

  it('are kept if polled individually since', () => {
    const asked = two.accountPlacementOf('n1', 'OTHER', 7);
    expect(names(two.placementOf('n1', 0), one.placementOf('n1', 5), asked, one.placementOf('n1', 9))).toEqual([
      'APP',
      'OTHER',
    ]);
  });

  it('take totals from the newest JSZ, with or without details', () => {
    const totals = server(two.placementOf('n1', 0), one.summaryOf('n1', 5)).totals;
    expect(totals?.stamp.at).toBe(at(5));
    const older = server(one.summaryOf('n1', 5), two.placementOf('n1', 0)).totals;
    expect(older?.stamp.at).toBe(at(5));
  });

  it("keep the previous placement's positions to compute rates", () => {
    const written = one.changeStream('S', { lastSeq: 150 });
    const own = server(one.placementOf('n1', 0), written.placementOf('n1', 5)).accounts.get(app);
    expect(own?.previous?.lastSeq.get(streamName('S'))).toBe(100);
    expect(own?.latest.streams.get(streamName('S'))?.state.lastSeq).toBe(150);
  });
});
