import { describe, expect, it } from 'vitest';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import { PollBudget } from './budget.ts';
import { Cadence } from './cadence.ts';

const mebibyte = 1024 * 1024;

function polling(limits = { kibPerSecond: 1024, timePercent: 25 }) {
  const clock = fakeClock();
  const budget = new PollBudget(clock, () => limits);
  const add = (bytes: number) => {
    const poll = { bytes, workMs: 0, at: [] as number[], period: () => Math.round(poll.at.at(-1)! - poll.at.at(-2)!) };
    const run = () => Promise.resolve(poll.at.push(clock.now())).then(() => budget.costOf(poll.bytes, poll.workMs));
    const cadence = new Cadence(clock, { budget, period: () => 2000, run, onError: () => expect.unreachable() });
    cadence.kick();
    return Object.assign(poll, { cadence });
  };
  return { clock, budget, limits, add };
}

describe('the poll budget', () => {
  it('leaves cheap polls their period, and divides the rest equally', async () => {
    const { clock, add } = polling();
    const polls = [0.4, 4, 8].map((size) => add(size * mebibyte));
    await clock.advance(100_000);
    expect(polls.map(({ period }) => period())).toEqual([2000, 10_000, 20_000]);
  });

  it('gives no poll more than half, and follows a new setting', async () => {
    const { clock, limits, add } = polling();
    const poll = add(4 * mebibyte);
    await clock.advance(30_000);
    expect(poll.period()).toBe(8000);
    limits.kibPerSecond = 2048;
    await clock.advance(30_000);
    expect(poll.period()).toBe(4000);
  });

  it('backs off at the second slow reply, and returns at the first quick one', async () => {
    const { clock, add } = polling();
    const poll = add(100);
    await clock.advance(1000);
    poll.workMs = 1000;
    await clock.advance(4000);
    poll.workMs = 0;
    await clock.advance(10_000);
    expect(poll.at.map((at) => at - poll.at[0]!)).toEqual([0, 2000, 4000, 12_000, 14_000]);
  });

  it('makes room for reads outside the schedule, for a while', async () => {
    const { clock, budget, add } = polling();
    [4, 4].forEach((size) => add(size * mebibyte));
    await clock.advance(1000);
    budget.charge(60_000);
    expect(budget.share).toBe(0.25);
    await clock.advance(300_000);
    expect(budget.share).toBeCloseTo(0.5);
  });

  it('is not exceeded by opening a page again and again', async () => {
    const { clock, add } = polling();
    const poll = add(5 * mebibyte);
    for (let second = 0; second < 25; second += 1) await clock.advance(1000).then(() => poll.cadence.hasten());
    expect(poll.at).toHaveLength(3);
  });
});
