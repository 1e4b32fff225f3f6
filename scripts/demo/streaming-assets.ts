/** The NATS Streaming systems of `npm start -- --legacy`. No channel is a subject of the demo's streams. */

import type { ServerPorts } from '#scripts/cluster/ports.ts';
import type { StoreLimits } from '#scripts/streaming/config.ts';
import type { DurableName } from '#scripts/streaming/fill.ts';

interface DemoChannel {
  name: string;
  /** At the first start. */
  messages: number;
  /** Messages per second afterwards. */
  rate?: number;
  /** Its client ID. */
  publisher?: string;
}

export interface DemoSystem {
  /** Also its cluster ID. */
  name: string;
  /** Without them, a fault-tolerant group of three. */
  partitions?: Record<string, string[]>;
  storeLimits: StoreLimits;
  /** Of its first server. */
  ports: Partial<ServerPorts>;
  channels: DemoChannel[];
  offline: (DurableName & { lastSent: number; unacknowledged: number[] })[];
  online: (DurableName & { maxInFlight?: number; isStalled?: boolean })[];
}

/** Bounds disk usage however long the demo runs. */
const bounds = { max_msgs: 50_000, max_bytes: 32 * 1024 * 1024 };

export const streamingSystems: DemoSystem[] = [
  {
    name: 'warehouse',
    storeLimits: { ...bounds, max_channels: 20, channels: { 'parcels.scanned': { max_msgs: 5_000, max_age: '168h' } } },
    ports: { client: 4322, websocket: 8180, route: 6322, monitor: 8322 },
    channels: [
      { name: 'stock.received', messages: 4_000, rate: 1, publisher: 'goods-in' },
      { name: 'stock.reserved', messages: 12_000, rate: 5, publisher: 'checkout' },
      { name: 'parcels.packed', messages: 3_000, rate: 2, publisher: 'packing' },
      { name: 'parcels.scanned', messages: 6_500, rate: 3, publisher: 'scanners' },
      { name: 'suppliers.changed', messages: 40 },
    ],
    offline: [
      {
        ...{ channel: 'stock.received', clientId: 'accounting', durable: 'ledger' },
        ...{ lastSent: 3_620, unacknowledged: [3_412, 3_577, 3_618, 3_619, 3_620] },
      },
      {
        ...{ channel: 'stock.reserved', clientId: 'forecast-1', durable: 'demand', queue: 'forecasters' },
        ...{ lastSent: 11_500, unacknowledged: [11_204, 11_431] },
      },
      { channel: 'suppliers.changed', clientId: 'purchasing', durable: 'catalogue', lastSent: 40, unacknowledged: [] },
    ],
    online: [
      { channel: 'stock.reserved', clientId: 'picker-1', durable: 'picking', queue: 'pickers', maxInFlight: 50 },
      { channel: 'stock.reserved', clientId: 'picker-2', durable: 'picking', queue: 'pickers', maxInFlight: 50 },
      { channel: 'parcels.scanned', clientId: 'tracking', durable: 'status' },
      { channel: 'parcels.packed', clientId: 'label-printer', durable: 'labels', maxInFlight: 10, isStalled: true },
    ],
  },
  {
    name: 'helpdesk',
    // Both servers take `a.b.c`, and neither notices.
    partitions: { 'part-1': ['tickets.>', 'a.*.c'], 'part-2': ['chats.>', 'a.b.*'] },
    storeLimits: bounds,
    ports: { client: 4332, websocket: 8190, route: 6332, monitor: 8332 },
    channels: [
      { name: 'tickets.opened', messages: 900, rate: 1, publisher: 'portal' },
      { name: 'tickets.closed', messages: 750 },
      { name: 'chats.ended', messages: 2_000, rate: 1, publisher: 'chat' },
    ],
    offline: [
      { channel: 'tickets.closed', clientId: 'surveys', durable: 'ask', lastSent: 700, unacknowledged: [655, 700] },
    ],
    online: [{ channel: 'tickets.opened', clientId: 'triage', durable: 'assign' }],
  },
];

export function eventOf(channel: string, number: number): string {
  const site = ['Leeds', 'Lyon', 'Porto'][number % 3];
  return JSON.stringify({ type: channel, id: 100_000 + number, site, at: new Date().toISOString() });
}
