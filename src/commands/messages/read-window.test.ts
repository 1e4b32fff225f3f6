import { expect, it } from 'vitest';
import { ReadWindow } from './read-window.ts';

/** The window after twenty batches of at most `available` bytes. */
function settled(bytesPerMs: number, available = Infinity, window = new ReadWindow()) {
  for (let batch = 0; batch < 20; batch += 1) {
    const bytes = Math.min(window.bytes, available);
    window.fitTo(bytes, bytes / bytesPerMs);
  }
  return window;
}

it('grows to 2 MiB on a fast link', () => expect(settled(100_000).bytes).toBe(2 ** 21));

it('shrinks to half a second of a link that has become slow', () => {
  expect(settled(250, Infinity, settled(100_000)).bytes).toBe(125_000);
});

it('does not take small batches for a fast link', () => expect(settled(250, 10_000).bytes).toBe(125_000));
