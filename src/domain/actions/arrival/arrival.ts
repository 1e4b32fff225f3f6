/*
 * Judges whether a stream's data has survived a change of its peers. Publishers and consumers go on meanwhile, and every
 * server reports at another moment, so nothing can be compared for equality. Three comparisons hold under any traffic:
 *
 * 1. The stream continues from what it held: its sequences have not gone back, and only its settings remove messages.
 * 2. Its consumers have kept their positions, and it holds what they were waiting for and have not received since.
 * 3. No replica has removed more messages than the one that it was copied from, and none stays behind.
 *
 * The last two take two reads. The suspected figure comes from the earlier read, and whatever would explain it from the
 * later one, so that the time between two reports can only count in favour of the stream.
 */
import { approximate, compare, subtract } from '#domain/base/count.ts';
import { deepEqual } from '#domain/base/equality.ts';
import type { ServerName } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import { contentDamage, isLimitRemoving, removedFrom, type StreamWithState } from '#domain/cluster/losses/compare.ts';
import type { ConsumerModel, ReplicaModel } from '#domain/cluster/model/cluster-model.ts';
import type { ConsumerPosition, StreamState } from '#domain/replies/jsz.ts';
import { peersOf } from '#domain/actions/preconditions/group.ts';
import type { Baseline } from './baseline.ts';

/** One read of a stream after the change. */
export interface ArrivalReading {
  readonly stream: StreamWithState;
  /** Those whose leaders have responded to this read. */
  readonly consumers: readonly ConsumerModel[];
  /** All that are listed; `null` if some may be missing from the list. */
  readonly listed: readonly ConsumerModel[] | null;
  readonly at: LocalMs;
}

export interface Shortfall {
  /** `rewound`: the sequences have gone back. `thinned`: messages are missing. `uneven`: from some replicas only. */
  readonly kind: 'rewound' | 'thinned' | 'uneven' | 'consumers';
  /** The least number of missing messages. */
  readonly messages: number;
  /** The servers whose replicas lack them. */
  readonly servers: readonly ServerName[];
  /** The consumers that are gone or have lost their position. */
  readonly consumers: readonly ConsumerModel[];
}

/** `unknown`: nothing is missing so far, but a consumer has not responded, or a replica is behind. */
export type Arrival = Shortfall | { readonly kind: 'whole' } | { readonly kind: 'unknown' };

/** Whether somebody has asked for what has become of the stream or of this consumer. */
export type IsRequested = (consumer: ConsumerModel | null) => boolean;

export function judgeArrival(
  baseline: Baseline,
  earlier: ArrivalReading,
  later: ArrivalReading,
  isRequested: IsRequested,
): Arrival {
  const watched = baseline.consumers.filter((consumer) => isLasting(consumer) && !isRequested(consumer));
  const pairs = watched.map((before) => ({ before, after: later.consumers.find(({ key }) => key === before.key) }));
  const isGone = ({ key }: ConsumerModel) => later.listed?.every((one) => one.key !== key) === true;
  const consumers = pairs.flatMap(({ before, after }) =>
    (after ? hasLostPosition(before, after) : isGone(before)) ? [before] : [],
  );
  const kept = pairs.flatMap(({ before, after }) => (after && !consumers.includes(before) ? [{ before, after }] : []));
  const missing = missingFromStream(baseline, earlier, kept);
  if (missing !== null && (missing.kind === 'rewound' || !isRequested(null)))
    return { ...missing, servers: peersOf(later.stream), consumers };
  const uneven = missingFromReplicas(baseline, earlier, later);
  if (uneven !== null) return { ...uneven, consumers };
  if (consumers.length > 0) return { kind: 'consumers', messages: 0, servers: peersOf(later.stream), consumers };
  return { kind: kept.length < pairs.length || isAnyBehind(earlier, later) ? 'unknown' : 'whole' };
}

/** Any other consumer may end by itself at any moment, and its application then makes a new one. */
function isLasting({ config }: ConsumerModel): boolean {
  return config !== null && config.durable && !config.other['inactive_threshold'];
}

function hasLostPosition(before: ConsumerModel, after: ConsumerModel): boolean {
  return isBehind(after.delivered, before.delivered) || isBehind(after.ackFloor, before.ackFloor);
}

/** A leader's stream sequence also passes messages that it filters out, which its successor may have to pass again. */
function isBehind(position: ConsumerPosition, earlier: ConsumerPosition): boolean {
  return compare(position.consumerSeq, earlier.consumerSeq) < 0 && compare(position.streamSeq, earlier.streamSeq) < 0;
}

interface ConsumerPair {
  readonly before: ConsumerModel;
  readonly after: ConsumerModel;
}

function missingFromStream(
  baseline: Baseline,
  { stream, at }: ArrivalReading,
  consumers: readonly ConsumerPair[],
): Pick<Shortfall, 'kind' | 'messages'> | null {
  const old = baseline.stream.state;
  // If the last message was never stored or has been deleted, a new replica reports when it skipped that sequence.
  const state = stream.state.lastSeq === old.lastSeq ? { ...stream.state, lastTime: old.lastTime } : stream.state;
  const damage = contentDamage(old, { ...stream, state }, at);
  if (damage?.kind === 'rewound') return damage;
  if (isLimitRemoving(old, stream, at) || isDeletionUsual(baseline.stream, stream)) return null;
  if (damage !== null) return damage;
  const awaited = consumers.reduce(
    (highest, pair) => Math.max(highest, stillAwaited(pair, baseline.stream, stream)),
    0,
  );
  const messages = awaited - approximate(stream.state.messages);
  return messages > 0 ? { kind: 'thinned', messages } : null;
}

/** An application that has deleted messages before may delete more, in an account whose requests Conclave does not hear. */
function isDeletionUsual({ config, state }: StreamWithState, now: StreamWithState): boolean {
  return config?.retention === 'limits' && removedFrom(state) > 0 && now.state.messages !== 0;
}

/** The least number of messages that the consumer has yet to receive, or to acknowledge. */
function stillAwaited({ before, after }: ConsumerPair, old: StreamWithState, stream: StreamWithState): number {
  if (!deepEqual(before.config?.filterSubjects, after.config?.filterSubjects)) return 0;
  const wantsAll = before.config?.filterSubjects.length === 0 && before.config.deliverPolicy === 'all';
  const published = wantsAll ? approximate(subtract(stream.state.lastSeq, old.state.lastSeq)) : 0;
  const pending = Math.min(approximate(before.pending ?? 0), approximate(old.state.messages));
  const received = approximate(subtract(after.delivered.consumerSeq, before.delivered.consumerSeq));
  const outstanding = Math.min(...[before.ackPending, after.ackPending, old.state.messages].map(approximate));
  return Math.max(pending + published - received, outstanding);
}

/** Without the system account only the leader's state is known, and there is nothing to compare it with. */
function missingFromReplicas(
  { stream: old }: Baseline,
  earlier: ArrivalReading,
  later: ArrivalReading,
): Omit<Shortfall, 'consumers'> | null {
  const source = sourceOf(reporting(later.stream), peersOf(old));
  if (source === undefined) return null;
  const gaps = reporting(earlier.stream).map(({ server, state }) => {
    // The replicas of an interest stream remove unneeded messages each in their own time, so they can differ beforehand.
    const [was, sourceWas] = [stateOn(old, server), stateOn(old, source.server)];
    const usual = was && sourceWas && was.messages !== 0 ? Math.max(gapOf(was, sourceWas), 0) : 0;
    return { server, gap: gapOf(state, source.state) - usual };
  });
  const short = gaps.filter(({ gap }) => gap > 0);
  if (short.length === 0) return null;
  const messages = Math.max(...short.map(({ gap }) => gap));
  return { kind: 'uneven', messages, servers: short.map(({ server }) => server) };
}

type Reporting = ReplicaModel & { readonly server: ServerName; readonly state: StreamState };

function reporting({ replicas }: StreamWithState): readonly Reporting[] {
  return replicas.filter(
    (one): one is Reporting => one.server !== null && one.state !== null && one.presence.kind === 'answering',
  );
}

function stateOn(stream: StreamWithState, server: ServerName): StreamState | undefined {
  return reporting(stream).find((one) => one.server === server)?.state;
}

/** Whether a replica has yet to reach a sequence that another had at the earlier read. */
function isAnyBehind(earlier: ArrivalReading, later: ArrivalReading): boolean {
  const reached = reporting(earlier.stream).map(({ state }) => state.lastSeq);
  return reporting(later.stream).some(({ state }) => reached.some((last) => compare(state.lastSeq, last) < 0));
}

/** The leader, unless it is itself a new replica and older ones are left. */
function sourceOf(replicas: readonly Reporting[], oldPeers: readonly ServerName[]): Reporting | undefined {
  const old = replicas.filter(({ server }) => oldPeers.includes(server));
  const [leanest] = old.toSorted((a, b) => removedFrom(b.state) - removedFrom(a.state));
  const leader = replicas.find(({ role }) => role === 'leader');
  return leader && (leanest === undefined || old.includes(leader)) ? leader : leanest;
}

/** The least number of the source's messages that the replica lacks, by its count or by its first sequence. */
function gapOf(replica: StreamState, source: StreamState): number {
  if (source.messages === 0) return 0;
  const startsLater = replica.messages !== 0 && compare(replica.firstSeq, source.firstSeq) > 0;
  return Math.max(removedFrom(replica) - removedFrom(source), Number(startsLater));
}
