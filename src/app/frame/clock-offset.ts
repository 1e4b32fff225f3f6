import type { DurationMs } from '#domain/base/time.ts';

/** A `Date` header is in whole seconds, and takes time to arrive (ms). */
const tolerance: DurationMs = 2000;

/** How far the clock of Conclave's web server is ahead of this browser's (ms). 0 if they agree, or it does not say. */
export async function fetchClockOffset(): Promise<DurationMs> {
  try {
    const { headers } = await fetch('embed.html', {
      method: 'HEAD',
      cache: 'no-store',
      signal: AbortSignal.timeout(tolerance),
    });
    // A cache repeats the original date, and adds how long ago that was.
    const offset = Date.parse(headers.get('date') ?? '') + Number(headers.get('age')) * 1000 - Date.now();
    return Math.abs(offset) > tolerance ? offset : 0;
  } catch {
    return 0;
  }
}
