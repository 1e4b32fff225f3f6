import { approximate } from '#domain/base/count.ts';
import type { LocalMs } from '#domain/base/time.ts';
import { labelOfCopy, type CopyBalance } from '#domain/cluster/balance/copies/copy-balance.ts';
import type { FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { eachStream } from './row-rule.ts';

/** A mirror or source is far behind and not catching up. */
export function upstreamLag(): FindingRule {
  return eachStream<{ at: LocalMs; lag: number }>('streamLagging', (one) => {
    const { row, model, sources, stamp, earlier } = one;
    const copies = sources.balances.copies.into(row.key, model);
    if (copies.length === 0) return null;
    const worst = copies.reduce((furthest, copy) => (lagOf(copy) > lagOf(furthest) ? copy : furthest));
    // Without contact, the lag is that of the last message received.
    if (worst.state === 'silent' || worst.state === 'failing') return 'unknown';
    const lag = lagOf(worst);
    if (lag === 0 || !one.reaches(lag, one.threshold('lag-critical'))) return null;
    const isDue = earlier !== undefined && stamp.at - earlier.at >= one.threshold('sustained-for');
    one.kept = earlier === undefined || isDue ? { at: stamp.at, lag } : earlier;
    if (one.raised === null && !(isDue && lag >= earlier.lag)) return null;
    const causedBy = [`streamStalled:${row.key}`, `streamFull:${row.key}`];
    return { code: 'streamLagging', severity: 'P3', values: { upstream: labelOfCopy(worst), lag }, causedBy };
  });
}

/** The reported lag is that of the last message when it was sent, so it is too low on a slow link and stands still on a blocked one. */
function lagOf({ lag, waiting }: CopyBalance): number {
  return Math.max(approximate(lag ?? 0), waiting.least);
}
