// @ts-check
import { expect, test } from 'vitest';
import config from '../../vitest.config';

test('no project looks for tests in other checkouts, such as the one that the benchmarks keep in .cache', () => {
  const projects = /** @type {{ test: { include: string[] } }[]} */ (config.test?.projects);
  const patterns = projects.flatMap((project) => project.test.include);
  expect(patterns).not.toEqual([]);
  expect(patterns.filter((pattern) => !/^(src|scripts|\{src,scripts\})\//.test(pattern))).toEqual([]);
});
