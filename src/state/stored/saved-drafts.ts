import { tabStorage, type PreferenceStorage } from '#lib/storage.ts';

/** Unsaved form input from when the page was left, for this tab only. Never contains credentials. */
export interface KeptDraft {
  /** Milliseconds since 1970, by the engine's clock. */
  readonly at: number;
  readonly drafts: unknown;
  /** Request fields that the form does not show. */
  readonly beside: unknown;
  /**
   * For an edit: the original configuration, as reported. The first release omitted it, and stored all fields instead
   * of only the edited ones.
   */
  readonly start?: unknown;
}

/** The storage keys of one draft. */
export interface DraftKeys {
  readonly own: string;
  /** The first release's key. It uses the cluster's name, which another cluster may share. */
  readonly released: string;
}

/** `what`: the kind of draft. `place`: its target within the cluster. */
export function draftKeys(what: string, place: string, cluster: { readonly store: string; readonly name: string }) {
  return {
    own: `conclave.typed.${[what, cluster.store, place].join('\n')}`,
    released: `conclave.draft.${[what, cluster.name, place].join('\n')}`,
  } satisfies DraftKeys;
}

export function loadSavedDraft(key: string, storage: PreferenceStorage = tabStorage): KeptDraft | null {
  const text = storage.get(key);
  if (text === null) return null;
  try {
    const kept: unknown = JSON.parse(text, decodeBigInt);
    if (typeof kept !== 'object' || kept === null || !('at' in kept) || !('drafts' in kept)) return null;
    const { at, drafts } = kept;
    if (typeof at !== 'number') return null;
    const beside = 'beside' in kept ? kept.beside : null;
    return { at, drafts, beside, ...('start' in kept ? { start: kept.start } : {}) };
  } catch {
    return null;
  }
}

export function saveDraft(key: string, draft: KeptDraft, storage: PreferenceStorage = tabStorage): void {
  storage.set(key, JSON.stringify(draft, encodeBigInt));
}

export function forgetDraft(key: string, storage: PreferenceStorage = tabStorage): void {
  storage.remove(key);
}

/** JSON cannot represent integers beyond 2^53. */
const mark = 'conclave.bigint';

function encodeBigInt(_key: string, value: unknown): unknown {
  return typeof value === 'bigint' ? { [mark]: String(value) } : value;
}

function decodeBigInt(_key: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || !(mark in value)) return value;
  const digits = value[mark];
  return typeof digits === 'string' && /^-?\d{1,20}$/.test(digits) ? BigInt(digits) : value;
}
