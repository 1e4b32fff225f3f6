import type { LocalMs } from '#domain/base/time.ts';
import type { Finding } from './finding.ts';
import { maxEvidenceGap, type FindingCandidate, type RuleResult } from './finding-rule.ts';

/** The tracked state of one finding. */
export interface FindingTrack {
  readonly candidate: FindingCandidate;
  readonly raised: boolean;
  /** Consecutive results. */
  readonly bad: number;
  readonly good: number;
  /** When the evidence of the first bad result was received. */
  readonly badSince: LocalMs;
  readonly firstSeen: LocalMs;
  readonly lastSeen: LocalMs;
}

export type FindingTracks = ReadonlyMap<string, FindingTrack>;

/** By default two bad results raise a finding and three good ones clear it. */
export const raiseAfter = 2;
export const clearAfter = 3;

const maxNamedSubjects = 12;

/** Advances by one run of a rule. Unknown subjects are unchanged. */
export function advanceTracks(tracks: FindingTracks, results: readonly RuleResult[], now: LocalMs): FindingTracks {
  const next = new Map<string, FindingTrack>();
  const unknown = new Set<string>();
  for (const result of results) {
    if (result.kind === 'bad')
      next.set(result.candidate.id, worse(tracks.get(result.candidate.id), result.candidate, now));
    else if (tracks.has(result.id)) unknown.add(result.id);
  }
  for (const [id, track] of tracks) {
    if (next.has(id)) continue;
    const kept = unknown.has(id) ? track : better(track);
    if (kept) next.set(id, kept);
  }
  return next;
}

function worse(track: FindingTrack | undefined, candidate: FindingCandidate, now: LocalMs): FindingTrack {
  const asOf = candidate.asOf ?? now;
  const gap = track ? Math.abs(asOf - (track.candidate.asOf ?? track.lastSeen)) : 0;
  const known = track?.raised === true || gap <= (candidate.maxGap ?? maxEvidenceGap) ? track : undefined;
  const bad = (known?.bad ?? 0) + 1;
  const badSince = known?.badSince ?? asOf;
  const hasLasted =
    bad >= (candidate.raiseAfter ?? raiseAfter) && Math.abs(asOf - badSince) >= (candidate.holdFor ?? 0);
  return {
    candidate,
    raised: known?.raised === true || hasLasted,
    bad,
    good: 0,
    badSince,
    firstSeen: known?.firstSeen ?? candidate.since ?? asOf,
    lastSeen: now,
  };
}

function better(track: FindingTrack): FindingTrack | null {
  const good = track.good + 1;
  return track.raised && good < clearAfter ? { ...track, bad: 0, good } : null;
}

export function findingOf({ candidate, firstSeen, lastSeen, good }: FindingTrack): Finding {
  const { id, code, severity, values, asOf, intent, causedBy = [], count = candidate.subjects.length } = candidate;
  const [first, ...others] = candidate.subjects;
  const subjects = [first, ...others.slice(0, maxNamedSubjects - 1)] as const;
  const phase = good > 0 ? 'quiet' : 'open';
  return {
    id,
    code,
    severity,
    subjects,
    count,
    causedBy,
    values,
    firstSeen,
    lastSeen,
    phase,
    ...(asOf && { asOf }),
    ...(intent && { intent }),
  };
}
