import { useCallback, useState } from 'react';
import * as v from 'valibot';
import type { ClusterPart } from '../../domain/cluster/model/cluster-part';
import type { TrendKind, TrendRange } from '../../domain/cluster/trends/trend';
import { paths } from '../../text/paths';
import { useRows } from '../engine/use-topic';
import { searchChoice, useClusterKey, usePageSearch } from '../use-page-search';
import { useIncidentRecords } from './use-periods';
import { useTrend } from './use-trends';

/** The range of an address without one. */
export const defaultRange = 'hour';

const search = v.object({ range: searchChoice([defaultRange, 'minutes', 'day']) });

/** Everything that the charts of one subject show. The range is part of the address. */
export function useTrendCharts(kind: TrendKind, id: string) {
  const cluster = useClusterKey();
  const [{ range }, set] = usePageSearch(search);
  const loaded = useTrend(kind, id, range);
  // While another range is on its way, the charts stay.
  const [last, setLast] = useState({ id, trend: loaded });
  if (loaded !== null && loaded !== last.trend) setLast({ id, trend: loaded });
  const hrefOf = useCallback(
    (place: ClusterPart | null) => (place === null ? paths.activity(cluster) : paths.subject(cluster, place)),
    [cluster],
  );
  return {
    kind,
    trend: loaded ?? (last.id === id ? last.trend : null),
    range,
    onRange: (next: TrendRange) => set({ range: next }),
    activity: useRows('activity').rows,
    incidents: useIncidentRecords().rows,
    hrefOf,
  };
}
