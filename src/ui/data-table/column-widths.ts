import { eachInSteps, type Steps } from '#lib/steps.ts';
import type { Column } from './column.ts';
import { tablePreference } from './table-preference.ts';

/** In px, by column id. */
export type ColumnWidths = ReadonlyMap<string, number>;

export const noWidths: ColumnWidths = new Map();

export const allowedWidth = (width: number): number => Math.round(Math.min(Math.max(width, 44), 2400));

/** The widths that the user has set. */
export const { useValues: useResizedWidths, save: saveResizedWidths } = tablePreference(
  'conclave.widths.',
  (value): value is number => typeof value === 'number' && value === allowedWidth(value),
);

/** In px: a cell's padding, and in the first column also a check box or a mark and a crown. */
const besideName = { first: 64, other: 24 };

/** What each column of names needs to show all of them in full. */
export function* nameWidths<Row>(columns: readonly Column<Row>[], rows: readonly Row[]): Steps<ColumnWidths> {
  const widths = new Map<string, number>();
  for (const [at, { id, names, namesWidth, isHidden = false }] of columns.entries()) {
    if ((names ?? namesWidth) === undefined || isHidden) continue;
    let width = at === 0 ? besideName.first : besideName.other;
    if (namesWidth) width += rows.reduce((widest, row) => Math.max(widest, namesWidth(row)), 0);
    for (const read of Object.values(names ?? {})) {
      let longest = '';
      yield* eachInSteps(rows, (row) => {
        const name = read(row);
        if (typeof name === 'string' && name.length > longest.length) longest = name;
      });
      width += estimatedWidth(longest);
    }
    widths.set(id, Math.ceil(width));
    yield;
  }
  return widths;
}

/** Not measured, so that columns do not move when the font arrives. */
function estimatedWidth(text: string): number {
  const count = (characters: RegExp) => text.match(characters)?.length ?? 0;
  return 7.2 * text.length + 1.3 * count(/\p{Lu}/gu) + 6 * count(/[\u2e80-\ud7ff]/gu);
}
