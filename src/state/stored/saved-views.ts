import { useMemo } from 'react';
import * as v from 'valibot';
import { createStore, useStore } from 'zustand';
import { compareNames } from '#lib/compare-names.ts';
import { preferences } from '#lib/storage.ts';
import { useStoreKey } from '#state/cluster/use-rows.ts';

/** A page with its filter and order, under a name of the user's. */
export interface SavedView {
  readonly name: string;
  /** The address after the cluster's key: `streams?filter=orders`. */
  readonly place: string;
}

export const maxSavedViews = 50;
export const maxViewName = 60;

const viewSchema = v.object({ name: v.string(), place: v.string() });
const storedSchema = v.fallback(v.pipe(v.string(), v.parseJson(), v.array(v.unknown())), []);

/** Whatever cannot be read is left out. */
export function parseViews(stored: string | null): readonly SavedView[] {
  return v.parse(storedSchema, stored).filter((view) => v.is(viewSchema, view));
}

/** These open something for a moment, and are no part of a view. */
const passing = ['action', 'incident'];

/** The place of an address such as `#/c/C1/streams?sort=-bytes`. */
export function placeOf(href: string): string {
  const [, path = '', query = ''] = /^#\/c\/[^/?]+\/?([^?]*)\??(.*)$/su.exec(href) ?? [];
  const search = new URLSearchParams(query);
  for (const name of passing) search.delete(name);
  return [path, search.toString()].filter(Boolean).join('?');
}

export function viewHref(cluster: string, { place }: SavedView): string {
  return `#/c/${encodeURIComponent(cluster)}/${place}`;
}

/** Only counts: the views themselves are read from the storage, which other tabs write too. */
const changes = createStore(() => 0);
const noteChange = () => changes.setState((count) => count + 1);
if (typeof window !== 'undefined') addEventListener('storage', noteChange);

interface SavedViews {
  /** By name. */
  readonly views: readonly SavedView[];
  /** Saves a view under that name, or with `null` deletes it. Missing until the cluster has been identified. */
  readonly change: ((name: string, place: string | null) => void) | null;
}

/** The views of this cluster in this browser. */
export function useSavedViews(): SavedViews {
  const store = useStoreKey();
  const key = store === null ? null : `conclave.views.${store}`;
  const stored = useStore(changes, () => (key === null ? null : preferences.get(key)));
  return useMemo(() => {
    const views = parseViews(stored);
    if (key === null) return { views, change: null };
    const change = (name: string, place: string | null) => {
      const others = parseViews(preferences.get(key)).filter((view) => view.name !== name);
      const next = place === null ? others : [...others, { name, place }];
      preferences.set(key, JSON.stringify(next.toSorted((a, b) => compareNames(a.name, b.name))));
      noteChange();
    };
    return { views, change };
  }, [key, stored]);
}
