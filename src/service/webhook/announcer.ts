import { createHash } from 'node:crypto';
import * as v from 'valibot';
import { consumerPlace } from '../../domain/base/ids';
import type { DurationMs, LocalMs } from '../../domain/base/time';
import type { Incident } from '../../domain/cluster/diagnosis/incident';
import { serverDownId } from '../../domain/cluster/diagnosis/subjects';
import type { ClusterModel } from '../../domain/cluster/model/cluster-model';
import { isInService } from '../../domain/cluster/model/presence';
import type { WebhookLevel } from '../../domain/session/installation/webhook-status';
import type { EngineView } from '../../engine/topics';
import type { StartFailure } from '../failure';
import { isoTime, messageOf, reportSchema, type Report, type WebhookMessage } from './message';
import { clusterUnreachable, type Reports } from './reports';
import { Urgency } from './urgency';

/** How long the service may be without a session before that is reported (ms). */
export const noSessionFor: DurationMs = 30_000;
/** How long the rules get to find an incident again: one about a missing server or connection, and any other (ms). */
export const findAgainWithin = { presence: 30_000, other: 1_200_000 } as const satisfies Record<string, DurationMs>;

/** A finding has cleared once three checks of a slow rule have not found it (ms). */
const clearTime: DurationMs = 30_000;

/** An incident whose start was reported, and whose end is owed. */
export const announcementSchema = v.object({
  /** The incident's own id. Its `since` is not compared, because the rules forget that when the service restarts. */
  id: v.string(),
  /** The id in its messages. */
  key: v.string(),
  /** When the start was reported. */
  at: v.number(),
  report: reportSchema,
  /** The ids of the finding that is its cause, and of all its findings. */
  cause: v.string(),
  findings: v.array(v.string()),
  /** What its cause is about. */
  servers: v.array(v.string()),
  streams: v.array(v.string()),
});
export type Announcement = v.InferOutput<typeof announcementSchema>;
type Parts = Pick<Announcement, 'cause' | 'findings' | 'servers' | 'streams'>;

export interface Situation {
  /** `null`: there is no session. */
  readonly view: Pick<EngineView, 'model' | 'cluster' | 'incidents'> | null;
  /** Why there is none. */
  readonly failure: StartFailure | null;
}

/** Turns the course of incidents into messages: one when an incident is due, and one when it has ended. */
export class Announcer {
  /** Keeps its identity while nothing changes. */
  announced: readonly Announcement[];
  readonly #urgency: Urgency;
  /** By key: since when the rules could have found an incident, and have not. */
  readonly #missing = new Map<string, LocalMs>();
  #noSessionSince: LocalMs | null = null;

  constructor(
    announced: readonly Announcement[],
    level: WebhookLevel,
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
    const incidents = [...view.incidents.values()];
    const ends = this.announced.flatMap((one) => this.#follow(one, incidents, model, now) ?? []);
    const starts = this.#urgency
      .due(incidents, model, now)
      .filter((incident) => !this.announced.some((one) => covers(one, incident, incidents)))
      .map((incident) => this.#start(incident.id, this.reports.incident(incident, cluster), partsOf(incident), now));
    return [...ends, ...starts];
  }

  #withoutSession(failure: StartFailure | null, now: LocalMs): readonly WebhookMessage[] {
    this.#missing.clear();
    const since = (this.#noSessionSince ??= now);
    if (now - since < noSessionFor || this.announced.some(isAboutConnection)) return [];
    const parts = { cause: clusterUnreachable, findings: [], servers: [], streams: [] };
    return [this.#start(clusterUnreachable, this.reports.noSession(since, failure), parts, now)];
  }

  #start(id: string, report: Report, parts: Parts, now: LocalMs): WebhookMessage {
    const key = createHash('sha256')
      .update(
        JSON.stringify([
          report.cluster,
          id,
          report.start,
          now,
          ...(report.context === undefined ? [] : [report.context]),
        ]),
      )
      .digest('hex')
      .slice(0, 16);
    this.announced = [...this.announced, { id, key, at: now, report, ...parts }];
    return messageOf(key, 'firing', report);
  }

  /** Returns its end, if that has come. */
  #follow(one: Announcement, incidents: readonly Incident[], model: ClusterModel, now: LocalMs): WebhookMessage | null {
    const holders = incidents.filter(
      (incident) => isSame(one, incident) || incident.findings.some(({ id }) => id === one.cause),
    );
    const ongoing = holders.filter(({ phase }) => phase !== 'resolved');
    const own = ongoing.find((incident) => isSame(one, incident));
    if (own !== undefined) this.#update(one, own);
    else if (holders.length > 0) {
      // Its cause may have become a consequence of another.
      const isOpen = ongoing.some(({ findings }) =>
        findings.some(
          ({ id, phase, lastSeen }) => id === one.cause && (phase === 'open' || now - lastSeen < clearTime),
        ),
      );
      if (!isOpen) return this.#end(one, now, false);
    } else if (canBeJudged(one, model)) {
      const since = this.#missing.get(one.key) ?? now;
      this.#missing.set(one.key, since);
      return now - since >= timeToFindAgain(one, model) ? this.#end(one, since, true) : null;
    }
    this.#missing.delete(one.key);
    return null;
  }

  #update(one: Announcement, incident: Incident): void {
    const parts = partsOf(incident);
    if (parts.cause === one.cause && parts.findings.every((id) => one.findings.includes(id))) return;
    this.announced = this.announced.map((other) => (other === one ? { ...one, ...parts } : other));
  }

  #end(one: Announcement, at: LocalMs, endEstimated: boolean): WebhookMessage {
    this.announced = this.announced.filter((other) => other !== one);
    this.#missing.delete(one.key);
    const end = isoTime(Math.max(at, Date.parse(one.report.start)));
    return { ...messageOf(one.key, 'resolved', one.report), end, endEstimated };
  }
}

function partsOf({ findings }: Incident): Parts {
  const [{ id: cause, subjects }] = findings;
  return {
    cause,
    findings: findings.map(({ id }) => id),
    servers: subjects.flatMap((subject) => (subject.kind === 'server' ? [subject.server] : [])),
    streams: subjects.flatMap((subject) => {
      if (subject.kind === 'consumer') return [consumerPlace(subject.consumer).stream];
      return subject.kind === 'stream' ? [subject.stream] : [];
    }),
  };
}

/**
 * A cause that is found late takes over the incident of its consequence. If it began only after the message, such as a
 * server that dies under a stream that was full already, it is news.
 */
function isSame(one: Announcement, { id, findings: [cause] }: Incident): boolean {
  return cause.id === one.cause || (id === one.id && cause.firstSeen <= one.at);
}

/** After a restart, the consequences of a cause may be found before the cause, or without it. */
function covers(one: Announcement, incident: Incident, all: readonly Incident[]): boolean {
  if (isSame(one, incident)) return true;
  if (incident.findings[0].firstSeen <= one.at && incident.findings.some(({ id }) => id === one.cause)) return true;
  return one.findings.includes(incident.findings[0].id) && !all.some((other) => isSame(one, other));
}

function isAboutConnection({ cause }: Announcement): boolean {
  return cause === clusterUnreachable;
}

/** Whether the rules have the data to find it. Only then does it mean anything that they do not. */
function canBeJudged({ servers, streams }: Announcement, model: ClusterModel): boolean {
  if (model.link !== 'live' || !model.rounds.get('liveness')?.answered.length) return false;
  const listed = [...model.servers.values()].filter(({ name }) => servers.includes(name));
  // A server that is not listed has been removed, unless it is one of the peers without a name.
  if (listed.length < servers.length && model.summary.unnamedPeers.length > 0) return false;
  if (!listed.every(({ presence }) => isInService(presence))) return false;
  if (streams.length === 0) return true;
  for (const { key, health } of model.streams.values())
    if ((health === 'unknown' || health === 'unreachable') && streams.includes(key)) return false;
  return true;
}

function timeToFindAgain(one: Announcement, { servers }: ClusterModel): DurationMs {
  const isAboutPresence =
    isAboutConnection(one) || [...servers.keys()].some((name) => serverDownId(name) === one.cause);
  return isAboutPresence ? findAgainWithin.presence : findAgainWithin.other;
}
