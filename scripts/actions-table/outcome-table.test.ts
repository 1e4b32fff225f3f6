import { expect, test } from 'vitest';
import { outcomeTable, untestedIn } from './outcome-table.ts';

const proofs = [
  ['2.15', 'refused (unchanged)'],
  ['2.15', 'verified (reset)'],
  ['2.14', 'not verified (timeout)'],
  ['2.12', 'refused (unchanged)'],
  ['2.11', 'refused (versionTooOld)'],
].map(([line = '', result = '']) => ({ kind: 'consumerReset', line, result }));

test('a cell is filled only by a verified action, or by a refusal for the version', () => {
  expect(outcomeTable(proofs).split('\n').at(-1)).toBe('| `consumerReset` | verified | – | – | refused | – | – |');
});

test('every empty cell from 2.10 on is reported', () => {
  expect(untestedIn(proofs)).toEqual(['2.14', '2.12', '2.10'].map((line) => `consumerReset on ${line}`));
});
