import { describe, expect, it } from 'vitest';
import { ClockOffset } from './clock-offset.ts';

/** The estimates after beats that are sent a second apart. Each is the engine's time less the browser's on arrival. */
function estimates(differences: readonly number[]): readonly number[] {
  const offset = new ClockOffset();
  return differences.map((difference, second) => offset.note(second * 1000 + difference, second * 1000));
}

describe('the offset of the engine’s clock', () => {
  it('is zero while the difference may be a delay', () => {
    expect(estimates([-900, -20, 400])).toEqual([0, 0, 0]);
  });

  it.each([600_000, -600_000])('is %i from the first beat on, whatever the jitter', (offset) => {
    expect(estimates([offset, offset + 300, offset - 4000])).toEqual([offset, offset, offset]);
  });

  it('follows a clock that was corrected, once the earlier beats are forgotten', () => {
    expect(estimates([60_000, ...Array<number>(10).fill(-5)]).slice(-2)).toEqual([60_000, 0]);
  });

  it('ignores the beats that waited while the page was frozen', () => {
    const offset = new ClockOffset();
    offset.note(0, 0);
    const late = Array.from({ length: 60 }, (_, second) => offset.note((second + 1) * 1000, 60_000 + second));
    expect(new Set(late)).toEqual(new Set([0]));
  });
});
