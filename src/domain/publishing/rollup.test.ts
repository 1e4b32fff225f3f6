import { expect, it } from 'vitest';
import { isRollup, rolledUpSubjects } from './rollup.ts';

const headersOf = (text: string) => text.split(',').map((line) => line.split(':') as [string, string]);

it.each([
  ['Nats-Rollup:all', null],
  ['Nats-Rollup: SUB', ['own']],
  ['Nats-Rollup:sub,Nats-Rollup:all', null],
  ['Nats-Schedule:@hourly,Nats-Schedule-Target:to', ['own']],
  ['Nats-Schedule:@hourly,Nats-Schedule-Target:to,Nats-Schedule-Rollup:sub', ['own', 'to']],
  ['Nats-Schedule-Next:purge,Nats-Scheduler:other', ['other']],
])('%s purges %j', (text, subjects) => {
  const headers = headersOf(text);
  expect(isRollup(headers)).toBe(true);
  expect(rolledUpSubjects({ subject: 'own', headers })).toEqual(subjects);
});

it('other headers purge nothing', () => {
  expect(isRollup(headersOf('X-Nats-Rollup:all,X:Nats-Rollup,Nats-Incr:+1,KV-Operation:PURGE'))).toBe(false);
});
