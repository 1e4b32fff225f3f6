import { expect, it } from 'vitest';
import { faultOf } from './socket-fault.ts';

it.each([
  ['ENOTFOUND', { code: 'unreachable', cause: 'unknownHost', detail: null }],
  ['ETIMEDOUT', { code: 'unreachable', cause: 'timedOut', detail: null }],
  ['EHOSTUNREACH', { code: 'unreachable', detail: 'EHOSTUNREACH' }],
])('classifies %s', (code, expected) => {
  expect(faultOf(Object.assign(new Error('failed'), { code }), false)).toEqual(expected);
});
