import { useDeferredValue, useMemo, useState } from 'react';
import type { ServerModel } from '../../domain/cluster/model/cluster-model';
import {
  holdersOf,
  placementColumns,
  unreadServers,
  type ColumnOrder,
  type PlacementColumn,
} from '../../domain/cluster/placement/columns';
import { placementContext, type PlacementContext } from '../../domain/cluster/placement/constraints';
import type { RateOf } from '../../domain/cluster/placement/heat';
import { PlacementRowCache, type PlacementRow } from '../../domain/cluster/placement/row';
import { useServers, useStreams } from '../../state/use-rows';
import { useStreamRates } from '../../state/use-trends';
import { useThrottled } from '../../ui/use-throttled';

/** The matrix's rows (all streams), its columns, and lookups shared by many cells. */
export interface Placement {
  readonly loaded: boolean;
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

/** Deferred until the page has handled a key press or shown a poll: 10,000 streams take about 10 ms. */
export function usePlacement(order: ColumnOrder, needsRates: boolean): Placement {
  const { rows: servers } = useServers();
  const { rows: streams, loaded } = useStreams();
  const asked = useMemo(() => ({ servers, streams, loaded }), [servers, streams, loaded]);
  const deferred = useDeferredValue(
    useThrottled(asked, loaded && streams.length > largeClusterStreams ? throttleMs : 0),
  );
  const [maker] = useState(() => new PlacementRowCache());
  const rows = useMemo(() => maker.rows(deferred.streams, unreadServers(deferred.servers)), [maker, deferred]);
  const holders = useMemo(() => holdersOf(rows), [rows]);
  const columns = useMemo(() => placementColumns(deferred.servers, holders, order), [deferred, holders, order]);
  const context = useMemo(() => placementContext(deferred.servers), [deferred]);
  const rateOf = useStreamRates(needsRates);
  return useMemo(
    () => ({ loaded: deferred.loaded, servers: deferred.servers, rows, columns, context, rateOf }),
    [deferred, rows, columns, context, rateOf],
  );
}
