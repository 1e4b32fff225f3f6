import { expect, it } from 'vitest';
import { rawReply } from './raw-reply.ts';

it.each(['se/cret', 'se@cret', 'se"cret', 'se:cr?e#t'])('a raw reply hides the password %s in a URL', (password) => {
  const server = { name: 'n1', id: 'N1', ver: '2.15.3', seq: 1, time: '2027-01-01T00:00:00Z' };
  const data = { tags: [`https://user:${password}@example.com/path`, 'https://example.com/other'] };
  const read = rawReply('VARZ').read(new TextEncoder().encode(JSON.stringify({ server, data })));
  expect(read.ok && JSON.parse(read.value)).toEqual({
    tags: ['https://[REDACTED]@example.com/path', 'https://example.com/other'],
  });
});
