import { createInstance } from 'i18next';
import { firstMessages } from './catalogues/first-messages';
import { pageMessages } from './catalogues/page-messages';
import { translate, type Translate } from './translator';

/** For the service's webhook. */
export function englishTranslator(): Translate {
  const words = createInstance();
  const resources = { en: { ...firstMessages, ...pageMessages } };
  void words.init({ lng: 'en', resources, initAsync: false, interpolation: { escapeValue: false } });
  return translate(words.t, 'service');
}
