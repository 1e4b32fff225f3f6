import { expect, it } from 'vitest';

const families = import.meta.glob<Record<string, readonly string[]>>('./*/codes.ts', { eager: true });

it('no two families have a code in common, whose texts they would then share', () => {
  const codes = Object.values(families).flatMap((family) => Object.values(family).flat());
  expect(codes).toContain('streamMissing');
  expect(codes.filter((code, index) => codes.indexOf(code) !== index)).toEqual([]);
});
