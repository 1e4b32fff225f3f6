import { describe, expect, it } from 'vitest';
import { readHeaderBlock } from '#domain/messages/reading/header-block.ts';
import { streamConfig } from '#wire/stream.ts';
import { serverMs } from '#domain/base/time.ts';
import type { StreamMessage } from '#domain/messages/reading/messages.ts';
import {
  draftFrom,
  droppedHeaders,
  republicationOf,
  republishRefusal,
  republishWarnings,
  sameParts,
  withEditedId,
} from './republish.ts';

const config = (fields: object = {}) => streamConfig({ subjects: ['jobs.>'], num_replicas: 1, ...fields });
const body = new Uint8Array([0x1f, 0x8b, 0]);
const message = (
  fields: readonly (readonly [string, string])[] = [],
  rest: Partial<StreamMessage> = {},
): StreamMessage => ({
  ...{ seq: 7, subject: 'jobs.mail', time: serverMs(5), timeText: '', body, opened: null },
  ...withBlock(`NATS/1.0\r\n${fields.map(([name, value]) => `${name}: ${value}\r\n`).join('')}\r\n`),
  ...rest,
});

const bytes = (text: string) => new TextEncoder().encode(text);
const withBlock = (block: string) => ({ headers: readHeaderBlock(bytes(block)), headerBlock: bytes(block) });
const sent = (stored: StreamMessage, change: object = {}) =>
  republicationOf(stored, { ...draftFrom(stored, 'f'), ...change });

describe('a message that is published again', () => {
  it('keeps its bytes and own headers, but none that the server acts on', () => {
    const names = ['Nats-Msg-Id', 'Nats-Expected-Last-Sequence', 'Nats-Rollup', 'Nats-TTL', 'nats-batch-id'];
    const orders = names.map((name) => [name, '1'] as const);
    const own = [['X-Trace', ' a\t'] as const, ['Empty', ''] as const, ['X-Trace', '\u00a0b '] as const];
    const stored = message([...orders, ...own]);
    expect(sent(stored)).toMatchObject({ subject: 'jobs.mail', body, headers: own, id: 'again-7-5', ttl: null });
    expect(droppedHeaders(stored)).toEqual(orders);
    expect(republishWarnings(stored, config())).toEqual([]);
  });

  it('does not turn a header that the server ignored into one that it acts on', () => {
    expect(sent(message([[' Nats-Rollup', 'all']])).headers).toEqual([]);
  });

  it.each(['NATS/1.0\r\nA:1', 'NATS/1.0\r\nA : 1', 'NATS/1.0 503\r\nA: 1'])('warns that %j is respelled', (lines) => {
    const stored = message([], withBlock(`${lines}\r\n\r\n`));
    expect([sent(stored).headers, republishWarnings(stored, config())]).toEqual([[['A', '1']], ['respelled']]);
  });

  it('tells an edit of the body from one of the headers, down to a space', () => {
    const stored = message(
      [
        ['A', '1 '],
        ['Nats-Msg-Id', 'old'],
      ],
      { body: bytes('x') },
    );
    const same = (change: object) => sameParts(stored, sent(stored, change));
    expect(same({})).toEqual({ body: true, headers: true });
    expect(same({ body: 'y' })).toEqual({ body: false, headers: true });
    expect(same({ headers: [{ name: 'A', value: '1' }] })).toEqual({ body: true, headers: false });
  });

  it.each(['\ufeffa\r\nb\r\n', 'a\rb\nc\r\n', ''])('is the same bytes if the text %j is not edited', (text) => {
    expect(sent(message([], { body: bytes(text) })).body).toEqual(bytes(text));
  });

  it.each([
    ['a\r\nb', 'x\r\ny'],
    ['a\r\nb\n', 'x\ny'],
  ])('keeps CRLF in an edit of %j only if every line had it', (text, edited) => {
    expect(sent(message([], { body: bytes(text) }), { body: 'x\ny' }).body).toEqual(bytes(edited));
  });

  it('gets another id with an edit, unless the user has chosen one', () => {
    const draft = draftFrom(message(), 'f');
    expect(withEditedId(message(), draft, { body: 'x' }, 'u')).toEqual({ body: 'x', id: 'again-7-5-u' });
    expect(withEditedId(message(), draft, { ttl: '5' }, 'u')).toEqual({ ttl: '5' });
    expect(withEditedId(message(), { ...draft, id: 'mine' }, { body: 'x' }, 'u')).toEqual({ body: 'x' });
  });

  it('warns if it loses its headers, can displace a newer value or can land on another subject', () => {
    const risky = config({ max_msgs_per_subject: 1, subject_transform: { dest: 'jobs.x.>' } });
    const malformed = message([], { headers: { kind: 'unreadable', block: body } });
    expect(republishWarnings(malformed, risky)).toEqual(['malformed', 'displaces', 'transformed']);
    expect(republishWarnings(message(), config())).toEqual([]);
  });

  it.each([
    ['subject', config({ subjects: [], mirror: { name: 'JOBS' } })],
    ['sealed', config({ sealed: true })],
    ['unknown', null],
    [null, config()],
  ])('is refused for the reason %s', (reason, ofStream) => {
    expect(republishRefusal(ofStream, 'jobs.mail')).toBe(reason);
  });
});
