import type { Clock } from '../../domain/base/clock';
import type { DurationMs } from '../../domain/base/time';

/** The work continues if it takes longer. */
export function waitAtMost(limit: DurationMs, work: Promise<void>, clock: Clock): Promise<void> {
  return new Promise((resolve, reject) => {
    const cancel = clock.after(limit, resolve);
    work.finally(cancel).then(resolve, reject);
  });
}
