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
  const memory = new Map<string, string>();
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
        () => memory.get(key) ?? null,
      ),
    set: (key, value) => {
      attempt(
        (storage) => {
          storage.setItem(key, value);
        },
        () => void memory.set(key, value),
      );
    },
    remove: (key) => {
      attempt(
        (storage) => {
          storage.removeItem(key);
        },
        () => void memory.delete(key),
      );
    },
  };
}

/** Kept until the browser's data is cleared. */
export const preferences = withMemoryFallback(() => localStorage);
/** Kept for this tab. */
export const tabStorage = withMemoryFallback(() => sessionStorage);
