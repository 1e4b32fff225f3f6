import type { FindingCandidate } from './finding-rule.ts';
import type { FindingTrack } from './hysteresis.ts';
import { canBeIntended, intentsCovering, type Intents } from './intent.ts';

type Side = 'intended' | 'others';

/** Which side of a finding has its id. Once there have been two, that stays, so that each has its own start and end. */
interface Holder {
  readonly side: Side;
  readonly isDivided: boolean;
}

/** Marks the findings of one rule that are intended. A group of which only some are becomes two findings. */
export class IntendedParts {
  #holders = new Map<string, Holder>();
  #intents: Intents | null = null;

  divide(tracks: readonly FindingTrack[], intents: Intents): readonly FindingTrack[] {
    const before = this.#holders;
    const isDecidedAnew = intents !== this.#intents;
    this.#holders = new Map();
    this.#intents = intents;
    if (intents.size === 0) return tracks;
    return tracks.flatMap((track) => {
      const { id } = track.candidate;
      const parts = partsOf(track.candidate, intents);
      const last = before.get(id);
      const isDivided = parts.length > 1 || (last?.isDivided === true && !isDecidedAnew);
      const side = (isDivided ? last?.side : parts.map(sideOf)[0]) ?? 'others';
      this.#holders.set(id, { side, isDivided });
      return parts.map((part) => ({
        ...track,
        firstSeen: (isDivided ? part.since : null) ?? track.firstSeen,
        candidate: sideOf(part) === side ? part : { ...part, id: `${id}:${sideOf(part)}` },
      }));
    });
  }
}

function sideOf({ intent }: FindingCandidate): Side {
  return intent === undefined ? 'others' : 'intended';
}

function partsOf(candidate: FindingCandidate, intents: Intents): readonly FindingCandidate[] {
  if (!canBeIntended(candidate)) return [candidate];
  const members = candidate.subjects.map((subject, index) => {
    const own = { ...candidate, ...candidate.members?.[index] };
    return { subject, own, intent: intentsCovering(intents, own, subject)[0] };
  });
  const others = members.filter(({ intent }) => !intent);
  if (others.length === members.length) return [candidate];
  return [others, members.filter(({ intent }) => intent)].flatMap(([first, ...rest]) => {
    if (first === undefined) return [];
    const subjects = [first.subject, ...rest.map(({ subject }) => subject)] as const;
    return { ...first.own, subjects, ...(first.intent && { intent: first.intent.id }) };
  });
}
