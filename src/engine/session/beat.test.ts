import { describe, expect, it } from 'vitest';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import { Beat } from './beat.ts';
import { describe as inWords, FaultReporter } from './fault.ts';

describe('the heartbeat', () => {
  it('fires every second with a sequence number', async () => {
    const clock = fakeClock();
    const seen: number[] = [];
    const beat = new Beat(
      clock,
      (seq) => seen.push(seq),
      () => undefined,
    );
    await clock.advance(3000);
    beat.stop();
    await clock.advance(3000);
    expect(seen).toEqual([1, 2, 3]);
  });

  it('reports a clock jump before the next heartbeat', async () => {
    const clock = fakeClock();
    const seen: string[] = [];
    const beat = new Beat(
      clock,
      () => seen.push('beat'),
      () => seen.push('jump'),
    );
    await clock.advance(1000);
    clock.jump(10_000);
    await clock.advance(0);
    beat.stop();
    expect(seen).toEqual(['beat', 'jump', 'beat']);
  });

  it.each([
    ['its own work with an eighth of a processor', 1000, []],
    ['a freeze after a moment of work', 100, ['ahead']],
  ])('tells %s from the processor time', async (_, used, expected) => {
    const clock = fakeClock();
    let total = 60_000;
    const jumps: string[] = [];
    const beat = new Beat(
      { ...clock, processorTime: () => total },
      () => undefined,
      (jump) => jumps.push(jump),
    );
    total += 900;
    await clock.advance(1000);
    total += used;
    clock.jump(8000);
    await clock.advance(0);
    beat.stop();
    expect(jumps).toEqual(expected);
  });
});

describe('internal errors', () => {
  it('are reported at most once per second', async () => {
    const clock = fakeClock();
    const reported: string[] = [];
    const reporter = new FaultReporter(
      () => clock.now(),
      (what) => reported.push(what),
    );
    for (let i = 0; i < 500; i += 1) reporter.report(new Error(`number ${i}`));
    await clock.advance(1000);
    reporter.report(new Error('later'));
    expect(reported).toHaveLength(2);
    expect(reported[0]).toContain('number 0');
    expect(reported[1]).toContain('later');
  });

  it('are kept short whatever they contain', () => {
    expect(inWords(new Error('x'.repeat(10_000)))).toHaveLength(300);
    expect(inWords({ secret: 'x' })).toBe('not an error');
  });
});
