import { serverMs } from '#domain/base/time.ts';
import type { RuleSources } from '#domain/cluster/diagnosis/rule-input.ts';
import type {
  ReportedConsumer,
  ReportedConsumerConfig,
  ReportedStream,
  ReportedStreamConfig,
  SourceFacts,
  StreamState,
} from '#domain/replies/jsz.ts';
import type { Observation } from '#domain/replies/observation.ts';
import { aCluster, aConsumer, at, clockSkew, streamConfig, type TestCluster } from './builders.ts';
import type { PolledMoment } from './rule-table.ts';

/** How a stream differs from the builder's. */
export interface WorkChange extends Partial<Omit<ReportedStream, 'config' | 'state'>> {
  readonly config?: Partial<ReportedStreamConfig>;
  readonly state?: Partial<StreamState>;
}

/** The stream `S` on n1, and its upstream `UP` on n2. */
export interface Work {
  readonly S?: WorkChange;
  readonly UP?: WorkChange;
  readonly sources?: Partial<RuleSources>;
}

export const twoStreams = aCluster().withServers('n1', 'n2', 'n3').withStream('S', ['n1']).withStream('UP', ['n2']);

/** A state for `ruleTable`. */
export function work(given: Work | ((ms: number, elapsed: number) => Work), cluster: TestCluster = twoStreams) {
  return (ms: number, elapsed: number): PolledMoment => {
    const {
      S = {},
      UP = { config: { maxAge: 1e12, placementTags: ['x'] } },
      sources = {},
    } = typeof given === 'function' ? given(ms, elapsed) : given;
    const change = (stream: ReportedStream) => changed(stream, stream.name === 'S' ? S : UP);
    return { observations: cluster.poll(ms).map((one) => withStreams(one, change)), sources };
  };
}

/** The server of `S` does not respond. */
export const serverDown = work({}, twoStreams.kill('n1').withMetaLeader('n2'));

function changed(stream: ReportedStream, { config, state, ...rest }: WorkChange): ReportedStream {
  const { name, group } = stream;
  return {
    ...stream,
    ...rest,
    config: { ...streamConfig({ name, replicas: (group?.replicas.length ?? 0) + 1 }), ...config },
    state: { ...stream.state, consumers: rest.consumers?.length ?? 0, ...state },
  };
}

function withStreams(observation: Observation, change: (stream: ReportedStream) => ReportedStream): Observation {
  if (observation.kind !== 'placement') return observation;
  const accounts = observation.reply.accounts.map((one) => ({ ...one, streams: one.streams.map(change) }));
  return { ...observation, reply: { ...observation.reply, accounts } };
}

/** A test's time, by the servers' clocks. */
export const serverTime = (ms: number) => serverMs(at(ms) + clockSkew);

export const position = (sequence: number, lastActive: number | null = null) => ({
  consumerSeq: sequence,
  streamSeq: sequence,
  lastActive: lastActive === null ? null : serverTime(lastActive),
});

/** A durable pull consumer with the server's defaults, a waiting client and nothing to do. */
export function worker(
  change: Partial<ReportedConsumer> = {},
  config: Partial<ReportedConsumerConfig> = {},
  name = 'worker',
): ReportedConsumer {
  const defaults: ReportedConsumerConfig = {
    durable: true,
    description: '',
    deliverSubject: null,
    ackPolicy: 'explicit',
    deliverPolicy: 'all',
    filterSubjects: [],
    replicas: 0,
    memory: false,
    maxAckPending: 1000,
    ackWait: 30_000,
    maxDeliver: 'unlimited',
    other: {},
  };
  return aConsumer(name, { pending: 0, ...change, config: { ...defaults, ...config } });
}

/** A consumer's positions while its clients receive and acknowledge messages. */
export const busy = (ms: number) => ({ delivered: position(ms + 10, ms), ackFloor: position(ms + 5, ms) });

/** `other` of a configuration with these `io.nats.monitor.*` settings. */
export function monitored(settings: Readonly<Record<string, string>>) {
  const metadata = Object.entries(settings).map(([name, value]) => [`io.nats.monitor.${name}`, value] as const);
  return { metadata: Object.fromEntries(metadata) };
}

export function link(change: Partial<SourceFacts> = {}): SourceFacts {
  return { name: 'UP', lag: 0, active: 500, error: null, ...change };
}
