import type { PastIncident } from '#domain/cluster/diagnosis/finding-record.ts';
import {
  extentInTime,
  isOutage,
  type IncidentRecord,
  type IncidentTime,
  type IncidentTimes,
} from '#domain/cluster/incidents/incident.ts';
import { findingHeadline } from '#text/findings/finding-text.ts';
import { formatAge, formatDuration } from '#text/format.ts';
import { joinSentences } from '#text/locale.ts';
import { fullName } from '#text/name-label.ts';
import { withRange } from '#text/paths.ts';
import { periodAround } from '#text/typed-period.ts';
import type { Tone } from '#ui/tone.ts';
import type { Translate } from '#ui/translate.ts';
import { formatWhen } from '#widgets/days.tsx';
import { severityTones } from '#widgets/findings/incident-text.ts';

export function incidentTone(incident: PastIncident): Tone {
  if ('code' in incident) return severityTones[incident.severity];
  if (incident.effect === 'unknown') return 'unknown';
  return isOutage(incident) && incident.effect !== 'degraded' ? 'crit' : 'warn';
}

/** Whether it is known to have touched what it was selected for. */
export function isCertain(incident: PastIncident): boolean {
  return incidentTone(incident) !== 'unknown';
}

/** The activity around an incident. One that goes on has no end to set. */
export function incidentHref(activityPath: string, incident: PastIncident): string {
  const period = extentInTime(incident);
  return withRange(activityPath, period.to === Infinity ? null : periodAround(period));
}

/** Only something unavailable makes an outage. */
export function incidentTitle(t: Translate, incident: PastIncident): string {
  if ('code' in incident) return findingHeadline(t, incident).text;
  if (isOutage(incident) && (incident.effect !== 'degraded' || incident.servers.length === 0))
    return t('audit:incident.outage');
  const { servers } = incident;
  const how = servers.every(({ announced }) => announced) ? 'shutDown' : 'notResponding';
  return t(`audit:incident.title.${how}`, { count: servers.length });
}

/** `03:12:04 – 03:14:22`. A time that was not seen is given as a limit. */
export function incidentPeriod(t: Translate, { begin, end, unseenSince }: IncidentTimes, now: number): string {
  const timeText = ({ kind, at }: IncidentTime, reference: number) => {
    const time = formatWhen(at, reference);
    return kind === 'seen' ? time : t('audit:incident.before', { time });
  };
  const from = timeText(begin, now);
  if (end !== null) return t('audit:incident.period', { from, to: timeText(end, begin.at) });
  return t(unseenSince === null ? 'audit:incident.ongoing' : 'audit:incident.endUnknown', { from });
}

/** For how long it is known to have lasted. Empty if that is no time at all. */
export function incidentLength(t: Translate, { begin, end, unseenSince }: IncidentTimes, now: number): string {
  const lastSeen = end?.kind === 'unseen' ? (end.from ?? begin.at) : (end?.at ?? unseenSince);
  const ms = (lastSeen ?? now) - begin.at;
  if (ms <= 0) return '';
  const length = lastSeen === null ? formatAge(ms) : formatDuration(ms);
  const isExact = begin.kind === 'seen' && end?.kind !== 'unseen' && unseenSince === null;
  return isExact ? length : t('audit:incident.atLeast', { length });
}

/** What happened to the meta groups. */
export function incidentMetas(t: Translate, { metas }: IncidentRecord): readonly string[] {
  return metas.map(({ domain, loss }) =>
    domain === ''
      ? t(`audit:incident.meta.${loss}`)
      : t(`audit:incident.metaOfDomain.${loss}`, { domain: fullName(domain) }),
  );
}

/** What Conclave did not see. Empty if it saw all of it. */
export function incidentGaps(t: Translate, { begin, end, unseenSince, hasGap }: IncidentRecord, now: number): string {
  const unseen = (edge: 'began' | 'ended', time: IncidentTime | null) => {
    if (time?.kind !== 'unseen') return '';
    if (time.from === null) return t('audit:incident.beganEarlier');
    return t(`audit:incident.${edge}Unseen`, { from: formatWhen(time.from, now), to: formatWhen(time.at, now) });
  };
  return joinSentences([
    unseen('began', begin),
    hasGap ? t('audit:incident.partlyUnseen') : '',
    unseenSince === null ? '' : t('audit:incident.unseenSince', { time: formatWhen(unseenSince, now) }),
    unseen('ended', end),
  ]);
}
