import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { screens } from '#e2e/support/screens.ts';
import { root } from './setup/run.ts';

test('every route of a cluster is among the screens that the check of the package visits', () => {
  const router = readFileSync(`${root}/src/app/router.tsx`, 'utf8');
  const routes = [...router.matchAll(/'\/c\/\$cluster\/([^']+)'/g)].map(([, route = '']) => route);
  expect(routes).toContain('overview');
  const unvisited = routes.filter((route) => {
    const pattern = new RegExp(`^${route.replaceAll(/\$\w+/g, '[^/]+')}(\\?|$)`);
    return !screens.some(([path]) => pattern.test(path));
  });
  expect(unvisited).toEqual([]);
});
