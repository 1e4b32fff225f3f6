import { describe, expect, it } from 'vitest';
import { at } from '#testing/builders.ts';
import type { Count } from '#domain/base/count.ts';
import { serverMs } from '#domain/base/time.ts';
import { storeRate, type StorePosition } from './store-position.ts';
import { lastKnownStoreStatus, storeStatus } from './store-status.ts';

const position = (lastSeq: Count, time = 10_000, before?: [number, number]): StorePosition => ({
  lastSeq,
  firstSeq: 1,
  messages: lastSeq,
  firstTime: null,
  lastTime: null,
  time: serverMs(time),
  shift: 0,
  before: before ? { lastSeq: before[0], time: serverMs(before[1]) } : null,
});

describe('the stream data indicator', () => {
  it('is in sync when nothing is missing or the follower responded slightly later', () => {
    expect(storeStatus(position(100), position(100), true)).toEqual({ kind: 'complete' });
    expect(storeStatus(position(100), position(198), true)).toEqual({ kind: 'complete' });
  });

  it("is not in sync for an empty replica with the leader's last sequence", () => {
    const leader = { ...position(200), firstTime: serverMs(100) };
    const empty = { ...position(200), firstSeq: 201, messages: 0 };
    expect(storeStatus(leader, empty, true)).toMatchObject({ kind: 'behind', messages: 200, isEmpty: true });
    // The messages may have been acknowledged or purged between the two reports, or may be in flight.
    expect(storeStatus(leader, { ...empty, time: serverMs(10_500) }, true)).toEqual({ kind: 'complete' });
    expect(storeStatus({ ...leader, firstTime: serverMs(9_900) }, empty, true)).toEqual({ kind: 'complete' });
  });

  it('is in sync while the missing messages are in flight, written within the last second', () => {
    const leader = { ...position(1_000, 10_000, [0, 5_000]), lastTime: serverMs(9_990) };
    const replica = (lastTime: number) => ({ ...position(950, 10_010), lastTime: serverMs(lastTime) });
    expect(storeStatus(leader, replica(9_740), false)).toEqual({ kind: 'complete' });
    // Another replica is stalled for as long as it takes to write that many messages.
    const still = { ...position(700, 10_010), lastTime: serverMs(8_500) };
    expect(storeStatus(leader, still, false)).toMatchObject({ kind: 'behind', messages: 300 });
  });

  it('shows lag for a single message written over a second ago', () => {
    const leader = { ...position(1_000, 10_000, [999, 5_000]), lastTime: serverMs(8_900) };
    expect(storeStatus(leader, { ...position(999), lastTime: serverMs(100) }, true)).toMatchObject({ messages: 1 });
    const now = { ...leader, lastTime: serverMs(9_900) };
    expect(storeStatus(now, { ...position(999), lastTime: serverMs(100) }, false)).toEqual({ kind: 'complete' });
  });

  it("compares message times by the leader's clock", () => {
    const leader = { ...position(1_000, 10_000), lastTime: serverMs(3_609_990), shift: -3_600_000 };
    const replica = { ...position(950), shift: 7_000, lastTime: serverMs(3_609_740) };
    expect(storeStatus(leader, replica, false)).toEqual({ kind: 'complete' });
  });

  it("shows any lag behind the leader's position from the previous poll", () => {
    const leader = { ...position(1_000, 10_000, [999, 5_000]), lastTime: serverMs(9_990) };
    expect(storeStatus(leader, position(998, 10_010), true)).toMatchObject({ kind: 'behind', messages: 2 });
    expect(storeStatus(leader, position(999, 10_010), false)).toEqual({ kind: 'complete' });
  });

  it('tolerates messages written within a second and between the two responses', () => {
    const leader = position(1_000, 10_000, [500, 9_000]);
    expect(storeStatus(leader, position(490, 10_020), false)).toMatchObject({ kind: 'behind', messages: 510 });
    expect(storeStatus(leader, position(500, 9_980, [0, 8_980]), false)).toEqual({ kind: 'complete' });
    // A replica that just joined has not stored anything yet.
    expect(storeStatus(leader, position(500, 9_980), false)).toMatchObject({ kind: 'behind', messages: 500 });
  });

  it("trusts an in-sync Raft log while the write rate is unknown or the replica's report is from an earlier poll", () => {
    expect(storeStatus(position(1_000), position(900), true)).toEqual({ kind: 'complete' });
    expect(storeStatus(position(1_000), position(900), false)).toMatchObject({ kind: 'behind', messages: 100 });
    const leader = position(1_000, 10_000, [1_000, 9_960]);
    expect(storeStatus(leader, position(600, 8_000), true)).toEqual({ kind: 'complete' });
    expect(storeStatus(leader, position(600, 8_000), false)).toMatchObject({ kind: 'behind', messages: 400 });
    expect(storeStatus(leader, position(600, 12_000), true)).toMatchObject({ kind: 'behind', messages: 400 });
  });

  it("shows a replica's catch-up progress and rate", () => {
    const leader = position(1_000, 10_000, [900, 9_000]);
    expect(storeStatus(leader, position(600, 10_000, [100, 9_000]), false)).toEqual({
      kind: 'behind',
      messages: 400,
      catchUp: { share: 0.6, rate: 500, left: 1_000 },
    });
  });

  it('gives no remaining time for a replica falling behind, and no progress for a stalled one', () => {
    const leader = position(2_000, 10_000, [1_000, 9_000]);
    const slower = storeStatus(leader, position(600, 10_000, [100, 9_000]), false);
    expect(slower).toMatchObject({ catchUp: { rate: 500, left: null } });
    const still = storeStatus(leader, position(100, 10_000, [100, 9_000]), false);
    expect(still).toMatchObject({ kind: 'behind', catchUp: null });
  });

  it('keeps 64-bit positions exact', () => {
    const big = 2n ** 60n;
    expect(storeStatus(position(big + 30n), position(big + 1n), false)).toMatchObject({ kind: 'behind', messages: 29 });
    expect(storeStatus(position(big), position(1), false)).toMatchObject({ messages: big - 1n });
  });

  it('has no rate when the store went backwards or both positions have the same time', () => {
    expect(storeRate(position(10, 10_000, [20, 9_000]))).toBeNull();
    expect(storeRate(position(10, 10_000, [5, 10_000]))).toBeNull();
    expect(storeRate(position(10))).toBeNull();
  });
});

describe('the stream data indicator of an unresponsive replica', () => {
  it('gives an upper bound with its timestamp', () => {
    const status = lastKnownStoreStatus({ lastSeq: 150 }, { lastSeq: 100, asOf: at(5) });
    expect(status).toEqual({ kind: 'atMost', messages: 50, asOf: at(5) });
  });

  it('is never in sync and never zero', () => {
    expect(lastKnownStoreStatus({ lastSeq: 100 }, { lastSeq: 100, asOf: at(5) })).toEqual({ kind: 'unknown' });
    expect(lastKnownStoreStatus({ lastSeq: 90 }, { lastSeq: 100, asOf: at(5) })).toEqual({ kind: 'unknown' });
    expect(lastKnownStoreStatus({ lastSeq: 90 }, null)).toEqual({ kind: 'unknown' });
  });
});

describe('catching up', () => {
  const time = (ms: number) => serverMs(ms);
  const leader = (firstSeq: number, lastSeq: number, rate = 0) => ({
    firstSeq,
    lastSeq,
    messages: lastSeq,
    firstTime: null,
    lastTime: null,
    shift: 0,
    time: time(2_000),
    before: { lastSeq: lastSeq - 2 * rate, time: time(0) },
  });
  const replica = (lastSeq: number, gained: number) => ({
    firstSeq: 1,
    lastSeq,
    messages: lastSeq,
    firstTime: null,
    lastTime: null,
    shift: 0,
    time: time(2_000),
    before: { lastSeq: lastSeq - gained, time: time(0) },
  });
  const progress = (a: ReturnType<typeof leader>, b: ReturnType<typeof replica>) => {
    const status = storeStatus(a, b, false);
    return status.kind === 'behind' ? status.catchUp : null;
  };

  it('is described by the share of messages held, the store rate and the time left at the net rate', () => {
    expect(progress(leader(1, 1_000, 100), replica(600, 600))).toEqual({ share: 0.6, rate: 300, left: 2_000 });
  });

  it('has no remaining time while the leader writes just as fast', () => {
    expect(progress(leader(1, 1_000, 300), replica(600, 600))).toMatchObject({ rate: 300, left: null });
  });

  it('counts only messages the leader still has, since the rest are never fetched', () => {
    expect(progress(leader(901, 1_000), replica(500, 100))).toEqual({ share: 0, rate: 50, left: 2_000 });
  });

  it('is not reported for a stalled store', () => {
    expect(progress(leader(1, 1_000), replica(600, 0))).toBeNull();
  });
});
