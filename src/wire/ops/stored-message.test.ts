import { describe, expect, it } from 'vitest';
import { fc, test } from '#testing/property.ts';
import { bytes } from '#wire/fixtures/fixtures.ts';
import { readHeaderBlock } from '#domain/messages/reading/header-block.ts';
import { storedMessageReply } from './stored-message.ts';

const read = (json: unknown) => storedMessageReply.read(bytes(JSON.stringify(json)));
const text = (array: Uint8Array) => new TextDecoder().decode(array);

describe('the reply to MSG.GET', () => {
  // As sent by 2.15.1.
  const recorded = {
    type: 'io.nats.jetstream.api.v1.stream_msg_get_response',
    message: {
      subject: 'orders.eu.1',
      seq: 12,
      hdrs: 'TkFUUy8xLjANCkE6IDENCkE6IDINCg0K',
      data: 'aGVsbG8=',
      time: '2026-11-21T15:12:01.123456789Z',
    },
  };

  it('contains the message with its bytes and a nanosecond timestamp', () => {
    const reply = read(recorded);
    expect(reply).toMatchObject({
      ok: true,
      value: { seq: 12, subject: 'orders.eu.1', timeText: '2026-11-21T15:12:01.123456789Z' },
    });
    expect(reply.ok && text(reply.value.body)).toBe('hello');
    expect(reply.ok && readHeaderBlock(reply.value.headerBlock)).toEqual({
      kind: 'read',
      fields: [
        ['A', '1'],
        ['A', '2'],
      ],
    });
  });

  it('has no headers and an empty payload if the server omits them', () => {
    const { subject, seq, time } = recorded.message;
    const reply = read({ message: { subject, seq, time } });
    expect(reply.ok && [reply.value.body.length, reply.value.headerBlock.length]).toEqual([0, 0]);
  });

  it('is rejected if its data is not base64 or it has no message', () => {
    for (const data of ['a', 'a===', 'aGVs bG8=', 'aGVsbG8', '<>==', 7])
      expect(read({ message: { ...recorded.message, data } })).toMatchObject({ ok: false });
    expect(read({})).toMatchObject({ ok: false, error: { kind: 'undecodable' } });
    expect(read({ error: { code: 404, err_code: 10037, description: 'no message found' } })).toMatchObject({
      error: { kind: 'refused', refusal: { errorCode: 10037 } },
    });
  });

  it('preserves a long subject and a sequence beyond 2^53', () => {
    const subject = 'a.'.repeat(3000) + 'b';
    const json = JSON.stringify({ message: { ...recorded.message, subject } }).replace(
      '"seq":12',
      '"seq":18446744073709551615',
    );
    expect(storedMessageReply.read(bytes(json))).toMatchObject({ value: { subject, seq: 18446744073709551615n } });
  });
});

describe('a header block', () => {
  const block = (content: string) => readHeaderBlock(bytes(content));

  it('preserves order, case and repeated names', () => {
    expect(block('NATS/1.0\r\nb: 1\r\nB:2\r\nb:  3 \r\nempty:\r\n\r\n')).toEqual({
      kind: 'read',
      fields: [
        ['b', '1'],
        ['B', '2'],
        ['b', '3'],
        ['empty', ''],
      ],
    });
    expect(block('NATS/1.0 404 No Message\r\n\r\n')).toEqual({ kind: 'read', fields: [] });
    expect(block('')).toEqual({ kind: 'read', fields: [] });
  });

  it('is reported as unreadable if it is malformed', () => {
    for (const content of [
      'NATS/1.0\r\na: 1\r\n',
      'HTTP/1.1\r\n\r\n',
      'NATS/1.0\r\nno colon\r\n\r\n',
      'NATS/1.0\r\n: x\r\n\r\n',
      'x',
    ])
      expect(block(content)).toMatchObject({ kind: 'unreadable' });
    expect(readHeaderBlock(new Uint8Array([0x4e, 0xff]))).toMatchObject({ kind: 'unreadable' });
  });

  it('with a million whitespace characters is parsed without blocking the console', () => {
    const blanks = ' \t'.repeat(500_000);
    expect(readHeaderBlock(bytes(`NATS/1.0\r\nA:${blanks}x${blanks}y${blanks}\r\n\r\n`))).toEqual({
      kind: 'read',
      fields: [['A', `x${blanks}y`]],
    });
  });

  test.prop([fc.uint8Array()])('of arbitrary bytes never throws', (any) => {
    readHeaderBlock(any);
  });
});
