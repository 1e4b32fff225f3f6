import { once } from 'node:events';
import { streamPlace } from '../../domain/base/ids';
import type { DurationMs } from '../../domain/base/time';
import { maxFindingsPerRule } from '../../domain/cluster/diagnosis/diagnosis';
import type { Finding } from '../../domain/cluster/diagnosis/finding';
import { isLongLived } from '../../domain/cluster/model/consumer-plan';
import { DiagnosisModule } from '../../engine/modules/diagnosis/module';
import type { SessionHolder } from '../../engine/session/session-holder';
import { err, ok, type Result } from '../../lib/result';
import { sleep } from '../../lib/waiting';
import { englishTranslator } from '../../text/english';
import { describeFinding } from '../../text/findings/finding-text';
import { nameList } from '../../text/name-list';
import type { Translate } from '../../text/translator';
import { incidentJson } from '../api/rows';
import { verdictJson } from '../api/verdict';
import { readClusters } from '../clusters/read-clusters';
import type { ServiceFlags } from '../command-line';
import type { StartFailure } from '../failure';
import { passingSession } from '../passing-session';
import type { TaskContext } from '../task';
import { checkReport, type CheckReport } from './report';

const lookEvery: DurationMs = 100;

const maxNamesShown = 10;

const needsService = [
  'What takes minutes to show, such as a stalled consumer, a growing backlog, a stuck catch-up, a restart loop or a disk that fills.',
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
