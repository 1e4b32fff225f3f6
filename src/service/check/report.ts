import { compareSeverity } from '#domain/cluster/diagnosis/finding.ts';
import { literal } from '#text/literal.ts';
import type { IncidentBody, VerdictBody } from '#service/api/schemas.ts';

/** What `conclave check --json` prints. */
export interface CheckReport extends VerdictBody {
  /** The open ones, worst first, without advice. */
  readonly incidents: readonly IncidentBody[];
}

export function checkReport(verdict: VerdictBody, all: readonly IncidentBody[]): CheckReport {
  const open = all.filter(
    ({ severity, state, findings }) => severity !== 'advice' && state !== 'intended' && findings.length > 0,
  );
  return { ...verdict, incidents: open.sort((a, b) => compareSeverity(a.severity, b.severity)) };
}

/** Monitoring systems show the first line, and take what follows a `|` for performance data. */
export function checkText({ status, cluster, reason, details, incidents, notJudged }: CheckReport): string {
  const word = status === 'good' ? 'OK' : status.toUpperCase();
  const lines = [
    `${word}${cluster === null ? '' : ` ${literal(cluster)}`}: ${reason}`,
    ...(details === '' ? [] : [details]),
    ...incidents.flatMap(({ state, findings }) =>
      findings.map(
        ({ severity, code, title, evidence }, index) =>
          `${index === 0 ? '' : '  '}${severity} ${code}${state === 'open' ? '' : ` (${state})`}: ${title}. ${evidence}`,
      ),
    ),
    ...(notJudged.length === 0 ? [] : ['Not judged:', ...notJudged.map((line) => `  ${line}`)]),
  ];
  // A finding with two causes is in two incidents.
  return [...new Set(lines)].join('\n').replaceAll('|', '¦');
}
