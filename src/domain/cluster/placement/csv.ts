import { furthestBehind } from './arrange.ts';
import type { PlacementColumn } from './columns.ts';
import { escapeCsvField } from '#lib/csv-field.ts';
import type { PlacementRow } from './row.ts';

/**
 * The matrix as CSV: one line per stream, and one column per server with its replica's state. No byte order mark, which
 * scripts would read as part of the first column name.
 */
export function placementCsv(rows: readonly PlacementRow[], columns: readonly PlacementColumn[]): string {
  const head = [
    'account',
    'stream',
    'replicas',
    'health',
    'leader',
    'survives',
    'messages',
    'bytes',
    'messages_behind',
  ];
  const lines = [[...head, ...columns.map(({ name }) => name)], ...rows.map((row) => [...fixed(row), ...cells(row)])];
  return lines.map((line) => `${line.map(escapeCsvField).join(',')}\r\n`).join('');

  function cells(row: PlacementRow): readonly string[] {
    const states = new Map(row.cells.map(({ server, state }) => [server, state]));
    return columns.map(({ name }) => states.get(name) ?? '');
  }
}

/** Unknown values are empty, never 0. */
function fixed(row: PlacementRow): readonly string[] {
  const { stream, survival, leader } = row;
  return [
    stream.accountName,
    stream.name,
    text(stream.configuredReplicas),
    stream.health,
    leader ?? '',
    survival.kind === 'losses' ? String(survival.more) : survival.kind === 'unknown' ? '' : survival.kind,
    text(stream.state?.messages),
    text(stream.state?.bytes),
    text(furthestBehind(row)),
  ];
}

const text = (value: number | bigint | null | undefined) =>
  value === null || value === undefined ? '' : String(value);
