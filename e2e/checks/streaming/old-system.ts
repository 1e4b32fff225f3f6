import { leaveDurable, publishMany } from '#scripts/streaming/fill.ts';
import type { StreamingServers } from '#scripts/streaming/system.ts';

export const channels = Array.from({ length: 10 }, (_, index) => `orders.r${index}`);

export interface LeftDurable {
  readonly channel: string;
  readonly clientId: string;
  readonly durable: string;
  readonly queue?: string;
  readonly lastSent: number;
  readonly unacknowledged: readonly number[];
}

/** Twelve durables in channels of `size` messages: with gaps in their acks, with none, and a queue group. */
export function durablesOf(size: number): readonly LeftDurable[] {
  const half = Math.floor(size / 2);
  const billing = channels.slice(0, 9).map((channel, index) => {
    const lastSent = half + index;
    const unacknowledged = [3 + index, 50, half - 10, half - 9, ...(index % 2 === 0 ? [lastSent] : [])];
    return { channel, clientId: 'billing', durable: 'invoices', lastSent, unacknowledged };
  });
  return [
    ...billing,
    { channel: 'orders.r0', clientId: 'audit', durable: 'log', lastSent: size, unacknowledged: [] },
    { channel: 'orders.r1', clientId: 'audit', durable: 'log', lastSent: size, unacknowledged: [1, size] },
    {
      channel: 'orders.r2',
      clientId: 'p1',
      durable: 'pack',
      queue: 'packers',
      lastSent: half,
      unacknowledged: [2, 70],
    },
  ];
}

/** Gives each channel `size` messages of 200 bytes, and leaves the durables offline. */
export async function fill(old: StreamingServers, size: number, durables: readonly LeftDurable[]) {
  for (const channel of channels)
    await publishMany(old, channel, size, (number) => `${channel} ${number}`.padEnd(200, '.'));
  for (const durable of durables) await leaveDurable(old, durable);
}
