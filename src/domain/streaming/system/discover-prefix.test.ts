import { expect, it } from 'vitest';
import { discoverPrefixIn, discoverPrefixOf } from './discover-prefix.ts';

it.each([
  ['corp.find', 'corp.find'],
  ['$reserved', undefined],
  ['corp.*', undefined],
])('a server that listens under %s has the prefix %s', (prefix, expected) => {
  expect(discoverPrefixIn(['_STAN.pub.shop.pings', `${prefix}.shop`, `${prefix}.shop.pings`], 'shop')).toBe(expected);
});

it('a cluster has the default prefix unless its own servers agree on another', () => {
  const moved = { clusterId: 'shop', discoverPrefix: 'corp' };
  expect(discoverPrefixOf([moved, { clusterId: 'shop' }], 'shop')).toBe('corp');
  expect(discoverPrefixOf([moved], 'other')).toBe('_STAN.discover');
  expect(discoverPrefixOf([moved, { ...moved, discoverPrefix: 'else' }], 'shop')).toBe('_STAN.discover');
});
