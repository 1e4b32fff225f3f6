import { describe, expect, it } from 'vitest';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import { SharedPolls } from './shared-polls.ts';

function polls() {
  const clock = fakeClock();
  const start = clock.now();
  const shared = new SharedPolls<number>(clock);
  const sent: number[] = [];
  const send = () => {
    sent.push(clock.now() - start);
    return Promise.resolve(clock.now() - start);
  };
  return { clock, sent, read: (key = 'a') => shared.run(key, 2000, send) };
}

describe('a repeated read', () => {
  it('is not delayed for a single page', async () => {
    const { clock, read } = polls();
    expect(await read()).toBe(0);
    await clock.advance(2010);
    expect(await read()).toBe(2010);
  });

  it('is sent once an interval for any number of pages, and none gets an earlier response', async () => {
    const { clock, sent, read } = polls();
    const responses = [];
    for (let page = 0; page < 5; page += 1) {
      responses.push(read());
      await clock.advance(600);
    }
    await clock.advance(2000);
    expect(await Promise.all(responses)).toEqual([0, 2000, 2000, 2000, 4000]);
    expect(sent).toEqual([0, 2000, 4000]);
  });

  it('does not wait for a different one', async () => {
    const { read } = polls();
    expect([await read('a'), await read('b')]).toEqual([0, 0]);
  });
});
