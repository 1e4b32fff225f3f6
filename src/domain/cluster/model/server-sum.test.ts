import { expect, test } from 'vitest';
import { modelFixture } from '#testing/model-fixtures.ts';
import { sumOverServers } from './server-sum.ts';

const servers = [...modelFixture('oneSilent').servers.values()];

test('a sum over the responding servers is exact beyond 2^53', () => {
  expect(sumOverServers(servers, () => Number.MAX_SAFE_INTEGER)).toEqual({ value: 4n * (2n ** 53n - 1n), counted: 4 });
});

test('rates keep their fractions', () => {
  expect(sumOverServers(servers, () => 0.625).value).toBe(2.5);
});
