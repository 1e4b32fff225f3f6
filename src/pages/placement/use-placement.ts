import { useCallback, useMemo, useState } from 'react';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import {
  holdersOf,
  placementColumns,
  unreadServers,
  type ColumnOrder,
  type PlacementColumn,
} from '#domain/cluster/placement/columns.ts';
import { placementContext, type PlacementContext } from '#domain/cluster/placement/constraints.ts';
import type { RateOf } from '#domain/cluster/placement/heat.ts';
import { PlacementRowCache, type PlacementRow } from '#domain/cluster/placement/row.ts';
import { useServers } from '#state/cluster/use-rows.ts';
import { useStreams } from '#state/cluster/use-streams.ts';
import { useStreamRates } from '#state/cluster/use-trends.ts';
import { useSteps } from '#ui/use-steps.ts';
import { useThrottled } from '#ui/use-throttled.ts';

/** The matrix's rows (all streams), its columns, and lookups shared by many cells. */
export interface Placement {
  readonly loaded: boolean;
  readonly isReading: boolean;
  readonly servers: readonly ServerModel[];
  readonly rows: readonly PlacementRow[];
  readonly columns: readonly PlacementColumn[];
  readonly context: PlacementContext;
  readonly rateOf: RateOf;
}

/**
 * Above this many streams, polling goes account by account, and the twenty parts of one poll should not cause twenty
 * renders.
 */
const largeClusterStreams = 2_000;
/** In ms. */
const throttleMs = 1_000;

const unloaded = { loaded: false, isReading: true, servers: [], rows: [] } as const;

/** The rows of a large cluster follow its streams after a moment: building 10,000 takes about 50 ms. */
export function usePlacement(order: ColumnOrder, needsRates: boolean): Placement {
  const currentServers = useServers().rows;
  const streams = useStreams();
  const current = useMemo(() => ({ servers: currentServers, streams }), [currentServers, streams]);
  const taken = useThrottled(current, streams.loaded && isLarge(streams.rows) ? throttleMs : 0);
  const [cache] = useState(() => new PlacementRowCache());
  const build = useCallback(
    function* () {
      const rows = yield* cache.rows(taken.streams.rows, unreadServers(taken.servers));
      return { ...taken.streams, servers: taken.servers, rows };
    },
    [cache, taken],
  );
  const { loaded, isReading, servers, rows } = useSteps(build, isLarge(taken.streams.rows)) ?? unloaded;
  const holders = useMemo(() => holdersOf(rows), [rows]);
  const columns = useMemo(() => placementColumns(servers, holders, order), [servers, holders, order]);
  const context = useMemo(() => placementContext(servers), [servers]);
  const rateOf = useStreamRates(needsRates);
  return useMemo(
    () => ({ loaded, isReading, servers, rows, columns, context, rateOf }),
    [loaded, isReading, servers, rows, columns, context, rateOf],
  );
}

export function isLarge(streams: readonly unknown[]): boolean {
  return streams.length > largeClusterStreams;
}
