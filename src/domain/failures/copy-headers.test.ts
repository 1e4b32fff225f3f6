import { expect, it } from 'vitest';
import type { HeaderLines } from '#domain/publishing/publish.ts';
import { carriedHeaders, headerValue, keptMeaning, originalsOf } from './copy-headers.ts';
import { demandOf } from './routing.ts';

function messageWith(text: string) {
  const lines = text === '' ? [] : text.split(', ');
  const fields = lines.map((line) => line.split(': ') as [string, string]);
  const headerBlock = new TextEncoder().encode(['NATS/1.0', ...lines, '', ''].join('\r\n'));
  return { headers: { kind: 'read', status: null, fields }, headerBlock } as const;
}
const textOf = (lines: HeaderLines) => lines.map((line) => line.join(': ')).join(', ');

it.each([
  ['', ''],
  ['A: 1, A: 2', 'A: 1, A: 2'],
  ['Nats-Rollup: all, Nats-Expected-Last-Sequence: 4, A: 1', 'A: 1'],
  ['Nats-Msg-Id: first', 'Conclave-Original-Id: first'],
  ['Conclave-Original-Id: first, Conclave-Stream: S, Nats-Msg-Id: again', 'Conclave-Original-Id: first'],
  ['Conclave-Stream: S, Nats-Msg-Id: again', ''],
])('a copy of "%s" carries "%s"', (original, carried) => {
  expect(textOf(carriedHeaders(messageWith(original)))).toBe(carried);
});

it.each([
  ['Nats-Msg-Id: a, Nats-Rollup: sub', null],
  ['Nats-TTL: 5s', 'ttl'],
  ['Nats-Marker-Reason: MaxAge, Nats-TTL: 5s', 'unrepeatable'],
  ['Nats-Schedule: @hourly', 'unrepeatable'],
  ['Nats-Of-Tomorrow: 1', 'unrepeatable'],
])('a message with "%s" asks a copy for %s, also after it was kept', (lines, demand) => {
  const kept = textOf([['Conclave-Failure', 'terminated'], ...keptMeaning(messageWith(lines))]);
  expect([demandOf(messageWith(lines)), demandOf(messageWith(kept))]).toEqual([demand, demand]);
});

it('takes the last value of a header, in any case of its name', () => {
  const message = messageWith('X-To: a, x-to: b');
  expect([headerValue(message, 'X-TO'), headerValue(message, 'other')]).toEqual(['b', null]);
});

it.each([
  ['Nats-Msg-Id: order-5', []],
  ['Nats-Msg-Id: again-S-7-1800000000000, Conclave-Stream: S, Conclave-Sequence: 5', [5, 7]],
  ['Nats-Msg-Id: again-5-1800000000000-a1b2', [5]],
  ['Nats-Msg-Id: again-FAILED_S-1-1800000000000, Conclave-Stream: S, Conclave-Sequence: 5', [5]],
  ['Nats-Msg-Id: again-DEAD-5-1800000000000, Conclave-Stream: DEAD, Conclave-Sequence: 5', []],
  ['Nats-Msg-Id: again-5-1800000000000, Nats-Stream-Source: UP 9', []],
  ['Nats-Msg-Id: again-x, Conclave-Stream: S, Conclave-Sequence: five', []],
])('a message of S with "%s" stands for %j', (lines, originals) => {
  expect(originalsOf(messageWith(lines), 'S')).toEqual(originals);
});
