import type { Finding, Severity } from '#domain/cluster/diagnosis/finding.ts';
import type { Incident, Triage } from '#domain/cluster/diagnosis/incident.ts';
import { subjectText } from '#text/findings/finding-text.ts';
import { literal } from '#text/literal.ts';
import { formatList, formatMoment, joinFacts } from '#text/locale.ts';
import { fullName } from '#text/name-label.ts';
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

/** The one step that ends an outage: only where a single vote is missing, which any of the absent servers would give. */
export function wayOut(t: Translate, { findings }: Incident): string | null {
  for (const finding of findings) {
    const { code, phase, count, values } = finding;
    const { have, need, servers } = values;
    if (phase !== 'open' || (code !== 'metaNoQuorum' && code !== 'streamNoQuorum')) continue;
    if (typeof have !== 'number' || need !== have + 1 || !Array.isArray(servers) || servers.length === 0) continue;
    // The figures are the first stream's. With more servers away, another may lack two votes.
    if (count > 1 && servers.length > 2) continue;
    const any = formatList(servers.map(fullName), 'or');
    return code === 'metaNoQuorum'
      ? t('incidents:metaGroupWayOut', { servers: any })
      : t('incidents:wayOut', { servers: any, subject: subjectText(t, finding) });
  }
  return null;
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
