import { expect, it } from 'vitest';
import { checkMonitors } from './address-input.ts';

it('keeps only the origins of monitoring addresses, each once', () => {
  expect(checkMonitors('http://a:8222/streaming/serverz, http://a:8222\nHTTPS://b\n')).toEqual({
    origins: ['http://a:8222', 'https://b'],
    fault: null,
  });
});

it.each([
  ['stan-0:8222', 'notHttp', 'stan-0:8222'],
  ['ws://a', 'notHttp', 'ws://a'],
  ['http://', 'notHttp', 'http://'],
  ['wrong ada:secret@a:8222', 'credentials', ''],
])('refuses %j', (text, kind, url) => {
  expect(checkMonitors(text)).toEqual({ origins: [], fault: { kind, url } });
});
