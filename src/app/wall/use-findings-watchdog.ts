import type { ClusterRow } from '#contract/features/cluster.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { Liveness } from '#widgets/wall/liveness.ts';
import { useRepeated } from './use-repeated.ts';

/** How long data may arrive without findings before their code counts as lost (ms). */
const patience: DurationMs = 60_000;

/** The worker imports its rules after the sign-in, and browsers never repeat an import that has failed. */
export function useFindingsWatchdog(
  cluster: Pick<ClusterRow, 'problems'> | null,
  liveness: Liveness | null,
  reload: (signal: AbortSignal) => Promise<void>,
): void {
  const isArriving = liveness !== null && liveness.state !== 'stale';
  useRepeated(isArriving && cluster?.problems === null ? patience : null, reload);
}
