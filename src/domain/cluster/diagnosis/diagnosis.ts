import { keepIdentity } from '#domain/base/equality.ts';
import type { ServerName } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { withoutReaders } from '#domain/cluster/verification/readers.ts';
import { compareSeverity, type Finding } from './finding.ts';
import type { ScheduledRule } from './finding-rule.ts';
import { advanceTracks, findingOf, raiseAfter, type FindingTracks } from './hysteresis.ts';
import { IntendedParts } from './intended-parts.ts';
import type { Intents } from './intent.ts';
import { allowForLateness, latenessOf, type Lateness } from './lateness.ts';
import type { RuleInput, RuleSources } from './rule-input.ts';

/** The worst and oldest are listed, and stay so. The others are only counted. */
export const maxFindingsPerRule = { critical: 500, other: 50 } as const;

/** Rows that the slow rules may visit after one poll, unless that would take them longer than their usual five polls. */
const maxRowsPerPoll = 100_000;
const pollsPerTurn = 5;
/** At the start even the rarest rules run this often, so that a first verdict does not take a minute (ms). */
const firstPeriod = 9000;

interface RunningRule extends ScheduledRule {
  tracks: FindingTracks;
  readonly parts: IntendedParts;
  /** The raised tracks, divided by what is intended. */
  raised: FindingTracks;
  findings: readonly Finding[];
  unlisted: number;
  ranAt: LocalMs | null;
  runs: number;
  /** Those of its runs for which all streams and consumers were loaded. */
  fullRuns: number;
  /** What its latest run threw. */
  error?: string | null;
}

/** Runs the rules, and raises and clears their findings. */
export class Diagnosis {
  /** Worst first, then oldest first. Keeps its identity while nothing changes. */
  findings: readonly Finding[] = [];
  /** Findings beyond {@link maxFindingsPerRule}. */
  unlisted = 0;
  readonly #rules: readonly RunningRule[];
  readonly #onError: (error: unknown) => void;
  /** The end of the last liveness poll evaluated. Each poll counts once, however often the model is assembled. */
  #judged: LocalMs | null = null;
  /** The servers that were late for that poll. */
  #late: readonly ServerName[] = [];
  #down = 0;
  #intents: Intents = new Map();

  /** A rule that throws keeps its findings, and does not stop the others. */
  constructor(rules: readonly ScheduledRule[], onError: (error: unknown) => void) {
    this.#rules = rules.map((rule) => ({
      ...rule,
      tracks: new Map(),
      parts: new IntendedParts(),
      raised: new Map(),
      findings: [],
      unlisted: 0,
      ranAt: null,
      runs: 0,
      fullRuns: 0,
    }));
    this.#onError = onError;
  }

  /** Call with every model. While Conclave's connection is down, only the rules about that raise or clear anything. */
  observe(sources: RuleSources): void {
    const { link, rounds, now } = sources.model;
    const round = rounds.get('liveness');
    const isAnswered = link === 'live' && round !== undefined && !round.interrupted && round.answered.length > 0;
    const isNewPoll = isAnswered && round.endedAt !== this.#judged;
    const lateness = isNewPoll ? latenessOf(round, this.#late) : null;
    if (isNewPoll) {
      this.#judged = round.endedAt;
      this.#late = round.late;
    }
    const due = this.#rules.filter(
      ({ whileDisconnected = false, ranAt, period, fullRuns }) =>
        (isNewPoll || whileDisconnected) &&
        (ranAt === null || Math.abs(now - ranAt) >= (fullRuns < raiseAfter ? Math.min(period, firstPeriod) : period)),
    );
    if (due.length === 0) return;
    const model = withoutReaders(sources.model);
    const input = { ruleErrors: this.#rules.flatMap(({ error }) => error ?? []), ...sources, model };
    for (const running of this.#share(due, sources.model)) this.#run(running, input, lateness);
    this.#gather();
  }

  /** Every rule has had the runs that it takes to raise a finding. Until then, having none means little. */
  get hasJudged(): boolean {
    return this.#rules.every(
      ({ runs, fullRuns, tracks }) =>
        fullRuns >= raiseAfter || (runs >= raiseAfter && fullRuns > 0 && tracks.size === 0),
    );
  }

  /** What is wrong now, but has not lasted long enough to be a finding. */
  get suspected(): readonly Finding[] {
    const tracks = this.#rules.flatMap((running) => [...running.tracks.values()].filter(({ raised }) => !raised));
    return tracks.map(findingOf).sort(worstFirst);
  }

  /** Takes effect at once, without waiting for the rules. */
  intend(intents: Intents): void {
    if (intents === this.#intents) return;
    this.#intents = intents;
    for (const running of this.#rules) this.#list(running);
    this.#gather();
  }

  #gather(): void {
    this.findings = keepIdentity(this.findings, this.#rules.flatMap(({ findings }) => findings).sort(worstFirst));
    this.unlisted = this.#rules.reduce((sum, { unlisted }) => sum + unlisted, 0);
  }

  /** A finding itself carries only the first few, because it is sent to pages. `null`: it is not raised. */
  allSubjects(id: string): Finding['subjects'] | null {
    return this.#rules.find(({ raised }) => raised.has(id))?.raised.get(id)?.candidate.subjects ?? null;
  }

  /** In a large cluster the slow rules take turns, so that no poll stalls the engine, least of all one that tells of a crash. */
  #share(due: readonly RunningRule[], { streams, consumers, summary }: ClusterModel): readonly RunningRule[] {
    const isSlow = ({ period, whileDisconnected }: RunningRule) => period > 0 && whileDisconnected !== true;
    const evenShare = Math.ceil(this.#rules.filter(isSlow).length / pollsPerTurn);
    const hasNews = summary.unresponsive.length > this.#down;
    this.#down = summary.unresponsive.length;
    const quota = Math.max(hasNews ? 0 : evenShare, maxRowsPerPoll / (streams.size + consumers.size));
    const waiting = due.filter(isSlow).sort((a, b) => (a.ranAt ?? 0) - (b.ranAt ?? 0));
    const postponed = new Set(waiting.slice(quota));
    return due.filter((running) => !postponed.has(running));
  }

  #run(running: RunningRule, sources: Omit<RuleInput, 'isRaised'>, lateness: Lateness | null): void {
    const { rule, tracks } = running;
    const { now, summary } = sources.model;
    running.ranAt = now;
    running.runs += 1;
    if (summary.reading === null && summary.readingConsumers === null) running.fullRuns += 1;
    try {
      const results = rule({ isRaised: (id) => tracks.get(id)?.raised === true, ...sources });
      running.tracks = advanceTracks(tracks, lateness ? allowForLateness(results, tracks, lateness) : results, now);
      running.error = null;
    } catch (error) {
      running.error = String(error);
      this.#onError(error);
    }
    this.#list(running);
  }

  #list(running: RunningRule): void {
    const tracks = [...running.tracks.values()].filter((track) => track.raised);
    const parts = running.parts.divide(tracks, this.#intents);
    running.raised = new Map(parts.map((part) => [part.candidate.id, part]));
    const raised = parts.map(findingOf);
    const listed = new Set(running.findings.map(({ id }) => id));
    running.findings = raised
      .sort((a, b) => Number('intent' in a) - Number('intent' in b) || worstFirst(a, b))
      .filter(
        ({ id, severity, intent }, rank) =>
          intent !== undefined || listed.has(id) || rank < maxFindingsPerRule[severity === 'P1' ? 'critical' : 'other'],
      );
    running.unlisted = raised.length - running.findings.length;
  }
}

function worstFirst(a: Finding, b: Finding): number {
  return compareSeverity(a.severity, b.severity) || a.firstSeen - b.firstSeen || (a.id < b.id ? -1 : 1);
}
