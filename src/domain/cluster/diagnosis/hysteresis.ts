import type { LocalMs } from '../../base/time';
import type { Finding } from '../model/finding';

/** What a rule found at one moment. `raiseAfter`: consecutive bad rounds until it is shown. */
export interface FindingCandidate extends Pick<Finding, 'id' | 'code' | 'severity' | 'subject' | 'values'> {
  readonly raiseAfter: number;
  /** When it went bad, where the data tell. */
  readonly since: LocalMs | null;
}

/** What a rule says of a subject. Subjects it does not mention are good. */
export type RuleResult =
  | { readonly kind: 'bad'; readonly candidate: FindingCandidate }
  /** The data that would tell come from silent servers: neither good nor bad. */
  | { readonly kind: 'unknown'; readonly id: string };

export function bad(candidate: FindingCandidate): readonly RuleResult[] {
  return [{ kind: 'bad', candidate }];
}

export function unknown(id: string): readonly RuleResult[] {
  return [{ kind: 'unknown', id }];
}

/** The memory of one finding. */
export interface FindingTrack {
  readonly candidate: FindingCandidate;
  readonly raised: boolean;
  /** Consecutive rounds. */
  readonly bad: number;
  readonly good: number;
  readonly firstSeen: LocalMs;
  readonly lastSeen: LocalMs;
}

export type FindingTracks = ReadonlyMap<string, FindingTrack>;

/** Default: two bad rounds raise, three good ones clear. */
export const raiseAfter = 2;
export const clearAfter = 3;

/** One round later. Unknown subjects stay as they are. */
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
