import type { ServerName } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { withDifference, type Comparison, type Digests } from '#domain/cluster/verification/comparison.ts';
import { err, ok } from '#lib/result.ts';
import type { DigestedMessage, ReplicaReader, ComparedRange, Tried } from './reader.ts';
import { aligned, ReplicaDigests } from './replica-digests.ts';

/*
 * Replicas are read one after another while the stream changes, so their digests differ wherever a message was stored or
 * removed in between. Such a difference is gone when it is read again. Damage stays.
 */

export interface ComparedReplicas {
  /** The leader first. */
  readonly servers: readonly ServerName[];
  /** Including those that cannot be read. */
  readonly peers: number;
  /** The leader's, at the start. */
  readonly lastSeq: number;
  /** How many messages are compared at a time, which bounds the memory. */
  readonly rangeSize: number;
  readonly read: ReplicaReader;
  /** Resolves when the next batch may be read. */
  readonly pace: (batch: readonly DigestedMessage[]) => Promise<void>;
  readonly wait: (ms: DurationMs) => Promise<void>;
  /** The stream now. A message that was stored before `expiring` may be gone on some replicas. */
  readonly look: () => Tried<{ readonly lastSeq: number; readonly expiring: number }>;
}

/** By sequence, in ascending order. */
type Differences = Map<number, Digests>;

/** Before each further read (ms). A difference counts once two of them have shown the same. */
const settlingTimes: readonly DurationMs[] = [1000, 4000, 5000, 10_000, 20_000];
/** How far to look past the leader's last message, since it may be the leader that has lost the end. */
const lookAhead = 100;

export async function compareReplicas(replicas: ComparedReplicas): Tried<Comparison> {
  const { servers, peers, lastSeq, rangeSize } = replicas;
  const compareRange = rangeComparer(replicas);
  const suspects: Differences = new Map();
  let comparison: Comparison = { servers: servers.toSorted(), messages: 0, faults: [], hasMajority: true };
  for (let from = 1, to = lastSeq + lookAhead; from <= to;) {
    const range = await compareRange({ from, to });
    if (!range.ok) return range;
    for (const [seq, digests] of range.value.differences) suspects.set(seq, digests);
    comparison = { ...comparison, messages: comparison.messages + range.value.messages };
    from = range.value.to + 1;
    if (suspects.has(to)) to += rangeSize;
    if (from <= to && suspects.size < rangeSize) continue;
    const confirmed = await confirm(suspects, compareRange, replicas.wait);
    if (!confirmed.ok) return confirmed;
    for (const [seq, digests] of confirmed.value) comparison = withDifference(comparison, seq, digests, peers);
    suspects.clear();
  }
  return ok(comparison);
}

/** Ends early, at `to`, if the range has too many messages. */
type RangeComparer = (
  range: ComparedRange,
) => Tried<{ readonly to: number; readonly messages: number; readonly differences: Differences }>;

function rangeComparer({ servers, lastSeq, rangeSize, read, pace, look }: ComparedReplicas): RangeComparer {
  const order = [...servers];
  return async ({ from, to }) => {
    const held = servers.map(() => new ReplicaDigests());
    for (const server of order) {
      const own = held[servers.toSorted().indexOf(server)];
      let count = 0;
      const ended = await read(server, { from, to }, async (batch) => {
        for (const message of batch) own?.add(message);
        await pace(batch);
        count += batch.length;
        if (count >= rangeSize) to = batch.at(-1)?.seq ?? to;
        return count < rangeSize;
      });
      if (!ended.ok) return ended;
    }
    // Where replicas are read while they lead, this saves an election.
    order.reverse();
    const now = await look();
    if (!now.ok) return now;
    const differences: Differences = new Map();
    let messages = 0;
    for (const { seq, times, digests } of aligned(held, to)) {
      const time = times.find((one) => one !== undefined) ?? Infinity;
      const isNew = seq > lastSeq && seq <= now.value.lastSeq;
      if (isNew || (time < now.value.expiring && digests.includes(undefined))) continue;
      messages += 1;
      if (digests.some((digest) => digest !== digests[0])) differences.set(seq, digests);
    }
    return ok({ to, messages, differences });
  };
}

/** A replica that is catching up changes some of the differences with each read. */
async function confirm(first: Differences, compare: RangeComparer, wait: ComparedReplicas['wait']): Tried<Differences> {
  let suspects = first;
  for (const [round, time] of settlingTimes.entries()) {
    if (suspects.size === 0) break;
    await wait(time);
    const again = await readAgain(suspects, compare);
    if (!again.ok) return again;
    if (round > 0 && [...suspects].every(([seq, was]) => again.value.get(seq)?.join() === was.join())) return again;
    suspects = again.value;
  }
  return suspects.size === 0 ? ok(suspects) : err({ kind: 'unsettled' });
}

async function readAgain(suspects: Differences, compare: RangeComparer): Tried<Differences> {
  const sequences = [...suspects.keys()];
  const left: Differences = new Map();
  let next = 0;
  for (const from of sequences) {
    if (from < next) continue;
    const range = await compare({ from, to: sequences.at(-1) ?? from });
    if (!range.ok) return range;
    for (const [seq, digests] of range.value.differences) if (suspects.has(seq)) left.set(seq, digests);
    next = range.value.to + 1;
  }
  return ok(left);
}
