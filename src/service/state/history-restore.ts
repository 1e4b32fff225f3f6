import { interrupted } from '#domain/actions/evacuation/interrupted.ts';
import { localMs, type LocalMs } from '#domain/base/time.ts';
import { resumeIncidents } from '#domain/cluster/incidents/resume.ts';
import { restoreLag } from '#domain/cluster/lag/saved.ts';
import { evidenceBefore } from '#domain/cluster/meta/leader-evidence.ts';
import type { SavedMessage } from '#domain/failures/ledger.ts';
import type { SessionHistory } from '#engine/modules/history/module.ts';
import { archivePart, restoredArchive } from './archive-part.ts';
import { readFailures, restoreFailures } from './failures-restore.ts';
import type { HistoryFiles } from './history-files.ts';
import { activityPart, alivePart, evacuationPart, lagPart, leadersPart } from './history-parts.ts';
import { findingsPart, incidentsPart, restoredIncidents } from './incidents-part.ts';
import { restoreRuns, runsPart } from './runs-part.ts';
import { restoreTrends, trendsPart, weeksPart } from './trends-part.ts';

export type EarlierHistory = Awaited<ReturnType<typeof readHistory>>;

export async function readHistory(
  files: HistoryFiles,
  cluster: string,
  journal: Promise<readonly SavedMessage[] | null>,
) {
  const [alive, activity, failed, leaders, incidents, evacuation, lag, trends, runs, archive, findings, weeks] =
    await Promise.all([
      files.read(cluster, alivePart),
      files.read(cluster, activityPart),
      readFailures(files, cluster, journal),
      files.read(cluster, leadersPart),
      files.read(cluster, incidentsPart),
      files.read(cluster, evacuationPart),
      files.read(cluster, lagPart),
      files.read(cluster, trendsPart),
      files.read(cluster, runsPart),
      files.read(cluster, archivePart),
      files.read(cluster, findingsPart),
      files.read(cluster, weeksPart),
    ]);
  return { alive, activity, failed, leaders, incidents, evacuation, lag, trends, runs, archive, findings, weeks };
}

/** Puts an earlier run's history before what the session has seen, with the time between the two as a gap. */
export function restoreHistory(session: SessionHistory, earlier: EarlierHistory, now: LocalMs): void {
  const { since, lag, incidents, trends, evacuation } = session;
  const lastAlive = lastAliveOf(earlier);
  // The gap cannot begin after this run did, even if the clock went back.
  const stoppedAt = localMs(Math.min(lastAlive ?? since, since));

  session.activity.log.restore(
    earlier.activity?.items.toReversed() ?? [],
    restoredArchive(earlier.archive?.items ?? []),
  );
  session.findings.restore(earlier.findings?.items.toReversed() ?? [], stoppedAt);
  restoreFailures(session, earlier.failed, stoppedAt);
  if (lastAlive !== null) session.activity.notRunning(stoppedAt, since);

  if (earlier.leaders) {
    const { head: names, items } = earlier.leaders;
    const groups = items.map(({ domain, evidence }) => [domain, evidenceBefore(evidence, stoppedAt)] as const);
    session.leaderships.restore({ names: new Map(names), evidence: new Map(groups) });
  }

  if (earlier.incidents) {
    const { head, items } = earlier.incidents;
    const streams = new Map(items.map((stream) => [stream.key, stream]));
    const open = head.open && {
      ...head.open,
      suspectedAt: null,
      impact: { servers: head.open.servers, metas: head.open.metas, streams },
    };
    const watchedAt = localMs(Math.min(head.blindSince ?? stoppedAt, stoppedAt));
    incidents.log = resumeIncidents({ ended: restoredIncidents(head), open, watchedAt }, incidents.log);
  }

  if (earlier.evacuation?.head && evacuation.run === null) {
    const run = { ...earlier.evacuation.head, streams: earlier.evacuation.items, sent: [] };
    evacuation.earlier = interrupted(run);
    session.activity.resumeEvacuation(run);
    session.activity.evacuation(evacuation.earlier, since);
  }

  restoreRuns(session, earlier.runs?.items ?? []);
  restoreTrends(trends.history, [...(earlier.weeks?.items ?? []), ...(earlier.trends?.items ?? [])], now);
  if (earlier.lag) restoreLag(lag.history, { ...earlier.lag.head, entries: earlier.lag.items }, since, now);
}

/** The parts are written one by one, so after a crash any of them may be the latest sign of life. */
function lastAliveOf({ alive, activity, leaders, lag }: EarlierHistory): number | null {
  const times = [
    alive?.head,
    activity?.items[0]?.at,
    lag?.head.until,
    ...(leaders?.items.map(({ evidence }) => evidence.at(-1)?.at) ?? []),
  ].filter((time) => time !== undefined);
  return times.length === 0 ? null : Math.max(...times);
}
