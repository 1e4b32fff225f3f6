import { expect, it } from 'vitest';
import { ok } from '#lib/result.ts';
import { readTokenRequest } from './token-request.ts';

const valid = { name: 'alice', role: 'viewer', account: 'ORDERS', scopes: ['read'] };
const read = (change: object) => readTokenRequest(JSON.stringify({ ...valid, ...change }));

it('is for 10 minutes, unless it says otherwise', () => {
  expect(read({})).toStrictEqual(ok({ person: valid, lifetime: 600_000 }));
  expect(read({ account: null, scopes: ['publish', 'read', 'read'], expiresIn: 3600 })).toStrictEqual(
    ok({ person: { name: 'alice', role: 'viewer', scopes: ['read', 'publish'] }, lifetime: 3_600_000 }),
  );
  expect(read({ scopes: [] })).toHaveProperty('value.person.scopes', []);
});

it.each([
  [{ account: undefined, acount: 'ORDERS' }, 'There is no field "acount". The fields are name, role, account,'],
  [{ scope: ['read'] }, 'There is no field "scope".'],
  [{ constructor: 1 }, 'There is no field "constructor".'],
  [{ account: undefined }, '"account" is missing. It is the tenant\'s account, or null for the whole cluster.'],
  [{ account: '' }, '"account" is invalid.'],
  [{ account: '*' }, '"account" is invalid.'],
  [{ account: ['s3cret'] }, '"account" is invalid.'],
  [{ name: undefined }, '"name" is missing.'],
  [{ name: 'wall:s3cret' }, '"name" is invalid.'],
  [{ role: 'wall' }, '"role" is invalid. It is one of viewer, operator, administrator.'],
  [{ scopes: undefined }, '"scopes" is missing. It is a list of any of read, messages,'],
  [{ scopes: null }, '"scopes" is invalid.'],
  [{ scopes: 'read' }, '"scopes" is invalid.'],
  [{ scopes: ['read', 's3cret'] }, '"scopes" is invalid. It is a list of any of read, messages,'],
  [{ expiresIn: 600_000 }, '"expiresIn" is invalid. It is a whole number of seconds from 1 to 3600.'],
  [{ expiresIn: 0 }, '"expiresIn" is invalid.'],
  [{ expiresIn: '600' }, '"expiresIn" is invalid.'],
])('names the field at fault in %j, and quotes no value', (change, fault) => {
  expect(read(change)).toHaveProperty('error', expect.stringContaining(fault));
  expect(JSON.stringify(read(change))).not.toContain('s3cret');
});

it.each(['', 'name=alice', '[]', 'null', '"alice"'])('refuses the body %j', (body) => {
  expect(readTokenRequest(body)).toHaveProperty('error', expect.stringContaining('must be a JSON object'));
});
