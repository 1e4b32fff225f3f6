import { expect, it } from 'vitest';
import { parseRoute } from '#app/shell/route-info.ts';
import { switchTarget } from './switch-target.ts';

it.each([
  ['streams/%24G/ORDERS', 'streams/%24G/ORDERS'],
  ['streams/APP/ORDERS/messages', 'streams/APP/ORDERS/messages'],
  ['streams/APP/ORDERS/consumers', 'streams/APP/ORDERS/consumers'],
  ['streams/APP/ORDERS/edit', 'streams/APP/ORDERS'],
  ['streams/APP/ORDERS/consumers/packing/edit', 'streams/APP/ORDERS/consumers/packing'],
  ['kv/APP/settings', 'kv/APP/settings'],
  ['servers/n1/maintenance', 'servers'],
  ['create/stream', 'streams'],
  ['access', 'access'],
])('from %s, another cluster opens on %s', (from, to) => {
  expect(switchTarget({ id: 'us', key: 'C2' }, parseRoute(`/c/C1/${from}`))).toBe(`../us/#/c/C2/${to}`);
});
