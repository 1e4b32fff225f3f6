import { describe, expect, it } from 'vitest';
import { checkUrls } from './check-urls.ts';

const fault = (text: string, secure = false) => checkUrls(text, secure).fault?.kind ?? null;

describe('typed server URLs', () => {
  it('may be separated by newlines or commas and have a trailing slash', () => {
    expect(checkUrls(' ws://a:1/\nwss://b:2, wss://c ', false)).toEqual({
      urls: ['ws://a:1', 'wss://b:2', 'wss://c'],
      fault: null,
      plain: true,
    });
  });

  it.each([
    ['', 'empty'],
    ['n1:8080', 'scheme'],
    ['not an address', 'notUrl'],
    ['https://n1', 'scheme'],
    ['nats://n1:4222', 'scheme'],
    ['wss://n1#x', 'fragment'],
  ])('%j is rejected: %s', (text, kind) => {
    expect(fault(text)).toBe(kind);
  });

  it('must not contain credentials, and the error does not echo them', () => {
    for (const text of ['ws://admin:s3cret@n1:1', 'wss://token@n1']) {
      expect(checkUrls(text, false).fault).toEqual({ kind: 'credentials', url: '' });
    }
  });

  it('must use TLS on an HTTPS page, except for localhost', () => {
    expect(fault('ws://n1:1', true)).toBe('mixed');
    expect(fault('ws://127.0.0.1:1', true)).toBeNull();
    expect(fault('ws://localhost:1', true)).toBeNull();
    expect(fault('wss://n1:1', true)).toBeNull();
  });

  it('are flagged if unencrypted, except for localhost', () => {
    expect(checkUrls('ws://n1:1', false).plain).toBe(true);
    expect(checkUrls('ws://127.0.0.1:1', false).plain).toBe(false);
    expect(checkUrls('ws://[::1]:1', false).plain).toBe(false);
  });
});
