import { expect, test } from 'vitest';
import { aConsumer, aStream } from '#testing/incidents.ts';
import { concernOf } from './concern-of.ts';
import { parseRoute } from './route-info.ts';

test.each([
  ['servers/n3', { kind: 'server', server: 'n3' }],
  ['meta', { kind: 'meta' }],
  ['lag', { kind: 'lag' }],
  ['accounts/APP', { kind: 'account', account: 'APP' }],
  ['streams/APP/A/messages', { kind: 'stream', stream: aStream('A').stream }],
  ['kv/APP/A', { kind: 'stream', stream: aStream('KV_A').stream }],
  ['streams/APP/A/consumers/one', { kind: 'consumer', consumer: aConsumer('A', 'one').consumer }],
  ['streams/APP/A/edit', null],
  ['streams', null],
])('%s is about %j', (path, concern) => {
  expect(concernOf(parseRoute(`/c/C1/${path}`), '')).toEqual(concern);
});
