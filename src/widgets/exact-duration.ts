import type { DurationMs } from '#domain/base/time.ts';
import { goDuration } from '#domain/config/schema/duration.ts';
import { formatDuration } from '#text/format.ts';

/** Below each length, the smallest unit that `formatDuration` shows. */
const precisions = [
  [1_000, 1],
  [60_000, 1_000],
  [86_400_000, 60_000],
  [Infinity, 3_600_000],
] as const;

/** A configured duration, which must not be rounded: `7 d`, or as the NATS tools write it, `1m30s`. */
export function formatExactDuration(ms: DurationMs): string {
  const unit = precisions.find(([below]) => ms < below)?.[1] ?? 1;
  if (ms % unit === 0) return formatDuration(ms);
  return goDuration(BigInt(Math.floor(ms)) * 1_000_000n + BigInt(Math.round((ms % 1) * 1e6)));
}
