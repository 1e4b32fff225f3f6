import { randomBytes } from 'node:crypto';
import { PassThrough } from 'node:stream';
import { setImmediate } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { givingWay } from './give-way';

it('passes on all bytes in order, and lets other work run in between', async () => {
  const socket = new PassThrough();
  const received: Uint8Array[] = [];
  socket.on(
    'data',
    givingWay(socket, (piece) => received.push(piece)),
  );
  const sent = [randomBytes(100_000), randomBytes(10), randomBytes(50_000)];
  for (const chunk of sent) socket.write(chunk);
  await setImmediate();
  expect(Buffer.concat(received).length).toBeLessThan(50_000);
  await expect.poll(() => Buffer.concat(received).equals(Buffer.concat(sent))).toBe(true);
});
