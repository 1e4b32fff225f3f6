import { expect } from 'vitest';
import { freePayload } from '#service/free-bytes.ts';
import { fc, test } from '#testing/property.ts';
import { ProtocolWatch } from './protocol-watch.ts';
import { WholeMessages } from './whole-messages.ts';

const message = (size: number) => `MSG a 1 ${String(size)}\r\n${'\n'.repeat(size)}\r\n`;

test.prop([fc.array(fc.oneof(fc.constant('PING\r\n'), fc.nat(40).map(message))), fc.integer({ min: 1, max: 80 })])(
  'each message is passed on whole, as soon as its last byte has come',
  (sent, step) => {
    const bytes = Buffer.from(sent.join(''));
    const ends = sent.map((_, index) => sent.slice(0, index + 1).join('').length);
    const [watch, messages] = [new ProtocolWatch(() => undefined), new WholeMessages()];
    let passed = '';
    for (let at = 0; at < bytes.length; at += step) {
      const piece = Buffer.from(bytes.subarray(at, at + step));
      passed += new TextDecoder().decode(messages.take(piece, watch.feed(piece)!) ?? undefined);
      piece.fill(0);
      expect(passed).toBe(bytes.toString('latin1', 0, ends.findLast((end) => end <= at + step) ?? 0));
    }
  },
);

test.each([
  ['', '', true],
  ['PING\r\n', '', false],
  ['', 'PING\r\n', false],
])('a payload is freed only if no other message shares its buffer: %j %j', (before, after, isFreed) => {
  const all = new TextEncoder().encode(before + message(20_000) + after);
  const end = all.length - after.length - 2;
  freePayload(all.subarray(end - 20_000, end));
  expect(all.buffer.detached).toBe(isFreed);
});
