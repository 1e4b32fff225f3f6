import { useEffect, useMemo, useRef, useState } from 'react';
import { compare, type Count } from '#domain/base/count.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { KeyRow } from '#domain/buckets/buckets.ts';
import { stillHeld, type KeyLimits } from '#domain/buckets/key-expiry.ts';
import { useStream } from '#state/cluster/use-streams.ts';
import { currentTime } from '#ui/use-now.ts';

export interface BucketLimits extends KeyLimits {
  /** Added to a server's time, gives it by the page's clock. */
  readonly clockShift: DurationMs;
}

export function useBucketLimits(stream: StreamKey): BucketLimits {
  const { config, state, clockShift = 0 } = useStream(stream) ?? {};
  const maxAge = typeof config?.maxAge === 'number' ? config.maxAge : null;
  const hasKeyTtls = config?.other['allow_msg_ttl'] === true;
  const firstSeq = state?.firstSeq ?? 0;
  return useMemo(() => ({ maxAge, hasKeyTtls, firstSeq, clockShift }), [maxAge, hasKeyTtls, firstSeq, clockShift]);
}

/** A long list is drawn again at most so often. A timer cannot wait for weeks (ms). */
const wait = { least: 1000, most: 3_600_000 } as const;

/** Leaves out the revisions that have gone without a marker, each from the moment that it expires. */
export function useHeldKeys<Row extends KeyRow>(rows: readonly Row[], limits: BucketLimits): readonly Row[] {
  const [now, setNow] = useState(currentTime);
  const { held, nextExpiry } = useMemo(() => stillHeld(rows, limits, now - limits.clockShift), [rows, limits, now]);
  const due = nextExpiry + limits.clockShift;
  useEffect(() => {
    if (due === Infinity) return;
    const delay = Math.max(due, now + wait.least) - currentTime();
    const timer = setTimeout(() => setNow(currentTime()), Math.min(delay, wait.most));
    return () => clearTimeout(timer);
  }, [due, now]);
  return held;
}

/** Longer than a poll takes to show a change (ms). */
const doubtFor = 10_000;

/**
 * Calls `reread` if a whole bucket's list keeps another number of keys than its stream reports, ever more rarely while
 * that lasts. No watch is told when a subject is purged, or when a value expires and an earlier one counts again.
 */
export function useRecount(
  state: { readonly subjects?: number | undefined; readonly lastSeq: Count } | null | undefined,
  all: readonly Pick<KeyRow, 'revision'>[] | null,
  reread: () => void,
): void {
  const { subjects, lastSeq = 0 } = state ?? {};
  const [isInDoubt, setInDoubt] = useState(false);
  const rereads = useRef(0);
  const agrees = all?.length === subjects && all !== null;
  // A key that was written after the report may be new or not, which neither begins a doubt nor ends one.
  const differs =
    all !== null &&
    subjects !== undefined &&
    (subjects > all.length || subjects < all.filter(({ revision }) => compare(revision, lastSeq) <= 0).length);
  if (isInDoubt ? agrees || all === null : differs) setInDoubt(!isInDoubt);
  useEffect(() => {
    if (agrees) rereads.current = 0;
    if (!isInDoubt) return;
    const timer = setTimeout(
      () => {
        rereads.current += 1;
        reread();
      },
      Math.min(doubtFor * 2 ** rereads.current, wait.most),
    );
    return () => clearTimeout(timer);
  }, [agrees, isInDoubt, reread]);
}
