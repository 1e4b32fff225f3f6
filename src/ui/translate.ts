import i18next from 'i18next';
import { useSyncExternalStore } from 'react';
import { translate, type Translate } from '../text/translator';

export { setMessageContext, type MessageKey, type MessageValues, type Translate } from '../text/translator';

// All components share one translator. The hook of react-i18next copies the instance for each, which slows down tables.
const listeners = new Set<() => void>();
let current = { t: translate(i18next.t) };
i18next.on('languageChanged', () => {
  current = { t: translate(i18next.t) };
  for (const listener of listeners) listener();
});

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/** The same function until the language changes. */
export function useTranslation(): { readonly t: Translate } {
  return useSyncExternalStore(subscribe, () => current);
}
