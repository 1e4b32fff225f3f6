import { interrupted } from '#domain/actions/evacuation/interrupted.ts';
import { localMs, type LocalMs } from '#domain/base/time.ts';
import { cutShort, type FindingSpell } from '#domain/cluster/diagnosis/finding-log.ts';
import { resumeIncidents } from '#domain/cluster/incidents/resume.ts';
import { restoreLag } from '#domain/cluster/lag/saved.ts';
import { evidenceBefore } from '#domain/cluster/meta/leader-evidence.ts';
import type { SavedMessage } from '#domain/failures/ledger.ts';
import type { ConnectionState } from '#domain/replies/observation.ts';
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

/**
 * Puts an earlier session's history before what this one has seen, with the time between the two as a gap. `isRestart`:
 * the service was not running in between.
 */
export function restoreHistory(
  session: SessionHistory,
  earlier: EarlierHistory,
  now: LocalMs,
  isRestart: boolean,
): void {
  const { since, lag, trends, evacuation, rechecks } = session;
  const { stoppedAt, watchedAt } = endOfRun(earlier, since);

  restoreTimeline(session, earlier, { link: 'live', isRestart });
  const spells = (earlier.findings?.items.toReversed() ?? []).map((one) => {
    if (one.to !== null || !isOfConnection(one)) return one;
    return isRestart ? cutShort(one, stoppedAt) : { ...one, to: since };
  });
  rechecks.restore(earlier.incidents?.head.problems.filter((one) => one !== null) ?? [], spells);
  session.findings.restore(spells, watchedAt, rechecks.earlier);
  restoreFailures(session, earlier.failed, watchedAt);

  if (earlier.leaders) {
    const { head: names, items } = earlier.leaders;
    const groups = items.map(({ domain, evidence }) => [domain, evidenceBefore(evidence, watchedAt)] as const);
    session.leaderships.restore({ names: new Map(names), evidence: new Map(groups) });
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

/** Restores the events and the outages. `link`: the state of the connection with which the session began. */
export function restoreTimeline(
  { since, activity, incidents }: Pick<SessionHistory, 'since' | 'activity' | 'incidents'>,
  earlier: EarlierHistory,
  { link, isRestart }: { readonly link: ConnectionState; readonly isRestart: boolean },
): void {
  const { stoppedAt, watchedAt } = endOfRun(earlier, since);
  const rows = earlier.activity?.items ?? [];
  activity.log.restore(rows.toReversed(), restoredArchive(earlier.archive?.items ?? []));
  activity.resume();
  if (isRestart && lastAliveOf(earlier) !== null) activity.notRunning(stoppedAt, since);
  if (link !== (rows.find((row) => row.kind === 'link')?.state ?? 'live'))
    activity.log.add({ kind: 'link', state: link, at: since, subject: '' });

  if (earlier.incidents === null) return;
  const { head, items } = earlier.incidents;
  const streams = new Map(items.map((stream) => [stream.key, stream]));
  const open = head.open && {
    ...head.open,
    suspectedAt: null,
    impact: { servers: head.open.servers, metas: head.open.metas, streams },
  };
  incidents.log = resumeIncidents({ ended: restoredIncidents(head), open, watchedAt }, incidents.log);
}

/** Until when the service ran, and until when it saw the cluster. Neither is after `since`, even if the clock went back. */
export function endOfRun(earlier: EarlierHistory, since: LocalMs): Record<'stoppedAt' | 'watchedAt', LocalMs> {
  const stoppedAt = localMs(Math.min(lastAliveOf(earlier) ?? since, since));
  return { stoppedAt, watchedAt: localMs(Math.min(earlier.incidents?.head.blindSince ?? stoppedAt, stoppedAt)) };
}

export function isOfConnection({ code }: FindingSpell): boolean {
  return code === 'clusterUnreachable' || code === 'conclaveRefused';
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
