import type { Siblings } from '#lib/names/siblings.ts';
import { widthInCharacters } from '#widgets/text-width.ts';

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

const narrowest = 14;

/** The width that shows names of this many characters in full, with their replicas and messages. */
export const leftFor = (characters: number): number => 158 + Math.ceil(8.4 * characters);

/** In Latin characters. */
export function longestOf(siblings: Readonly<Record<string, Pick<Siblings, 'names'>>>): number {
  const longer = (a: string, b: string) => (b.length > a.length ? b : a);
  return Math.max(...Object.values(siblings).map(({ names }) => widthInCharacters(names.reduce(longer, ''))));
}

/**
 * Columns share the available width and scroll if they do not fit. `longest` and `longestRow` are the character counts
 * of the longest names.
 */
export function geometry(width: number, columns: number, longest: number, longestRow = 0): Geometry {
  const narrow = width < 600;
  const wanted = leftFor(longestRow);
  const usual = narrow ? 104 : width < 800 ? 190 : 264;
  const isLong = longestRow > 16;
  const least = isLong ? Math.max(usual, Math.min(wanted, Math.floor(0.48 * width))) : usual;
  const widest = Math.min(Math.max(96, 52 + 7 * longest), 280);
  const right = narrow ? 44 : 128;
  const room = Math.max(width - least - right, narrowest);
  const columnWidth = columns === 0 ? widest : Math.min(widest, Math.max(narrowest, Math.floor(room / columns)));
  const all = columnWidth * columns;
  const cellsWidth = Math.min(all, room);
  // Leftover space goes to the names, capped so that they stay close to their cells.
  const left = Math.min(width - right - cellsWidth, Math.max(least, wanted, 420));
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
    showsMessages: left >= (isLong ? Math.min(wanted, 480) : 260),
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
