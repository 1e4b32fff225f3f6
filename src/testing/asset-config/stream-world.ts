import { consumerName, streamName } from '#domain/base/ids.ts';
import { parseVersion } from '#domain/base/version.ts';
import type { AccountLimits, Limits, PlacementScope, StreamContext } from '#domain/config/stream/context.ts';
import { effectiveStream } from '#domain/config/stream/effective.ts';
import { streamConfig, type StreamConfig } from '#domain/config/stream/fields.ts';
import { source } from './sources.ts';

/** The accounts in which configurations are tested, each with its initial streams. */
export const testbedStreams: Readonly<Record<TestbedAccount, readonly StreamConfig[]>> = {
  APP: [
    streamConfig({ name: 'TAKEN', subjects: ['taken.>', 'also.*.taken'] }),
    streamConfig({ name: 'ORIGIN', subjects: ['origin.>'], maxMsgSize: 2048, allowDirect: true }),
    streamConfig({ name: 'LOOP', sources: [source({ name: 'NEXT' })] }),
    streamConfig({ name: 'MIRRORED', mirror: source({ name: 'NEXT' }) }),
  ],
  BARE: [],
  LIMITED: [
    streamConfig({ name: 'HELD1', subjects: ['held.1'], maxBytes: 4_000_000 }),
    streamConfig({ name: 'HELD2', subjects: ['held.2'], maxBytes: 4_000_000 }),
    streamConfig({ name: 'HELD3', subjects: ['held.3'], maxBytes: 4_000_000, storage: 'memory' }),
    streamConfig({ name: 'HELD4', subjects: ['held.4'], maxBytes: 4_000_000, storage: 'memory' }),
  ],
  REQUIRED: [],
  FULL: [streamConfig({ name: 'ONLY', subjects: ['only.one'] })],
};

export type TestbedAccount = 'APP' | 'BARE' | 'LIMITED' | 'REQUIRED' | 'FULL';
export const accountNames: readonly TestbedAccount[] = ['APP', 'BARE', 'LIMITED', 'REQUIRED', 'FULL'];

const unlimited: AccountLimits = {
  maxMemory: 'unlimited',
  maxStorage: 'unlimited',
  maxStreams: 'unlimited',
  maxConsumers: 'unlimited',
  maxAckPending: 'unlimited',
  memoryMaxStreamBytes: 'unlimited',
  storageMaxStreamBytes: 'unlimited',
  maxBytesRequired: false,
};

/** Each account's limits in the server configuration. Tests with real servers read them from the servers instead. */
export const testbedLimits: Readonly<Record<TestbedAccount, Limits>> = {
  APP: { kind: 'flat', limits: unlimited },
  BARE: { kind: 'flat', limits: unlimited },
  LIMITED: {
    kind: 'flat',
    limits: {
      ...unlimited,
      maxMemory: 10_000_000,
      maxStorage: 10_000_000,
      maxConsumers: 5,
      maxAckPending: 100,
      memoryMaxStreamBytes: 5_000_000,
      storageMaxStreamBytes: 5_000_000,
    },
  },
  REQUIRED: { kind: 'flat', limits: { ...unlimited, maxBytesRequired: true } },
  FULL: { kind: 'flat', limits: { ...unlimited, maxStreams: 1 } },
};

/** One test case: a configuration to create, or to apply to a stream created with `before`. */
export interface StreamCase {
  readonly account: TestbedAccount;
  readonly config: StreamConfig;
  readonly before: StreamConfig | null;
  /** A consumer that exists on the stream by then. */
  readonly consumer: { readonly name: string; readonly maxAckPending: number } | null;
}

/** The validation context at the time the request is sent. */
export function contextOf(
  tried: StreamCase,
  limits: Readonly<Record<TestbedAccount, Limits>>,
  room: PlacementScope | null,
  version: string,
): StreamContext {
  const known = parseVersion(version);
  const effective = (config: StreamConfig) =>
    effectiveStream(config, { version: known, find: () => null, serverLimits: null });
  const streams = testbedStreams[tried.account].map((config) => ({
    name: streamName(config.name),
    config: effective(config),
  }));
  const { before, consumer } = tried;
  const own = before === null ? [] : [{ name: streamName(before.name), config: effective(before) }];
  const consumers =
    consumer === null
      ? []
      : [{ name: consumerName(consumer.name), inactiveThreshold: 0, maxAckPending: consumer.maxAckPending }];
  return {
    version: known,
    streams: [...streams, ...own],
    limits: limits[tried.account],
    room,
    edited: before === null ? null : { config: effective(before), members: [], consumers },
  };
}
