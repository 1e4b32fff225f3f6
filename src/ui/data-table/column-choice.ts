import { useSyncExternalStore } from 'react';
import { isRecord } from '../../lib/is-record';
import { onHolderChange, preferences } from '../../lib/storage';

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

/** Whatever cannot be read counts as not chosen. */
export function parseChoice(stored: string | null): ColumnChoice {
  try {
    const parsed: unknown = JSON.parse(stored ?? '{}');
    const entries = isRecord(parsed) ? Object.entries(parsed) : [];
    return new Map(entries.filter((entry): entry is [string, boolean] => typeof entry[1] === 'boolean'));
  } catch {
    return defaultChoice;
  }
}

const keyOf = (table: string) => `conclave.columns.${table}`;

/** Shared by all tables of one name, and still right if the browser's storage is full. */
const choices = new Map<string, ColumnChoice>();
onHolderChange(() => choices.clear());
const listeners = new Set<() => void>();

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

function choiceOf(table: string): ColumnChoice {
  const choice = choices.get(table) ?? parseChoice(preferences.get(keyOf(table)));
  choices.set(table, choice);
  return choice;
}

export function saveChoice(table: string, choice: ColumnChoice): void {
  choices.set(table, choice);
  if (choice.size === 0) preferences.remove(keyOf(table));
  else preferences.set(keyOf(table), JSON.stringify(Object.fromEntries(choice)));
  for (const listener of listeners) listener();
}

export function useColumnChoice(table: string): ColumnChoice {
  return useSyncExternalStore(subscribe, () => choiceOf(table));
}
