import { expect, it } from 'vitest';
import { fc, test } from '#testing/property.ts';
import { fileName } from './file-name.ts';

it.each(['ORDERS-1.tar', 'отчёт.txt', '订单 (1).csv', '$G', '🚀'])('%s stays as it is', (name) => {
  expect(fileName(name)).toBe(name);
});

it.each([
  ['logs/a.tar.gz', 'logs-a-#.tar.gz'],
  ['conf:key', 'conf-key-#'],
  ['.env', '_env-#'],
  ['NUL.txt', '_NUL-#.txt'],
  [`${'流'.repeat(85)}-partial.csv`, `${'流'.repeat(20)}-${'流'.repeat(17)}-partial-#.csv`],
])('%s becomes %s', (name, saved) => {
  expect(fileName(name).replace(/[0-9a-f]{8}/, '#')).toBe(saved);
});

const piece = fc.constantFrom(...Array.from('a/:-. \n\u202e\u00e9'), 'e\u0301', '🚀'.repeat(30));
const name = fc.string({ unit: piece, minLength: 1, maxLength: 4 });

test.prop([fc.uniqueArray(name, { minLength: 20 })])('different names give different, safe file names', (names) => {
  const saved = names.map(fileName);
  expect(new Set(saved.map((one) => one.normalize())).size).toBe(names.length);
  for (const one of saved) {
    expect(one).not.toMatch(/[/:\p{C}]|^[. ]|[. ]$/u);
    expect(new TextEncoder().encode(one).length).toBeLessThan(230);
  }
});
