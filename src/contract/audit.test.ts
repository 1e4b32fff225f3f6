import { expect, it } from 'vitest';
import { operations } from '#testing/role-table.ts';
import { may, roleNeededFor, ruleOf, type Operation } from './contract.ts';

const asked = operations.filter((name) => !name.startsWith('watch:'));

it('every operation declares that it only reads, or how it is recorded', () => {
  expect(asked.filter((name) => ruleOf(name).audit === undefined)).toEqual([]);
});

it('all that a viewer may do only reads', () => {
  expect(asked.filter((name) => may({ role: 'viewer' }, name) && ruleOf(name).audit !== 'readsOnly')).toEqual([]);
});

it('nothing that needs the scope `publish` claims that it only reads', () => {
  const needsIt = (name: Operation) =>
    may({ role: 'operator', scopes: ['publish'] }, name) && !may({ role: 'operator', scopes: ['messages'] }, name);
  expect(asked.filter((name) => needsIt(name) && ruleOf(name).audit === 'readsOnly')).toEqual([]);
});

it('the service does nothing that is unrecorded as a page’s own business', () => {
  expect(asked.filter((name) => ruleOf(name).audit === 'ownSession' && roleNeededFor(name) !== null)).toEqual([]);
});

it('no account query narrows its response for a tenant: its arguments name the account', () => {
  const narrows = (name: Operation) => Object.keys(ruleOf(name).tenant ?? {}).some((key) => key !== 'rate');
  expect(asked.filter((name) => name.startsWith('query:') && narrows(name))).toEqual([]);
});
