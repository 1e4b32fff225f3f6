import type { StreamModel } from './cluster-model.ts';
import { spareVotes, type Voters } from './usable-votes.ts';
import { isReplicated, streamVote } from './votes.ts';

/** Available streams that the same server failures would stop. Among 10,000 streams, many share their servers. */
export interface FailureGroup extends Voters {
  /** Any this many of the voters can fail. */
  readonly spare: number;
  /** R1, also by configuration: stops with its server. */
  readonly single: boolean;
  readonly streams: readonly StreamModel[];
}

/** An array or map of rows. */
export interface StreamRows {
  values(): Iterable<StreamModel>;
}

/** Cached per set of rows, since several calculations use the same groups. */
const cache = new WeakMap<StreamRows, readonly FailureGroup[]>();

/** Groups the available streams. Skips those that are unavailable or of unknown state. */
export function failureGroups(rows: StreamRows): readonly FailureGroup[] {
  const groups = cache.get(rows) ?? group(rows.values());
  cache.set(rows, groups);
  return groups;
}

function group(streams: Iterable<StreamModel>): readonly FailureGroup[] {
  const groups = new Map<string, FailureGroup & { readonly streams: StreamModel[] }>();
  for (const stream of streams) {
    const vote = streamVote(stream);
    if (vote === null || vote.have < vote.need) continue;
    const single = !isReplicated(stream);
    const key = [vote.have, vote.need, single, vote.flaws && JSON.stringify(vote.flaws), ...vote.voters].join(' ');
    const known = groups.get(key);
    if (known) known.streams.push(stream);
    else groups.set(key, { ...vote, spare: spareVotes(vote), single, streams: [stream] });
  }
  return [...groups.values()];
}
