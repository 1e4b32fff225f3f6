import { describe, expect, it } from 'vitest';
import { accountId } from '#domain/base/ids.ts';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import { PollBudget } from '#collect/rounds/budget.ts';
import type { RoundResult } from '#collect/rounds/round.ts';
import { RaftPoll, type WatchedGroup } from './raft-poll.ts';

const group = (name: string): WatchedGroup => ({ account: accountId('APP'), group: name });

function polling() {
  const clock = fakeClock();
  const asked: string[] = [];
  const state = { visible: true, denied: false, denials: 0 };
  const poll = new RaftPoll({
    clock,
    budget: new PollBudget(clock),
    isVisible: () => state.visible,
    round: ({ body, subject }) => {
      expect(subject).toBe('$SYS.REQ.SERVER.PING.RAFTZ');
      asked.push(body);
      const failure: RoundResult['failure'] = state.denied ? { code: 'denied', operation: 'publish' } : null;
      return Promise.resolve({
        answered: new Set(),
        replies: 0,
        tookMs: 0,
        bytes: 0,
        isCutOff: false,
        failure,
        interrupted: false,
      });
    },
    onDenied: () => {
      state.denials += 1;
    },
    onError: (error) => {
      throw error;
    },
  });
  return { clock, asked, state, poll };
}

describe('Raft logs', () => {
  it('are not polled unless watched', async () => {
    const { clock, asked } = polling();
    await clock.advance(60_000);
    expect(asked).toEqual([]);
  });

  it('are polled every 2 s, for the watched group only', async () => {
    const { clock, asked, poll } = polling();
    expect(poll.watch([group('S-1')])).toBe(true);
    poll.cadence.kick();
    await clock.advance(0);
    expect(asked).toEqual(['{"account":"APP","group":"S-1"}']);
    await clock.advance(20_000);
    expect(asked).toHaveLength(11);
    expect(new Set(asked).size).toBe(1);
  });

  it('signal a newly watched group, so that it can be polled immediately', () => {
    const { poll } = polling();
    expect(poll.watch([group('S-1')])).toBe(true);
    expect(poll.watch([group('S-1')])).toBe(false);
    expect(poll.watch([group('S-1'), group('S-2')])).toBe(true);
    expect(poll.watch([])).toBe(false);
    expect(poll.watch([{ ...group('S-1'), account: accountId('OTHER') }])).toBe(true);
  });

  it('stop being polled when the watch ends or the page is hidden', async () => {
    const { clock, asked, state, poll } = polling();
    poll.watch([group('S-1')]);
    poll.cadence.kick();
    await clock.advance(6_000);
    state.visible = false;
    await clock.advance(4_000);
    const hidden = asked.length;
    await clock.advance(20_000);
    expect(asked).toHaveLength(hidden);
    state.visible = true;
    poll.watch([]);
    poll.cadence.kick();
    await clock.advance(20_000);
    expect(asked).toHaveLength(hidden);
  });

  it('are not polled again after a permission error', async () => {
    const { clock, asked, state, poll } = polling();
    state.denied = true;
    poll.watch([group('S-1'), group('S-2')]);
    poll.cadence.kick();
    await clock.advance(20_000);
    expect([asked.length, state.denials]).toEqual([1, 1]);
  });
});
