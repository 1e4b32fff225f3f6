import { expect, it } from 'vitest';
import { operationOf } from './watch-keys.ts';

it.each<[Record<string, string>, string]>([
  [{}, 'put'],
  [{ 'KV-Operation': 'DEL' }, 'delete'],
  [{ 'KV-Operation': 'PURGE' }, 'purge'],
  [{ 'KV-Operation': '__proto__' }, 'put'],
  [{ 'Nats-Marker-Reason': 'MaxAge' }, 'purge'],
  [{ 'Nats-Marker-Reason': 'Purge' }, 'purge'],
  [{ 'Nats-Marker-Reason': 'Remove' }, 'delete'],
])('a revision with the headers %j is a %s', (headers, operation) => {
  expect(operationOf((name) => headers[name] ?? '')).toBe(operation);
});
