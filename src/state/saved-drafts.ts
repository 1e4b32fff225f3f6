import { tabStorage, type PreferenceStorage } from './storage';

/** What somebody was typing when the page went, for this tab only. Never a login. */
export interface KeptDraft {
  /** ms since 1970, by this browser's clock. */
  readonly at: number;
  readonly drafts: unknown;
  /** What the form does not show and a request holds. */
  readonly beside: unknown;
  /** Of an edit: what it began with, as it was told. The first release kept none, and all fields instead of those typed. */
  readonly start?: unknown;
}

/** Where one draft is kept. */
export interface DraftKeys {
  readonly own: string;
  /** Where the first release kept it: by the name of the cluster, which another cluster may have, too. */
  readonly released: string;
}

/** `what`: the kind of draft; `place`: what it is of, within the cluster. */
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

/** JSON has no form for integers beyond 2^53. */
const mark = 'conclave.bigint';

function encodeBigInt(_key: string, value: unknown): unknown {
  return typeof value === 'bigint' ? { [mark]: String(value) } : value;
}

function decodeBigInt(_key: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || !(mark in value)) return value;
  const digits = value[mark];
  return typeof digits === 'string' && /^-?\d{1,20}$/.test(digits) ? BigInt(digits) : value;
}
