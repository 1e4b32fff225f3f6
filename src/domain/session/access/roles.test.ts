import { expect, test } from 'vitest';
import { documentedOperations, tableRoles } from '../../../testing/role-table';
import { may, operations, roleNeededFor } from './roles';

test('the manual lists every operation once, with the roles that have it', () => {
  const actual = operations.map((operation) => [operation, tableRoles.filter((role) => may({ role }, operation))]);
  expect(documentedOperations().toSorted()).toEqual(actual.toSorted());
});

test('a refusal names the lowest role that a person can have', () => {
  const asked = ['watch:cluster', 'runCommand', 'recording', 'seal'] as const;
  expect(asked.map(roleNeededFor)).toEqual(['viewer', 'operator', 'administrator', null]);
});
