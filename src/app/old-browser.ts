import i18next from 'i18next';
import { translate } from '#text/translator.ts';
import { preferredLanguage } from './i18n/language.ts';
import { showLanguage, startI18n } from './i18n/start.ts';

/** Without these, replies would be taken for malformed, and figures would be missing. */
export const isOldBrowser = (): boolean => !('fromBase64' in Uint8Array && 'rawJSON' in JSON);

export async function refuseOldBrowser(): Promise<void> {
  await startI18n();
  await showLanguage(preferredLanguage());
  const notice = document.createElement('p');
  notice.role = 'alert';
  notice.className = 'p-6 type-lead';
  // A wall is read from across the room. Not a class, because the browser of a TV may not understand the style sheet.
  if ('wall' in document.documentElement.dataset)
    notice.style.cssText = 'margin:0;padding:7vmin;font-size:8vmin;line-height:1.25';
  notice.textContent = translate(i18next.t)('shell:oldBrowser');
  document.getElementById('root')?.replaceChildren(notice);
}
