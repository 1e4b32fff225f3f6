import { expect, it } from 'vitest';
import { digestOf } from './digest.ts';

it.each([1, 4, 7, 130])('changes with the subject, the headers, and each bit of a body of %i', (size) => {
  const body = new Uint8Array(size);
  const digests = [
    digestOf('a', [], body),
    digestOf('b', [], body),
    digestOf('a', [['name', 'value']], body),
    digestOf('a', [['namev', 'alue']], body),
    digestOf('a', [], body.subarray(1)),
    ...Array.from({ length: 8 * size }, (_, bit) => digestOf('a', [], body.with(bit >> 3, 1 << (bit % 8)))),
  ];
  expect(new Set(digests).size).toBe(digests.length);
});

it('does not depend on where the body lies in its buffer', () => {
  const body = Uint8Array.of(1, 2, 3, 4, 5, 6, 7).subarray(1, 6);
  expect(digestOf('a', [], body)).toBe(digestOf('a', [], body.slice()));
});
