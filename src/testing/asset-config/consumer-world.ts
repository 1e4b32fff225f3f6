import { consumerName } from '#domain/base/ids.ts';
import { parseVersion } from '#domain/base/version.ts';
import type { ConsumerContext } from '#domain/config/consumer/context.ts';
import { effectiveConsumer } from '#domain/config/consumer/effective.ts';
import { consumerConfig, nameOfConsumer, type ConsumerConfig } from '#domain/config/consumer/fields.ts';
import type { Limits } from '#domain/config/stream/context.ts';
import { effectiveStream } from '#domain/config/stream/effective.ts';
import { streamConfig } from '#domain/config/stream/fields.ts';
import type { TestbedAccount } from './stream-world.ts';

const consumer = (durableName: string, given: Partial<ConsumerConfig> = {}) =>
  consumerConfig({ durableName, name: durableName, ackPolicy: 'explicit', ...given });

/** The streams on which consumers are tested, each with its initial consumers. */
export const hostStreams = {
  PLAIN: {
    stream: streamConfig({ name: 'PLAIN', subjects: ['plain.>'], replicas: 3 }),
    consumers: [consumer('THERE')],
  },
  QUEUE: {
    stream: streamConfig({ name: 'QUEUE', subjects: ['queue.>'], retention: 'workqueue' }),
    consumers: [consumer('FIRST', { filterSubject: 'queue.first.>' })],
  },
  WHOLE: {
    stream: streamConfig({ name: 'WHOLE', subjects: ['whole.>'], retention: 'workqueue' }),
    consumers: [consumer('ALL')],
  },
  INTEREST: {
    stream: streamConfig({ name: 'INTEREST', subjects: ['interest.>'], retention: 'interest', replicas: 3 }),
    consumers: [],
  },
  STRICT: {
    stream: streamConfig({
      name: 'STRICT',
      subjects: ['strict.>'],
      consumerLimits: { inactiveThreshold: 60_000_000_000, maxAckPending: 50 },
    }),
    consumers: [],
  },
  CROWDED: {
    stream: streamConfig({ name: 'CROWDED', subjects: ['crowded.>'], maxConsumers: 1 }),
    consumers: [consumer('ALONE')],
  },
  SMALL: { stream: streamConfig({ name: 'SMALL', subjects: ['small.>'], maxBytes: 100_000 }), consumers: [] },
} as const;

export type HostStreamName = keyof typeof hostStreams;
export const hostStreamNames = Object.keys(hostStreams) as HostStreamName[];
export const accountOf = (home: HostStreamName): TestbedAccount => (home === 'SMALL' ? 'LIMITED' : 'APP');

/** One test case: a consumer to create or to update. */
export interface ConsumerCase {
  readonly home: HostStreamName;
  readonly config: ConsumerConfig;
  readonly before: ConsumerConfig | null;
}

export function consumerContext({ home, before }: ConsumerCase, limits: Limits, version: string): ConsumerContext {
  const known = parseVersion(version);
  const stream = effectiveStream(hostStreams[home].stream, { version: known, find: () => null, serverLimits: null });
  const effective = (config: ConsumerConfig) =>
    effectiveConsumer(config, { version: known, stream, limits, serverLimits: null });
  const all = [...hostStreams[home].consumers, ...(before === null ? [] : [before])];
  return {
    version: known,
    versions: [known],
    stream,
    limits,
    serverLimits: null,
    consumers: all.map((config) => ({ name: consumerName(nameOfConsumer(config)), config: effective(config) })),
    edited: before === null ? null : effective(before),
  };
}
