/** The one place where the service uses the texts and addresses of the pages. None of these files loads React. */
import { createInstance } from 'i18next';
import { firstMessages } from '../../app/i18n/first-messages';
import { pageMessages } from '../../app/i18n/page-messages';
import { translate, type Translate } from '../../ui/translator';

export { paths } from '../../state/paths';
export { describeDeliveryFailure } from '../../widgets/delivery-failure';
export { describeFinding, subjectText } from '../../widgets/findings/finding-text';

export function englishTranslator(): Translate {
  const words = createInstance();
  const resources = { en: { ...firstMessages, ...pageMessages } };
  void words.init({ lng: 'en', resources, initAsync: false, interpolation: { escapeValue: false } });
  return translate(words.t, 'service');
}
