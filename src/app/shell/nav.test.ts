import { expect, test } from 'vitest';
import { navItems, phoneTabsOf } from './nav.ts';

test('a phone has four tabs, and none for a screen that is not offered', () => {
  const tabs = (offered: typeof navItems) => phoneTabsOf(offered).map(({ screen }) => screen);
  expect(tabs(navItems)).toEqual(['overview', 'streams', 'servers', 'lag']);
  expect(tabs(navItems.filter(({ screen }) => screen !== 'servers'))).toEqual([
    'overview',
    'streams',
    'lag',
    'consumers',
  ]);
});
