import { describe, expect, it } from 'vitest';
import { sampledRanges } from '#domain/cluster/trends/trend.ts';
import { timeTicks } from '#ui/time-chart/geometry.ts';
import { windowOf } from './history-ranges.ts';

describe('the time window', () => {
  it.each(sampledRanges)('for %s includes the current time and has stable steps', (span) => {
    for (const steps of ['drawn', 'listed'] as const) {
      const now = 1_700_000_123_456;
      const window = windowOf(span, now, steps);
      const width = (window.to - window.from) / window.steps;
      expect(window.to).toBeGreaterThanOrEqual(now);
      expect(window.to - now).toBeLessThan(width);
      expect(windowOf(span, window.to, steps)).toEqual(window);
      expect(windowOf(span, window.to + 1, steps).from - window.from).toBe(width);
    }
  });

  it.each(sampledRanges)('for %s has several ticks, all inside the window', (span) => {
    const window = windowOf(span, 1_700_000_123_456, 'drawn');
    const ticks = timeTicks(window, 8).times;
    expect(ticks.length).toBeGreaterThanOrEqual(5);
    for (const tick of ticks) {
      expect(tick).toBeGreaterThanOrEqual(window.from);
      expect(tick).toBeLessThanOrEqual(window.to);
      expect(new Date(tick).getMinutes() % 2).toBe(0);
    }
  });
});
