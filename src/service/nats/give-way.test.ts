import { randomBytes } from 'node:crypto';
import { PassThrough } from 'node:stream';
import { setImmediate } from 'node:timers/promises';
import { expect, it, onTestFinished, vi } from 'vitest';
import { givingWay, givingWayLate } from './give-way.ts';

it('passes on all bytes in order, and lets other work run in between', async () => {
  const socket = new PassThrough();
  const received: Uint8Array[] = [];
  socket.on(
    'data',
    givingWay(socket, (piece) => {
      received.push(Buffer.from(piece));
      return piece.length;
    }),
  );
  const sent = [randomBytes(100_000), randomBytes(10), randomBytes(50_000)];
  for (const chunk of sent) socket.write(Buffer.from(chunk));
  await setImmediate();
  expect(Buffer.concat(received).length).toBeLessThan(50_000);
  await expect.poll(() => Buffer.concat(received).equals(Buffer.concat(sent))).toBe(true);
});

it('pauses the monitoring connection only after a long turn, and holds nothing back', async () => {
  const now = vi.spyOn(performance, 'now').mockReturnValue(0);
  onTestFinished(() => now.mockRestore());
  const steps: unknown[] = [];
  const socket = { pause: () => steps.push('pause'), resume: () => steps.push('resume') };
  const pass = givingWayLate(socket, ({ length }) => steps.push(length));
  for (const times of [[0, 10], [100, 200], [300]]) {
    for (const time of times) {
      now.mockReturnValue(time);
      pass(new Uint8Array(time));
    }
    await setImmediate();
  }
  expect(steps).toEqual([0, 10, 100, 'pause', 200, 'resume', 300]);
});
