import { use, useMemo, useState } from 'react';
import type { Column } from './column.ts';
import { useColumnChoice } from './column-choice.ts';
import { noWidths, useResizedWidths } from './column-widths.ts';
import { arrange, type Layout } from './layout.ts';
import { TableOriginContext } from './table-context.ts';

/** A new layout renders all rows again, so it stays the same until the rows need another. */
export function useLayout<Row>(
  table: string,
  columns: readonly Column<Row>[],
  rows: readonly Row[],
  width: number,
  needed = noWidths,
): Layout<Row> {
  const choice = useColumnChoice(table);
  const resized = useResizedWidths(table);
  const candidate = use(TableOriginContext).uniform;
  const uniform = useMemo(() => {
    const read = columns.find(({ id }) => id === candidate)?.value;
    if (typeof read !== 'function') return undefined;
    const first = rows[0] === undefined ? null : read(rows[0]);
    return rows.every((row) => read(row) === first) ? candidate : undefined;
  }, [columns, rows, candidate]);

  // Only grows: columns would jump whenever a short-lived consumer or client comes and goes.
  const [wanted, setWanted] = useState(needed);
  const wider = [...needed].filter(([id, px]) => px > (wanted.get(id) ?? 0));
  if (wider.length > 0) setWanted(new Map([...wanted, ...wider]));

  return useMemo(
    () => arrange(columns, width, choice, { uniform, wanted, resized }),
    [columns, width, choice, uniform, wanted, resized],
  );
}
