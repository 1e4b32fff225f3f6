import { tablePreference } from './table-preference.ts';

/**
 * The columns that the user has shown (`true`) or hidden, by id. Only departures from the default are kept, so a column
 * that a later version adds appears as that version intends.
 */
export type ColumnChoice = ReadonlyMap<string, boolean>;

export const defaultChoice: ColumnChoice = new Map();

/** The first column names the row and holds its link, so it is always shown. */
export function chosenColumns<Column extends { readonly id: string }>(
  columns: readonly Column[],
  defaults: readonly Column[],
  choice: ColumnChoice,
): readonly Column[] {
  return columns.filter((column, at) => at === 0 || (choice.get(column.id) ?? defaults.includes(column)));
}

export const { useValues: useColumnChoice, save: saveChoice } = tablePreference(
  'conclave.columns.',
  (value) => typeof value === 'boolean',
);
