import { useSyncExternalStore } from 'react';
import { preferences } from '#lib/storage.ts';

export type Theme = 'dark' | 'light';

const root = document.documentElement;

/**
 * The theme on `<html>`. `theme-init.js` sets it before the first paint and follows the system; this module sets the
 * user's choice.
 */
const currentTheme = (): Theme => (root.dataset['theme'] === 'light' ? 'light' : 'dark');

function subscribe(onChange: () => void): () => void {
  const observer = new MutationObserver(onChange);
  observer.observe(root, { attributes: true, attributeFilter: ['data-theme'] });
  return () => observer.disconnect();
}

function choose(theme: Theme): void {
  root.dataset['theme'] = theme;
  preferences.set('conclave.theme', theme);
}

/** Returns the current theme and a setter that persists the choice. */
export function useTheme(): readonly [Theme, (theme: Theme) => void] {
  return [useSyncExternalStore(subscribe, currentTheme), choose];
}
