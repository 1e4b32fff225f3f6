import { afterEach, expect, it } from 'vitest';
import { englishTranslator } from '#testing/messages.ts';
import { setMessageContext } from './translate.ts';

afterEach(() => setMessageContext(null));

it('uses the wording for the service where there is one, and otherwise the plain message', async () => {
  const t = await englishTranslator();
  expect(t('client:failure.lost')).toContain('background worker');
  setMessageContext('service');
  expect(t('client:failure.lost')).toContain('Conclave service');
  expect(t('shell:unread', { count: 1 })).toBe('1 unreadable response');
});
