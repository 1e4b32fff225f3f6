import { useCallback, useMemo, useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { ServerName, StreamKey } from '#domain/base/ids.ts';
import { toStaleConsumerRow, type ConsumerRow } from '#domain/cluster/trends/consumer-row.ts';
import {
  toStaleRowTrend,
  toStaleTrend,
  type RowTrend,
  type TimeRange,
  type Trend,
  type TrendKind,
} from '#domain/cluster/trends/trend.ts';
import type { TopicListing } from '#state/engine/row-store.ts';
import { useStaleness } from '#state/engine/use-engine-state.ts';
import { useRow, useRowOfEach, useRows, useStaleRows } from '#state/engine/use-topic.ts';
import { useLateMarks } from './use-late-marks.ts';

/** The history of one subject. `null`: nothing has been recorded yet. */
export function useTrend(kind: TrendKind, id: string, range: TimeRange): Trend | null {
  return useRow('trend', { trend: { kind, id, range } }, toStaleTrend);
}

/** The histories of several servers. Each arrives on its own, and until all are of the same sample, the previous ones stay. */
export function useServerTrends(servers: readonly ServerName[], range: TimeRange): ReadonlyMap<ServerName, Trend> {
  const names = useShallow((same: typeof servers) => same)(servers);
  const rows = useRowOfEach(
    'trend',
    names.map((id) => ({ trend: { kind: 'server', id, range } })),
  );
  const isStale = useStaleness() === 'engine';
  const [last, setLast] = useState<{ readonly names: typeof names; readonly rows: typeof rows }>({ names, rows: [] });
  if (rows !== last.rows && rows.every((row) => row !== undefined && row.asOf === rows[0]?.asOf))
    setLast({ names, rows });
  return useMemo(() => {
    const known = last.names.flatMap((name, index) => {
      const trend = last.rows[index];
      return trend ? [[name, isStale ? toStaleTrend(trend) : trend] as const] : [];
    });
    return new Map(known);
  }, [last, isStale]);
}

/** The trends of all rows of a kind, by id. With `null`, nothing is watched. */
export function useRowTrends(kind: TrendKind | null, range: TimeRange = 'minutes'): ReadonlyMap<string, RowTrend> {
  const listing = useRows('rowTrends', kind && { trend: { kind, id: '', range } });
  const { rows } = useStaleRows(listing, toStaleRowTrend);
  return useMemo(() => new Map(rows.map((row) => [row.id, row])), [rows]);
}

/** Each stream's messages per second. The function keeps its identity while no rate changes, or none is wanted. */
export function useStreamRates(isWanted: boolean): (stream: StreamKey) => number | null {
  const trends = useRowTrends(isWanted ? 'stream' : null);
  return useCallback((stream) => trends.get(stream)?.rate ?? null, [trends]);
}

/** The consumers of all streams, or of one, with their trends. With `null`, nothing is watched. */
export function useConsumerList(stream?: StreamKey | null): TopicListing<ConsumerRow> {
  const listing = useRows('consumerList', stream === undefined ? {} : stream && { stream });
  return useStaleRows(useLateMarks(listing), toStaleConsumerRow);
}
