// @ts-check
import { expect, test } from 'vitest';
import config from '../../vitest.config';

/** @typedef {{ name: string, include: string[], maxWorkers?: unknown, sequence?: { groupOrder?: number } }} Project */

const declared = /** @type {{ test: Project }[]} */ (config.test?.projects);
/** @type {Project[]} */
const projects = declared.map((project) => ({ maxWorkers: config.test?.maxWorkers, ...project.test }));

test('no project looks for tests in other checkouts, such as the one that the benchmarks keep in .cache', () => {
  const patterns = projects.flatMap((project) => project.include);
  expect(patterns).not.toEqual([]);
  expect(patterns.filter((pattern) => !/^(src|scripts|\{src,scripts\})\//.test(pattern))).toEqual([]);
});

test('projects that run at the same time agree on the number of workers, or Vitest refuses to start', () => {
  const groupOf = (/** @type {Project} */ { sequence }) => sequence?.groupOrder ?? 0;
  const disagreeing = projects.filter(
    (project) => project.maxWorkers !== projects.find((other) => groupOf(other) === groupOf(project))?.maxWorkers,
  );
  expect(disagreeing.map(({ name }) => name)).toEqual([]);
});
