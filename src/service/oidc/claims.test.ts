import { expect, it } from 'vitest';
import { claimsToKeep, combineClaims, hasAllClaims, personInClaims } from './claims.ts';

it.each([
  ['groups', { groups: ['a', 1, 'b'] }, ['a', 'b']],
  ['groups', { groups: 'a, b' }, ['a, b']],
  ['groups', {}, []],
  ['realm_access.roles', { realm_access: { roles: ['a'] } }, ['a']],
  ['https://example.com/groups', { 'https://example.com/groups': ['a'] }, ['a']],
])('reads the groups of %s in %j', (groupsClaim, claims, groups) => {
  const person = personInClaims(
    { sub: 'auth0|1', ...claims },
    { nameClaim: 'sub', groupsClaim, needsVerifiedAddress: false },
  );
  expect(person).toEqual({ ok: true, value: { name: 'auth0|1', groups } });
});

const byAddress = { nameClaim: 'email', groupsClaim: 'groups', needsVerifiedAddress: true };
const verified = { email: 'ann@example.com', email_verified: true, groups: [] };

it.each([
  [true, true, true],
  ['true', true, true],
  [undefined, false, true],
  [false, false, false],
  ['false', false, false],
])('with email_verified %j, an address counts: %s, and if addresses are trusted: %s', (flag, usually, ifTrusted) => {
  const claims = { ...verified, email_verified: flag };
  expect(personInClaims(claims, byAddress).ok).toBe(usually);
  expect(personInClaims(claims, { ...byAddress, needsVerifiedAddress: false }).ok).toBe(ifTrusted);
});

it('asks UserInfo if the ID token does not say that the address is verified', () => {
  expect(hasAllClaims(verified, byAddress)).toBe(true);
  expect(hasAllClaims({ ...verified, email_verified: undefined }, byAddress)).toBe(false);
});

it('remembers that an ID token has verified an address, but not for another address', () => {
  const counts = (email: string) => {
    const kept = claimsToKeep({ claims: verified, expiresAt: 1 }, {}, byAddress);
    return personInClaims(combineClaims(kept?.claims ?? {}, { email }), byAddress).ok;
  };
  expect([counts('ann@example.com'), counts('root@example.com')]).toEqual([true, false]);
});
