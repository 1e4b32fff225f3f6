import { expect, it } from 'vitest';
import { maxLineBytes } from './greeting.ts';
import { ProtocolWatch } from './protocol-watch.ts';

it('finds the control lines wherever the chunks end, and none in a payload', () => {
  const bytes = Buffer.from("MSG é 1 8\r\n\r\n-ERR x\r\nHMSG a 1 b 0 0\r\n\r\nPONG\r\n-ERR 'Stale Connection'\r\n");
  for (let size = 1; size <= bytes.length; size += 1) {
    const lines: string[] = [];
    const watch = new ProtocolWatch((line) => lines.push(line));
    for (let at = 0; at < bytes.length; at += size) watch.feed(bytes.subarray(at, at + size));
    expect(lines).toEqual(['MSG', 'MSG', 'PONG', "-ERR 'Stale Connection'"]);
  }
});

it('gives up on a line without end', () => {
  const watch = new ProtocolWatch(() => undefined);
  expect([watch.feed(Buffer.alloc(maxLineBytes)), watch.feed(Buffer.alloc(1))]).toEqual([0, null]);
});
