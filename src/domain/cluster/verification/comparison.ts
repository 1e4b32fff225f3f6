import type { ServerName, StreamKey } from '#domain/base/ids.ts';
import type { LocalMs, ServerMs } from '#domain/base/time.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';

/** What reading every message of a stream's replicas has shown. */
export interface Comparison {
  /** Those whose replicas were read. */
  readonly servers: readonly ServerName[];
  readonly messages: number;
  /** Empty if the replicas are equal. */
  readonly faults: readonly ReplicaFault[];
  /** Most replicas agree on each message that differs, and hold it. */
  readonly hasMajority: boolean;
}

export interface ReplicaFault {
  readonly server: ServerName;
  /** A server does not return a message whose checksum is wrong, so a damaged one is usually `missing`. */
  readonly kind: 'missing' | 'changed';
  readonly count: number;
  /** The first ranges of sequences. */
  readonly ranges: readonly (readonly [first: number, last: number])[];
}

export interface DatedComparison extends Comparison {
  readonly at: LocalMs;
  /** Of the stream. */
  readonly created: ServerMs | null;
}

/** The latest of each stream. */
export type Comparisons = ReadonlyMap<StreamKey, DatedComparison>;

/** One message's digest on each server. `undefined`: that replica does not return it. */
export type Digests = readonly (number | undefined)[];

const maxRanges = 10;

/** Adds a message that differs. Call in order of sequence. `peers` includes those that were not read. */
export function withDifference(known: Comparison, seq: number, digests: Digests, peers: number): Comparison {
  const held = digests.filter((digest) => digest !== undefined);
  const votesFor = (digest: number) => held.filter((other) => other === digest).length;
  // A majority that lacks a message decides nothing: a rebuild from it would destroy the last copy.
  const majority = held.find((digest) => votesFor(digest) > peers / 2);
  const right = majority ?? held.find((digest) => votesFor(digest) === held.length);
  const faults = known.servers.reduce((all, server, at) => {
    if (digests[at] === undefined) return withFault(all, server, 'missing', seq);
    return digests[at] === right ? all : withFault(all, server, 'changed', seq);
  }, known.faults);
  return { ...known, faults, hasMajority: known.hasMajority && majority !== undefined };
}

function withFault(
  faults: readonly ReplicaFault[],
  server: ServerName,
  kind: ReplicaFault['kind'],
  seq: number,
): readonly ReplicaFault[] {
  const known = faults.find((fault) => fault.server === server && fault.kind === kind);
  if (known === undefined) return [...faults, { server, kind, count: 1, ranges: [[seq, seq]] }];
  const last = known.ranges.at(-1);
  const ranges: ReplicaFault['ranges'] =
    last?.[1] === seq - 1 ? known.ranges.with(-1, [last[0], seq]) : [...known.ranges, [seq, seq]];
  return faults.with(faults.indexOf(known), { ...known, count: known.count + 1, ranges: ranges.slice(0, maxRanges) });
}

/** The servers from whose replica a rebuild loses nothing. */
export function completeServers({ servers, faults }: Comparison): readonly ServerName[] {
  return servers.filter((server) => faults.every((fault) => fault.server !== server));
}

/** The servers whose replica is worse than a complete one. None if no replica is complete. */
export function damagedServers(comparison: Comparison): readonly ServerName[] {
  const complete = completeServers(comparison);
  return complete.length === 0 ? [] : comparison.servers.filter((server) => !complete.includes(server));
}

/** The complete replica to rebuild from: the leader's if possible. `null`: the stream has none. */
export function rebuildSource(comparison: Comparison, { replicas }: StreamModel): ServerName | null {
  const complete = replicas.filter(({ server }) => server !== null && completeServers(comparison).includes(server));
  return (complete.find(({ role }) => role === 'leader') ?? complete[0])?.server ?? null;
}

/** Such as `77, 90–120`. */
export function sequencesOf({ ranges, count }: ReplicaFault): string {
  const listed = ranges.reduce((sum, [first, last]) => sum + last - first + 1, 0);
  const parts = ranges.map(([first, last]) => (first === last ? String(first) : `${first}–${last}`));
  return [...parts, ...(listed < count ? ['…'] : [])].join(', ');
}

/** Whether it is about this stream, and not an earlier one of the same name. */
export function isOfStream({ created }: DatedComparison, stream: StreamModel): boolean {
  return created === null || stream.created === null || created === stream.created;
}
