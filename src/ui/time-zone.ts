import i18next from 'i18next';
import { preferences } from '#lib/storage.ts';
import { setUtc } from '#text/locale.ts';

const storageKey = 'conclave.timeZone';

/** Shows all times in UTC or in local time, also on the next visit. */
export function chooseUtc(isUtc: boolean): void {
  setUtc(isUtc);
  preferences.set(storageKey, isUtc ? 'UTC' : 'local');
  // Renders every text again.
  i18next.emit('languageChanged', i18next.language);
}

export function restoreTimeZone(): void {
  if (preferences.get(storageKey) === 'UTC') setUtc(true);
}
