import type { LocalMs } from '#domain/base/time.ts';
import { addImpact } from './impact.ts';
import type { IncidentRecord, IncidentTime } from './incident.ts';
import { emptyIncidentLog, maxIncidents, outOfSight, withEnded, type IncidentLog, type OpenIncident } from './log.ts';

/** What an earlier run knew, up to `watchedAt`. */
export interface EarlierIncidents extends Pick<IncidentLog, 'ended' | 'open'> {
  readonly watchedAt: LocalMs;
}

/** Puts the incidents of an earlier run before those that this run has seen so far. */
export function resumeIncidents(earlier: EarlierIncidents, log: IncidentLog): IncidentLog {
  const { watchedAt } = earlier;
  const carried = outOfSight(earlier.open, watchedAt);
  const resumed = {
    ...log,
    watchedAt: log.watchedAt ?? watchedAt,
    gap: log.gap && { ...log.gap, from: log.gap.from ?? watchedAt },
  };
  const [first, ...later] = log.ended;
  const begin = (first ?? log.open)?.begin;
  if (begin === undefined) return { ...resumed, ended: earlier.ended, open: carried };

  const wasUnderWay = begin.kind === 'unseen' && begin.from === null;
  if (carried && wasUnderWay && !first && log.open)
    return { ...resumed, ended: earlier.ended, open: joined(carried, log.open) };

  const ended = carried
    ? endedBy(earlier.ended, carried, (first && wasUnderWay ? first.end : null) ?? begin)
    : earlier.ended;
  const dated = wasUnderWay ? { begin: { ...begin, from: watchedAt } } : {};
  if (!first) return { ...resumed, ended, open: log.open && { ...log.open, ...dated } };
  const lastId = ended.at(-1)?.id ?? 0;
  const own = [{ ...first, ...dated }, ...later].map((incident) => ({ ...incident, id: lastId + incident.id }));
  return { ...resumed, ended: [...ended, ...own].slice(-maxIncidents) };
}

/** There was trouble when the earlier run ended and when this one began, so it counts as one incident. */
function joined(carried: OpenIncident, { impact, unseenSince }: OpenIncident): OpenIncident {
  return { ...carried, impact: addImpact(carried.impact, impact), unseenSince, hasGap: true };
}

function endedBy(
  ended: readonly IncidentRecord[],
  carried: OpenIncident,
  { at }: IncidentTime,
): readonly IncidentRecord[] {
  return withEnded({ ...emptyIncidentLog, ended }, carried, { kind: 'unseen', from: carried.unseenSince, at }).ended;
}
