import type { DurationMs } from '#domain/base/time.ts';
import { compareSeverity, severities, type Finding } from '#domain/cluster/diagnosis/finding.ts';
import type { SetupFlaw } from '#domain/cluster/diagnosis/report/flaws.ts';
import { itemStates, type Readiness } from '#domain/cluster/diagnosis/report/readiness.ts';
import { describeFinding } from '#text/findings/finding-text.ts';
import { formatAge, formatDuration } from '#text/format.ts';
import { formatList, joinSentences } from '#text/locale.ts';
import type { Translate } from '#text/translator.ts';
import type { ReportItem, ReportProblem } from './report-document.ts';
import type { ReportNames } from './report-names.ts';

/** The items in words: failed ones first, and of those the worst. */
export function reportItems(
  t: Translate,
  { items, asOf, since }: Readiness,
  names: ReportNames,
): readonly ReportItem[] {
  const timeLeft = (takes: DurationMs) => formatAge(Math.max(1000, since + takes - asOf));
  const described = items.map(({ id, state, gap, takes, findings, flaws, intended }) => ({
    id,
    state,
    title: t(`report:item.${id}`),
    note: joinSentences([
      gap === null ? '' : t(`report:gap.${gap}`, { takes: formatDuration(takes), left: timeLeft(takes) }),
      intended === 0 ? '' : t('report:intended', { count: intended }),
    ]),
    problems: [
      ...flaws.map((one) => flawProblem(t, one, names)),
      ...findings.map((one) => findingProblem(t, names.finding(one))),
    ].sort((a, b) => compareSeverity(a.severity, b.severity)),
  }));
  const rank = ({ problems: [worst] }: ReportItem) => (worst ? severities.indexOf(worst.severity) : severities.length);
  return described.sort((a, b) => itemStates.indexOf(a.state) - itemStates.indexOf(b.state) || rank(a) - rank(b));
}

function findingProblem(t: Translate, finding: Finding): ReportProblem {
  const { code, severity, count, subjects } = finding;
  const { title, evidence, risk, steps } = describeFinding(t, finding);
  const named = subjects.filter(({ kind }) => kind !== 'cluster' && kind !== 'meta').map(({ name }) => name);
  return {
    code,
    severity,
    title,
    evidence,
    risk,
    remedy: steps,
    count: named.length === 0 ? 0 : count,
    subjects: named,
  };
}

function flawProblem(
  t: Translate,
  { code, severity, servers, listeners = [] }: SetupFlaw,
  names: ReportNames,
): ReportProblem {
  const text = (part: 'title' | 'evidence' | 'risk' | 'steps') =>
    t(`report:flaw.${code}.${part}`, { listeners: formatList(listeners, 'comma') });
  const subjects = servers.map((server) => names.of('server', server));
  return {
    code,
    severity,
    title: text('title'),
    evidence: text('evidence'),
    risk: text('risk'),
    remedy: text('steps').split('\n'),
    count: subjects.length,
    subjects,
  };
}

/** The verdict, and how many items are in each state. */
export function reportSummary(t: Translate, items: readonly ReportItem[]): string {
  const inState = (wanted: ReportItem['state']) => items.filter(({ state }) => state === wanted);
  const isBlocked = inState('failed').some(({ problems }) => problems.some(({ severity }) => severity !== 'advice'));
  const verdict = isBlocked
    ? 'unfit'
    : inState('failed').length > 0
      ? 'advice'
      : inState('unchecked').length > 0
        ? 'incomplete'
        : 'fit';
  const counts = Object.fromEntries(itemStates.map((state) => [state, inState(state).length]));
  return joinSentences([t(`report:verdict.${verdict}`), t('report:counts', counts)]);
}

/** What other audits flag and this one does not, each with the reason. */
export function notJudgedTexts(t: Translate, isTenant: boolean): readonly string[] {
  const topics = isTenant
    ? (['provider', 'retention'] as const)
    : (['outside', 'retention', 'memory', 'slowConsumers', 'subscriptions', 'gateways', 'certificates'] as const);
  return topics.map((topic) => t(`report:notJudged.${topic}`));
}
