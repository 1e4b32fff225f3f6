import { expect, it } from 'vitest';
import { brokenFields, brokenStatements } from './compatibility.ts';

it.each([
  [{ items: [{ name: 'b', size: 2, added: true }], next: 'c' }, []],
  [{ items: [{ name: null, size: 2 }], next: null }, []],
  [{ items: [], next: null }, []],
  [{ items: [{ label: 'b', size: 2 }], next: null }, ['$.items[].name is missing']],
  [{ items: [{ name: 'b', size: '2' }], next: null }, ['$.items[].size is no longer of type number']],
  [{ items: {} }, ['$.items is no longer of type array', '$.next is missing']],
])('the fields of %j are compared with released ones', (today, broken) => {
  expect(brokenFields({ items: [{ name: 'a', size: 1 }], next: null }, today)).toEqual(broken);
});

it('a schema may gain fields and values, but neither lose one nor demand more', () => {
  const released = { type: 'object', properties: { state: { enum: ['up', 'down'], description: 'Old words.' } } };
  const broken = (change: object) => brokenStatements(released, { ...released, ...change }, /\.required = /);
  expect(broken({ properties: { state: { enum: ['down', 'late', 'up'] }, more: { required: ['id'] } } })).toEqual([]);
  expect(broken({ properties: { state: { enum: ['up'] } } })).toEqual(['no longer: .properties.state.enum = "down"']);
  expect(broken({ required: ['state'] })).toEqual(['.required = "state"']);
});
