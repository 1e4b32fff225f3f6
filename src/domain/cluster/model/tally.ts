import { bucketOf, type BucketKind } from '#domain/base/bucket-names.ts';
import type { ServerName } from '#domain/base/ids.ts';
import type { HealthMark, StreamModel } from './cluster-model.ts';
import { failureGroups, type FailureGroup } from './failure-groups.ts';
import { conditionMark, conditionOf } from './health.ts';
import { lacksMessages } from './marks.ts';
import { isUnreported } from './replica-size.ts';
import { criticalVoters } from './usable-votes.ts';
import { isReplicated } from './votes.ts';

/** Totals over a set of streams. */
export interface StreamTally {
  readonly streams: number;
  /** Streams that are buckets. */
  readonly buckets: Readonly<Record<BucketKind, number>>;
  /** Streams with more than one replica. */
  readonly replicated: number;
  /** Replicated streams that keep quorum if any one server fails. */
  readonly surviveOne: number;
  /** Replicated streams whose fault tolerance is unknown. */
  readonly uncertain: number;
  readonly unknown: number;
  readonly noQuorum: number;
  readonly electing: number;
  readonly leaderless: number;
  readonly underReplicated: number;
  readonly damaged: number;
  readonly consumers: number;
  /** Consumers that are counted but not loaded yet. */
  readonly unreadConsumers: number;
  readonly omittedConsumers: number;
  readonly unreachable: readonly StreamModel[];
  /** They receive nothing from an upstream. */
  readonly stalled: readonly StreamModel[];
  readonly marks: ReadonlySet<HealthMark>;
  readonly servers: ReadonlyMap<ServerName, ServerTally>;
}

/** One server's share. */
export interface ServerTally {
  /** Streams that it leads. */
  readonly leads: number;
  /** Replicas that it reports, or last reported. */
  readonly replicaCount: number;
  /** Replicas that are their stream's only one. */
  readonly singleReplicaCount: number;
  /** Single replicas that it currently reports. */
  readonly single: number;
  /** Replicated streams that stop if it fails. */
  readonly stops: number;
}

type StreamsByKey = ReadonlyMap<unknown, StreamModel>;

/** Cached per set of rows: most accounts keep the same rows from one model to the next. */
const counted = new WeakMap<StreamsByKey, StreamTally>();

/** The sum over several sets of rows. */
export function tallyOf(sets: Iterable<StreamsByKey>): StreamTally {
  const sum = emptyTally();
  for (const rows of sets) {
    const tally = counted.get(rows) ?? count(rows);
    counted.set(rows, tally);
    add(sum, tally);
  }
  return sum;
}

type Mutable<T> = { -readonly [K in keyof T]: T[K] };
interface Sum extends Mutable<Omit<StreamTally, 'buckets' | 'unreachable' | 'stalled' | 'marks' | 'servers'>> {
  readonly buckets: Record<BucketKind, number>;
  readonly unreachable: StreamModel[];
  readonly stalled: StreamModel[];
  readonly marks: Set<HealthMark>;
  readonly servers: Map<ServerName, Mutable<ServerTally>>;
}

function emptyTally(): Sum {
  const numbers = {
    streams: 0,
    replicated: 0,
    surviveOne: 0,
    uncertain: 0,
    unknown: 0,
    noQuorum: 0,
    electing: 0,
    leaderless: 0,
    underReplicated: 0,
    damaged: 0,
    consumers: 0,
    unreadConsumers: 0,
    omittedConsumers: 0,
  };
  return {
    ...numbers,
    buckets: { keyValue: 0, objects: 0 },
    unreachable: [],
    stalled: [],
    marks: new Set(),
    servers: new Map(),
  };
}

function add(sum: Sum, tally: StreamTally): void {
  sum.streams += tally.streams;
  sum.buckets.keyValue += tally.buckets.keyValue;
  sum.buckets.objects += tally.buckets.objects;
  sum.replicated += tally.replicated;
  sum.surviveOne += tally.surviveOne;
  sum.uncertain += tally.uncertain;
  sum.unknown += tally.unknown;
  sum.noQuorum += tally.noQuorum;
  sum.electing += tally.electing;
  sum.leaderless += tally.leaderless;
  sum.underReplicated += tally.underReplicated;
  sum.damaged += tally.damaged;
  sum.consumers += tally.consumers;
  sum.unreadConsumers += tally.unreadConsumers;
  sum.omittedConsumers += tally.omittedConsumers;
  for (const stream of tally.unreachable) sum.unreachable.push(stream);
  for (const stream of tally.stalled) sum.stalled.push(stream);
  for (const mark of tally.marks) sum.marks.add(mark);
  for (const [name, own] of tally.servers) {
    const server = serverIn(sum, name);
    server.leads += own.leads;
    server.replicaCount += own.replicaCount;
    server.singleReplicaCount += own.singleReplicaCount;
    server.single += own.single;
    server.stops += own.stops;
  }
}

function serverIn({ servers }: Sum, name: ServerName): Mutable<ServerTally> {
  const known = servers.get(name);
  if (known) return known;
  const fresh = { leads: 0, replicaCount: 0, singleReplicaCount: 0, single: 0, stops: 0 };
  servers.set(name, fresh);
  return fresh;
}

function count(rows: StreamsByKey): StreamTally {
  const sum = emptyTally();
  for (const stream of rows.values()) {
    sum.streams += 1;
    if (stream.flux === undefined) countHealth(sum, stream);
    if (!isReplicated(stream)) countSingle(sum, stream);
    else if (stream.flux === undefined || stream.health === 'healthy') countReplicated(sum, stream);
    countReplicas(sum, stream);
    const bucket = bucketOf(stream.name);
    if (bucket !== null) sum.buckets[bucket.kind] += 1;
    sum.consumers += stream.consumers?.count ?? 0;
    if (stream.flux === undefined) sum.unreadConsumers += unloadedConsumerCount(stream);
    if (stream.consumers?.isOmitted) sum.omittedConsumers += stream.consumers.count;
  }
  for (const group of failureGroups(rows)) countStops(sum, group);
  return sum;
}

function countHealth(sum: Sum, stream: StreamModel): void {
  // A full stream counts through its finding, which may be intended.
  sum.marks.add(stream.intake === 'full' ? conditionMark[conditionOf({ ...stream, intake: 'open' })] : stream.mark);
  if (stream.replicas.some(lacksMessages)) sum.damaged += 1;
  if (stream.health === 'unreachable') sum.unreachable.push(stream);
  if (stream.intake === 'stalled') sum.stalled.push(stream);
  if (stream.health === 'unknown') sum.unknown += 1;
  if (stream.health === 'noQuorum') sum.noQuorum += 1;
  if (stream.health === 'electing') sum.electing += 1;
  if (stream.health === 'leaderless') sum.leaderless += 1;
  if (stream.health === 'reduced') sum.underReplicated += 1;
}

function countReplicated(sum: Sum, { spare }: StreamModel): void {
  sum.replicated += 1;
  if (spare === null) sum.uncertain += 1;
  else if (spare > 0) sum.surviveOne += 1;
}

function countStops(sum: Sum, group: FailureGroup): void {
  if (group.single) return;
  for (const server of criticalVoters(group)) serverIn(sum, server).stops += group.streams.length;
}

function countSingle(sum: Sum, { source, replicas }: StreamModel): void {
  if (source !== 'reported') return;
  for (const { server, presence } of replicas)
    if (server !== null && presence.kind === 'answering') serverIn(sum, server).single += 1;
}

function countReplicas(sum: Sum, { group, replicas }: StreamModel): void {
  if (group.leadership.kind === 'led') serverIn(sum, group.leadership.by).leads += 1;
  for (const replica of replicas) {
    const { server, role } = replica;
    if (server === null || isUnreported(replica)) continue;
    const own = serverIn(sum, server);
    own.replicaCount += 1;
    if (role === 'single') own.singleReplicaCount += 1;
  }
}

/**
 * Consumers that are counted but not named yet. Names arrive with the configuration, which is polled after all streams.
 */
export function unloadedConsumerCount({ config, consumers, replicas }: StreamModel): number {
  return (config === null || consumers?.isUnread) && replicas.some(({ presence }) => presence.kind === 'answering')
    ? (consumers?.count ?? 0)
    : 0;
}
