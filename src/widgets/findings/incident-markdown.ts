import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import { leadFinding, type Incident } from '#domain/cluster/diagnosis/incident.ts';
import { timesOf } from '#domain/cluster/diagnosis/outage-times.ts';
import { describeFinding } from '#text/findings/finding-text.ts';
import { formatAge, formatCount } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { formatExact, formatList, joinFacts, joinSentences, withLabel } from '#text/locale.ts';
import type { Translate } from '#text/translator.ts';
import { describeCause } from './cause-text.ts';
import { triageText, withPhase } from './incident-text.ts';
import { recoveryChecks } from './recovery-checks.ts';

interface SummaryContext {
  readonly cluster: string;
  readonly now: number;
  readonly isLive: boolean;
  /** `null` if this page has no address that others could open. */
  readonly url: string | null;
  /** Whether the steps are for this reader. */
  readonly hasSteps: boolean;
}

/** An incident as Markdown, for a chat or a ticket. */
export function incidentMarkdown(t: Translate, incident: Incident, context: SummaryContext): string {
  const { cluster, now, isLive, url, hasSteps } = context;
  const { severity, triage, phase, findings } = incident;
  const { begin, end } = timesOf(incident);
  const lead = leadFinding(incident);
  const { title, risk, steps, avoid } = describeFinding(t, lead);
  const { verdict, evidence, doubt } = describeCause(t, lead);
  const duration = formatAge(Math.max(0, (end ?? (isLive ? now : lead.lastSeen)) - begin));
  const facts = joinFacts([
    literal(cluster),
    t(`incidents:severity.${severity}`),
    t('incidents:since', { time: formatExact(begin) }),
    end === null ? duration : t('incidents:lasted', { duration }),
    isLive ? '' : t('incidents:summary.stale'),
    triage === null ? '' : triageText(t, triage),
  ]);
  const listed = findings.filter((one) => one !== lead || one.count > 1).map((one) => impactText(t, one));
  const isToDo = phase === 'open' && hasSteps;
  const checks = recoveryChecks(t, incident).map(({ label, done, of }) => {
    const text = of > 1 ? withLabel(label, `${formatCount(done)}/${formatCount(of)}`) : label;
    return `- [${done === of ? 'x' : ' '}] ${escaped(text)}`;
  });
  return [
    `**${escaped(withPhase(t, incident, title))}**`,
    escaped(facts),
    section(t('incidents:guide.impact'), bullets(phase === 'open' ? [...listed, risk] : listed)),
    section(
      t(verdict === null ? 'incidents:guide.evidence' : 'incidents:guide.cause'),
      bullets([verdict, joinSentences(evidence), doubt].filter((one) => one !== null)),
    ),
    section(t('incidents:guide.steps'), isToDo ? steps.map((step, at) => `${String(at + 1)}. ${escaped(step)}`) : []),
    section(t('incidents:guide.avoid'), isToDo ? bullets([avoid]) : []),
    section(t('incidents:guide.recovery'), severity === 'advice' ? [] : checks),
    url === null ? '' : `<${url}>`,
  ]
    .filter((block) => block !== '')
    .join('\n\n');
}

function impactText(t: Translate, finding: Finding): string {
  const { subjects, count, phase } = finding;
  const { title } = describeFinding(t, finding);
  if (phase === 'quiet') return t('incidents:titled.cleared', { title });
  const more = count > subjects.length ? [t('incidents:more', { count: count - subjects.length })] : [];
  const names = [...subjects.map(({ name }) => literal(name)), ...more];
  return count === 1 ? title : withLabel(title, formatList(names, 'comma'));
}

function section(title: string, lines: readonly string[]): string {
  return lines.length === 0 ? '' : [`**${title}**`, ...lines].join('\n');
}

function bullets(texts: readonly string[]): readonly string[] {
  return texts.map((text) => `- ${escaped(text)}`);
}

/** Names are chosen by others: none may become a link, an image, a mention or a list. */
function escaped(text: string): string {
  // Escapes would stay visible where Markdown is not rendered, and would be copied with the name.
  return text
    .split(/(?<!\S)([a-z\d-]*[_$][\w$-]*)(?=[,.:;]?(?:\s|$))/iu)
    .map((part, index) => (index % 2 === 1 ? `\`${part}\`` : withEscapes(part)))
    .join('');
}

function withEscapes(text: string): string {
  return text.replace(/[\\`*_[\]<>|~&#@$]|:(?=\/\/)|(?<=www)\.|^[-+]|(?<=^\d+)[.)]/gu, '\\$&');
}
