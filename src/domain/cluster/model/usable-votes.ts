/*
 * A peer that responds is not enough for a quorum that serves clients: it must also reach the other peers and hold intact
 * data. So the usable votes of a group are those of the largest set of intact peers that all have routes to each other.
 * A group that is already short of such a quorum still works in part. It then counts as stopping with any further loss.
 */
import type { ServerName } from '#domain/base/ids.ts';

/** The peers that currently keep a Raft group available. R1 is a group of one. */
export interface Voters {
  /** Participating peers, sorted by name. */
  readonly voters: readonly ServerName[];
  readonly have: number;
  readonly need: number;
  /** Omitted if all voters are intact and reach each other. */
  readonly flaws?: Flaws;
}

export interface Flaws {
  readonly damaged: readonly ServerName[];
  /** Pairs of voters without a working route. */
  readonly cuts: readonly Cut[];
}

export type Cut = readonly [ServerName, ServerName];

const nobody: ReadonlySet<ServerName> = new Set();

/** Whether the group is unavailable, or serves damaged data, once these servers are gone. */
export function stopsWithout(vote: Voters, lost: ReadonlySet<ServerName>): boolean {
  if (respondingVotes(vote, lost) < vote.need) return true;
  return vote.flaws !== undefined && usableVotes(vote, lost) < neededUsableVotes(vote);
}

/** Any this many voters of an available group can fail. */
export function spareVotes(vote: Voters): number {
  return Math.min(vote.have - vote.need, usableVotes(vote, nobody) - neededUsableVotes(vote));
}

/** The voters whose failure alone would stop an available group. */
export function criticalVoters(vote: Voters): readonly ServerName[] {
  return spareVotes(vote) > 0 ? [] : vote.voters.filter((name) => stopsWithout(vote, new Set([name])));
}

export function usableVotes(vote: Voters, lost: ReadonlySet<ServerName>): number {
  if (vote.flaws === undefined) return respondingVotes(vote, lost);
  const { damaged, cuts } = vote.flaws;
  const gone = new Set([...lost, ...damaged]);
  return respondingVotes(vote, gone) - fewestToLeaveOut(cutsWithout(cuts, gone));
}

/** Each pair of these servers that has no route, once. */
export function cutsAmong(
  names: readonly ServerName[],
  cutOffFrom: (name: ServerName) => readonly ServerName[] | undefined,
): readonly Cut[] {
  return names.flatMap((name) =>
    (cutOffFrom(name) ?? [])
      .filter((other) => name < other && names.includes(other))
      .map((other): Cut => [name, other]),
  );
}

function neededUsableVotes(vote: Voters): number {
  return Math.min(vote.need, usableVotes(vote, nobody));
}

function respondingVotes({ voters, have }: Voters, lost: ReadonlySet<ServerName>): number {
  return lost.size === 0 ? have : Math.max(0, have - voters.filter((name) => lost.has(name)).length);
}

function cutsWithout(cuts: readonly Cut[], gone: ReadonlySet<ServerName>): readonly Cut[] {
  return cuts.filter((cut) => !cut.some((name) => gone.has(name)));
}

/** Beyond this many choices in a row, the search takes an upper bound, which errs on the safe side. */
const maxSearchDepth = 8;

/**
 * How many servers must be left out so that no cut remains among the rest. Of the ends of a cut, either the first is left
 * out, or all servers that it cannot reach are.
 */
function fewestToLeaveOut(cuts: readonly Cut[], depth = 0): number {
  const [name] = cuts[0] ?? [];
  if (name === undefined) return 0;
  const unreached = new Set(cuts.flatMap((cut) => (cut.includes(name) ? cut.filter((end) => end !== name) : [])));
  const leavingOut = (gone: ReadonlySet<ServerName>) =>
    gone.size + fewestToLeaveOut(cutsWithout(cuts, gone), depth + 1);
  const withoutIt = leavingOut(new Set([name]));
  return depth < maxSearchDepth ? Math.min(withoutIt, leavingOut(unreached)) : withoutIt;
}
