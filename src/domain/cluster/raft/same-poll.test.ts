import { describe, expect, it } from 'vitest';
import { serverMs } from '#domain/base/time.ts';
import { alignToSamePoll, isAnyLate, isLate } from './same-poll.ts';
import { storeRate, type StorePosition } from './store-position.ts';

const position = (lastSeq: number, time: number, before?: [number, number]): StorePosition => ({
  lastSeq,
  firstSeq: 1,
  messages: lastSeq,
  firstTime: null,
  lastTime: null,
  time: serverMs(time),
  shift: 0,
  before: before ? { lastSeq: before[0], time: serverMs(before[1]) } : null,
});

describe('reports from the same poll', () => {
  it('are the latest from both once both have responded', () => {
    const [leader, replica] = [position(5_000, 7_000, [1_000, 5_000]), position(4_990, 7_080, [1_000, 5_010])];
    expect(alignToSamePoll(leader, replica)).toEqual({ leader, replica });
  });

  it('are the previous ones, with the same rate, while only the leader has responded', () => {
    const [leader, replica] = [position(5_000, 7_000, [1_000, 5_000]), position(1_000, 5_010)];
    const then = alignToSamePoll(leader, replica);
    expect(then.replica).toBe(replica);
    expect(then.leader).toMatchObject({ lastSeq: 1_000, time: 5_000 });
    expect(storeRate(then.leader)).toBe(storeRate(leader));
  });

  it('are the previous ones while only the replica has responded, so it does not appear ahead', () => {
    const [leader, replica] = [position(1_000, 5_000), position(4_900, 7_000, [900, 5_010])];
    const then = alignToSamePoll(leader, replica);
    expect(then.leader).toBe(leader);
    expect(then.replica).toMatchObject({ lastSeq: 900, time: 5_010 });
  });

  it('are the current ones when there are no previous ones', () => {
    const [leader, replica] = [position(5_000, 7_000), position(1_000, 5_010)];
    expect(alignToSamePoll(leader, replica)).toEqual({ leader, replica });
  });
});

describe('a replica is late', () => {
  const leader = position(5_000, 20_000, [1_000, 15_000]);

  it('when it missed a full poll that the other side responded to', () => {
    expect(isLate(position(1_000, 10_000), leader)).toBe(true);
  });

  it('but not while a poll is in progress', () => {
    expect(isLate(position(1_000, 15_040), leader)).toBe(false);
    expect(isLate(position(1_000, 12_000), leader)).toBe(false);
  });

  it('whichever of several replicas it is', () => {
    const fine = position(5_000, 20_050, [1_000, 15_050]);
    expect(isAnyLate([leader, fine])).toBe(false);
    expect(isAnyLate([leader, fine, position(1_000, 10_000)])).toBe(true);
    expect(isAnyLate([])).toBe(false);
  });
});
