import { expect, it } from 'vitest';
import { serverMs } from '#domain/base/time.ts';
import { keyRowOf } from './key-row.ts';

const row = (...fields: [string, string][]) =>
  keyRowOf({ subject: '$KV.old.a.b', seq: 7, time: serverMs(5), headers: { kind: 'read', fields } }, 'new');

it('has the size that the server has added, not one that a client has written', () => {
  expect(row(['Nats-Msg-Size', '-7'], ['Nats-TTL', '5s'], ['Nats-Msg-Size', '3'])).toEqual({
    ...{ key: 'a.b', revision: 7, operation: 'put', at: 5 },
    ...{ size: 3, ttl: '5s', storedAs: 'old' },
  });
  expect(row().size).toBeNull();
});

it.each([
  ['KV-Operation', 'DEL', 'delete'],
  ['KV-Operation', 'PURGE', 'purge'],
  ['KV-Operation', '__proto__', 'put'],
  ['Nats-Marker-Reason', 'MaxAge', 'purge'],
  ['Nats-Marker-Reason', 'Purge', 'purge'],
  ['Nats-Marker-Reason', 'Remove', 'delete'],
])('reads %s: %s as a %s', (name, value, operation) => {
  expect(row([name, value]).operation).toBe(operation);
});
