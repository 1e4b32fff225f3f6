import { expect, it } from 'vitest';
import { sendingRefusal, serviceErrorOf } from './request.ts';

it.each([
  ['stock.check', [], null],
  ['stock.check', [['X-Nats-Own', '1']], null],
  ['$JS.API.INFO', [], 'serverSubject'],
  ['APP.$SYS.REQ.USER.INFO', [], 'serverSubject'],
  ['_R_.a.b', [], 'serverSubject'],
  ['_INBOX.a', [], 'replySubject'],
  ['own.replies.a.1', [], 'replySubject'],
  ['own.other', [], null],
  ['stock.check', [['nats-msg-id', '1']], 'serverHeader'],
] as const)('sending to %s with %j is refused for: %s', (subject, headers, refusal) => {
  expect(sendingRefusal(subject, headers, 'own.replies.random')).toBe(refusal);
});

it('either header makes a reply a service’s error', () => {
  expect(serviceErrorOf([['Nats-Service-Error', 'no']])).toEqual({ code: '', text: 'no' });
  expect(serviceErrorOf([['nats-service-error-code', '404']])).toEqual({ code: '404', text: '' });
  expect(serviceErrorOf([['Error', 'no']])).toBeNull();
});
