import { useEffect, useState, type Dispatch, type SetStateAction } from 'react';
import * as v from 'valibot';
import { carryOverConfined, onHolderChange, tabStorage } from '#lib/storage.ts';
import { clusterPrefix } from '#state/cluster-path.ts';

/**
 * Carries what was typed across the reload that an upgrade needs. It is in storage only from the end of one page until the
 * start of the next. Never keep credentials or the typed confirmation of an action.
 *
 * Each of the service's clusters has its own, because they share the origin and may share all names.
 * Another build reads the values, so they are validated, and their names and shapes should stay the same.
 */
const keyFor = (pathname: string) => `conclave.input${clusterPrefix(pathname)}`;
const storageKey = keyFor('location' in globalThis ? location.pathname : '');
const stored = v.fallback(v.pipe(v.string(), v.parseJson(), v.array(v.tuple([v.string(), v.unknown()]))), []);

let inputs = takeStored();
onHolderChange(() => (inputs = takeStored()));

/** Reloads the page. The URL keeps the place, and the next page gets the kept input. */
export function reloadWithInput(): void {
  // Not stored at once, because the user may still choose to stay.
  addEventListener('pagehide', () => store(storageKey));
  location.reload();
}

/** Like {@link reloadWithInput}, but to another address of the same cluster. */
export function moveWithInput(address: URL): void {
  addEventListener('pagehide', () => store(keyFor(address.pathname)));
  location.replace(address);
}

/** Keeps a value that JSON can represent. Bytes are left out: a file may be far larger than the storage. */
export function keepInput(name: string, value: unknown): void {
  inputs.set(name, value);
}

/** The kept value, or `undefined` if there is none that fits the schema. */
export function keptInput<Value>(name: string, schema: v.GenericSchema<unknown, Value>): Value | undefined {
  const parsed = v.safeParse(schema, inputs.get(name));
  return parsed.success ? parsed.output : undefined;
}

/** `useState` whose value is kept while the component is mounted. `name` must say what the input is for. */
export function useKeptState<Value>(
  name: string,
  schema: v.GenericSchema<unknown, Value>,
  initial: () => NoInfer<Value>,
): readonly [Value, Dispatch<SetStateAction<Value>>] {
  const [value, setValue] = useState(() => keptInput(name, schema) ?? initial());
  useEffect(() => {
    keepInput(name, value);
    return () => void inputs.delete(name);
  }, [name, value]);
  return [value, setValue];
}

function takeStored(): Map<string, unknown> {
  const text = tabStorage.get(storageKey);
  tabStorage.remove(storageKey);
  return new Map(v.parse(stored, text));
}

function store(key: string): void {
  const withoutBytes = (_key: string, value: unknown) => (value instanceof Uint8Array ? null : value);
  tabStorage.set(key, JSON.stringify([...inputs], withoutBytes));
  carryOverConfined();
}
