/** The matrix's horizontal layout, in CSS px. */
export interface Geometry {
  readonly width: number;
  /** The width of the stream names. */
  readonly left: number;
  readonly columnWidth: number;
  readonly columns: number;
  /** The width of the visible columns. */
  readonly cellsWidth: number;
  /** The width of the fault tolerance column. */
  readonly right: number;
  /** The width of the columns beyond {@link cellsWidth}, which is the scroll range. */
  readonly scrollWidth: number;
  /** Whether the message count is shown next to the name. */
  readonly showsMessages: boolean;
  /** Whether column names are rotated to read upwards. */
  readonly upright: boolean;
  readonly headHeight: number;
}

/** Columns at least this wide (px) show names, labels and numbers, truncated if necessary. */
export const minTextColumnWidth = 56;

const widest = 96;
const narrowest = 14;

/**
 * Columns share the available width and scroll if they do not fit. `longest` is the character count of the longest
 * column name.
 */
export function geometry(width: number, columns: number, longest: number): Geometry {
  const narrow = width < 600;
  const least = narrow ? 104 : width < 800 ? 190 : 264;
  const right = narrow ? 44 : 128;
  const room = Math.max(width - least - right, narrowest);
  const columnWidth = columns === 0 ? widest : Math.min(widest, Math.max(narrowest, Math.floor(room / columns)));
  const all = columnWidth * columns;
  const cellsWidth = Math.min(all, room);
  // Leftover space goes to the names, capped so that they stay close to their cells.
  const left = Math.min(width - right - cellsWidth, Math.max(least, 420));
  // Short names are rotated only if even they do not fit next to their mark.
  const upright = columnWidth < minTextColumnWidth && 28 + 8 * longest > columnWidth;
  return {
    width,
    left,
    columnWidth,
    columns,
    cellsWidth,
    right,
    scrollWidth: all - cellsWidth,
    showsMessages: left >= 260,
    upright,
    headHeight: upright ? Math.min(88, Math.max(44, 28 + 7 * longest)) : 44,
  };
}

/** Returns the column at an x position; -1 outside the cells. */
export function columnAt({ left, columnWidth, cellsWidth, columns }: Geometry, x: number, scrollLeft: number): number {
  if (x < left || x >= left + cellsWidth) return -1;
  const column = Math.floor((x - left + scrollLeft) / columnWidth);
  return column < columns ? column : -1;
}
