import { expect, it } from 'vitest';
import { isObserverSafe } from './observer-safety.ts';

it.each([
  ['2.9.25', false],
  ['2.10.28', false],
  ['2.10.29', true],
  ['2.11.5', false],
  ['2.11.6', true],
  ['2.12.0', true],
  ['next', null],
])('whether an observer is safe on %s: %s', (version, isSafe) => {
  expect(isObserverSafe(version)).toBe(isSafe);
});
