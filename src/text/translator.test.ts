import { createInstance } from 'i18next';
import { expect, it, onTestFinished } from 'vitest';
import { setMessageContext, translate } from './translator.ts';

it('finds a message that is loaded after it was first asked for, in each context', async () => {
  const words = createInstance();
  const t = translate(await words.init({ lng: 'en', resources: {} }));
  expect(t('ui:close')).toBe('close');
  words.addResourceBundle('en', 'ui', { close: 'Close', close_service: 'Leave' });
  expect(t('ui:close')).toBe('Close');
  setMessageContext('service');
  onTestFinished(() => setMessageContext(null));
  expect(t('ui:close')).toBe('Leave');
});
