import { useMemo } from 'react';
import type { StreamModel } from '../../domain/cluster/model/cluster-model';
import type { ConsumerRow } from '../../domain/cluster/trends/consumer-row';
import type { TopicListing } from '../engine/row-store';
import { useSelected } from '../engine/use-topic';

/** A row of the consumer list names only its leader. */
type Replicated = Pick<StreamModel, 'mark' | 'replicas'> | Pick<ConsumerRow, 'mark' | 'leader'>;

/*
 * A stream or consumer loses its green while one of its servers is late. Only on screen, and only the mark: its health
 * and its replicas stay as they are, because plans and checklists rest on them.
 */

/** Their names, a line each, so that the value is the same from poll to poll. */
function useLateServers(): string {
  return useSelected('cluster', {}, ({ rows }) => rows[0]?.rounds.flatMap(({ late }) => late).join('\n') ?? '');
}

const serversOf = (row: Replicated) => ('replicas' in row ? row.replicas.map(({ server }) => server) : [row.leader]);

function marked<Row extends Replicated>(row: Row, late: readonly (string | null)[]): Row {
  return row.mark === 'ok' && serversOf(row).some((server) => late.includes(server))
    ? { ...row, mark: 'unknown' }
    : row;
}

export function useLateMark(row: StreamModel | null | undefined): StreamModel | null | undefined {
  const late = useLateServers();
  return useMemo(() => row && marked(row, late.split('\n')), [row, late]);
}

export function useLateMarks<Row extends Replicated>(listing: TopicListing<Row>): TopicListing<Row> {
  const late = useLateServers();
  return useMemo(() => {
    const names = late.split('\n');
    return late === '' ? listing : { ...listing, rows: listing.rows.map((row) => marked(row, names)) };
  }, [listing, late]);
}
