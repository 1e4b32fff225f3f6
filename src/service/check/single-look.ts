import { once } from 'node:events';
import type { DurationMs } from '../../domain/base/time';
import { maxFindingsPerRule } from '../../domain/cluster/diagnosis/diagnosis';
import { isDegraded } from '../../domain/cluster/diagnosis/incident';
import { DiagnosisModule } from '../../engine/modules/diagnosis/module';
import type { SessionHolder } from '../../engine/session/session-holder';
import { err, ok, type Result } from '../../lib/result';
import { sleep } from '../../lib/waiting';
import { englishTranslator } from '../../text/english';
import { describeFinding } from '../../text/findings/finding-text';
import { incidentJson } from '../api/rows';
import { verdictJson } from '../api/verdict';
import { readClusters } from '../clusters/read-clusters';
import type { ServiceFlags } from '../command-line';
import type { StartFailure } from '../failure';
import { passingSession } from '../passing-session';
import type { TaskContext } from '../task';
import { checkReport, type CheckReport } from './report';

const lookEvery: DurationMs = 100;

const needsService = [
  'What takes minutes to show, such as a growing backlog, a stuck catch-up, a restart loop or a disk that fills.',
  'Lost messages and missing streams, which need an earlier state. For all rules, and for mutes, use --service.',
];

/** Connects, and watches until every rule has run. */
export async function singleLook(
  flags: ServiceFlags,
  { env, terminal, signal }: TaskContext,
): Promise<Result<CheckReport, StartFailure>> {
  const clusters = readClusters(flags, env, terminal);
  if (!clusters.ok) return clusters;
  const [setup, another] = clusters.value;
  if (another !== undefined)
    return err({ problem: '"conclave check" takes one cluster.', next: 'Run it for each context.' });
  const session = passingSession(setup, terminal);
  const { holder } = session;
  try {
    const started = await Promise.race([session.start(), once(signal, 'abort').then(() => null)]);
    if (started?.ok === false) return err(session.explain(started.error));
    while (holder.view?.hasJudged !== true && !signal.aborted) await sleep(holder.engine.clock, lookEvery);
    return ok(reportOfLook(holder));
  } finally {
    session.stop();
  }
}

export function reportOfLook(holder: SessionHolder): CheckReport {
  const t = englishTranslator();
  const verdict = verdictJson(t, holder);
  const suspected = (holder.session?.modules?.get(DiagnosisModule).suspected ?? []).filter(
    ({ severity }) => severity !== 'advice',
  );
  const titles = suspected.map(
    (one) => `Seen, but it counts only if it lasts: ${describeFinding(t, one).title} (${one.severity} ${one.code}).`,
  );
  const [worst] = suspected;
  const isInDoubt = verdict.status === 'good' && isDegraded({ worst: worst?.severity ?? null });
  return checkReport(
    {
      ...verdict,
      ...(isInDoubt && { status: 'unknown', verdict: 'unknown', reason: titles[0] ?? '' }),
      notJudged: [...titles.slice(0, maxFindingsPerRule.other), ...verdict.notJudged, ...needsService],
    },
    [...(holder.view?.rows('incidents')?.values() ?? [])].map((one) => incidentJson(t, one)),
  );
}
