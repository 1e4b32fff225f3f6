import { mapInSteps, type Steps } from '#lib/steps.ts';
import { streamVote } from '#domain/cluster/model/votes.ts';
import type { DomainName, ServerName } from '#domain/base/ids.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { failureGroups, type FailureGroup } from '#domain/cluster/model/failure-groups.ts';
import { metaFailureGroups } from '#domain/cluster/model/resilience.ts';
import { stopsWithout } from '#domain/cluster/model/usable-votes.ts';
import type { FailureImpactCluster } from './failure-impact.ts';

/** A minimal set of servers whose joint failure stops something. */
export interface CriticalSet {
  /** Sorted by name. */
  readonly servers: readonly ServerName[];
  /** Replicated streams that stop. */
  readonly streams: readonly StreamModel[];
  /** Streams that stop because their only replica is on one of the servers. */
  readonly single: readonly StreamModel[];
  /** Meta groups that stop. */
  readonly metas: readonly DomainName[];
}

export interface CriticalSets {
  /** By size, then by the number of replicated streams that stop, then by name. */
  readonly sets: readonly CriticalSet[];
  /** There are more sets, or too many groups to examine them all. */
  readonly more: boolean;
}

/**
 * Bounds the running time for any input, counted in names added to sets. 10,000 R5 streams on as many distinct server
 * sets take 0.9 million.
 */
const budget = 1_500_000;
/** The work between two yields, in the same unit: about 5 ms. */
const yieldEvery = 20_000;

type SearchGroup = Omit<FailureGroup, 'single'>;

/**
 * Finds the smallest server sets that stop a meta group or a replicated stream. R1 streams are listed with each set but
 * create none. Only a group's own peers can stop it, so this searches the subsets of each distinct peer set, smallest
 * first, rather than those of the cluster. Yields every few milliseconds, so as not to block the caller.
 */
export function* criticalSetSteps(cluster: FailureImpactCluster, maxSets: number): Steps<CriticalSets> {
  // The votes are most of the work of grouping, and are cached.
  yield* mapInSteps(cluster.streams, streamVote);
  const all = failureGroups(cluster.streams);
  yield;
  const metas = metaFailureGroups(cluster.metas, cluster.servers);
  const groups: readonly SearchGroup[] = [
    ...all.filter(({ single }) => !single),
    ...metas.map((meta) => ({ ...meta, streams: [] })),
  ]
    .flatMap(onceForEachSize)
    .filter(({ voters, spare }) => spare < voters.length)
    .sort((a, b) => a.spare - b.spare || b.streams.length - a.streams.length);
  yield;
  const { found, more } = yield* search(groups, maxSets);
  const sets: CriticalSet[] = [];
  for (const { servers } of found) {
    const lost = new Set(servers);
    const stops = all.filter((group) => stopsWithout(group, lost));
    const streamsIn = (single: boolean) => stops.flatMap((group) => (group.single === single ? group.streams : []));
    const stoppedMetas = metas.filter((meta) => stopsWithout(meta, lost)).map(({ domain }) => domain);
    sets.push({ servers, streams: streamsIn(false), single: streamsIn(true), metas: stoppedMetas });
    yield;
  }
  return { sets, more };
}

/** With a damaged replica or a missing route, the sets that stop a group differ in size. */
function onceForEachSize(group: SearchGroup): readonly SearchGroup[] {
  const sizes = group.have - group.need - group.spare + 1;
  return sizes === 1 ? [group] : Array.from({ length: sizes }, (_, more) => ({ ...group, spare: group.spare + more }));
}

interface SetCandidate {
  readonly key: string;
  readonly servers: readonly ServerName[];
  /** Replicated streams that stop. Exact, since any smaller set that stops one would have replaced this set. */
  streams: number;
}

/** `groups` must be sorted by `spare`, those with streams first. */
function* search(groups: readonly SearchGroup[], maxSets: number) {
  const found: SetCandidate[] = [];
  const spent = { names: 0 };
  let cut = false;
  for (let from = 0; from < groups.length && found.length <= maxSets && !cut;) {
    const spare = groups[from]?.spare ?? 0;
    const next = groups.findIndex((group, index) => index > from && group.spare > spare);
    const end = next === -1 ? groups.length : next;
    const band = yield* candidatesOf(groups.slice(from, end), spare + 1, found, maxSets, spent);
    found.push(...heaviest([...band.candidates], maxSets + 1 - found.length));
    cut = band.cut;
    from = end;
  }
  return { found: found.slice(0, maxSets), more: cut || found.length > maxSets };
}

/** The sets of one size that contain no set already found. */
function* candidatesOf(
  groups: readonly SearchGroup[],
  size: number,
  found: readonly SetCandidate[],
  maxSets: number,
  spent: { names: number },
) {
  const candidates = new Map<string, SetCandidate>();
  const done = (cut: boolean) => ({ candidates: candidates.values(), cut });
  for (const group of groups)
    for (const servers of subsets(group.voters, size)) {
      const { streams, flaws } = group;
      // Sets without streams come last. Only enough to fill the list are needed, plus one to detect that there are
      // more.
      if (streams.length === 0 && candidates.size + found.length > maxSets) return done(true);
      const before = spent.names;
      spent.names += size * size;
      if (spent.names > budget) return done(true);
      if (Math.floor(before / yieldEvery) !== Math.floor(spent.names / yieldEvery)) yield;
      if (flaws && !stopsWithout(group, new Set(servers))) continue;
      const key = servers.join(' ');
      const known = candidates.get(key);
      if (known) known.streams += streams.length;
      else if (!containsOne(found, servers)) candidates.set(key, { key, servers, streams: streams.length });
    }
  return done(false);
}

/** The candidates with the most streams, without a slow full sort. */
function heaviest(candidates: readonly SetCandidate[], maxSets: number): readonly SetCandidate[] {
  const weights = Float64Array.from(candidates, ({ streams }) => streams).sort();
  const least = weights[weights.length - maxSets] ?? 0;
  return candidates
    .filter(({ streams }) => streams >= least)
    .sort(byWeight)
    .slice(0, maxSets);
}

function byWeight(a: SetCandidate, b: SetCandidate): number {
  return b.streams - a.streams || (a.key < b.key ? -1 : 1);
}

function containsOne(found: readonly SetCandidate[], servers: readonly ServerName[]): boolean {
  return found.some((known) => known.servers.every((name) => servers.includes(name)));
}

/** All subsets of a size, in the order of the names. */
function* subsets(names: readonly ServerName[], size: number): Generator<readonly ServerName[]> {
  const at = Array.from({ length: size }, (_, index) => index);
  for (;;) {
    yield at.flatMap((index) => names[index] ?? []);
    // Find the last index that can advance; those after it restart right behind it.
    const moving = at.findLastIndex((index, place) => index < names.length - size + place);
    if (moving === -1) return;
    const start = (at[moving] ?? 0) + 1;
    for (let place = moving; place < size; place += 1) at[place] = start + place - moving;
  }
}
