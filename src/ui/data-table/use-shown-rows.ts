import { useCallback } from 'react';
import { useSteps } from '#ui/use-steps.ts';
import { nameWidths, type ColumnWidths } from './column-widths.ts';
import { shownRows, type RowSelection } from './shown-rows.ts';

/** A selection with its result. */
export interface ShownRows<Row> extends RowSelection<Row> {
  readonly shown: readonly Row[];
  readonly nameWidths: ColumnWidths;
  readonly isLong: boolean;
}

/** A table with more rows than fill a screen is sorted in short tasks. */
export const maxRowsAtOnce = 60;

/** The rows to show. Those of a long table follow their selection after a moment, and are `null` at first. */
export function useShownRows<Row>(selection: RowSelection<Row>): ShownRows<Row> | null {
  const isLong = selection.rows.length > maxRowsAtOnce;
  const select = useCallback(
    function* () {
      const shown = yield* shownRows(selection);
      return { ...selection, shown, nameWidths: yield* nameWidths(selection.columns, selection.rows), isLong };
    },
    [selection, isLong],
  );
  const result = useSteps(select, isLong);
  return isLong && result?.rows.length === 0 ? null : result;
}
