import type { PeerId, ServerName } from '#domain/base/ids.ts';
import { localMs, type DurationMs, type LocalMs } from '#domain/base/time.ts';
import type { MetaGroup } from '#domain/cluster/model/cluster-model.ts';

/** Evidence of a meta group's leadership at one time, by the browser's clock. */
export type LeaderEvidence =
  /** An election advisory (2.10+), at its arrival time. It has the peer id, not the server name. */
  | { readonly kind: 'elected'; readonly at: LocalMs; readonly id: string; readonly leader: PeerId }
  /** A server with quorum claimed leadership in a reply received at that time. */
  | { readonly kind: 'led'; readonly at: LocalMs; readonly leader: ServerName }
  /** Peers respond, but none leads. `since`: approximately when the last leader was seen. */
  | {
      readonly kind: 'without';
      readonly at: LocalMs;
      readonly since: LocalMs;
      readonly why: 'electing' | 'noQuorum';
    }
  /** From then on the servers were unreachable or not polled. */
  | { readonly kind: 'unseen'; readonly at: LocalMs };

/** Evidence that is this much older (ms) than the newest is ignored: that period is settled. */
export const settledAfter: DurationMs = 60_000;
/** A reply that predates an election can arrive up to one poll duration (ms) after its advisory. */
export const pollDuration: DurationMs = 1000;
/** Enough for a few hundred changes. */
export const maxEvidence = 600;

/** The evidence that a model gives for one meta group at `now`. */
export function evidenceOf({ leadership, asOf }: MetaGroup, now: LocalMs): LeaderEvidence {
  switch (leadership.kind) {
    case 'led':
      return { kind: 'led', at: asOf ?? now, leader: leadership.by };
    case 'electing':
    case 'noQuorum':
      return { kind: 'without', at: now, since: leadership.since, why: leadership.kind };
    case 'unknown':
      return { kind: 'unseen', at: now };
  }
}

/**
 * Inserts evidence in time order. Repetition, and arrival order within a minute, do not affect the result. Of a run of
 * equivalent entries, only the first and last are kept. Unchanged lists keep their identity.
 */
export function addEvidence(known: readonly LeaderEvidence[], fresh: LeaderEvidence): readonly LeaderEvidence[] {
  const newest = known.at(-1)?.at ?? fresh.at;
  if (fresh.at < newest - settledAfter) return known;
  const place = known.findLastIndex((entry) => compare(entry, fresh) <= 0) + 1;
  const before = known[place - 1];
  if (before !== undefined && compare(before, fresh) === 0) return known;
  return thinned([...known.slice(0, place), fresh, ...known.slice(place)]).slice(-maxEvidence);
}

/** The evidence up to a time, and that nothing is known from then on. */
export function evidenceBefore(known: readonly LeaderEvidence[], until: LocalMs): readonly LeaderEvidence[] {
  return [...known.filter(({ at }) => at <= until), { kind: 'unseen', at: until }];
}

/**
 * Whether evidence without a leader only repeats the latest. Each model gives such evidence, and the many models of a
 * failure would displace the rest of the history.
 */
export function isRepetition(known: readonly LeaderEvidence[], fresh: LeaderEvidence): boolean {
  const last = known.at(-1);
  return fresh.kind !== 'led' && !!last && isEquivalent(last, fresh) && fresh.at - last.at < pollDuration;
}

/**
 * Drops settled entries between two equivalent ones, unless the first of those came too soon after an election to
 * count.
 */
function thinned(list: readonly LeaderEvidence[]): readonly LeaderEvidence[] {
  const settled = (list.at(-1)?.at ?? localMs(0)) - settledAfter;
  let election = Number.NEGATIVE_INFINITY;
  return list.filter((entry, index) => {
    const [before, after] = [list[index - 1], list[index + 1]];
    if (entry.kind === 'elected') election = entry.at;
    if (!before || !after || after.at >= settled || before.at - election < pollDuration) return true;
    return !(isEquivalent(before, entry) && isEquivalent(entry, after));
  });
}

function isEquivalent(a: LeaderEvidence, b: LeaderEvidence): boolean {
  switch (a.kind) {
    case 'elected':
      return false;
    case 'led':
      return b.kind === 'led' && a.leader === b.leader;
    case 'without':
      return b.kind === 'without' && a.why === b.why;
    case 'unseen':
      return b.kind === 'unseen';
  }
}

const ranks = { unseen: 0, without: 1, led: 2, elected: 3 } as const;

/** Sorts by time. Ties within a millisecond are broken independently of arrival order. */
function compare(a: LeaderEvidence, b: LeaderEvidence): number {
  return a.at - b.at || ranks[a.kind] - ranks[b.kind] || order(detailOf(a), detailOf(b));
}

function detailOf(evidence: LeaderEvidence): string {
  switch (evidence.kind) {
    case 'elected':
      return evidence.id;
    case 'led':
      return evidence.leader;
    case 'without':
      return `${evidence.why} ${String(evidence.since)}`;
    case 'unseen':
      return '';
  }
}

const order = (a: string, b: string) => (a < b ? -1 : a > b ? 1 : 0);
