import i18next from 'i18next';
import { firstMessages } from '#text/catalogues/first-messages.ts';
import { setLocale, type Language } from '#text/locale.ts';

type Namespaces = Readonly<Record<string, object>>;

const loaders: Readonly<Record<Language, () => Promise<Namespaces>>> = {
  en: () => Promise.resolve(firstMessages),
  'zh-CN': async () => (await import('#text/catalogues/chinese.ts')).chinese,
};

/** Starts in English, whose first messages are part of the page and so cannot fail to load. */
export async function startI18n(): Promise<void> {
  await i18next.init({
    lng: 'en',
    fallbackLng: 'en',
    defaultNS: 'ui',
    ns: Object.keys(firstMessages),
    resources: { en: firstMessages },
    // React escapes what it renders; escaping twice would show entities.
    interpolation: { escapeValue: false },
  });
}

/**
 * Switches messages and locale without a reload, which would end the session. Resolves with `false`, and changes nothing, if
 * the messages cannot be loaded.
 */
export async function showLanguage(language: Language): Promise<boolean> {
  const namespaces = await loaders[language]().catch(() => null);
  if (namespaces === null) return false;
  addMessages(language, namespaces);
  setLocale(language);
  document.documentElement.lang = language;
  await i18next.changeLanguage(language);
  return true;
}

/** Loads the English messages of the pages. Awaited before the first page renders. */
export async function loadPageMessages(): Promise<void> {
  addMessages('en', (await import('#text/catalogues/page-messages.ts')).pageMessages);
}

/** Loads the English messages of the wizards. Awaited before the first wizard renders. */
export async function loadWizardMessages(): Promise<void> {
  addMessages('en', (await import('#text/catalogues/wizard-messages.ts')).wizardMessages);
}

/** Loads the English messages of the NATS Streaming page. */
export async function loadStreamingMessages(): Promise<void> {
  addMessages('en', (await import('#text/catalogues/streaming-messages.ts')).streamingMessages);
}

export function addMessages(language: Language, namespaces: Namespaces): void {
  for (const [namespace, messages] of Object.entries(namespaces)) {
    if (!i18next.hasResourceBundle(language, namespace)) i18next.addResourceBundle(language, namespace, messages);
  }
}
