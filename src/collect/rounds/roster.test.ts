import { expect, it } from 'vitest';
import { serverName } from '#domain/base/ids.ts';
import { Roster } from './roster.ts';

const [n1, n2] = [serverName('n1'), serverName('n2')];

it('lets a server that writes a large reply for us become late as soon as any other, but not down', () => {
  const roster = new Roster();
  for (const name of [n1, n2]) roster.replied(name, 0);
  roster.busy = n1;
  expect([roster.allowanceOf(n1), roster.allowanceOf(n1, false)]).toEqual([0, 4000]);
  roster.missed([n1, n2]);
  expect([roster.allowanceOf(n1), roster.allowanceOf(n2)]).toEqual([4000, 0]);
});

it('does not take the silence of a busy standalone server for a dead link', () => {
  const roster = new Roster();
  roster.replied(n1, 0);
  roster.busy = n1;
  expect(roster.allowanceOf(n1)).toBe(4000);
});
