import { expect, test } from 'vitest';
import { accountId } from '#domain/base/ids.ts';
import { scopes } from '#domain/session/access/scopes.ts';
import { documentedOperations, operations, tableRoles } from '#testing/role-table.ts';
import { may, roleNeededFor } from './contract.ts';

const account = accountId('ORDERS');

test('the manual lists every operation once, with the roles, tenants and scopes that have it', () => {
  const role = 'administrator';
  const actual = operations.map((operation) => ({
    operation,
    roles: tableRoles.filter((one) => may({ role: one }, operation)),
    byTenant: may({ role, account }, operation),
    scopes: scopes.filter((scope) => may({ role, scopes: [scope] }, operation)),
  }));
  expect(documentedOperations()).toHaveLength(actual.length);
  expect(new Set(documentedOperations())).toEqual(new Set(actual));
});

test('an account and scopes add nothing to a role, and an empty list of scopes leaves nothing', () => {
  for (const operation of operations) {
    expect(may({ role: 'administrator', scopes: [] }, operation)).toBe(false);
    for (const role of tableRoles.filter((one) => !may({ role: one }, operation)))
      expect(may({ role, account }, operation) || may({ role, scopes }, operation)).toBe(false);
  }
});

test('a refusal names the lowest role that would help', () => {
  const asked = ['watch:cluster', 'runCommand', 'recording', 'seal'] as const;
  expect(asked.map((one) => roleNeededFor(one))).toEqual(['viewer', 'operator', 'administrator', null]);
  expect(asked.map((one) => roleNeededFor(one, { account }))).toEqual(['viewer', 'operator', null, null]);
  expect(asked.map((one) => roleNeededFor(one, { scopes: ['read'] }))).toEqual(['viewer', null, null, null]);
});
