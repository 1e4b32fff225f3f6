import { useState } from 'react';
import * as v from 'valibot';
import { preferences, type PreferenceStorage } from '#lib/storage.ts';

const key = 'conclave.dismissed';
const maxDismissedIds = 200;
const schema = v.fallback(v.pipe(v.string(), v.parseJson(), v.array(v.string())), []);

/** Ids of the items that the user dismissed, most recent first. */
export function dismissedIds(storage: PreferenceStorage = preferences): readonly string[] {
  return v.parse(schema, storage.get(key) ?? '[]');
}

export function dismissId(id: string, storage: PreferenceStorage = preferences): readonly string[] {
  const ids = [...new Set([id, ...dismissedIds(storage)])].slice(0, maxDismissedIds);
  storage.set(key, JSON.stringify(ids));
  return ids;
}

export function useDismissed(): readonly [ids: readonly string[], dismiss: (id: string) => void] {
  const [ids, setIds] = useState(() => dismissedIds());
  return [ids, (id) => setIds(dismissId(id))];
}
