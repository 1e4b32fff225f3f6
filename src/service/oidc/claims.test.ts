import { expect, it } from 'vitest';
import { personInClaims } from './claims';

it.each([
  ['groups', { groups: ['a', 1, 'b'] }, ['a', 'b']],
  ['groups', { groups: 'a, b' }, ['a, b']],
  ['groups', {}, []],
  ['realm_access.roles', { realm_access: { roles: ['a'] } }, ['a']],
  ['https://example.com/groups', { 'https://example.com/groups': ['a'] }, ['a']],
])('reads the groups of %s in %j', (groupsClaim, claims, groups) => {
  const person = personInClaims({ sub: 'auth0|1', ...claims }, { nameClaim: 'sub', groupsClaim });
  expect(person).toEqual({ ok: true, value: { name: 'auth0|1', groups } });
});
