import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { monitoringRecipe, setupOf, setups, systemUserRecipe } from './recipes.ts';

const key = 'B'.repeat(55);

it.each([
  [null, null, null, 'app'],
  ['', '$G', 'open', 'app'],
  ['[REDACTED]', '$G', 'token', 'app'],
  ['sh"op', '$G', 'user', 'sh\\"op'],
  [`U${key}`, '$G', 'user', 'app'],
  ['shop', 'SHOP', 'accounts', 'app'],
  [`U${key}`, `A${key}`, 'operator', 'app'],
])('%j in %s suggests %s, and the user %s', (user, account, setup, name) => {
  expect(setupOf({ user, account })).toBe(setup);
  expect(systemUserRecipe('user', { user, account })).toContain(`user: "${name}"`);
});

it('the manual has exactly these recipes', () => {
  const manual = readFileSync('docs/operate/system-user.md', 'utf8');
  const blocks = [...manual.matchAll(/^```\w+\n(.*?)\n```$/gms)].map(([, text]) => text);
  const recipes = [...setups.map((setup) => systemUserRecipe(setup)), ...Object.values(monitoringRecipe)];
  expect(new Set(blocks)).toEqual(new Set(recipes));
});
