import { useMemo } from 'react';
import type { ClusterRow } from '#contract/features/cluster.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { ConsumerRow } from '#domain/cluster/trends/consumer-row.ts';
import type { TopicListing } from '#state/engine/row-store.ts';
import { useSelected } from '#state/engine/use-topic.ts';

/** A row of the consumer list names only its leader. */
type Replicated = Pick<StreamModel, 'mark' | 'replicas'> | Pick<ConsumerRow, 'mark' | 'leader'>;

type IsLate = (server: string | null) => boolean;

/*
 * A stream or consumer loses its green while one of its servers is late. Only on screen, and only the mark: its health
 * and its replicas stay as they are, because plans and checklists rest on them.
 *
 * A server that is down or out of sight counts too. The cluster's row says so before the new rows of its streams have
 * reached the page, and they would turn green in between.
 */

/** Their names, a line each, so that the value is the same from poll to poll. `null`: no server can be seen. */
function lateServersOf({ link, rounds, summary }: ClusterRow): string | null {
  if (link !== 'live') return null;
  return [...rounds.flatMap(({ late }) => late), ...summary.unresponsive.map(({ server }) => server)].join('\n');
}

/** `null` while no server is late. */
function useIsLate(): IsLate | null {
  const late = useSelected('cluster', {}, ({ rows: [row] }) => (row ? lateServersOf(row) : ''));
  return useMemo(() => {
    const names: readonly (string | null)[] | undefined = late?.split('\n');
    return late === '' ? null : (server) => names?.includes(server) ?? true;
  }, [late]);
}

const serversOf = (row: Replicated) => ('replicas' in row ? row.replicas.map(({ server }) => server) : [row.leader]);

function marked<Row extends Replicated>(row: Row, isLate: IsLate): Row {
  return row.mark === 'ok' && serversOf(row).some(isLate) ? { ...row, mark: 'unknown' } : row;
}

export function useLateMark(row: StreamModel | null | undefined): StreamModel | null | undefined {
  const isLate = useIsLate();
  return useMemo(() => (row && isLate ? marked(row, isLate) : row), [row, isLate]);
}

export function useLateMarks<Row extends Replicated>(listing: TopicListing<Row>): TopicListing<Row> {
  const isLate = useIsLate();
  return useMemo(
    () => (isLate ? { ...listing, rows: listing.rows.map((row) => marked(row, isLate)) } : listing),
    [listing, isLate],
  );
}
