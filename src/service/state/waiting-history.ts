import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import { cutShort, FindingLog, type FindingSpell } from '#domain/cluster/diagnosis/finding-log.ts';
import { thresholdTable } from '#domain/session/installation/thresholds.ts';
import { Activity } from '#engine/modules/activity/activity.ts';
import { EventReader } from '#engine/modules/activity/event-reader.ts';
import { recordsOf } from '#engine/modules/finding-records/module.ts';
import { IncidentRecords } from '#engine/modules/incident-records/module.ts';
import type { TopicSource } from '#engine/session/module.ts';
import type { HistoryFiles } from './history-files.ts';
import { saveIntervals } from './history-keeper.ts';
import { activityPart, alivePart } from './history-parts.ts';
import { endOfRun, isOfConnection, restoreTimeline, type EarlierHistory } from './history-restore.ts';
import { findingsPart, incidentsPart } from './incidents-part.ts';

/** A run of the service that has not reached its cluster. */
export interface Wait {
  readonly since: LocalMs;
  readonly clusterName: string;
  /** The servers are there, and do not let it in. */
  readonly isRefused: boolean;
}

const timeToOutage: DurationMs = thresholdTable['unreachable-critical'].value;

/**
 * A cluster's history while the service waits for its first connection. It records that the service runs and does not
 * watch, and leaves all else to the session that follows.
 */
export class WaitingHistory {
  readonly sources: readonly TopicSource[];
  readonly #activity = new Activity();
  readonly #findings = new FindingLog();
  #spells: readonly FindingSpell[];
  #savedAt = -Infinity;
  #isStopped = false;

  constructor(
    private readonly files: HistoryFiles,
    private readonly cluster: string,
    private readonly earlier: EarlierHistory,
    private readonly wait: Wait,
  ) {
    const { since, isRefused } = wait;
    const [activity, incidents] = [this.#activity, new IncidentRecords()];
    const link = isRefused ? 'refused' : 'reconnecting';
    restoreTimeline({ since, activity, incidents }, earlier, { link, isRestart: true });
    this.#spells = earlier.findings?.items ?? [];
    // First, or the signs of life below would count as time in which the cluster was watched.
    const { head = { open: null, streams: [], ended: [], problems: [] }, items } = earlier.incidents ?? {};
    files.write(cluster, incidentsPart, { ...head, blindSince: endOfRun(earlier, since).watchedAt }, items);
    files.write(cluster, activityPart, null, [...activity.rows.values()].reverse());
    this.#listSpells();
    const events = new EventReader(activity.log);
    this.sources = [
      {
        update: () => events.update(),
        topics: { activity: (_, { history }) => events.select(activity.rows, history) },
      },
      { topics: incidents.topics, update: () => incidents.dropUnwanted() },
      recordsOf(this.#findings, () => true),
    ];
  }

  /** Call about once a second. */
  tick(now: LocalMs): void {
    if (this.#isStopped) return;
    const { since, clusterName: name, isRefused } = this.wait;
    if (now - since >= timeToOutage && !this.#spells.some((one) => one.to === null && isOfConnection(one))) {
      const code = isRefused ? 'conclaveRefused' : 'clusterUnreachable';
      const subject = { kind: 'cluster', name } as const;
      this.#spells = [{ code, severity: 'P1', subject, values: {}, from: since, to: null }, ...this.#spells];
      this.files.write(this.cluster, findingsPart, null, this.#spells);
      this.#listSpells();
    }
    if (Math.abs(now - this.#savedAt) >= saveIntervals.alive) this.#saveAlive(now);
  }

  stop(now: LocalMs): void {
    if (!this.#isStopped) this.#saveAlive(now);
    this.#isStopped = true;
  }

  /** The outage lasts. Of the other findings nothing is known since the cluster was last watched. */
  #listSpells(): void {
    const { watchedAt } = endOfRun(this.earlier, this.wait.since);
    this.#findings.spells = this.#spells
      .map((one) => (one.to !== null || isOfConnection(one) ? one : cutShort(one, watchedAt)))
      .reverse();
  }

  #saveAlive(now: LocalMs): void {
    this.#savedAt = now;
    this.files.write(this.cluster, alivePart, now);
  }
}
