import type { Column } from './column';

/** The column layout at one width. */
export interface Layout<Row> {
  readonly line1: readonly Column<Row>[];
  /** Columns of the second line, on narrow screens only. */
  readonly line2: readonly Column<Row>[];
  readonly template: string;
  /** In px. */
  readonly rowHeight: number;
  /** In px. */
  readonly headHeight: number;
}

const narrow = 600;
const wide = 900;
const wider = 1340;
const pxPerRem = 16;

/** Rows take two lines below 600 px. Priority 3 columns need 900 px, priority 4 columns 1340 px. */
export function arrange<Row>(columns: readonly Column<Row>[], width: number): Layout<Row> {
  const rank = (column: Column<Row>) => column.priority ?? 1;
  if (width > 0 && width < narrow) {
    const line1 = columns.filter((column) => rank(column) === 1);
    const line2 = columns.filter((column) => rank(column) === 2);
    return { line1, line2, template: template(line1), rowHeight: line2.length > 0 ? 56 : 40, headHeight: 32 };
  }
  const maxPriority = width === 0 || width >= wider ? 4 : width >= wide ? 3 : 2;
  const ranked = columns.filter((column) => rank(column) <= maxPriority);
  const fits = width === 0 || minimumWidth(ranked) <= width;
  const line1 = fits ? ranked : ranked.filter((column) => column.isOptional !== true);
  return { line1, line2: [], template: template(line1), rowHeight: 32, headHeight: 32 };
}

/** In px. A track's minimum is the length that it starts with: `6rem`, `minmax(10rem, 2fr)`. */
function minimumWidth(columns: readonly { readonly width: string }[]): number {
  return columns.reduce((sum, { width }) => sum + Number(/([\d.]+)rem/u.exec(width)?.[1] ?? 0) * pxPerRem, 0);
}

function template(columns: readonly { readonly width: string }[]): string {
  return columns.map((column) => column.width).join(' ');
}
