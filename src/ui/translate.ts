import i18next from 'i18next';
import { createStore, useStore } from 'zustand';
import { translate, type Translate } from '#text/translator.ts';

export { setMessageContext, type MessageKey, type MessageValues, type Translate } from '#text/translator.ts';

// All components share one translator. The hook of react-i18next copies the instance for each, which slows down tables.
const translator = createStore(() => ({ t: translate(i18next.t) }));
i18next.on('languageChanged', () => translator.setState({ t: translate(i18next.t) }));

/** The English words of a message, which people search by in any language. */
export const inEnglish: Translate = translate(i18next.getFixedT('en'));

/** The same function until the language changes. */
export function useTranslation(): { readonly t: Translate } {
  return useStore(translator);
}
