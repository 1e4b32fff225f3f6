import type { ClusterRow } from '#contract/features/cluster.ts';
import type { LocalMs } from '#domain/base/time.ts';
import { leadFinding, type Incident } from '#domain/cluster/diagnosis/incident.ts';
import type { ClusterTag } from '#domain/session/installation/served-clusters.ts';
import type { DeliveryFailure } from '#domain/session/installation/webhook-status.ts';
import { describeDeliveryFailure } from '#text/delivery-failure.ts';
import { englishTranslator } from '#text/english.ts';
import { describeFinding, subjectText } from '#text/findings/finding-text.ts';
import { paths } from '#text/paths.ts';
import type { StartFailure } from '#service/failure.ts';
import { isoTime, type Report } from './message.ts';
import type { Addition } from './untold.ts';

const maxFindings = 20;

/** The id and the code of the finding that no server responds. Without a session, the service reports it itself. */
export const clusterUnreachable = 'clusterUnreachable';

type ClusterNames = Pick<ClusterRow, 'key' | 'name'>;

/** Which cluster a report is about, and where it can be seen. */
export interface ReportOrigin {
  /** The address under which people reach the service, without a trailing slash. */
  readonly url: () => string;
  readonly tag: ClusterTag;
  /** Stands in for the cluster's name while that is unknown. */
  readonly targetName: string;
}

/** Writes what the webhook says. */
export class Reports {
  readonly #t = englishTranslator();

  constructor(private readonly origin: ReportOrigin) {}

  incident(incident: Incident, cluster: ClusterNames): Report {
    const { id, severity, findings, since, triage } = incident;
    const cause = leadFinding(incident);
    const { title, evidence: found, risk, steps, avoid } = describeFinding(this.#t, cause);
    const person = triage?.kind === 'acknowledged' ? triage.by : null;
    const evidence = person === null ? found : `${found} ${this.#t('webhook:acknowledged', { person })}`;
    const open = findings.filter((finding) => finding.phase === 'open');
    return {
      name: cause.code,
      severity,
      title,
      evidence,
      risk,
      steps: [...steps],
      avoid,
      start: isoTime(since),
      ...this.#names(cluster),
      findings: open.slice(0, maxFindings).map((finding) => {
        const text = describeFinding(this.#t, finding);
        return {
          name: finding.code,
          severity: finding.severity,
          title: text.title,
          evidence: text.evidence,
          subjects: finding.subjects.map(({ name }) => name),
          subjectCount: finding.count,
        };
      }),
      findingCount: open.length,
      url: this.#link(paths.overview(cluster.key, { incident: id })),
    };
  }

  /** Names first what is new. Its link leads to the finding, whichever incident has it by then. */
  addition(
    [{ incident, finding, subjects, isAllNew }, ...others]: Addition,
    cluster: ClusterNames,
    now: LocalMs,
  ): Report {
    const byName = new Map([...subjects.values(), ...finding.subjects].map((one) => [one.name, one]));
    const [first = finding.subjects[0], ...rest] = [...byName.values()].slice(0, finding.subjects.length);
    const lead = { ...finding, subjects: [first, ...rest] } as const;
    const findings = [lead, ...others.map((one) => one.finding)] as const;
    const report = this.incident({ ...incident, id: lead.id, severity: lead.severity, findings, since: now }, cluster);
    if (isAllNew) return report;
    // The end repeats the title, and must not seem to be that of the whole group.
    const { title } = describeFinding(this.#t, { ...lead, count: subjects.size });
    const subject = subjectText(this.#t, { ...lead, count: 1 });
    const joined = this.#t('webhook:joined', { subject, added: subjects.size, total: finding.count });
    return { ...report, title, evidence: `${joined} ${report.evidence}` };
  }

  /** The service cannot sign in, so no rule runs. */
  noSession(since: LocalMs, failure: StartFailure | null): Report {
    const t = this.#t;
    return {
      ...this.#withoutFindings(since, null),
      name: clusterUnreachable,
      severity: 'P1',
      title: t('webhook:noSession.title'),
      evidence: failure?.problem ?? t('webhook:noSession.evidence'),
      risk: t('webhook:noSession.risk'),
      steps: [t('webhook:noSession.step'), ...(failure === null ? [] : [failure.next])],
    };
  }

  test(now: LocalMs, cluster: ClusterNames | null, person: string): Report {
    const t = this.#t;
    return {
      ...this.#withoutFindings(now, cluster),
      name: 'webhookTest',
      severity: 'none',
      title: t('webhook:testMessage.title'),
      evidence: t('webhook:testMessage.evidence', { person }),
      risk: '',
      steps: [],
    };
  }

  failure(cause: DeliveryFailure): string {
    return describeDeliveryFailure(this.#t, cause);
  }

  #withoutFindings(since: LocalMs, cluster: ClusterNames | null) {
    return {
      avoid: '',
      start: isoTime(since),
      ...this.#names(cluster),
      findings: [],
      findingCount: 0,
      url: this.#link(cluster === null ? '' : paths.overview(cluster.key)),
    };
  }

  #names(cluster: ClusterNames | null): Pick<Report, 'cluster' | 'context'> {
    const { targetName, tag } = this.origin;
    return { cluster: cluster?.name || targetName, ...(tag.label === null ? {} : { context: tag.label }) };
  }

  #link(place: string): string {
    const { url, tag } = this.origin;
    return `${url()}/${tag.label === null ? '' : `clusters/${tag.id}/`}${place}`;
  }
}
