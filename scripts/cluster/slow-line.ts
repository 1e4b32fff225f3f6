import type { Socket } from 'node:net';

export interface LineSpeed {
  roundTripMs: number;
  bitsPerSecond?: number;
}

const packetBytes = 1460;

/**
 * One direction of a slow network path. Its queue has no limit, like a router's with too large a buffer.
 * @param speed asked for each chunk, so it may change
 */
export function pipeSlowly(from: Socket, to: Socket, speed: () => LineSpeed): void {
  const queue: { dueAt: number; bytes: Buffer }[] = [];
  let freeAt = 0;
  const deliver = () => {
    for (; queue[0] !== undefined && queue[0].dueAt <= performance.now(); queue.shift()) to.write(queue[0].bytes);
    if (queue[0] !== undefined && !to.destroyed) setTimeout(deliver, queue[0].dueAt - performance.now()).unref();
  };
  from.on('data', (chunk: Buffer) => {
    const { roundTripMs, bitsPerSecond = Infinity } = speed();
    const wasIdle = queue.length === 0;
    for (let start = 0; start < chunk.length; start += packetBytes) {
      const bytes = chunk.subarray(start, start + packetBytes);
      freeAt = Math.max(freeAt, performance.now()) + (bytes.length * 8000) / bitsPerSecond;
      queue.push({ dueAt: freeAt + roundTripMs / 2, bytes });
    }
    if (wasIdle) deliver();
  });
}
