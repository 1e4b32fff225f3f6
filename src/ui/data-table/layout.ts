import type { Column } from './column';
import { chosenColumns, type ColumnChoice } from './column-choice';

/** The column layout at one width. */
export interface Layout<Row> {
  readonly line1: readonly Column<Row>[];
  /** Columns of the second line, on narrow screens only. */
  readonly line2: readonly Column<Row>[];
  /** The columns that this width shows unless the user chooses otherwise. */
  readonly defaults: readonly Column<Row>[];
  readonly template: string;
  /** In px. A narrower table scrolls sideways. */
  readonly minWidth: number;
  /** In px. */
  readonly rowHeight: number;
  /** In px. */
  readonly headHeight: number;
}

const narrow = 600;
const wide = 900;
const wider = 1340;
const pxPerRem = 16;

/**
 * Rows take two lines below 600 px. The user's choice overrides the defaults at any width, and never moves another
 * column in or out.
 */
export function arrange<Row>(
  columns: readonly Column<Row>[],
  width: number,
  choice: ColumnChoice,
  uniform?: string,
): Layout<Row> {
  const isNarrow = width > 0 && width < narrow;
  const defaults = defaultColumns(
    columns.filter(({ id }) => id !== uniform),
    width,
  );
  const shown = chosenColumns(columns, defaults, choice);
  const line2 = isNarrow ? shown.filter(({ priority }) => priority === 2) : [];
  const line1 = shown.filter((column) => !line2.includes(column));
  return {
    line1,
    line2,
    defaults,
    template: line1.map((column) => column.width).join(' '),
    minWidth: minimumWidth(line1),
    rowHeight: line2.length > 0 ? 56 : isNarrow ? 40 : 32,
    headHeight: 32,
  };
}

/** Priority 3 columns need 900 px, priority 4 columns 1340 px. */
function defaultColumns<Row>(columns: readonly Column<Row>[], width: number): readonly Column<Row>[] {
  const maxPriority = width === 0 || width >= wider ? 4 : width >= wide ? 3 : 2;
  const ranked = columns.filter(({ priority = 1, isHidden = false }) => !isHidden && priority <= maxPriority);
  const optional = ranked
    .filter(({ isOptional }) => isOptional)
    .toSorted((a, b) => (a.priority ?? 1) - (b.priority ?? 1));
  let kept = ranked;
  for (const last of optional.toReversed()) {
    if (width >= narrow && minimumWidth(kept) > width) kept = kept.filter((column) => column !== last);
  }
  return kept;
}

/** In px. A track's minimum is the length that it starts with: `6rem`, `minmax(10rem, 2fr)`. */
function minimumWidth(columns: readonly { readonly width: string }[]): number {
  return (
    columns.reduce((sum, { width }) => sum + Number(/^(?:minmax\()?([\d.]+)rem/u.exec(width)?.[1] ?? 0), 0) * pxPerRem
  );
}
