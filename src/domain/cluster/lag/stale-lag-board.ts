import type { LagBoard, LagRow } from './lag-model.ts';

/** The board once it is no longer updated: keeps its replicas and their past values. */
export function toStaleLagBoard(board: LagBoard): LagBoard {
  return { ...board, damaged: 0, behind: 0, unknown: board.replicaCount, rows: board.rows.map(toStaleRow) };
}

function toStaleRow({ isDamaged: _, ...row }: LagRow): LagRow {
  const { log } = row;
  const entries = log.kind === 'behind' ? log.entries : log.kind === 'unknown' ? log.lastEntries : null;
  return {
    ...row,
    presence: { kind: 'unknown' },
    mark: 'unknown',
    store: { kind: 'unknown' },
    log: { kind: 'unknown', lastEntries: entries },
    since: null,
  };
}
