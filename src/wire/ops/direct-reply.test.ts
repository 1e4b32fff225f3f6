import { expect, it } from 'vitest';
import { bytes } from '#wire/fixtures/fixtures.ts';
import { readDirectReply } from './direct-reply.ts';

const single = (seq: string) =>
  `Nats-Stream: S\r\nNats-Subject: a.b\r\nNats-Sequence: ${seq}\r\nNats-Time-Stamp: 2026-11-21T15:12:01.5Z\r\n`;
const batched = (seq: string) => `${single(seq)}Nats-Num-Pending: 3\r\nNats-Last-Sequence: 6\r\n`;
const read = (block: string) => readDirectReply(bytes(`${block}\r\n`), bytes('x'));

it('reads a message of a batch, also beyond 2^53', () => {
  expect(read(`NATS/1.0\r\n${batched('18446744073709551615')}`)).toMatchObject({
    kind: 'message',
    subject: 'a.b',
    seq: 18446744073709551615n,
    timeText: '2026-11-21T15:12:01.5Z',
    time: Date.UTC(2026, 10, 21, 15, 12, 1, 500),
    headers: { fields: [] },
    headerBlock: new Uint8Array(),
  });
});

it('knows which stream has responded', () => {
  const reply = read(`NATS/1.0\r\n${batched('7')}`);
  const names = ['S', 'T', 'S2', ''].filter((name) => reply.kind === 'message' && reply.isFrom(bytes(name)));
  expect(names).toEqual(['S']);
});

it.each([
  ['repeated and oddly spaced', 'NATS/1.0\r\nb: 1\r\nA:é \r\nb: 2\r\n', 'read'],
  ['like those of the server', `NATS/1.0\r\n${batched('1')}`, 'read'],
  ['with a status', 'NATS/1.0 204 EOB\r\n', 'read'],
  ['malformed', 'NATS/1.0\r\nno colon\r\n', 'unreadable'],
])('recovers stored headers that are %s', (_, stored, kind) => {
  expect(read(stored + batched('7'))).toMatchObject({ seq: 7, headers: { kind }, headerBlock: bytes(`${stored}\r\n`) });
});

it('tells the end of a batch, no messages and a server without batches apart', () => {
  expect(read('NATS/1.0 204 EOB\r\nNats-Num-Pending: 0\r\n')).toEqual({ kind: 'end', hasMore: false });
  expect(read('NATS/1.0 204 EOB\r\nNats-Num-Pending: 10\r\n')).toEqual({ kind: 'end', hasMore: true });
  expect(read('NATS/1.0 404 Message Not Found\r\n')).toEqual({ kind: 'none' });
  expect(read(`NATS/1.0\r\n${single('7')}`)).toEqual({ kind: 'unbatched' });
});

it('finds a reply unreadable without the headers that the server adds', () => {
  for (const block of [
    'NATS/1.0 408 Bad Request\r\n',
    `NATS/1.0\r\n${batched('7').slice(16)}`,
    `NATS/1.0${batched('7')}`,
  ])
    expect(read(block)).toEqual({ kind: 'unreadable' });
  expect(readDirectReply(undefined, bytes('x'))).toEqual({ kind: 'unreadable' });
});
