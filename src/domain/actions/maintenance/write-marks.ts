/*
 * One poll cannot tell a replica that has just stopped from messages in flight. So the leader's last sequence is noted at
 * each poll, and a follower counts as in sync only once it has what the leader had a second before its own report.
 */
import { compare, type Count } from '#domain/base/count.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { ReplicaModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';

/** A follower that keeps up stores a message within this time of its leader (ms). */
export const inFlightFor: DurationMs = 1000;

/** For each stream, its last sequence at recent polls, the newest first. */
export type WriteMarks = ReadonlyMap<StreamKey, readonly { readonly at: LocalMs; readonly lastSeq: Count }[]>;

export function advanceMarks(marks: WriteMarks, streams: readonly StreamModel[]): WriteMarks {
  const advanced = streams.flatMap(({ key, state, asOf }) => {
    if (state === null || asOf === null) return [];
    // A higher sequence is that of an earlier stream with this name.
    const earlier = (marks.get(key) ?? []).filter(
      ({ at, lastSeq }) => at < asOf && compare(lastSeq, state.lastSeq) <= 0,
    );
    const recent = earlier.filter(({ at }) => asOf - at < inFlightFor).length;
    // A follower's report may still be that of the poll before, and so needs the mark before that.
    return [[key, [{ at: asOf, lastSeq: state.lastSeq }, ...earlier.slice(0, recent + 2)]] as const];
  });
  return new Map(advanced);
}

export function hasKeptUp(marks: WriteMarks, stream: StreamKey, { state, asOf }: ReplicaModel): boolean {
  const own = marks.get(stream) ?? [];
  const mark = own.find(({ at }) => asOf !== null && asOf - at >= inFlightFor) ?? own.at(-1);
  return state === null || mark === undefined || compare(state.lastSeq, mark.lastSeq) >= 0;
}
