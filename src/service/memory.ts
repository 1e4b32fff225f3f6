import { getHeapSpaceStatistics, setFlagsFromString } from 'node:v8';

const mebibyte = 1024 * 1024;
/** Gaps between objects are closed while they take more than this share of the heap, and more than these bytes. */
const maxGaps = { share: 0.08, bytes: 8 * mebibyte };
/** In a heap of more bytes, gaps open again as soon as they are closed, and closing them in bursts takes more memory. */
const largeHeap = 96 * mebibyte;
/** Garbage fills them before the next collection, which is what closes them. */
const closingSeconds = 30;

/**
 * On a machine with plenty of memory, V8 lets garbage grow to three times the live heap before it collects, and its young
 * generation to 48 MiB. Unlike a limit on the heap's size, these settings cannot make a very large cluster fail.
 */
export function keepHeapSmall(): void {
  setFlagsFromString('--heap-growing-percent=10');
  setFlagsFromString('--semi-space-growth-factor=1');
  // These two compilers keep machine code for functions that run only now and then. Hot code is still optimised.
  setFlagsFromString('--no-sparkplug');
  setFlagsFromString('--no-maglev');
  closeGaps();
}

/** V8 moves objects together only if it optimises for size, which costs a tenth more CPU. The flag is for all threads. */
function closeGaps(): void {
  let secondsLeft = 0;
  setInterval(() => {
    const isDue = getHeapSpaceStatistics().some(
      ({ space_name: name, space_size: size, space_used_size: used }) =>
        name === 'old_space' && (size > largeHeap || size - used > Math.max(maxGaps.bytes, maxGaps.share * size)),
    );
    if (!isDue && secondsLeft === 0) return;
    secondsLeft = isDue ? closingSeconds : secondsLeft - 1;
    setFlagsFromString(secondsLeft > 0 ? '--optimize-for-size' : '--no-optimize-for-size');
  }, 1000).unref();
}
