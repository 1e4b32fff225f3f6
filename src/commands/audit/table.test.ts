import { expect, it } from 'vitest';
import { may, operations, roleNeededFor, type Operation } from '../../domain/session/access/roles';
import { auditTable } from './table';

const rows: Partial<Record<Operation, unknown>> = auditTable;
const asked = operations.filter((name) => !name.startsWith('watch:'));

it('every operation declares that it only reads, or how it is recorded', () => {
  expect(asked.filter((name) => rows[name] === undefined)).toEqual([]);
});

it('all that a viewer may do only reads', () => {
  expect(asked.filter((name) => may({ role: 'viewer' }, name) && rows[name] !== 'readsOnly')).toEqual([]);
});

it('nothing that needs the scope `publish` claims that it only reads', () => {
  const needsIt = (name: Operation) =>
    may({ role: 'operator', scopes: ['publish'] }, name) && !may({ role: 'operator', scopes: ['messages'] }, name);
  expect(asked.filter((name) => needsIt(name) && rows[name] === 'readsOnly')).toEqual([]);
});

it('the service does nothing that is unrecorded as a page’s own business', () => {
  expect(asked.filter((name) => rows[name] === 'ownSession' && roleNeededFor(name) !== null)).toEqual([]);
});
