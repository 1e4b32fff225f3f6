import { afterEach, describe, expect, it } from 'vitest';
import { preferences } from '#lib/storage.ts';
import { preferredLanguage, rememberLanguage } from './language.ts';

afterEach(() => preferences.remove('conclave.language'));

describe('the preferred language', () => {
  it.each([
    [['zh-CN', 'en'], 'zh-CN'],
    [['zh'], 'zh-CN'],
    [['zh-Hans-SG'], 'zh-CN'],
    [['de', 'zh-CN', 'en'], 'zh-CN'],
    [['en-US', 'zh-CN'], 'en'],
    [['zh-TW', 'en'], 'en'],
    [['de'], 'en'],
    [['en-US@posix', 'zh-CN'], 'zh-CN'],
    [[], 'en'],
  ])('of a browser that asks for %j is %s', (browser, language) => {
    expect(preferredLanguage(browser)).toBe(language);
  });

  it('is the chosen one, whatever the browser asks for', () => {
    rememberLanguage('en');
    expect(preferredLanguage(['zh-CN'])).toBe('en');
  });

  it('is that of the browser when the stored one does not exist', () => {
    preferences.set('conclave.language', 'xx');
    expect(preferredLanguage(['zh-CN'])).toBe('zh-CN');
  });
});
