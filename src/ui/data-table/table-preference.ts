import { createStore, useStore } from 'zustand';
import { isRecord } from '#lib/is-record.ts';
import { onHolderChange, preferences } from '#lib/storage.ts';

/** Something that the browser remembers for the columns of each table, by their ids. */
export function tablePreference<Value>(prefix: string, isValue: (value: unknown) => value is Value) {
  type Values = ReadonlyMap<string, Value>;
  // Shared by all tables of one name, and still right if the browser's storage is full.
  const byTable = new Map<string, Values>();
  onHolderChange(() => byTable.clear());
  const saves = createStore(() => 0);

  const read = (table: string): Values => {
    const stored = () => entriesOf(preferences.get(prefix + table));
    const values = byTable.get(table) ?? new Map(stored().filter((one): one is [string, Value] => isValue(one[1])));
    byTable.set(table, values);
    return values;
  };

  const save = (table: string, values: Values): void => {
    byTable.set(table, values);
    if (values.size === 0) preferences.remove(prefix + table);
    else preferences.set(prefix + table, JSON.stringify(Object.fromEntries(values)));
    saves.setState((count) => count + 1);
  };

  const useValues = (table: string): Values => useStore(saves, () => read(table));
  return { useValues, save };
}

/** Whatever cannot be read counts as not set. */
function entriesOf(stored: string | null): readonly [string, unknown][] {
  try {
    const parsed: unknown = JSON.parse(stored ?? '{}');
    return isRecord(parsed) ? Object.entries(parsed) : [];
  } catch {
    return [];
  }
}
