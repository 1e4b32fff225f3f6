import type { ClusterRow } from '#contract/features/cluster.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { Diagnosis } from '#domain/cluster/diagnosis/diagnosis.ts';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import { leadFinding, type Incident } from '#domain/cluster/diagnosis/incident.ts';
import type { Incidents } from '#domain/cluster/diagnosis/incident-board.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import type { WebhookLevel } from '#domain/session/installation/webhook-status.ts';
import { digest } from '#service/access/secrets.ts';
import type { StartFailure } from '#service/failure.ts';
import { covers, isAboutConnection, partsOf, placesOf, type Announcement } from './announcement.ts';
import { Follower, type Outlook } from './follower.ts';
import { messageOf, type WebhookMessage } from './message.ts';
import { News } from './news.ts';
import { isSameKind, OpenFindings } from './open-findings.ts';
import { clusterUnreachable, type Reports } from './reports.ts';
import { sharedKey } from './shared-key.ts';
import { toldById, toldOf } from './told.ts';
import { untoldOf, type Addition } from './untold.ts';
import { Urgency } from './urgency.ts';

/** How long the service may be without a session before that is reported (ms). */
export const noSessionFor: DurationMs = 30_000;

export interface Situation {
  /** `null`: there is no session. */
  readonly view: {
    readonly model: ClusterModel;
    readonly cluster: ClusterRow;
    readonly incidents: Incidents | null;
    readonly findings?: Pick<Diagnosis, 'allSubjects'> | null;
  } | null;
  /** Why there is none. */
  readonly failure: StartFailure | null;
}

/** Turns the course of incidents into messages: one when an incident or an addition to it is due, and one at its end. */
export class Announcer {
  /** Keeps its identity while nothing changes. */
  announced: readonly Announcement[];
  readonly #urgency: Urgency;
  readonly #news = new News();
  #follower = new Follower();
  #noSessionSince: LocalMs | null = null;

  constructor(
    announced: readonly Announcement[],
    private readonly level: WebhookLevel,
    private readonly reports: Reports,
  ) {
    this.announced = announced;
    this.#urgency = new Urgency(level);
  }

  /** Call about once a second. */
  observe({ view, failure }: Situation, now: LocalMs): readonly WebhookMessage[] {
    if (view === null) return this.#withoutSession(failure, now);
    this.#noSessionSince = null;
    if (view.incidents === null) return [];
    const { model, cluster } = view;
    // What only an earlier run has found is followed by what that run has announced.
    const incidents = [...view.incidents.values()].filter(({ findings }) => !findings.every((one) => one.isUnchecked));
    const outlook = { incidents, open: new OpenFindings(incidents, view.findings), model, now };
    const ends = this.#follow(outlook);
    const due = this.#urgency.due(incidents, model, now);
    // What is left of an incident whose cause has cleared is an addition, so that it does not end with that cause.
    const starts = due
      .filter((incident) => incident.findings[0].phase === 'open' && !this.#isCovered(incident, incidents))
      .map((incident) => this.#startIncident(incident, cluster, outlook));
    const additions = this.#additions(due, outlook).map((addition) => this.#startAddition(addition, cluster, outlook));
    return [...ends, ...starts, ...additions];
  }

  #withoutSession(failure: StartFailure | null, now: LocalMs): readonly WebhookMessage[] {
    this.#follower = new Follower();
    const since = (this.#noSessionSince ??= now);
    if (now - since < noSessionFor || this.announced.some(isAboutConnection)) return [];
    const id = clusterUnreachable;
    const report = this.reports.noSession(since, failure);
    const parts = { cause: id, findings: [], servers: [], streams: [] };
    return [this.#start({ id, at: now, report, told: [toldById(id)], isAddition: false, ...parts }, null)];
  }

  /** Returns the ends that have come. */
  #follow(outlook: Outlook): readonly WebhookMessage[] {
    const courses = this.announced.map((one) => this.#follower.follow(one, outlook));
    if (courses.some((course, index) => course !== this.announced[index]))
      this.announced = courses.filter((course) => 'report' in course);
    return courses.filter((course) => 'status' in course);
  }

  #isCovered(incident: Incident, all: readonly Incident[]): boolean {
    return this.announced.some((one) => covers(one, incident, all));
  }

  /** Any P1 is news. A lesser finding is only if it names an unreported incident, or its group has grown. */
  #additions(due: readonly Incident[], { incidents, open, now }: Outlook): readonly Addition[] {
    const told = this.announced.flatMap((one) => one.told);
    // The question adds nothing to the loss, and its end would read as a recovery.
    const isWorthTelling = (finding: Finding, incident: Incident) =>
      (finding.severity === 'P1' && finding.code !== 'clusterUnrecognised') ||
      (finding.severity === this.level &&
        this.announced.some(({ cause, report }) => isSameKind({ id: cause, code: report.name }, finding))) ||
      (finding === leadFinding(incident) && !this.#isCovered(incident, incidents));
    const untold = due.flatMap((incident) =>
      incident.findings
        .filter((finding) => finding.phase === 'open' && isWorthTelling(finding, incident))
        .flatMap((finding) => untoldOf(incident, finding, told, open) ?? []),
    );
    return this.#news.due(untold, this.announced, now);
  }

  #startIncident(incident: Incident, cluster: ClusterRow, { open, model, now }: Outlook): WebhookMessage {
    const told = incident.findings
      .filter(({ phase }) => phase === 'open')
      .map((finding) => toldOf(finding, open.subjectsOf(finding).keys()));
    const report = this.reports.incident(incident, cluster);
    return this.#start({ id: incident.id, at: now, report, told, isAddition: false, ...partsOf(incident) }, model);
  }

  #startAddition(addition: Addition, cluster: ClusterRow, { model, now }: Outlook): WebhookMessage {
    const [first] = addition;
    const one = {
      id: first.finding.id,
      at: now,
      report: this.reports.addition(addition, cluster, now),
      told: addition.map(({ finding, subjects }) => toldOf(finding, subjects.keys())),
      isAddition: true,
      cause: first.finding.id,
      findings: addition.map(({ finding }) => finding.id),
      ...placesOf([...first.subjects.values()].slice(0, first.finding.subjects.length)),
    };
    return this.#start(one, model);
  }

  #start(one: Omit<Announcement, 'key' | 'unseenSince'>, model: ClusterModel | null): WebhookMessage {
    const { id, at } = one;
    const shared = model && sharedKey(one, model);
    // Of two open alerts with one key, the end of either would end both.
    const isFree = shared && this.announced.every(({ report }) => report.key !== shared);
    const report = isFree ? { key: shared, ...one.report } : one.report;
    const identity = [report.cluster, id, report.start, at, ...(report.context === undefined ? [] : [report.context])];
    const key = digest(JSON.stringify(identity)).slice(0, 16);
    this.announced = [...this.announced, { ...one, report, key, unseenSince: null }];
    return messageOf(key, 'firing', report);
  }
}
