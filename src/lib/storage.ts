import { sha256 } from '@noble/hashes/sha2.js';
import { utf8ToBytes } from '@noble/hashes/utils.js';
import * as v from 'valibot';

/** Storage for small preferences. Never for secrets. */
export interface PreferenceStorage {
  get(key: string): string | null;
  set(key: string, value: string): void;
  remove(key: string): void;
}

/**
 * Wraps browser storage, and falls back to memory where it throws: in frames with third-party storage blocked, and in
 * sandboxes without their own origin.
 */
export function withMemoryFallback(open: () => Storage): PreferenceStorage {
  const memory = inMemory();
  const attempt = <T>(act: (storage: Storage) => T, instead: () => T): T => {
    try {
      return act(open());
    } catch {
      return instead();
    }
  };
  return {
    get: (key) =>
      attempt(
        (storage) => storage.getItem(key),
        () => memory.get(key),
      ),
    set: (key, value) => {
      attempt(
        (storage) => {
          storage.setItem(key, value);
        },
        () => memory.set(key, value),
      );
    },
    remove: (key) => {
      attempt(
        (storage) => {
          storage.removeItem(key);
        },
        () => memory.remove(key),
      );
    },
  };
}

const browser = { lasting: withMemoryFallback(() => localStorage), tab: withMemoryFallback(() => sessionStorage) };
let places: Readonly<Record<keyof typeof browser, PreferenceStorage>> = browser;
let confined: { readonly prefix: string; readonly drafts: Map<string, string> } | null = null;
const holderListeners = new Set<() => void>();

/** Kept until the browser's data is cleared. */
export const preferences = within(() => places.lasting, '');
/** Kept for this tab. */
export const tabStorage = within(() => places.tab, '');

/**
 * For a frame, whose storage is shared by everyone who uses its host in this browser. From now on, preferences are
 * those of one holder, and whatever is kept for the tab, such as drafts, ends with the document. `null`: so do preferences.
 * Returns a function that undoes it.
 */
export function confineStorage(holder: string | null): () => void {
  const before = { confined, places };
  const prefix = holder === null ? null : `conclave.frame.${sha256(utf8ToBytes(holder)).slice(0, 12).toBase64()}.`;
  confined = prefix === null ? null : { prefix, drafts: new Map(takeCarriedOver(prefix)) };
  places = {
    lasting: prefix === null ? inMemory() : within(() => browser.lasting, prefix),
    tab: inMemory(confined?.drafts),
  };
  for (const listener of holderListeners) listener();
  return () => void ({ confined, places } = before);
}

/**
 * For a module that remembers something of the user beyond its components. In a frame, `reset` is called when the first
 * holder is signed in and when the host revokes the token, each time after the storage has changed.
 */
export function onHolderChange(reset: () => void): void {
  holderListeners.add(reset);
}

/** Call just before a reload. What a frame keeps for the tab then reaches the next document, if it has the same holder. */
export function carryOverConfined(): void {
  if (confined !== null) browser.tab.set(confined.prefix, JSON.stringify([...confined.drafts]));
}

function takeCarriedOver(key: string): readonly [string, string][] {
  const text = browser.tab.get(key);
  browser.tab.remove(key);
  return v.parse(v.fallback(v.pipe(v.string(), v.parseJson(), v.array(v.tuple([v.string(), v.string()]))), []), text);
}

/** Removes all that was kept since {@link confineStorage}, and the holder's earlier preferences. */
export function forgetConfined(): void {
  const prefix = confined?.prefix;
  confineStorage(null);
  if (prefix === undefined || isStorageBlocked()) return;
  for (const key of Object.keys(localStorage)) if (key.startsWith(prefix)) localStorage.removeItem(key);
}

export function isStorageBlocked(): boolean {
  try {
    localStorage.getItem('conclave');
    return false;
  } catch {
    return true;
  }
}

function within(storage: () => PreferenceStorage, prefix: string): PreferenceStorage {
  return {
    get: (key) => storage().get(prefix + key),
    set: (key, value) => storage().set(prefix + key, value),
    remove: (key) => storage().remove(prefix + key),
  };
}

function inMemory(memory = new Map<string, string>()): PreferenceStorage {
  return {
    get: (key) => memory.get(key) ?? null,
    set: (key, value) => void memory.set(key, value),
    remove: (key) => void memory.delete(key),
  };
}
