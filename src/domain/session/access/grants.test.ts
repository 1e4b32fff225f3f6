import { expect, it } from 'vitest';
import { may, type Operation } from '#contract/contract.ts';
import { accountId } from '#domain/base/ids.ts';
import { lackOf, rightsOf, type Grants } from './grants.ts';

const account = accountId('ORDERS');
const everything: Grants = { held: { role: 'administrator' }, tenant: null, around: 'top' };

it('a page has only the scopes that both its token and its host name', () => {
  const held = { role: 'operator', scopes: ['read', 'messages', 'publish'] } as const;
  expect(rightsOf({ held, tenant: account, around: ['read', 'publish', 'stream-delete'] })).toEqual({
    role: 'operator',
    account,
    scopes: ['read', 'publish'],
  });
  expect(rightsOf({ ...everything, held })).toEqual(held);
  expect(rightsOf(everything)).toEqual({ role: 'administrator' });
});

it.each<[Partial<Grants>, Operation, unknown]>([
  [{}, 'evacuate', null],
  [{ held: { role: 'viewer' } }, 'query:message', { kind: 'role', role: 'operator' }],
  [{ held: { role: 'viewer' }, around: ['read'] }, 'query:message', { kind: 'role', role: 'operator' }],
  [{ around: ['read'] }, 'query:message', { kind: 'scope', scope: 'messages' }],
  [{ around: ['read', 'messages'] }, 'query:message', null],
  [{ around: ['read', 'messages'] }, 'evacuate', { kind: 'frame' }],
  [{ tenant: account, around: ['read'] }, 'evacuate', { kind: 'tenant' }],
  [{ around: 'stranger' }, 'runCommand', { kind: 'stranger' }],
  [{ around: 'stranger' }, 'watch:streams', null],
])('with %j, %s lacks %j', (grants, operation, lack) => {
  expect(lackOf({ ...everything, ...grants }, (rights) => may(rights, operation))).toEqual(lack);
});
