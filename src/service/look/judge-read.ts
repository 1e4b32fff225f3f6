import { BalanceBook } from '#domain/cluster/balance/book.ts';
import { Diagnosis } from '#domain/cluster/diagnosis/diagnosis.ts';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import type { FindingCandidate, FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { countProblems } from '#domain/cluster/diagnosis/incident.ts';
import { advanceIncidents } from '#domain/cluster/diagnosis/incident-board.ts';
import { assessReadiness } from '#domain/cluster/diagnosis/report/readiness.ts';
import type { RuleSources } from '#domain/cluster/diagnosis/rule-input.ts';
import { createRules } from '#domain/cluster/diagnosis/rules.ts';
import { levelOf } from '#domain/session/access/levels.ts';
import { DiagnosisModule } from '#engine/modules/diagnosis/module.ts';
import { anonymousAttempts } from '#engine/modules/diagnosis/readiness-topic.ts';
import { atMostOne, viewOf, type EngineView } from '#engine/session/engine-view.ts';
import type { ModuleContext, TopicReaders } from '#engine/session/module.ts';
import { englishTranslator } from '#text/english.ts';
import { overviewHeadline } from '#text/overview-headline.ts';
import type { NamedVerdict, Reading } from './doubts.ts';

/** What a command has found. */
export interface Judgement {
  /** `null`: the cluster has not been read. */
  readonly view: EngineView | null;
  /** What is wrong, but has not lasted long enough to be a finding. */
  readonly suspected: readonly Finding[];
  /** What one read has shown of streams and consumers. Their rules suspect nothing before it has lasted. */
  readonly verdicts?: readonly NamedVerdict[];
}

/** Runs every rule once, apart from the session's own rules, which go on counting their runs as if it had not. */
export function judgeRead(context: ModuleContext, view: EngineView, read: RuleSources): Reading & Judgement {
  const { model, cluster } = view;
  const level = levelOf(context.identity());
  // The session's book takes a reading only every few seconds.
  const balances = new BalanceBook();
  balances.copies.imports = read.balances.copies.imports;
  balances.observe(model);
  const candidates: FindingCandidate[] = [];
  const verdicts: NamedVerdict[] = [];
  const sources: RuleSources = { ...read, balances, onVerdict: (verdict, name) => verdicts.push({ ...verdict, name }) };
  const noted =
    (rule: FindingRule): FindingRule =>
    (input) =>
      rule(input).map((result) => {
        if (result.kind !== 'bad') return result;
        const { candidate } = result;
        candidates.push(candidate);
        return candidate.severity === 'advice' ? { ...result, candidate: { ...candidate, raiseAfter: 1 } } : result;
      });
  const errors: unknown[] = [];
  // The session's own run of that rule reports the error.
  const diagnosis = new Diagnosis(
    createRules(level).map(({ rule }) => ({ rule: noted(rule), period: 0, whileDisconnected: true })),
    (error) => errors.push(error),
  );
  diagnosis.observe(sources);
  const { findings, suspected, unlisted } = diagnosis;
  const incidents = advanceIncidents(new Map(), findings, model);
  const attempt = anonymousAttempts(context);
  const topics: TopicReaders = {
    incidents: () => incidents,
    readiness: () =>
      atMostOne(
        assessReadiness({
          ...sources,
          diagnosis: { findings, suspected, hasJudged: true, allSubjects: (id) => diagnosis.allSubjects(id) },
          since: context.since,
          level,
          isTenant: false,
          hasExpectedList: false,
          attempt: attempt(sources, true),
        }),
      ),
  };
  const problems = countProblems([...incidents.values()], unlisted);
  const { code } = overviewHeadline(englishTranslator(), {
    ...cluster,
    problems: cluster.problems && countProblems([], 0),
    stale: model.link === 'live' ? null : 'link',
  });
  // What the session has seen before this read may have left no trace in it.
  const hasEarlier = context.modules
    .get(DiagnosisModule)
    .findings.some(({ id, severity }) => severity !== 'advice' && diagnosis.allSubjects(id) === null);
  return {
    sources,
    candidates,
    verdicts,
    isHealthy: code === 'healthy' && errors.length === 0 && !hasEarlier,
    suspected,
    view: { ...viewOf(model, { ...cluster, problems }, [{ topics }, ...context.modules.all]), hasJudged: true },
  };
}
