import { setFlagsFromString } from 'node:v8';

/**
 * On a machine with plenty of memory, V8 lets garbage grow to three times the live heap before it collects, and its young
 * generation to 48 MiB. Unlike a limit on the heap's size, these settings cannot make a very large cluster fail.
 */
export function keepHeapSmall(): void {
  setFlagsFromString('--heap-growing-percent=10');
  setFlagsFromString('--semi-space-growth-factor=1');
}
