import type { EvacuationRun } from '#domain/actions/evacuation/evacuation.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs, ServerMs } from '#domain/base/time.ts';
import type { IncidentLog } from '#domain/cluster/incidents/log.ts';
import { saveLag } from '#domain/cluster/lag/saved.ts';
import type { SessionHistory } from '#engine/modules/history/module.ts';
import type { HistoryKeeper } from '#engine/storage/history-store.ts';
import { archivePart, savedArchive } from './archive-part.ts';
import { listeningPart } from './failure-lines.ts';
import type { HistoryFiles } from './history-files.ts';
import type { HistoryPart } from './history-format.ts';
import { activityPart, alivePart, evacuationPart, lagPart, leadersPart } from './history-parts.ts';
import { readHistory, restoreHistory, type EarlierHistory } from './history-restore.ts';
import { findingsPart, incidentsPart, savedIncidents, type SavedProblems } from './incidents-part.ts';
import { runsPart, savedRuns, statesOf } from './runs-part.ts';
import { savedTrends, trendsPart, weeksPart } from './trends-part.ts';

/** The least time between two saves of a part (ms). */
export const saveIntervals = { events: 2000, alive: 10_000, trends: 60_000, lag: 180_000, weeks: 1_800_000 } as const;

/** Restores one cluster's history into a session, then saves each part when it has changed. */
export class FileHistoryKeeper implements HistoryKeeper {
  readonly #files: HistoryFiles;
  readonly #cluster: string;
  readonly #session: SessionHistory;
  readonly #isRestart: boolean;
  readonly #journal: ReturnType<HistoryFiles['journalOf']>;
  /** By part: when it was last saved, and the objects that it was saved from. */
  readonly #saves = new Map<string, { readonly at: LocalMs; readonly sources: readonly unknown[] }>();
  /** Read, but not restored yet. */
  #earlier: EarlierHistory | null = null;
  /** Until then, a save would overwrite the earlier history. */
  #isRestored = false;
  #runStates = '';
  #evacuationState: EvacuationRun['state'] | undefined;

  constructor(files: HistoryFiles, cluster: string, session: SessionHistory, isRestart: boolean) {
    this.#isRestart = isRestart;
    this.#files = files;
    this.#cluster = cluster;
    this.#session = session;
    files.makeRoomFor(cluster);
    this.#journal = files.journalOf(cluster, session.failures);
    void readHistory(files, cluster, this.#journal.read()).then((earlier) => (this.#earlier = earlier));
  }

  tick(now: LocalMs): void {
    this.#save(now, saveIntervals);
  }

  flush(now: LocalMs): void {
    this.#save(now, { events: 0, alive: 0, trends: 0, lag: 0, weeks: 0 });
  }

  #save(now: LocalMs, intervals: Readonly<Record<keyof typeof saveIntervals, DurationMs>>): void {
    const history = this.#session;
    if (this.#earlier !== null) {
      history.failures.journal = { ...this.#journal, save: () => this.#saveBeforeSending() };
      history.runs.save = () => this.#saveRuns();
      restoreHistory(history, this.#earlier, now, this.#isRestart);
      this.#earlier = null;
      this.#isRestored = true;
    }
    if (!this.#isRestored) return;
    // At once, because after a crash the list counts as complete up to the latest time in any other part. The disk
    // reports its own faults, and the next save tries again.
    this.#journal.save().catch(() => undefined);
    const { activity, failures, listening, advisoryCursors, leaderships } = history;
    const evacuation = history.evacuation.run;
    const { log } = history.incidents;
    const isDue = (part: { readonly name: string }, interval: DurationMs, ...sources: readonly unknown[]) => {
      const last = this.#saves.get(part.name);
      const isSame = last?.sources.every((source, index) => source === sources[index]);
      // The distance counts in both directions, or a clock that went back would stop all saving.
      if (last && (isSame || Math.abs(now - last.at) < interval)) return false;
      this.#saves.set(part.name, { at: now, sources });
      return true;
    };

    // At once with each step of a bulk action, or a crash would offer streams again that are done.
    const { rows: runs } = history.runs;
    const states = statesOf(history.runs);
    if (isDue(runsPart, states === this.#runStates ? intervals.events : 0, runs, states))
      this.#write(runsPart, null, savedRuns(history.runs));
    this.#runStates = states;

    const isNewState = evacuation?.state !== this.#evacuationState;
    if (isDue(evacuationPart, isNewState ? 0 : intervals.events, evacuation)) this.#saveEvacuation(evacuation);
    const blindSince = log.watchedAt === log.lastModelAt ? null : log.watchedAt;
    const problems = history.rechecks.open;
    // Their evidence changes with every poll, and is saved as often as the trends.
    const evidenceAt = problems.length > 0 && Math.floor(now / (intervals.trends || 1));
    const kinds = problems.map(({ id, code, severity }) => id + code + severity).join();
    const hasNews = isDue(incidentsPart, intervals.events, log.ended, log.open, blindSince, kinds, evidenceAt);
    if (hasNews)
      this.#saveIncidents(
        log,
        blindSince,
        problems.map((one) => ({ ...one, phase: 'open' })),
      );
    if (isDue(activityPart, intervals.events, activity.rows))
      this.#write(activityPart, null, [...activity.rows.values()].reverse());
    const { archive } = activity.log;
    if (isDue(archivePart, intervals.trends, archive.version)) this.#write(archivePart, null, savedArchive(archive));
    const { spells } = history.findings;
    if (isDue(findingsPart, intervals.alive, spells)) this.#write(findingsPart, null, spells.toReversed());
    const cursors = [...advisoryCursors].map(
      ([key, { created, next }]): [StreamKey, { created: ServerMs | null; next: string }] => [
        key,
        { created, next: String(next) },
      ],
    );
    const unlisted = { overflow: [...failures.overflow], cursors };
    if (isDue(listeningPart, intervals.events, listening.gaps, JSON.stringify(unlisted)))
      this.#write(listeningPart, unlisted, listening.gaps);
    if (isDue(leadersPart, intervals.events, leaderships.rows)) {
      const { names, evidence } = leaderships.records;
      this.#write(
        leadersPart,
        [...names],
        [...evidence].map(([domain, list]) => ({ domain, evidence: list })),
      );
    }
    // An open incident counts as seen up to this time, so it must not be older than the incident.
    if (isDue(alivePart, hasNews ? 0 : intervals.alive, now)) this.#write(alivePart, now);
    const trends = history.trends.history;
    if (isDue(trendsPart, intervals.trends, trends.version)) this.#write(trendsPart, null, savedTrends(trends));
    if (isDue(weeksPart, intervals.weeks, trends.version)) this.#write(weeksPart, null, savedTrends(trends, ['weeks']));
    const lag = isDue(lagPart, intervals.lag, now) ? saveLag(history.lag.history, now) : null;
    if (lag) {
      const { entries, ...head } = lag;
      this.#write(lagPart, head, entries);
    }
  }

  /** A run is saved with its messages, or a crash would leave them without a way to resume. */
  #saveBeforeSending(): Promise<void> {
    void this.#saveRuns();
    return this.#journal.save();
  }

  #saveRuns(): Promise<void> {
    const { runs, evacuation } = this.#session;
    if (evacuation.run?.state !== this.#evacuationState) this.#saveEvacuation(evacuation.run);
    const states = statesOf(runs);
    if (states !== this.#runStates) this.#write(runsPart, null, savedRuns(runs));
    this.#runStates = states;
    return this.#files.settled();
  }

  #saveEvacuation(run: EvacuationRun | null): void {
    this.#evacuationState = run?.state;
    if (run === null || run.state.kind === 'ended' || run.state.kind === 'cancelled') {
      this.#write(evacuationPart, null);
      return;
    }
    const { streams, ...head } = run;
    this.#write(evacuationPart, head, streams);
  }

  #saveIncidents({ ended, open }: IncidentLog, blindSince: LocalMs | null, problems: SavedProblems): void {
    const head = { blindSince, problems, ...savedIncidents(ended) };
    if (open?.suspectedAt !== null) {
      this.#write(incidentsPart, { ...head, open: null });
      return;
    }
    const { begin, unseenSince, hasGap, impact } = open;
    const { servers, metas, streams } = impact;
    const worstFirst = [...streams.values()].sort((a, b) => Number(b.wasUnavailable) - Number(a.wasUnavailable));
    this.#write(incidentsPart, { ...head, open: { begin, unseenSince, hasGap, servers, metas } }, worstFirst);
  }

  #write<Head, Item>(part: HistoryPart<Head, Item>, head: NoInfer<Head>, items?: Iterable<NoInfer<Item>>): void {
    this.#files.write(this.#cluster, part, head, items);
  }
}
