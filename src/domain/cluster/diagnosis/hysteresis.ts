import type { LocalMs } from '../../base/time';
import type { Finding } from '../model/finding';

/** What a rule found in one evaluation. `raiseAfter`: consecutive bad polls before it is shown. */
export interface FindingCandidate extends Pick<Finding, 'id' | 'code' | 'severity' | 'subject' | 'values'> {
  readonly raiseAfter: number;
  /** When the problem began, if the data shows it. */
  readonly since: LocalMs | null;
}

/** A rule's result for one subject. Subjects without a result are good. */
export type RuleResult =
  | { readonly kind: 'bad'; readonly candidate: FindingCandidate }
  /** The relevant data comes from servers that are not responding: neither good nor bad. */
  | { readonly kind: 'unknown'; readonly id: string };

export function bad(candidate: FindingCandidate): readonly RuleResult[] {
  return [{ kind: 'bad', candidate }];
}

export function unknown(id: string): readonly RuleResult[] {
  return [{ kind: 'unknown', id }];
}

/** The tracked state of one finding. */
export interface FindingTrack {
  readonly candidate: FindingCandidate;
  readonly raised: boolean;
  /** Consecutive polls. */
  readonly bad: number;
  readonly good: number;
  readonly firstSeen: LocalMs;
  readonly lastSeen: LocalMs;
}

export type FindingTracks = ReadonlyMap<string, FindingTrack>;

/** By default two bad polls raise a finding and three good ones clear it. */
export const raiseAfter = 2;
export const clearAfter = 3;

/** Advances by one poll. Unknown subjects are unchanged. */
export function advanceTracks(tracks: FindingTracks, verdicts: readonly RuleResult[], now: LocalMs): FindingTracks {
  const next = new Map<string, FindingTrack>();
  const unknown = new Set<string>();
  for (const verdict of verdicts) {
    if (verdict.kind === 'bad')
      next.set(verdict.candidate.id, worse(tracks.get(verdict.candidate.id), verdict.candidate, now));
    else unknown.add(verdict.id);
  }
  for (const [id, track] of tracks) {
    if (next.has(id)) continue;
    const kept = unknown.has(id) ? track : better(track);
    if (kept) next.set(id, kept);
  }
  return next;
}

function worse(known: FindingTrack | undefined, candidate: FindingCandidate, now: LocalMs): FindingTrack {
  const bad = (known?.bad ?? 0) + 1;
  return {
    candidate,
    raised: known?.raised === true || bad >= candidate.raiseAfter,
    bad,
    good: 0,
    firstSeen: known?.firstSeen ?? candidate.since ?? now,
    lastSeen: now,
  };
}

function better(track: FindingTrack): FindingTrack | null {
  const good = track.good + 1;
  return track.raised && good < clearAfter ? { ...track, bad: 0, good } : null;
}

export function findingOf({ candidate, firstSeen, lastSeen, good }: FindingTrack): Finding {
  const { id, code, severity, subject, values } = candidate;
  return { id, code, severity, subject, values, firstSeen, lastSeen, phase: good > 0 ? 'quiet' : 'open' };
}
