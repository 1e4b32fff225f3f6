import i18next from 'i18next';
import { loadPageMessages, loadStreamingMessages, loadWizardMessages, startI18n } from '#app/i18n/start.ts';
import { english } from '#text/catalogues/catalogues.ts';
import { translate, type Translate } from '#text/translator.ts';

/** An English translator, for code that builds text outside a component. */
export async function englishTranslator(): Promise<Translate> {
  const words = i18next.createInstance();
  await words.init({ lng: 'en', resources: { en: english }, interpolation: { escapeValue: false } });
  return translate(words.t);
}

/** Loads all messages, for component tests. */
export async function loadEnglishMessages(): Promise<void> {
  await startI18n();
  await loadPageMessages();
  await loadWizardMessages();
  await loadStreamingMessages();
}
