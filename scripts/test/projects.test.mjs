// @ts-check
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import config from '../../vitest.config';
import { listFiles } from '../setup/checkout.mjs';
import { root } from '../setup/run.mjs';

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

test('exactly the tests named .tsx ask for a DOM, because a change of environment restarts a shared process', () => {
  const asksForDom = (/** @type {string} */ file) =>
    /^\/\/ @vitest-\w+ jsdom/m.test(readFileSync(`${root}/${file}`, 'utf8'));
  const tests = listFiles('src').filter((file) => /\.test\.tsx?$/.test(file));
  expect(tests.filter((file) => file.endsWith('.tsx') !== asksForDom(file))).toEqual([]);
});
