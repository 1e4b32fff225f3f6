import { expect, it } from 'vitest';
import { requestFrom } from '#testing/http-request.ts';
import { clientOf, isFromProxy, readProxies } from './addresses.ts';

const read = readProxies(['10.0.3.0/24, 192.0.2.7', 'fd00::/8']);
if (!read.ok) throw new Error(read.error.problem);
const proxies = read.value;

it.each([
  ['10.0.3.9', true],
  ['::ffff:10.0.3.9', true],
  ['::ffff:192.0.2.7', true],
  ['fd12::1', true],
  ['10.0.4.9', false],
  ['::ffff:192.0.2.8', false],
  ['127.0.0.1', false],
  ['', false],
])('%s is a proxy: %s', (address, isProxy) => {
  expect(isFromProxy(requestFrom(address), proxies)).toBe(isProxy);
});

it.each([
  ['::ffff:198.51.100.1', ['203.0.113.5'], '198.51.100.1'],
  ['10.0.3.9', ['203.0.113.5, 198.51.100.1', '192.0.2.7'], '198.51.100.1'],
  ['10.0.3.9', ['nonsense'], '10.0.3.9'],
  ['10.0.3.9', ['2001:DB8::5'], '2001:db8:0:0::/64'],
  ['2001:db8:0:0:1:2:3:4', [], '2001:db8:0:0::/64'],
])('a request from %s, forwarded for %j, is from the client %s', (address, hops, client) => {
  expect(clientOf(requestFrom(address, { 'x-forwarded-for': hops }), proxies)).toBe(client);
});
