import { Languages } from 'lucide-react';
import { useState } from 'react';
import { currentLanguage, languageName, languages, type Language } from '#text/locale.ts';
import { useTranslation } from '#ui/translate.ts';
import { rememberLanguage } from '#app/i18n/language.ts';
import { showLanguage } from '#app/i18n/start.ts';

/** Chooses the language of the interface. Each language is listed under its own name. */
export function LanguageSwitch() {
  const { t } = useTranslation();
  const [hasFailed, setFailed] = useState(false);
  const choose = async (language: Language) => {
    // Remembered first: if its messages cannot be loaded now, a reload tries again.
    rememberLanguage(language);
    setFailed(!(await showLanguage(language)));
  };
  return (
    <div className="min-w-0">
      <label className="flex h-8 items-center gap-2 rounded-control pl-2 text-text-2 hover:bg-raised hover:text-text pointer-coarse:h-10">
        <Languages size={15} className="shrink-0" aria-hidden />
        <select
          aria-label={t('shell:language')}
          className="h-full min-w-0 flex-1 rounded-control bg-transparent"
          value={currentLanguage()}
          onChange={({ target }) => void choose(languages[target.selectedIndex] ?? 'en')}
        >
          {languages.map((language) => (
            <option key={language} value={language} lang={language} className="bg-panel text-text">
              {languageName(language)}
            </option>
          ))}
        </select>
      </label>
      {hasFailed && (
        <p role="alert" className="text-crit-ink">
          {t('shell:languageFailed')}
        </p>
      )}
    </div>
  );
}
