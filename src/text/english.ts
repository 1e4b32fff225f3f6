import { createInstance } from 'i18next';
import { firstMessages } from './catalogues/first-messages.ts';
import { pageMessages } from './catalogues/page-messages.ts';
import { translate, type Translate } from './translator.ts';

/** For the service's webhook. */
export function englishTranslator(): Translate {
  const words = createInstance();
  const resources = { en: { ...firstMessages, ...pageMessages } };
  void words.init({ lng: 'en', resources, initAsync: false, interpolation: { escapeValue: false } });
  return translate(words.t, 'service');
}
