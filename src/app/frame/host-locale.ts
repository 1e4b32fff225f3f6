import type { Locale } from '#sdk/protocol.ts';
import { setHour12, setTimeZone } from '#text/locale.ts';
import { preferredLanguage } from '#app/i18n/language.ts';
import { showLanguage } from '#app/i18n/start.ts';

let last: Promise<unknown> = Promise.resolve();

/** In order, because a language that has to be loaded would otherwise overtake the next one. Nothing is stored. */
export function applyHostLocale({ lang, timeZone, hour12 = false }: Locale): Promise<unknown> {
  last = last.then(() => {
    setTimeZone(timeZone ?? null);
    setHour12(hour12);
    return showLanguage(preferredLanguage([lang]));
  });
  return last;
}
