import { preferences } from '#lib/storage.ts';
import { languages, type Language } from '#text/locale.ts';

const storageKey = 'conclave.language';

/** The language that the user chose here; else the first one of the browser that we have; else English. */
export function preferredLanguage(browser: readonly string[] = navigator.languages): Language {
  const chosen = preferences.get(storageKey);
  return (
    languages.find((language) => language === chosen) ??
    browser.flatMap((tag) => languages.filter((language) => writtenForm(language) === writtenForm(tag)))[0] ??
    'en'
  );
}

export function rememberLanguage(language: Language): void {
  preferences.set(storageKey, language);
}

/** Language and script: `zh`, `zh-SG` and `zh-CN` are all `zh-Hans`, while `zh-TW` is `zh-Hant`. */
function writtenForm(tag: string): string | null {
  try {
    const { language, script = '' } = new Intl.Locale(tag).maximize();
    return `${language}-${script}`;
  } catch {
    // Chromium on Linux can report a POSIX locale, such as `en-US@posix`.
    return null;
  }
}
