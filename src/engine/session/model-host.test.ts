import { describe, expect, it } from 'vitest';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import { ModelHost } from './model-host.ts';

/** How long after an observation the next model comes, when the one before took `work` ms. */
async function delayAfter(work: number, urgent: boolean) {
  const clock = fakeClock();
  const times: number[] = [];
  const host = new ModelHost({
    clock,
    onModel: () => {
      times.push(clock.now());
      clock.jump(work);
    },
    onInventory: () => {},
    onError: (error) => expect.unreachable(String(error)),
  });
  host.flush();
  const start = clock.now();
  host.take([], urgent);
  await clock.advance(1000);
  return times[1]! - start;
}

describe('the model host', () => {
  it.each([
    [1, 100],
    [30, 600],
    [400, 1000],
  ])('after a model that took %i ms, gathers observations for %i ms', async (work, delay) => {
    expect(await delayAfter(work, false)).toBe(delay);
  });

  it('does not hold back an urgent observation, however long models take', async () => {
    expect(await delayAfter(400, true)).toBe(4);
  });
});
