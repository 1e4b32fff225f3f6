import type { Finding, Severity } from '#domain/cluster/diagnosis/finding.ts';
import { leadFinding, type Incident, type Triage } from '#domain/cluster/diagnosis/incident.ts';
import { describeFinding, findingHeadline } from '#text/findings/finding-text.ts';
import { literal } from '#text/literal.ts';
import { formatMoment, joinFacts } from '#text/locale.ts';
import type { Tone } from '#ui/tone.ts';
import type { Translate } from '#ui/translate.ts';

export const severityTones: Readonly<Record<Severity, Tone>> = { P1: 'crit', P2: 'warn', P3: 'busy', advice: 'busy' };

/** Without a live connection, nothing is known to last or to be over. */
export function incidentTone({ phase, severity }: Incident, isLive: boolean): Tone {
  if (!isLive) return 'unknown';
  return phase === 'open' ? severityTones[severity] : phase === 'resolved' ? 'ok' : 'busy';
}

export function findingTone({ phase, severity }: Finding, isLive: boolean): Tone {
  return isLive ? (phase === 'open' ? severityTones[severity] : 'ok') : 'unknown';
}

export function withPhase(t: Translate, { phase }: Incident, title: string): string {
  return phase === 'open' ? title : t(`incidents:titled.${phase}`, { title });
}

const maxNamedConsequences = 3;

/** An incident in two lines: what it is, and what follows from it or else the evidence. */
export function summariseIncident(t: Translate, incident: Incident) {
  const lead = leadFinding(incident);
  const { evidence, steps } = describeFinding(t, lead);
  const open = incident.findings.filter((one) => one !== lead && one.phase === 'open');
  const named = open.slice(0, maxNamedConsequences).map((one) => findingHeadline(t, one).text);
  const more = open.length > named.length ? t('incidents:more', { count: open.length - named.length }) : '';
  return {
    title: withPhase(t, incident, findingHeadline(t, lead).text),
    detail: named.length > 0 ? joinFacts([...named, more]) : evidence,
    firstStep: steps[0] ?? '',
  };
}

export function triageText(t: Translate, triage: Triage): string {
  const by = triage.by === null ? '' : t('incidents:triage.by', { user: literal(triage.by) });
  if (triage.kind === 'acknowledged' || triage.kind === 'intended')
    return joinFacts([t(`incidents:triage.${triage.kind}`, { time: formatMoment(triage.at) }), by]);
  return joinFacts([
    t(`incidents:triage.${triage.kind}`, { time: formatMoment(triage.until) }),
    by,
    literal(triage.reason),
  ]);
}
