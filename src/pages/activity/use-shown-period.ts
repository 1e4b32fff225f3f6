import { useMemo } from 'react';
import { periodOfRange, type TimeRange } from '#domain/cluster/trends/trend.ts';
import type { Period } from '#lib/period.ts';
import { useSelected } from '#state/engine/use-topic.ts';
import { useChosenRange } from '#state/use-time-range.ts';

const minute = 60_000;

/** The time range of the Activity page: as chosen, and as a period that moves on once a minute. */
export function useShownPeriod(): { readonly range: TimeRange | null; readonly period: Period | undefined } {
  const range = useChosenRange();
  const now = useSelected('cluster', {}, ({ rows }) => Math.floor((rows[0]?.now ?? 0) / minute) * minute);
  return useMemo(
    () => ({
      range,
      period: typeof range === 'string' ? { ...periodOfRange(range, now), to: Infinity } : (range ?? undefined),
    }),
    [range, now],
  );
}
