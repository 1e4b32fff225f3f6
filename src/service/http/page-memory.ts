import { totalmem } from 'node:os';
import { getHeapStatistics } from 'node:v8';
import type { DurationMs } from '#domain/base/time.ts';

/** What a page usually takes, with its socket, its compressor and its rows (bytes). */
const pageBytes = 2 * 2 ** 20;
/** By then a new page has its rows, and what it takes is part of what the process uses (ms). */
const fillsWithin: DurationMs = 10_000;
/** The rest is left to the model, to transfers, and to what the open pages show next. */
const share = 0.75;

/** What the process may still take before it turns pages away (bytes). */
export function spareMemory(): number {
  const limit = Math.min(process.constrainedMemory() || Infinity, totalmem());
  const { heap_size_limit: heapLimit, used_heap_size: heap } = getHeapStatistics();
  return Math.min(share * limit - process.memoryUsage.rss(), share * heapLimit - heap);
}

/** Whether one more page fits beside those that were opened at these times. */
export function fitsAnotherPage(openedAt: readonly number[], now: number, spareBytes: number): boolean {
  const filling = openedAt.filter((at) => now - at < fillsWithin).length;
  return (filling + 1) * pageBytes <= spareBytes;
}
