import type { KeyStore } from '#engine/sign-in/key-store.ts';

export function memoryKeyStore(): KeyStore {
  const kept = new Map<string, CryptoKey>();
  return {
    load: (name) => Promise.resolve(kept.get(name) ?? null),
    save: (name, key) => Promise.resolve(void kept.set(name, key)),
    clear: (name) => Promise.resolve(void kept.delete(name)),
  };
}
