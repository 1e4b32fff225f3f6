import type { Clock } from '#domain/base/clock.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { withTimeout } from '#lib/waiting.ts';

/** How long to wait for browser storage (ms). The disk may be full, or another page may be blocking the database. */
const storageTimeout: DurationMs = 2000;

export function withStorageTimeout<T>(clock: Clock, work: Promise<T>): Promise<T | null> {
  return withTimeout(clock, work, storageTimeout);
}
