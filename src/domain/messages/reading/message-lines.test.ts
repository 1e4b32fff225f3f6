import { expect, it } from 'vitest';
import { readHeaderBlock } from '#domain/messages/reading/header-block.ts';
import { serverMs } from '#domain/base/time.ts';
import { JsonWriter } from './json-writer.ts';
import { summaryLine, writeMessageLine, type SavedSearch } from './message-lines.ts';

const bytes = (text: string) => new TextEncoder().encode(text);
const timeText = '2026-11-21T01:03:04.123456789Z';
function lineOf(body: Uint8Array, block = '') {
  const lines = new JsonWriter();
  writeMessageLine(lines, {
    ...{ seq: 2n ** 63n + 1n, subject: 'a', time: serverMs(0), timeText, body },
    ...{ headers: readHeaderBlock(bytes(block)), headerBlock: bytes(block) },
  });
  return Buffer.concat(lines.pieces()).toString();
}

it('keeps a large sequence, nanoseconds, repeated headers and every character, on one line', () => {
  const body = '\ufeffa\r\nb\u2028';
  const line = lineOf(bytes(body), 'NATS/1.0\r\nA: 1\r\nB: 2\r\nA: 3\r\n\r\n');
  expect(line).toMatch(/^.*\n$/);
  const headers = ['A1', 'B2', 'A3'].map((pair) => pair.split(''));
  expect(JSON.parse(line)).toEqual({ seq: '9223372036854775809', time: timeText, subject: 'a', headers, body });
});

it('writes a body with any byte as JSON itself would, or else in base64', () => {
  for (let byte = 0; byte < 256; byte += 1) {
    const body = Buffer.from(`a longer text "\\${String.fromCharCode(byte)}`, 'latin1');
    const expected = byte === 0 || byte > 127 ? { body_base64: body.toString('base64') } : { body: body.toString() };
    expect(lineOf(body)).toContain(`"headers":[],${JSON.stringify(expected).slice(1)}\n`);
  }
});

it.each(['NATS/1.0\r\nA:1 \r\n\r\n', 'NATS/1.0 503\r\n\r\n', 'garbage'])(
  'keeps the bytes of the headers %j',
  (block) => {
    const line: unknown = JSON.parse(lineOf(new Uint8Array([0xff, 0]), block));
    expect(line).toMatchObject({ headers_base64: btoa(block), body_base64: '/wA=' });
  },
);

it.each<[string, SavedSearch | null, object, object]>([
  ['all was read', null, {}, { complete: true, removed: 0 }],
  ['it was stopped', null, { next: 9 }, { complete: false, read_to_seq: '8' }],
  ['messages expired', null, { expired: 3 }, { complete: false, removed: 3 }],
  ['all matches were read', { sequences: [1, 2], isComplete: true }, { expired: 3 }, { complete: true }],
  ['a match is gone', { sequences: [1, 2, 3], isComplete: true }, {}, { complete: false, removed: 1 }],
  ['the search was incomplete', { sequences: [1, 2], isComplete: false }, {}, { complete: false }],
])('says whether the file is complete if %s', (_, search, progress, summary) => {
  const selection = { stream: 'S', filter: '', from: 1, to: 9, search };
  const line = summaryLine(selection, {
    next: 10,
    messages: 2,
    bytes: 0,
    expired: 0,
    usedReplicas: false,
    ...progress,
  });
  expect(JSON.parse(line)).toMatchObject({ summary });
});
