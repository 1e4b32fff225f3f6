import { streamPlace } from '#domain/base/ids.ts';
import { maxFindingsPerRule } from '#domain/cluster/diagnosis/diagnosis.ts';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import type { SessionHolder } from '#engine/session/session-holder.ts';
import { ok, type Result } from '#lib/result.ts';
import { englishTranslator } from '#text/english.ts';
import { describeFinding } from '#text/findings/finding-text.ts';
import { nameList } from '#text/name-list.ts';
import type { Translate } from '#text/translator.ts';
import { incidentJson } from '#service/api/rows.ts';
import { verdictJson } from '#service/api/verdict.ts';
import type { ServiceFlags } from '#service/command-line.ts';
import type { StartFailure } from '#service/failure.ts';
import { isStandingStill, outlastsWatch, type NamedVerdict } from '#service/look/doubts.ts';
import { judgeCluster } from '#service/look/judge-cluster.ts';
import type { Judgement } from '#service/look/judge-read.ts';
import { lookAtCluster } from '#service/passing-session.ts';
import type { TaskContext } from '#service/task.ts';
import { checkReport, type CheckReport } from './report.ts';

const maxNamesShown = 10;

const needsService = [
  'What takes minutes to show, such as a stalled consumer, a growing backlog, a stuck catch-up, a restart loop or a disk that fills.',
  'Lost messages and missing streams, which need an earlier state. For all rules, and for mutes, use --service.',
];

/** Connects, and judges the cluster by itself. */
export function singleLook(flags: ServiceFlags, task: TaskContext): Promise<Result<CheckReport, StartFailure>> {
  return lookAtCluster('check', flags, task, async (holder) =>
    ok(reportOfLook(await judgeCluster(holder, task), holder)),
  );
}

export function reportOfLook(
  { view, suspected: seen, verdicts = [] }: Judgement,
  { status }: SessionHolder,
): CheckReport {
  const t = englishTranslator();
  const verdict = verdictJson(t, { view, status });
  const incidents = [...(view?.rows('incidents')?.values() ?? [])];
  const suspected = seen.filter(({ severity }) => severity !== 'advice');
  const describe = (one: Finding) => `${describeFinding(t, one).title} (${one.code})`;
  const grave = [
    ...suspected.filter(({ severity }) => severity !== 'P3').map(describe),
    ...slowToRaise(t, verdicts),
    ...standstills(t, view),
    ...damage(t, view),
  ];
  const titles = [...grave, ...suspected.filter(({ severity }) => severity === 'P3').map(describe)].map(
    (title) => `Seen, but it counts only if it lasts: ${title}.`,
  );
  const isInDoubt = verdict.status === 'good' && grave.length > 0;
  return checkReport(
    {
      ...verdict,
      ...(isInDoubt && { status: 'unknown', verdict: 'unknown', reason: titles[0] ?? '' }),
      notJudged: [...titles.slice(0, maxFindingsPerRule.other), ...verdict.notJudged, ...needsService],
    },
    incidents.map((one) => incidentJson(t, one)),
  );
}

function slowToRaise(t: Translate, verdicts: readonly NamedVerdict[]): readonly string[] {
  return [...Map.groupBy(verdicts.filter(outlastsWatch), ({ code }) => code)].map(([code, alike]) => {
    const names = alike.map(({ name }) => name);
    return `a fault of ${nameList(t, names, maxNamesShown)} (${code})`;
  });
}

/** Their rule has to watch them for a minute before it suspects them. */
function standstills(t: Translate, view: Judgement['view']): readonly string[] {
  if (view === null) return [];
  const names = [...view.model.consumers.values()]
    .filter((consumer) => isStandingStill(view.model, consumer))
    .map(({ stream, name }) => `${streamPlace(stream).name}/${name}`);
  return names.length === 0
    ? []
    : [`no progress of ${nameList(t, names, maxNamesShown)} (consumerStalled, consumerUnbound)`];
}

/** Its rule suspects nothing before the difference has lasted. */
function damage(t: Translate, view: Judgement['view']): readonly string[] {
  const names = [...(view?.model.streams.values() ?? [])]
    .filter(({ replicas }) => replicas.some(({ isDamaged }) => isDamaged))
    .map(({ name }) => name);
  return names.length === 0 ? [] : [`a damaged replica of ${nameList(t, names, maxNamesShown)} (replicasDiffer)`];
}
