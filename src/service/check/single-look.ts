import { streamPlace } from '#domain/base/ids.ts';
import { maxFindingsPerRule } from '#domain/cluster/diagnosis/diagnosis.ts';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import { isLongLived } from '#domain/cluster/model/consumer-plan.ts';
import { DiagnosisModule } from '#engine/modules/diagnosis/module.ts';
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
import { lookAtCluster, untilJudged } from '#service/passing-session.ts';
import type { TaskContext } from '#service/task.ts';
import { checkReport, type CheckReport } from './report.ts';

const maxNamesShown = 10;

const needsService = [
  'What takes minutes to show, such as a stalled consumer, a growing backlog, a stuck catch-up, a restart loop or a disk that fills.',
  'Lost messages and missing streams, which need an earlier state. For all rules, and for mutes, use --service.',
];

/** Connects, and watches until every rule has run. */
export function singleLook(flags: ServiceFlags, task: TaskContext): Promise<Result<CheckReport, StartFailure>> {
  return lookAtCluster('check', flags, task, async (holder) => {
    await untilJudged(holder, task);
    return ok(reportOfLook(holder));
  });
}

function reportOfLook(holder: SessionHolder): CheckReport {
  const t = englishTranslator();
  const verdict = verdictJson(t, holder);
  const incidents = [...(holder.view?.rows('incidents')?.values() ?? [])];
  const suspected = (holder.session?.modules?.get(DiagnosisModule).suspected ?? []).filter(
    ({ severity }) => severity !== 'advice',
  );
  const describe = (one: Finding) => `${describeFinding(t, one).title} (${one.code})`;
  const grave = [...suspected.filter(({ severity }) => severity !== 'P3').map(describe), ...standstills(t, holder)];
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

/** Their rule has to watch them for a minute before it suspects them. */
function standstills(t: Translate, { view }: SessionHolder): readonly string[] {
  const names = [...(view?.model.consumers.values() ?? [])]
    .filter(({ delivery, config }) => delivery !== 'open' && config !== null && isLongLived(config))
    .map(({ stream, name }) => `${streamPlace(stream).name}/${name}`);
  return names.length === 0
    ? []
    : [`no progress of ${nameList(t, names, maxNamesShown)} (consumerStalled, consumerUnbound)`];
}
