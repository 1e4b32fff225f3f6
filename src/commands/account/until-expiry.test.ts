import { expect, it } from 'vitest';
import type { AccountQueryError } from '#domain/account/queries.ts';
import { FakeLink } from '#testing/fakes/fake-link.ts';
import type { LinkProblemCode } from '#transport/transport.ts';
import { untilExpiry } from './until-expiry.ts';

it.each<[LinkProblemCode, AccountQueryError | 'done', AccountQueryError | 'done']>([
  ['expiredCredentials', { kind: 'silent' }, { kind: 'connectionLost', isExpired: true }],
  ['expiredCredentials', 'done', 'done'],
  ['unknown', { kind: 'silent' }, { kind: 'silent' }],
])('when its link ends with %s, a transfer that ends as %j is %j', async (code, end, reported) => {
  const link = new FakeLink('ws://n1');
  const transport = { link };
  const transfer = () => {
    transport.link = new FakeLink('ws://n1');
    link.end({ code, url: null, detail: null });
    return Promise.resolve(end);
  };
  expect(await untilExpiry(transport, transfer)).toEqual(reported);
  expect(link.listeners).toBe(0);
});
