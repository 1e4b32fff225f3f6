import { expect, it } from 'vitest';
import { serverName } from '#domain/base/ids.ts';
import { peerIdOf } from './peer-id.ts';

it('a peer ID matches the one that servers derive from the name', () => {
  const reported = { n1: 'fjFyEjc1', n2: '44jzkV9D', n3: 'BXScrY9i', n4: 'C7B8kAbl', n5: 'C8OtEtgR' };
  expect(Object.keys(reported).map((name) => peerIdOf(serverName(name)))).toEqual(Object.values(reported));
});
