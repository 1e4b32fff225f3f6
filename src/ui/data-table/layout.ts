import type { Column } from './column.ts';
import { chosenColumns, type ColumnChoice } from './column-choice.ts';
import { noWidths, type ColumnWidths } from './column-widths.ts';
import { shareWidth } from './share-width.ts';

/** The column layout at one width. */
export interface Layout<Row> {
  readonly line1: readonly Column<Row>[];
  /** Columns of the second line, on narrow screens only. */
  readonly line2: readonly Column<Row>[];
  /** The columns that this width shows unless the user chooses otherwise. */
  readonly defaults: readonly Column<Row>[];
  /** Those of the first line. */
  readonly tracks: readonly Track[];
  /** Not on a phone, where widths that were set in a wider window would not fit. */
  readonly isResizable: boolean;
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
/** The part of a table's width that long names may take from the other columns. */
const nameShare = 0.3;

interface Sizing {
  /** The id of a column that is the same in all rows. */
  readonly uniform?: string | undefined;
  /** What columns need to show their names in full. */
  readonly wanted?: ColumnWidths;
  readonly resized?: ColumnWidths;
}

/**
 * Rows take two lines below 600 px. The user's choice overrides the defaults at any width, and never moves another
 * column in or out.
 */
export function arrange<Row>(
  columns: readonly Column<Row>[],
  width: number,
  choice: ColumnChoice,
  { uniform, wanted = noWidths, resized = noWidths }: Sizing = {},
): Layout<Row> {
  const isNarrow = width > 0 && width < narrow;
  const defaults = defaultColumns(
    columns.filter(({ id }) => id !== uniform),
    width,
    wanted,
  );
  const shown = chosenColumns(columns, defaults, choice);
  const line2 = isNarrow ? shown.filter(({ priority }) => priority === 2) : [];
  const line1 = shown.filter((column) => !line2.includes(column));
  const tracks = tracksOf(line1, width, wanted, isNarrow ? noWidths : resized);
  return {
    line1,
    line2,
    defaults,
    tracks,
    isResizable: !isNarrow,
    minWidth: minimumWidth(tracks),
    rowHeight: line2.length > 0 ? 56 : isNarrow ? 40 : 32,
    headHeight: 32,
  };
}

/** Priority 3 columns need 900 px, priority 4 columns 1340 px. */
function defaultColumns<Row>(
  columns: readonly Column<Row>[],
  width: number,
  wanted: ColumnWidths,
): readonly Column<Row>[] {
  const maxPriority = width === 0 || width >= wider ? 4 : width >= wide ? 3 : 2;
  const ranked = columns.filter(({ priority = 1, isHidden = false }) => !isHidden && priority <= maxPriority);
  const optional = ranked
    .filter(({ isOptional }) => isOptional)
    .toSorted((a, b) => (a.priority ?? 1) - (b.priority ?? 1));
  let kept = ranked;
  for (const last of optional.toReversed()) {
    const needed = minimumWidth(kept) + Math.min(shortfall(kept, wanted), nameShare * width);
    if (width >= narrow && needed > width) kept = kept.filter((column) => column !== last);
  }
  return kept;
}

interface Track extends Pick<Column<never>, 'id' | 'width'> {
  /** The user has set its width. */
  readonly isSet?: boolean;
}

const rem = (px: number) => `${Math.floor(px) / pxPerRem}rem`;

const withMinimum = ({ width }: Track, px: number) => width.replace(/(?<=^(?:minmax\()?)[\d.]+rem/u, rem(px));

/** The grid template of the first line. A column that is cut gets the room that others do not need for their `contents`. */
export function templateOf<Row>(
  { line1, tracks, minWidth }: Layout<Row>,
  width: number,
  contents: ColumnWidths,
): string {
  const claims = tracks.map((track, at) => {
    const usual = minimumWidth([track]);
    const needed = track.isSet ? usual : (contents.get(track.id) ?? usual);
    // A drawing has no width of its own.
    return { usual, needed: line1[at]?.value === null ? Math.max(needed, usual) : needed };
  });
  const widths = shareWidth(claims, Math.max(width, minWidth));
  return tracks.map((track, at) => withMinimum(track, widths[at] ?? 0)).join(' ');
}

/** Names get the room that the minimum widths leave. What is then left is shared out by the tracks' fractions. */
function tracksOf(columns: readonly Track[], width: number, wanted: ColumnWidths, resized: ColumnWidths): Track[] {
  const tracks = columns.map(({ id, width: usual }): Track => {
    const set = resized.get(id);
    return set === undefined ? { id, width: usual } : { id, width: rem(set), isSet: true };
  });
  const spare = Math.min(width - minimumWidth(tracks), nameShare * width);
  if (spare <= 0) return tracks;
  const granted = Math.min(1, spare / shortfall(tracks, wanted));
  return tracks.map((track) => {
    const least = minimumWidth([track]) + granted * shortfall([track], wanted);
    return { ...track, width: withMinimum(track, least) };
  });
}

/** In px: what the names in flexible tracks need beyond the minimum widths. */
function shortfall(tracks: readonly Track[], wanted: ColumnWidths): number {
  return tracks
    .filter(({ width }) => width.startsWith('minmax'))
    .reduce((sum, track) => sum + Math.max(0, (wanted.get(track.id) ?? 0) - minimumWidth([track])), 0);
}

/** In px. A track's minimum is the length that it starts with: `6rem`, `minmax(10rem, 2fr)`. */
function minimumWidth(columns: readonly Track[]): number {
  return (
    columns.reduce((sum, { width }) => sum + Number(/^(?:minmax\()?([\d.]+)rem/u.exec(width)?.[1] ?? 0), 0) * pxPerRem
  );
}
